"""Identifies a table's item, village, period and unit."""
