"""Keeps the masks that the digests of earlier releases included."""
