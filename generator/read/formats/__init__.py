"""Parsers for input files: CSV, YAML, Markdown and office documents."""
