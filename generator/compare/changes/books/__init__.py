"""Compares the books of a ledger, however their entries are divided among files."""
