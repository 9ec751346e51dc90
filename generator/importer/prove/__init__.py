"""Reconciles imported rows with the sheet's totals, the previous period and the clerk's figures."""
