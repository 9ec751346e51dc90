"""Finds what changed after it was published, and puts it into words."""
