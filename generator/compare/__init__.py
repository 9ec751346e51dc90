"""Finds what changed between two versions of a village, and which changes are corrections.

``changes`` decides, ``diff`` words the result, and ``versions`` reads the versions from git and the log.
"""
