"""Clerks' workbooks and receipts become records; the only door to openpyxl."""
