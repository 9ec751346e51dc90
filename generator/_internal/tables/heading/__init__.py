"""Finds a sheet's tables: their titles, headings and footers."""
