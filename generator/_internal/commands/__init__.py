"""The subcommands of ``cunwu``, one per module."""
