"""The township accountant's screens: a month's packet, handouts and the year's end."""
