"""Validates village data: arithmetic, legal requirements, elections and deadlines."""
