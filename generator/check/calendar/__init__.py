"""Checks dates, and computes disclosure deadlines."""
