"""Reads a Word file, a text or a workbook as paragraphs and tables."""
