"""Finds the tables on a sheet, and recognises titles, headings, total rows and footers by their text."""
