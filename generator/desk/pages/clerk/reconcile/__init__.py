"""The reconciliation page: what each row was taken for, the sheet's totals beside the computed ones, and the
next question for the clerk.
"""
