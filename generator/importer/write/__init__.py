"""Writes validated tables as CSV files, and registers them in publications.csv."""
