"""Reads notices, rules, minutes and statements into the fields of their forms."""
