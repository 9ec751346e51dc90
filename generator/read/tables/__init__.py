"""Reads a committed CSV or YAML table into rows whose cells have the types of its schema."""
