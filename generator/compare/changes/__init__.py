"""Decides what changed between two states of a village. Reports only format the result."""
