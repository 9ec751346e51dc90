"""Writes the comment that shows the reviewer of a merge request what it changes."""
