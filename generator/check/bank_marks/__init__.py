"""Decides whether a ledger is unchanged since it was reconciled with the bank.

No bank statement is read here.
"""
