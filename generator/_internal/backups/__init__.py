"""Copies what a server cannot rebuild to another place, and brings it back."""
