"""Clerks' workbooks and receipts become records; the only door to calamine and openpyxl."""
