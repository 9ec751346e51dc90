"""Reads a statement of sums by category, in the layouts that clerks use."""
