"""Describes a table before it is written: its file, register line, findings and verdict."""
