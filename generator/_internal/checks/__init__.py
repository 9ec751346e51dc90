"""Checks records: arithmetic, statutes, elections, and what is due when."""
