"""Checks dates, and computes what is due when."""
