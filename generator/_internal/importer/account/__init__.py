"""Tracks whether each non-empty cell was imported, interpreted or ignored, so none is lost."""
