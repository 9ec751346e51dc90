"""Compares bank statements with the ledger, line by line, and reports which months agree."""
