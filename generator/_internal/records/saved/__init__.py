"""Reads a CSV file as a spreadsheet or a person saved it, wherever it has only one reading."""
