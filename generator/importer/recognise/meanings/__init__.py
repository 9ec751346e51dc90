"""Resolves ambiguities that totals cannot reveal: signs, debit or credit, payment status, notes."""
