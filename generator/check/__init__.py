"""Validates village data: arithmetic, legal requirements, elections and deadlines.

Start at ``registry``, which lists the checks, and ``check_village``, which runs them. A check yields
findings. An error "holds back" its table, which keeps the table off the site; a warning does not.

These words are used throughout the package. A "resource" is one file of records, and a "package" is all of
a village's; ``core.values.resource`` defines both, and the terms for ledgers. ``shown`` contains the
resources whose exact bytes have been published. A "series" is the tuple of cells that identifies an
account, such as ("村集体", "银行") for the collective's bank account. A "flow" is one account's opening
balance, income, expense and closing balance in one period.
"""
