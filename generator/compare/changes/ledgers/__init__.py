"""Compares the books of a ledger, however their entries are divided among files.

A "book" is the entries of one owner in one account, such as Group 3's cash. It has a balance of its own. One
file may hold several books, and one book may be spread over several files.
"""
