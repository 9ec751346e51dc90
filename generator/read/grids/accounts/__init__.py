"""Reads a ledger that holds both cash and bank without a column for the account."""
