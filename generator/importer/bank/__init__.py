"""Reads a bank's export, verifies it against its own figures, and finds whose account it is."""
