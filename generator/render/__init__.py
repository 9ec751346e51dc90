"""Turns checked records into pages, feeds, search indexes and exports.

Start at ``village_site``. Pages are values: rendering one does not write a file or read the clock.
"""
