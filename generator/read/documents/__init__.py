"""Reads records that are not tables, such as elections and village rules, from YAML, CSV or prose."""
