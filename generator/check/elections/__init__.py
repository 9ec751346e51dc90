"""Checks elections, votes and elected bodies against the statutes."""
