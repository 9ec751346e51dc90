"""Reads an election from a tally, whether it is a CSV file, a workbook, YAML or a Word table."""
