"""Builds the county's sites, logs what they show, puts them online, and verifies them.

The code that CI runs is here: ``review`` for a pull request, and ``deploy`` for the main branch.
"""
