"""Prints posters, and deletes those that name persons once their list has expired."""
