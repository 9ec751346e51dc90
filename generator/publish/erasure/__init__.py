"""Removes erased data from every place outside the git history that may still have it."""
