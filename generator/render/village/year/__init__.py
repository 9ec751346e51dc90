"""The ledger as a bill: the year, its payments, the month, and the charts over time.

A "bill" is the statement of a month or a year for villagers: the opening balance, what came in and went out,
and the closing balance. A "side" is "income" or "expense". An "owner" or "entity" is a body with its own
money, and a "book" is its money in one account.
"""
