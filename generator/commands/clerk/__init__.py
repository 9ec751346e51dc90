"""Subcommands for clerks: enter, import and send data."""
