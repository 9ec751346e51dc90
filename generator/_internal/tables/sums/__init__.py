"""Tells entries from totals and balances by arithmetic, and checks the figures that a sheet repeats."""
