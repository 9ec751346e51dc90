"""Decides which book each ledger file belongs to, and where that book's balance ends."""
