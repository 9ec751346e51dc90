"""Converts clerks' workbooks, documents and receipts into the county's record files.

It recognises which record a sheet is, proves the reading and writes it. ``read`` decides what the rows mean.
"""
