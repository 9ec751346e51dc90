"""Distinguishes data rows from totals and balances by arithmetic, and checks those totals and balances."""
