"""Compares the log entries that earlier releases wrote with those of today."""
