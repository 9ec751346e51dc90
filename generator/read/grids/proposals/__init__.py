"""Proposes how to read a ledger with unknown headings, from the contents of its columns."""
