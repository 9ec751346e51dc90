"""Finds and describes corrections: changes to data after its first publication.

Each entry of the publication log (called a ``line`` in the code) records one publication.
``read_corrections`` finds the edits of data files, ``with_shown`` adds the pages that changed without such an
edit, and ``with_register`` adds what publications.csv declares. Start reading at ``correction_kinds``.
"""
