"""Compares two versions of a table, a file, a period or a whole county, row by row."""
