"""The rows that the Python API returns, whose cells can also be looked up by English names."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from generator.core.values.english_names import english_columns, english_names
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


def aliased_rows(table: Table) -> Iterator[dict[str, Any]]:
    """Yield a table's rows. A column answers to its English name and to the schema's English aliases."""
    schema = table.schema
    aliases = {
        key: field.name
        for field in reversed(schema.fields)
        for key in keys_of(field, schema)
        if key.isascii()
    }
    aliases |= _inverted(english_columns(schema))
    return (AliasedDict(row.items(), aliases) for row in table.records())


def aliased_parts(parts: Mapping[str, Table]) -> dict[str, list[dict[str, Any]]]:
    """Return the rows of a document's lists. A list also answers to its English name."""
    lists = ((name, list(aliased_rows(table))) for name, table in parts.items())
    return AliasedDict(lists, _inverted(english_names(parts)))


def _inverted(names: Mapping[str, str]) -> dict[str, str]:
    return {english: name for name, english in names.items()}
