"""Decides what changed between two states of a village. Reports only format the result.

A "record" is one data file, such as finance/2026-03.csv, and an "item" is a kind of record with its schema. A
"state" has one version of each record (see ``village_state``). Start reading at ``compare_village``.
"""
