"""Finds the files in a village's folder, and decides which of them are records."""
