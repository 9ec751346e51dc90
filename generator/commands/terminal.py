"""Prints the output of the commands, to a terminal or into a pipe."""

from __future__ import annotations

import os
import re
import sys

import click

from generator.core.language import _
from generator.core.language.translate import for_terminal
from generator.core.system.console import Console
from generator.core.system.lazy_regex import lazy_regex
from generator.core.system.verbose import is_verbose
from generator.privacy.printed_paths import without_personal_paths

# Set by hooks, and by a publication at a terminal, to omit the steps that succeeded.
QUIET = "CUNWU_QUIET"
# Control characters, and those that change the direction of text.
_CONTROL = lazy_regex(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]|\r(?!\n|$)")
_CLEAR = "\r\033[K"
_BAR = 24
_MANY_PICTURES = 50
_LONGEST_DRAWN = 56


def say(text: str, colour: str = "") -> None:
    """Print a line to standard output; a terminal shows it in ``colour`` up to its first colon."""
    _print(text, colour, err=False)


def warn(text: str) -> None:
    """Print a line to standard error."""
    _print(text, "", err=True)


def detail(text: str) -> None:
    """Print a line of progress. In a hook, or a publication at a terminal, only --verbose shows it."""
    if is_verbose() or not os.environ.get(QUIET):
        say(text)


def is_watched() -> bool:
    """Return whether a person is watching the output. Some pipelines have a terminal too."""
    return sys.stdout.isatty() and not os.environ.get("CI")


def write(part: str | bytes) -> None:
    """Print a part of a report or a file, which a pipe gets as it is."""
    click.echo(_coloured(escaped(part)) if isinstance(part, str) and sys.stdout.isatty() else part, nl=False)


def escaped(text: str) -> str:
    """Return ``text`` with its control characters escaped as in JSON."""
    return _CONTROL.sub(lambda match: f"\\u{ord(match[0]):04x}", text)


def draw_progress(done: int, total: int, name: str = "") -> None:
    """Draw a bar on a terminal, until the work is done."""
    bar = "=" * (_BAR * done // max(total, 1)) + ">"
    _draw(f"[{bar:<{_BAR}}] {done}/{total} " + name if done < total else "")


def show_progress(done: int, total: int, name: str) -> None:
    """Say on standard error how much of something long is done; a terminal shows it in one line."""
    if sys.stderr.isatty():
        draw_progress(done, total, name)
    elif done % 50 == 0 or (done == total and not os.environ.get(QUIET)):
        warn(f"{done}/{total}")


def show_pictures_read(done: int, total: int) -> None:
    """Show the progress of reading pictures; outside a terminal only when there are many."""
    if sys.stderr.isatty() or total >= _MANY_PICTURES:
        show_progress(done, total, _("pictures"))


def _begin_step(heading: str) -> None:
    if is_watched() and not is_verbose():
        _draw(heading)
    else:
        say(heading)


def _draw(text: str) -> None:
    """Show ``text`` on a terminal until the next line takes its place."""
    if sys.stderr.isatty() and os.environ.get("TERM") != "dumb":
        click.echo(f"{_CLEAR}{escaped(for_terminal(text))[:_LONGEST_DRAWN]}\r", nl=False, err=True)


def _print(text: str, colour: str, *, err: bool) -> None:
    text = escaped(without_personal_paths(for_terminal(text)))
    if (sys.stderr if err else sys.stdout).isatty():
        _draw("")
        text = _coloured(text, colour)
    click.echo(text, err=err)


def _coloured(text: str, lead: str = "") -> str:
    """Return ``text`` with its ``lead`` in that colour, or else severities, marks and addresses in theirs."""
    if os.environ.get("NO_COLOR") or os.environ.get("TERM") == "dumb":
        return text
    error, warning = (re.escape(for_terminal(word)) for word in (_("Error"), _("Warning")))
    # Each group is named after its colour: "Error:" and carets, "Warning:", the margin with line numbers,
    # URLs, and a figure after an arrow.
    marks = (
        rf"(?P<red>\b{error}(?=[:：])|\^+$)|(?P<yellow>\b{warning}(?=[:：]))"
        r"|(?P<blue>^[ \d]{7}\|)|(?P<cyan>https?://[!-~]+)|(?P<green>(?<=→ )[-\d.,]+)"
    )
    pattern = rf"(?P<{lead}>\A[^:：]+)" if lead else marks
    return re.sub(pattern, lambda mark: click.style(mark[0], mark.lastgroup, bold=True), text, flags=re.M)


TERMINAL = Console(
    say=say,
    warn=warn,
    begin=_begin_step,
    detail=detail,
    highlight=say,
    write=write,
    progress=show_progress,
    pictures_read=show_pictures_read,
)
