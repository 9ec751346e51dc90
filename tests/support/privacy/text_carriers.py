"""Puts a text into each kind of file that can bring it into a county's public repository."""

from __future__ import annotations

import json
import textwrap
import zipfile
from collections.abc import Callable
from functools import cache
from io import BytesIO
from xml.sax.saxutils import escape

from generator.read.formats.csv_text import format_csv
from tests.support.privacy.files import rezipped, workbook

# The path below a folder of its own, and the content.
Carried = tuple[str, str | bytes]
_ROWS = [["date", "description", "expense"], ["2026-10-08", "Cement", "300"]]
_TABLE = format_csv(_ROWS)


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def _wrapped(text: str) -> str:
    """Break a sentence after a word, as an editor does. Nobody breaks a number."""
    if any(map(str.isdigit, text)):
        return text
    return textwrap.fill(text, 24, break_long_words=False, break_on_hyphens=False)


@cache
def _workbook() -> bytes:
    return workbook(_ROWS)


def _with_sheet_name(text: str) -> bytes:
    with zipfile.ZipFile(BytesIO(_workbook())) as package:
        sheets = package.read("xl/workbook.xml").decode()
    return rezipped(_workbook(), {"xl/workbook.xml": sheets.replace("台账", escape(text, {'"': "&quot;"}))})


CARRIERS: dict[str, Callable[[str], Carried]] = {
    "cell": lambda text: ("2026-10.csv", format_csv([_ROWS[0], ["2026-10-08", text, "300"]])),
    "title": lambda text: ("2026-10.csv", format_csv([[text], *_ROWS])),
    "yaml": lambda text: ("2026.yaml", f"note: {_quoted(text)}\n"),
    "yaml comment": lambda text: ("2026.yaml", f"# {text}\nnote: Cement\n"),
    "mapping": lambda text: (
        "mappings.yaml",
        f"finance:\n  - columns:\n      {_quoted(text)}: description\n",
    ),
    "markdown": lambda text: ("2026.md", f"# Rules\n\n1. {text}\n"),
    "wrapped markdown": lambda text: ("2026.md", f"# Rules\n\n{_wrapped(text)}\n"),
    "plain text": lambda text: ("2026.txt", f"{text}\n"),
    "json": lambda text: ("notes.json", json.dumps({"note": text})),
    "page": lambda text: ("about.html", f"<p>{escape(text)}</p>\n"),
    "file name": lambda text: (f"{text}.csv", _TABLE),
    "folder name": lambda text: (f"{text}/2026-10.csv", _TABLE),
    "sheet name": lambda text: ("2026-10.xlsx", _with_sheet_name(text)),
}
