"""Red flags on money that a table names and the ledger lacks.

A ``BookedSum`` is an amount that a table states, such as the rent received, with the ledger entries that
account for it. These are ``linked`` if they cite the row, ``guessed`` if they match it by name, party or
amount, and ``pooled`` if they are only unlinked entries of the same category.
"""
