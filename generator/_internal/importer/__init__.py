"""Converts clerks' spreadsheets, documents and receipts into the county's data files."""
