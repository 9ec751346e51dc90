"""Finds what changed between two versions of a village, and which changes are corrections.

``changes`` finds the differences, ``diff`` formats them as reports, and ``corrections`` decides which of them
correct a published record. ``versions`` reads the versions from git and from the publication log.
"""
