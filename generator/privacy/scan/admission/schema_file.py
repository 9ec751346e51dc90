"""What the guards need to know of an item's schema, which may be invalid.

The schema is read as plain YAML in which every value is a text, so a flag is compared with "true".
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property, lru_cache
from typing import Any

from generator.core.config.config_reader import read_yaml_cached
from generator.core.config.vocabulary import MergedSchema, fields_of, mapping_at
from generator.core.values.item import TABLE_FORMATS, Field, TableSchema
from generator.read.formats.cells.normalise_label import folded, without_brackets
from generator.read.formats.cells.party_headings import POLITICAL_PARTY
from generator.read.formats.decode_text import decode_or_none

_FIGURE_TYPES = ("date", "number", "integer")
_MOST_HEADINGS = 1_024


class SchemaFile:
    """One version of an item's schema. It is parsed only when needed, because every commit waits for it."""

    def __init__(self, path: str, files: Mapping[str, bytes]) -> None:
        self.content = files[path]
        self._path = path
        self._files = files
        # Every record of an item asks about the same few headings.
        self.field_called = lru_cache(maxsize=_MOST_HEADINGS)(self._field_called)

    @cached_property
    def written(self) -> Mapping[str, Any]:
        """Return the schema without its vocabulary."""
        return lenient_mapping(self.content)

    @cached_property
    def merged(self) -> Mapping[str, Any]:
        """Return the schema with the vocabulary that it names, if any."""
        path = f"{posixpath.dirname(self._path)}/{self.written.get('vocabulary', '')}"
        if path not in self._files:
            return self.written
        return MergedSchema(self.written, lenient_mapping(self._files[path])).value

    @cached_property
    def column_words(self) -> frozenset[str]:
        """Return the names and aliases of all columns and parts, as ``heading_word`` writes them."""
        return frozenset(heading_word(name) for name, _type in _column_names(self.merged))

    @cached_property
    def _text_words(self) -> frozenset[str]:
        names = _column_names(self.merged)
        return frozenset(heading_word(name) for name, kind in names if kind not in _FIGURE_TYPES)

    @cached_property
    def table(self) -> TableSchema:
        """Return the columns of a table, or the top-level keys of a document."""
        glossary = mapping_at(self.merged, "glossary")
        phrases = tuple((str(phrase), word) for word in glossary for phrase in glossary[word])
        return TableSchema(tuple(map(_field, fields_of(self.merged))), glossary=phrases)

    @property
    def is_ledger(self) -> bool:
        """Return whether the item has columns of money in and money out."""
        # The schema is not validated here, so a role may be any value, such as a list.
        roles = [field.get("role") for field in fields_of(self.written)]
        return "income" in roles and "expense" in roles

    @cached_property
    def has_candidates(self) -> bool:
        """Return whether the item is a document with a list of candidates."""
        parts = mapping_at(self.written, "parts")
        fields = (field for name in parts for field in fields_of(mapping_at(parts, name)))
        return any(field.get("role") == "candidate" for field in fields)

    @property
    def is_document(self) -> bool:
        """Return whether the item's records are documents, and not tables."""
        stated = self.disclosure("document")
        if stated:
            return stated == "true"
        return bool(mapping_at(self.written, "parts"))

    @property
    def formats(self) -> tuple[str, ...]:
        """Return the suffixes of the item's records."""
        if not self.is_document:
            return TABLE_FORMATS
        others = mapping_at(self.written, "disclosure").get("other_formats") or ()
        return ("yaml", *map(str, others))

    @cached_property
    def account_field(self) -> Field | None:
        """Return the column that may have sub-accounts: a ledger's categories or a statement's labels."""
        checks = mapping_at(mapping_at(self.written, "disclosure"), "laws")
        if self.is_ledger:
            role = "category"
        elif "period_balance" in checks:
            role = "lead"
        else:
            return None
        return next((_field(field) for field in fields_of(self.written) if field.get("role") == role), None)

    def _field_called(self, heading: str) -> Field | None:
        """Return the column that the reader takes a heading for."""
        # Most files have the columns' own names, and then no vocabulary needs to be parsed.
        for field in fields_of(self.written):
            if field.get("name") == heading:
                return _field(field)
        from generator.read.formats.cells.header_names import Vocabulary

        return Vocabulary(self.table).field_called(heading)

    def has_column(self, heading: str) -> bool:
        """Return whether a heading or key is one of the item's own."""
        return self.field_called(heading) is not None or heading_word(heading) in self.column_words

    def holds_figures(self, heading: str) -> bool:
        """Return whether a heading is that of a column of dates or numbers."""
        if self.is_document:
            word = heading_word(heading)
            return word in self.column_words and word not in self._text_words
        field = self.field_called(heading)
        return field is not None and field.type in _FIGURE_TYPES

    def fits(self, headings: Iterable[str]) -> bool:
        """Return whether a table has at least half of the columns that the item needs in every file."""
        needed = {
            str(field.get("name"))
            for field in fields_of(self.merged)
            if mapping_at(field, "constraints").get("required") == "true"
            and field.keys().isdisjoint(("default", "derived"))
        }
        present = {field.name for field in map(self.field_called, headings) if field}
        return 2 * len(needed & present) >= len(needed)

    def is_for_office_use(self, heading: str) -> bool:
        """Return whether the schema lists a heading among those that are left out without a warning."""
        return heading_word(heading) in {heading_word(str(word)) for word in self.merged.get("unshown") or ()}

    def disclosure(self, key: str) -> str:
        """Return the text at a key of ``disclosure``, or ""."""
        return str(mapping_at(self.written, "disclosure").get(key, ""))


def lenient_mapping(content: bytes) -> Mapping[str, Any]:
    """Return the mapping in a YAML file; an empty one if the file holds anything else."""
    value = read_yaml_cached(decode_or_none(content) or "").value
    return value if isinstance(value, dict) else {}


def heading_word(heading: str) -> str:
    """Return the form in which headings are compared."""
    return folded(without_brackets(heading)[0])


def _field(written: Mapping[str, Any]) -> Field:
    return Field(
        name=str(written.get("name", "")),
        type=str(written.get("type", "")),
        descriptor={},
        role=str(written.get("role", "")),
        unit=str(written.get("unit", "")),
        aliases=_texts(written.get("aliases")),
        fillers=_texts(written.get("fillers")),
        heads=_texts(written.get("heads")),
        words=_texts(written.get("words")),
    )


def _texts(values: Iterable[object] | None) -> tuple[str, ...]:
    return tuple(map(str, values or ()))


def _column_names(table: Mapping[str, Any]) -> Iterator[tuple[str, object]]:
    """Yield the name, English name and aliases of each column and part of a schema, with its type."""
    from generator.core.values.english_names import english_name

    short_keys = mapping_at(mapping_at(table, "short"), "keys")
    parts = mapping_at(table, "parts")
    fields = list(fields_of(table))
    for column in (*fields, *({"name": name} for name in parts)):
        name = str(column.get("name"))
        spellings = (name, english_name(name), *_texts(column.get("aliases")), *_texts(short_keys.get(name)))
        yield from ((spelling, column.get("type")) for spelling in spellings)
    roles = [field.get("role") for field in fields]
    if "candidate" in roles and "votes" in roles:
        yield POLITICAL_PARTY, "string"
    for name in parts:
        yield from _column_names(mapping_at(parts, name))
