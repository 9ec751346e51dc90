"""Assigns the paragraphs and tables of a text to the fields of a document."""
