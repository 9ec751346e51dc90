"""What auditors use: red flags, the reconciliation with the bank, and the audit site.

A flag questions records that are valid. A rule that a record must obey belongs in ``check``.
"""
