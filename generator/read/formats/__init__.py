"""Parsers for input files: spreadsheets, office documents and images."""
