"""Reads a bank's export as evidence, proves it by its own figures, and finds whose account it is."""
