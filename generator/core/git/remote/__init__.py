"""Exchanges commits and receipts with a remote."""
