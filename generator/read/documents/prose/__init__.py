"""Extracts the title, dates and articles from prose, in committed files and in imported ones."""
