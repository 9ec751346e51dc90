"""Turns validated data into pages, without writing files or reading the clock."""
