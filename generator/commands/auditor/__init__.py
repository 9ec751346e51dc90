"""Subcommands for auditors: compare, verify and export."""
