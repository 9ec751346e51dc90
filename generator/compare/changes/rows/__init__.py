"""Compares the rows of two versions of a table, and hides what they must not reveal."""
