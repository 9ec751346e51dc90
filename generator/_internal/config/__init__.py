"""Loads a county's configuration into immutable objects; wraps PyYAML.

It covers schemas, statutes, due dates, settings, people and translations.
"""
