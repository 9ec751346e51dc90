"""Turns the layouts of account books and lists into one plain table."""
