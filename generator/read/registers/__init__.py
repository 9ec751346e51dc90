"""Reads the files beside the records, such as publications.csv, saved mappings and receipts."""
