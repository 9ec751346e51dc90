"""Edits the cells of a stored table in place, so that no command loses what the clerk wrote."""
