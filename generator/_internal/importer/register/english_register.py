"""Keeps an English publications.csv in English when a command rewrites it."""

from __future__ import annotations

import codecs
import csv
import io

from generator._internal.formats.csv_text import format_csv
from generator._internal.model.english_names import english_columns, english_word
from generator._internal.model.item import TableSchema


def in_language_of(original: bytes, canonical: bytes, schema: TableSchema) -> bytes:
    """Return ``canonical`` with English headings and kinds of entry, if ``original`` is in English."""
    first_line = original.removeprefix(codecs.BOM_UTF8).partition(b"\n")[0].strip(b", \r")
    if not first_line or not first_line.isascii():
        return canonical
    reader = csv.DictReader(io.StringIO(canonical.decode("utf-8-sig"), newline=""), restval="")
    header = reader.fieldnames or ()
    names = english_columns(schema)
    rows = [[names.get(name, name) for name in header]]
    for row in reader:
        row["类型"] = english_word(row["类型"])
        rows.append([row[name] for name in header])
    return format_csv(rows).encode()
