"""Reads the package's own .po files quickly, because every command needs them before it starts.

This reader checks nothing. The tests check the files, and compare its result with Babel's.
"""

from __future__ import annotations

import json
import re
from functools import cache
from json.encoder import encode_basestring
from pathlib import Path

from generator import PACKAGE_FOLDER

LOCALE = PACKAGE_FOLDER / "locale"
CHINESE_CATALOGUE = LOCALE / "zh_Hans" / "cunwu.po"
RELEASED_CATALOGUE = LOCALE / "released.po"
# The context, the message, its plural, and then each form of the translation. An absent part is "".
Entry = list[str]
_ENTRY = re.compile(
    rb'\nmsg(?:ctxt "(.*)"\nmsg)?id "(.+)"'
    rb'(?:\nmsgid_plural "(.*)")?'
    rb'\nmsgstr(?:\[0\])? "(.+)"((?:\nmsgstr.*)*)'
)
_NEXT_FORM = re.compile(rb"\nmsgstr\[\d\] ")
# The English message of each Chinese text that this process has looked up.
ENGLISH_OF_USED: dict[str, str] = {}


@cache
def chinese_text(message: str, context: str = "") -> str:
    """Return the Chinese text of an English message, or ``message`` if the catalogue does not have it."""
    text = _look_up(CHINESE_CATALOGUE, message, context)
    if text is None:
        return message
    ENGLISH_OF_USED[text] = message
    return text


def released_chinese_text(message: str, context: str = "") -> str:
    """Return the Chinese text that a released template gave ``message``, or ``message`` if none had it."""
    return _look_up(RELEASED_CATALOGUE, message, context) or message


def _look_up(path: Path, message: str, context: str) -> str | None:
    escaped = encode_basestring(message)[1:-1]
    translation = _chinese_entries(path).get(
        (context.encode(errors="replace"), escaped.encode(errors="replace"))
    )
    if translation is None:
        return None
    text = translation.decode()
    if "\\" in text:
        text = json.loads(f'"{text}"')
    return text


@cache
def _chinese_entries(path: Path) -> dict[tuple[bytes, bytes], bytes]:
    """Return a Chinese catalogue undecoded: a command uses few messages, and decoding all is slow."""
    _header, entries = _read_undecoded(path)
    return {(context, message): text for context, message, _plural, text, _other_forms in entries}


def read_shipped(path: Path) -> tuple[str, list[Entry]]:
    """Return the header of a catalogue as it is written, and its translated entries."""
    header, entries = _read_undecoded(path)
    # JSON escapes strings as gettext does, and decodes all of them in one call.
    rows = [b'["%b","%b","%b","%b"%b]' % entry for entry in entries]
    listed = _NEXT_FORM.sub(b",", b",".join(rows))
    return header.decode(), json.loads(b"[%b]" % listed)


# An English command reads the Chinese catalogue in both directions.
@cache
def _read_undecoded(path: Path) -> tuple[bytes, list[tuple[bytes, ...]]]:
    content = path.read_bytes().replace(b"\r", b"")
    header = content[: content.index(b"\n\n")]
    # A long string continues on the next line.
    return header, _ENTRY.findall(content.replace(b'"\n"', b""))
