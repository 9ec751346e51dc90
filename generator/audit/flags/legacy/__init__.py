"""Keeps the flags and the auditors' replies that earlier releases stored."""
