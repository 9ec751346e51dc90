"""Normalises the various layouts of account books and lists into one flat table."""
