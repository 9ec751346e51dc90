"""Atom feeds of publications and corrections."""
