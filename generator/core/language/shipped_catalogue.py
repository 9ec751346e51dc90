"""Reads the package's own .po files quickly, because every command needs them before it starts.

``gettext`` reads only compiled files, and cannot list their entries, which every other language needs.

This reader checks nothing. The tests check the files, and compare its result with Babel's.
"""

from __future__ import annotations

import json
import re
from functools import cache
from pathlib import Path

from generator import PACKAGE_FOLDER

LOCALE = PACKAGE_FOLDER / "locale"
CHINESE_CATALOGUE = LOCALE / "zh_Hans" / "cunwu.po"
RELEASED_CATALOGUE = LOCALE / "released.po"
# The context, the message, its plural, and then each form of the translation. An absent part is "".
Entry = tuple[str, ...]
_ENTRY = re.compile(
    r'\nmsg(?:ctxt "(.*)"\nmsg)?id "(.+)"'
    r'(?:\nmsgid_plural "(.*)")?'
    r'\nmsgstr(?:\[0\])? "(.+)"((?:\nmsgstr.*)*)'
)
_FURTHER_FORM = re.compile(r'\nmsgstr\[\d\] "(.*)"')
# The English message of each Chinese text that this process has looked up.
ENGLISH_OF_USED: dict[str, str] = {}


@cache
def chinese_text(message: str, context: str = "") -> str:
    """Return the Chinese text of an English message, or ``message`` if the catalogue does not have it."""
    text = _texts_in(CHINESE_CATALOGUE).get((context, message))
    if text is None:
        return message
    ENGLISH_OF_USED[text] = message
    return text


def released_chinese_text(message: str, context: str = "") -> str:
    """Return the Chinese text that a released template gave ``message``, or ``message`` if none had it."""
    return _texts_in(RELEASED_CATALOGUE).get((context, message), message)


@cache
def _texts_in(path: Path) -> dict[tuple[str, str], str]:
    """Return the texts of a Chinese catalogue, by context and message."""
    _header, entries = read_shipped(path)
    return {(entry[0], entry[1]): entry[3] for entry in entries}


# The result is cached because an English command reads the Chinese catalogue in both directions.
@cache
def read_shipped(path: Path) -> tuple[str, list[Entry]]:
    """Return the header of a catalogue as it is written, and its translated entries."""
    content = path.read_bytes().replace(b"\r", b"")
    header = content[: content.index(b"\n\n")]
    # A long string continues on the next line.
    text = content.replace(b'"\n"', b"").decode()
    entries = []
    for match in _ENTRY.findall(text):
        entry = match[:-1]
        if further_forms := match[-1]:
            entry += tuple(_FURTHER_FORM.findall(further_forms))
        if "\\" in "".join(entry):
            # JSON escapes strings as gettext does.
            entry = tuple(json.loads(f'"{part}"') for part in entry)
        entries.append(entry)
    return header.decode(), entries
