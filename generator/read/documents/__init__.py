"""Reads records that are not tables, such as elections and village rules, from YAML, CSV or prose.

The modules share these terms. A document's *head* is the schema of its top-level fields, and ``top`` holds
their values. Its *parts* are its lists, of which the *main list* has the candidates or the articles. A
schema's ``short`` (``ShortForm``) says what a file may leave out or write elsewhere, and its ``unshown`` keys
are accepted but never read.
"""
