"""Finds what a table is: its item, village, period and unit."""
