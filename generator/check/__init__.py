"""Validates village data: arithmetic, legal requirements, elections and deadlines.

Start at ``registry``, which lists the checks, and ``check_village``, which runs them. A check yields
findings. An error "holds back" its table, which keeps the table off the site; a warning does not.
"""
