"""Detects personal data in a text or a row: numbers, names, and sensitive details about persons."""
