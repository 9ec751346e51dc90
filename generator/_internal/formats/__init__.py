"""Reads the files that people make, whatever they hold: sheets, documents, pictures."""
