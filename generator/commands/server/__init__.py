"""Subcommands for the server: publish, roll back, back up and restore."""
