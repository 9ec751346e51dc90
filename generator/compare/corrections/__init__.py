"""Finds and describes corrections: changes to data after its first publication."""
