"""Finds names, sensitive facts and home addresses in English text."""
