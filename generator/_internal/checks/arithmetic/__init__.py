"""Checks that figures add up, and computes those that a file may leave empty."""
