"""Checks that amounts add up, and computes the derived cells that a file may leave empty."""
