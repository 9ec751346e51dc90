"""Applies a clerk's edits to an opened workbook."""
