"""Reads YAML with every value as text, explains its errors, and edits a file without reformatting it."""
