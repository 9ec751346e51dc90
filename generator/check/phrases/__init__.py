"""Reads amounts, dates and names from the free text that clerks write."""
