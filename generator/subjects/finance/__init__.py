"""A village's books: their entries, reversals, balances and totals. A "side" is income or expense.

A ``Ledger`` has entries, each in a ``Book``: one owner's money in one account. Flags get it from
``Books.ledger`` and pages from ``ledger_of``, so that they agree.
"""
