"""Converts clerks' workbooks, documents and receipts into the county's record files.

It recognises which record a sheet is, proves the reading and writes it. ``read`` decides what the rows mean.

These terms are used throughout. An *item* is a kind of record, such as the ledger. A *draft* is a parsed
table that is not written yet. It is *held back* if an error keeps it from being written, and *sound*
otherwise. Its figures are *proved* if a total or a balance confirms them. The *register* is a village's
publications.csv. A *book* is one account of one entity in a ledger, such as the committee's cash.
"""
