"""Describes how earlier releases read files, for the layers that must still read them that way."""
