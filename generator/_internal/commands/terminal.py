"""Prints all that the commands say, to a terminal or into a pipe."""

from __future__ import annotations

import os
import re
import sys

import click

from generator._internal.messages import for_user
from generator._internal.system.console import Console

# Characters that steer a terminal, or turn the text around.
_CONTROL = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]|\r(?!\n|$)")
_LEAD = re.compile(r".+?(?=：|: |$)")
_CLEAR = "\r\033[K"
_BAR = 24


def say(text: str, colour: str = "") -> None:
    """Print a line to standard output; a terminal shows it in ``colour`` up to its first colon."""
    _print(text, colour, err=False)


def warn(text: str, colour: str = "") -> None:
    """Print a line to standard error."""
    _print(text, colour, err=True)


def write(part: str | bytes) -> None:
    """Print a part of a report or a file, which a pipe gets as it is."""
    click.echo(escaped(part) if isinstance(part, str) and sys.stdout.isatty() else part, nl=False)


def escaped(text: str) -> str:
    """Return ``text`` with its control characters spelt out, in the form that JSON knows too."""
    return _CONTROL.sub(lambda match: f"\\u{ord(match[0]):04x}", text)


def draw_progress(done: int, total: int, name: str = "") -> None:
    """Draw a bar on a terminal; the next line, or the end of the work, takes it away."""
    if _can_draw():
        bar = f"[{'=' * (_BAR * done // total) + '>':<{_BAR}}] {done}/{total} " if done < total else ""
        click.echo(_CLEAR + (bar and bar + escaped(for_user(name))[:20]), nl=False, err=True)


def _can_draw() -> bool:
    return sys.stderr.isatty() and os.environ.get("TERM") != "dumb"


def _print(text: str, colour: str, *, err: bool) -> None:
    text = escaped(for_user(text))
    draw_progress(0, 0)
    # click takes the colour out again where the stream is no terminal.
    if colour and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb":
        text = _LEAD.sub(lambda lead: click.style(lead[0], fg=colour, bold=True), text, count=1)
    click.echo(text, err=err)


TERMINAL = Console(say, warn)
