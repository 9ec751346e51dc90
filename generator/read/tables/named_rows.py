"""The rows that the Python API returns, in the county's language. Lookups take either language."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from generator.core.language.languages import ENGLISH
from generator.core.values.english_names import english_columns
from generator.core.values.names import Names, names_in
from generator.core.values.table import Table
from generator.read.formats.cells.compounds import keys_of


class AliasedDict(dict[str, Any]):
    """A dict in which ``[]``, ``get`` and ``in`` also accept aliases. Iteration omits the aliases."""

    def __init__(
        self, items: Iterable[tuple[str, Any]] = (), aliases: Mapping[str, str] | None = None
    ) -> None:
        super().__init__(items)
        self._aliases = aliases or {}

    def __missing__(self, alias: str) -> Any:
        key = self._aliases.get(alias)
        if key is None or not super().__contains__(key):
            raise KeyError(alias)
        return self[key]

    def __contains__(self, key: object) -> bool:
        if super().__contains__(key):
            return True
        return isinstance(key, str) and super().__contains__(self._aliases.get(key))

    def get(self, key: str, default: Any = None, /) -> Any:
        """Return the value for a key or an alias, or else ``default``."""
        try:
            return self[key]
        except KeyError:
            return default

    def copy(self) -> AliasedDict:
        """Return a shallow copy that has the same aliases."""
        return AliasedDict(self.items(), self._aliases)


def named_rows(table: Table, language: str = "") -> Iterator[dict[str, Any]]:
    """Yield a table's rows in ``language``. A column also answers to its other names and English aliases."""
    schema = table.schema
    names = names_in(language, schema)
    keys = _keys(table.values, names)
    spellings = {
        key: field.name
        for field in reversed(schema.fields)
        for key in keys_of(field, schema)
        if key.isascii()
    }
    spellings |= {english: name for name, english in english_columns(schema).items()}
    aliases = {spelling: keys[name] for spelling, name in spellings.items() if name in keys} | keys
    for row in table.records():
        yield AliasedDict(((keys[name], _named(name, cell, names)) for name, cell in row.items()), aliases)


def named_parts(parts: Mapping[str, Table], language: str = "") -> dict[str, list[dict[str, Any]]]:
    """Return the rows of a document's lists in ``language``. Lookups take either language."""
    keys = _keys(parts, names_in(language))
    aliases = {english: keys[name] for name, english in _keys(parts, names_in(ENGLISH)).items()} | keys
    return AliasedDict(
        ((keys[name], list(named_rows(table, language))) for name, table in parts.items()), aliases
    )


def named_columns(table: Table, heading_language: str, cell_language: str) -> dict[str, list[Any]]:
    """Return a table's columns for a DataFrame. A column that takes any word has the village's own words."""
    keys = _keys(table.values, names_in(heading_language, table.schema))
    names = names_in(cell_language, table.schema)
    return {
        key: [_named(name, cell, names) for cell in table.written_words(name)] for name, key in keys.items()
    }


def _keys(originals: Collection[str], names: Names) -> dict[str, str]:
    return dict(zip(originals, names.columns(originals), strict=True))


def _named(column: str, cell: Any, names: Names) -> Any:
    return names.cell(column, cell) if isinstance(cell, str) else cell
