"""Checks elections, votes and the bodies that they make against the statutes."""
