"""Proposes the field of each column of a table."""
