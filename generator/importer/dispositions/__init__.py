"""Tracks whether each cell or paragraph was imported, interpreted or ignored, so that none is lost."""
