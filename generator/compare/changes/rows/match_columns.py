"""Matches the columns of two versions of a table, by name or by alias."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.compare.changes.rows.text_table import CompareProblem
from generator.core.language import _
from generator.core.values.item import TableSchema


class ColumnMatch(NamedTuple):
    """The columns of two versions of a table. ``names`` is their union, in the later version's order.

    ``before`` and ``after`` list each version's columns in its own order, with aliases replaced by field
    names. ``renamed`` holds (old, new) spellings, and ``common`` the columns that both versions have.
    """

    before: tuple[str, ...]
    after: tuple[str, ...]
    names: tuple[str, ...]
    common: tuple[str, ...]
    renamed: tuple[tuple[str, str], ...] = ()

    @property
    def added(self) -> tuple[str, ...]:
        """Return the columns that only the later version has."""
        return tuple(name for name in self.after if name not in self.before)

    @property
    def removed(self) -> tuple[str, ...]:
        """Return the columns that only the earlier version has."""
        return tuple(name for name in self.before if name not in self.after)

    @property
    def are_alike(self) -> bool:
        """Return whether both versions have the same columns in the same order."""
        return self.before == self.after

    @property
    def is_changed(self) -> bool:
        """Return whether columns were added, removed or renamed; their order does not count."""
        return bool(self.renamed or set(self.before) != set(self.after))

    @property
    def before_positions(self) -> tuple[int, ...]:
        """Return the positions of the common columns in the earlier version."""
        return tuple(self.before.index(name) for name in self.common)

    @property
    def after_positions(self) -> tuple[int, ...]:
        """Return the positions of the common columns in the later version."""
        return tuple(self.after.index(name) for name in self.common)

    @property
    def positions(self) -> tuple[tuple[int | None, ...], tuple[int | None, ...]]:
        """Return the positions of ``names`` in each version, None for a missing column."""
        return _places(self.names, self.before), _places(self.names, self.after)


def _places(names: Sequence[str], header: Sequence[str]) -> tuple[int | None, ...]:
    positions = {name: position for position, name in enumerate(header)}
    return tuple(positions.get(name) for name in names)


def match_columns(
    before: Sequence[str], after: Sequence[str], schema: TableSchema
) -> ColumnMatch | CompareProblem:
    """Return how the columns correspond, or a CompareProblem if a version has the same column twice."""
    old = _field_names(before, schema)
    new = _field_names(after, schema)
    for version, names, written in ((_("Earlier version "), old, before), (_("Later version "), new, after)):
        twice = next((name for position, name in enumerate(names) if name in names[:position]), None)
        if twice is not None:
            column = written[names.index(twice)]
            reason = _("{version}has two columns “{column}”; it is unclear which to use")
            return CompareProblem(reason.format(version=version, column=twice), 1, column)
    spellings = dict(zip(old, before, strict=True))
    renamed = [
        (spellings[name], spelling)
        for name, spelling in zip(new, after, strict=True)
        if name in spellings and spellings[name] != spelling
    ]
    common = tuple(name for name in new if name in old)
    return ColumnMatch(old, new, _joined(old, new), common, tuple(renamed))


def _field_names(written: Sequence[str], schema: TableSchema) -> tuple[str, ...]:
    """Replace aliases by field names; an alias counts only if the field's own name is absent."""
    present = set(written)
    by_alias = {
        alias: field.name for field in schema.fields if field.name not in present for alias in field.aliases
    }
    return tuple(by_alias.get(name, name) for name in written)


def _joined(old: Sequence[str], new: Sequence[str]) -> tuple[str, ...]:
    """Return all columns in the later order, with each removed one after its former neighbour."""
    names = list(new)
    for position, name in enumerate(old):
        if name not in names:
            before = next((neighbour for neighbour in reversed(old[:position]) if neighbour in names), None)
            names.insert(names.index(before) + 1 if before is not None else 0, name)
    return tuple(names)
