"""The web application in which clerks submit records, and reviewers approve them.

Start at ``app``. Screens are in ``pages``, grouped by role, and ``web`` has what every request needs.
"""
