"""Typed models of finances, subsidies, elections and village rules.

A subject's arithmetic belongs here. Its wording does not, and neither does the layout of its files.
"""
