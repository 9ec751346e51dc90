"""Scans records, pages, folders, commits and pictures for personal data."""
