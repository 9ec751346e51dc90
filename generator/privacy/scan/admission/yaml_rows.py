"""Gives the guards against lists of people the CSV text of a YAML file, even of one that has errors.

The "guards" are the checks that keep such lists out of the public repository; see ``admit_file``.
"""

from __future__ import annotations

import re

from generator.read.formats.cells.text_file import COLUMN_LIMIT, ROW_LIMIT
from generator.read.formats.csv_text import format_csv
from generator.read.formats.yaml_table import folded_key, with_one_spelling, yaml_table

_BETWEEN_VALUES = re.compile(r"[\r\n,，{}]")
_COLON = re.compile("[:：]")
_AROUND_A_VALUE = " \t\u3000-[]\"'"


def guarded_csv(text: str) -> str:
    """Return the CSV text of a YAML table.

    A syntax error or a second list must not hide names from the guards, so such a file is read loosely.
    """
    table = yaml_table(text)
    if table is not None:
        return table.csv_text()
    entries = with_one_spelling(_loose_entries(text)[:ROW_LIMIT])
    keys = list(dict.fromkeys(key for entry in entries for key in entry))[:COLUMN_LIMIT]
    rows = ([entry.get(key, "") for key in keys] for entry in entries)
    return format_csv([keys, *rows])


def _loose_entries(text: str) -> list[dict[str, str]]:
    """Return everything that looks like "key: value". A key that comes again begins the next entry."""
    entries: list[dict[str, str]] = [{}]
    seen_keys: set[str] = set()
    for part in _BETWEEN_VALUES.split(text):
        words = [word.strip(_AROUND_A_VALUE) for word in _COLON.split(part, maxsplit=1)]
        entry = entries[-1]
        if len(words) == 2 and folded_key(words[0]) in seen_keys:
            seen_keys.clear()
            entry = {}
            entries.append(entry)
        # A key without a value of its own gets the first value that is nested below it.
        last_key = next(reversed(entry), "")
        if last_key and not entry[last_key]:
            entry[last_key] = words[-1]
        if len(words) == 2:
            entry[words[0]] = words[1]
            seen_keys.add(folded_key(words[0]))
    return entries
