"""Compares a village's tables with its ledger and with the minutes of its meetings.

A "thing" (``CitedThing``) is a contract, project, fund or debt, and a ``Link`` says which one a ledger entry
belongs to. An entry's "side" is income or expense. Its ``Nature`` says why it counts as neither, as a loan
does. ``Books`` is all of a village's usable records, whereas a "book" is one owner's money in one account.
"""
