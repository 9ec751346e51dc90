"""Classifies the rows of a table, and converts the data rows into records."""
