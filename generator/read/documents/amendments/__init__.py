"""Reads amendments to village rules into the fields and the articles that every text of rules has."""
