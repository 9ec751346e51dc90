"""Removes a leaked value, or whole files, from a repository's whole history."""
