"""Computes an answer from the rule that an item's schema declares."""
