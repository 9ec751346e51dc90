"""The web application in which clerks submit records, and reviewers approve them.

Start at ``app``. Screens are in ``pages``, grouped by role, and ``web`` has what every request needs.

The code calls this application the "desk". The "county's desk" runs on the county's server, and its users
sign in to accounts. The "desk of one PC" runs on a clerk's own computer, and has no accounts.
"""
