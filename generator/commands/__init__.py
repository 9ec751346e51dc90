"""The subcommands of ``cunwu``, one per module.

A command parses its options, reads the clock, calls the folders below, and prints the result.
"""
