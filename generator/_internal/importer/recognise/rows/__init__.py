"""Proposes the kind of each row, and turns the entries into records."""
