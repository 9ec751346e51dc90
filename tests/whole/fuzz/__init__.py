"""Fuzzing of the readers that meet files from the network."""
