"""Reads what the titles around a table say: what it is, whose it is, and which period it covers."""
