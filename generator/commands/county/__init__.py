"""Subcommands that set up, check and build a county."""
