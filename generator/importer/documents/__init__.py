"""Imports text documents (notices, rules, minutes, statements) into structured fields."""
