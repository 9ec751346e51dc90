"""Decides which book each ledger file belongs to, and where that book's balance ends.

A *book* is one account of one owner, with its own running balance. A *series* is the tuple of cells that name
a book. A *slug* is what follows the period in a file's name, as "east" does in 2026-03--east.csv. A *book
set* is the slug within which a series identifies a book; see ``Resource.book_set``.
"""
