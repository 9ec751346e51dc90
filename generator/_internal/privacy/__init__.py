"""Finds personal data in texts, files, folders and commits, and cleans receipts."""
