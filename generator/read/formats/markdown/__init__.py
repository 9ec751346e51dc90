"""Parses Markdown with markdown-it-py."""
