"""Lays out help for the width of the terminal.

Click's own layout counts a Chinese character as one column, breaks lines only at spaces, and splits examples.
"""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator

import click
from rich.cells import cell_len

from generator.core.system.lazy_regex import lazy_regex

# Longer lines are hard to read, however wide the terminal is.
_WIDEST = 120
_NARROWEST = 30
_IN_A_PIPE = 80
# A longer term has its description on the next line.
_WIDEST_TERM = 24
_GAP = 2
# Chinese may break between any two characters, except after an opening mark and before a closing one.
_WORD = lazy_regex(r" *[（「“]*(?:[!-~]+|[^ ])[，。、；：）」”？！]*")
# An option's list of choices may break after each bar.
_TERM_PART = lazy_regex(r" *[^ |]+\|?")
# A description may end with a command to copy.
_EXAMPLE = lazy_regex(r"(?:(?<=: )|(?<=：))cunwu .*")


class HelpLayout(click.HelpFormatter):
    """Wraps paragraphs and the descriptions of options and commands."""

    def write_text(self, text: str) -> None:
        """Write a paragraph."""
        indent = " " * self.current_indent
        for line in _wrapped(text, self.width - self.current_indent):
            self.write(f"{indent}{line}\n")

    def write_dl(self, rows: Iterable[tuple[str, str]], col_max: int = 0, col_spacing: int = 0) -> None:
        """Write terms with their descriptions in two columns, whose widths follow from the terminal's."""
        listed = list(rows)
        limit = min(_WIDEST_TERM, self.width // 3)
        widths = [cell_len(term) for term, _description in listed]
        term_width = max((width for width in widths if width <= limit), default=limit)
        column = self.current_indent + term_width + _GAP
        for term, description in listed:
            start = " " * self.current_indent + term
            if cell_len(term) > term_width:
                self._write_long_term(term)
                start = ""
            for line in _wrapped(description, self.width - column):
                padding = " " * (column - cell_len(start))
                self.write(f"{start}{padding}{line}\n")
                start = ""
            if start:
                self.write(f"{start}\n")

    def _write_long_term(self, term: str) -> None:
        indent = " " * self.current_indent
        for line in _filled(_TERM_PART.findall(term), self.width - 2 * self.current_indent):
            self.write(f"{indent}{line}\n")
            indent = " " * 2 * self.current_indent


class HelpContext(click.Context):
    """A context whose help fits the terminal."""

    def make_formatter(self) -> click.HelpFormatter:
        """Return a layout that leaves the last column empty, where some terminals would add a line."""
        columns = min(_terminal_columns(), _WIDEST)
        return HelpLayout(width=max(columns - 1, _NARROWEST))


def _terminal_columns() -> int:
    """Return the width as ``shutil.get_terminal_size`` does, without the slow import of that module."""
    stated = os.environ.get("COLUMNS", "")
    if stated.isdecimal() and int(stated):
        return int(stated)
    try:
        return os.get_terminal_size().columns or _IN_A_PIPE
    except OSError:
        return _IN_A_PIPE


def _wrapped(text: str, width: int) -> Iterator[str]:
    """Return the lines of ``text``. An example at its end is kept on one line if it fits."""
    text = " ".join(text.split())
    example = _EXAMPLE.search(text)
    if example and cell_len(example[0]) <= width:
        before = text[: example.start()]
        space = " " if before.endswith(" ") else ""
        words = [*_WORD.findall(before), space + example[0]]
    else:
        words = _WORD.findall(text)
    return _filled(words, width)


def _filled(words: Iterable[str], width: int) -> Iterator[str]:
    """Yield lines with as many of ``words`` as fit. Each word includes the space before it."""
    line = ""
    used = 0
    for word in words:
        used += cell_len(word)
        if line and used > width:
            yield line
            line = word.lstrip()
            used = cell_len(line)
        else:
            line += word
    if line:
        yield line
