"""The package's verbs, options and desk routes.

``entrances-3.txt`` to ``entrances-8.txt`` are those of 88cd3edd, ca2d3983, 0f269dcc, 1522c920f,
359aa3a77 and 29364e62a.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

import click
from flask import Flask


def verb_lines(command: click.Command, words: str = "cunwu") -> Iterator[str]:
    """Yield a line for the command, for each option and each of its choices, and so for every subcommand."""
    yield words
    for option in command.params:
        for name in (*option.opts, *option.secondary_opts) if isinstance(option, click.Option) else ():
            yield f"{words} {name}"
            yield from (f"{words} {name} {choice}" for choice in getattr(option.type, "choices", ()))
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from verb_lines(command.get_command(context, name), f"{words} {name}")


def route_lines(app: Flask) -> Iterator[str]:
    """Yield method and address of each route, without the names of its variables."""
    for rule in app.url_map.iter_rules():
        for method in sorted(rule.methods - {"HEAD", "OPTIONS"}):
            yield f"{method} {re.sub('<.*?>', '*', rule.rule)}"
