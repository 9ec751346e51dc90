"""Reads the files that earlier releases published as those releases read them."""
