"""Finds where a published site, its log and the repository disagree."""
