"""Accounts of the county's desk: who may sign in, and what each may do where."""
