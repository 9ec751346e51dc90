"""The ledger as a bill: the year, its payments, the month, and the charts over time."""
