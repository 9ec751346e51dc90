# Shandong's regulation requires finances to be published monthly, entry by entry (article 12), but sets no
# deadline, so pages show a suggested date.
name: 山东
due: {}
