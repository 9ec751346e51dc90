"""A county's configuration, read once and frozen; the only door to PyYAML.

It covers schemas, statutes, due dates, settings, people and translations.
"""
