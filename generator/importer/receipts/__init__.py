"""Attaches receipts to table rows, and preserves the links when a table is imported again."""
