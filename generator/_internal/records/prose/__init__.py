"""Reads the title, days and articles of running text, committed or imported."""
