"""Backs up and restores the data that a server cannot rebuild."""
