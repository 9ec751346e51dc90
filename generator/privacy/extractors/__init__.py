"""Extracts the readable text of any file, whatever its type."""
