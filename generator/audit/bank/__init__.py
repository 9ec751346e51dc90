"""Holds the bank's statements against the ledger, line by line, and says which months agree."""
