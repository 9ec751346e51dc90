"""Says whose money a figure is, if it is not that of the whole village."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _
from generator.core.values.book_kinds import OwnerKind, owner_kind
from generator.core.values.book_names import book_name
from generator.core.values.resource import Resource
from generator.render.parts.number_text import join_words, qualified

_MOST_NAMED = 3


def states_owners(resource: Resource) -> bool:
    """Return whether a record says whose money its rows are."""
    column = resource.table.schema.name_of("entity")
    return column is not None and column not in resource.table.unstated


def owner_names(owners: Sequence[str]) -> str:
    """Return the names of ``owners``. Many groups are counted, to keep the text short."""
    groups = [owner for owner in owners if owner_kind(owner) is OwnerKind.GROUP]
    if len(groups) <= _MOST_NAMED:
        return join_words([book_name(owner) for owner in owners])
    others = [book_name(owner) for owner in owners if owner not in groups]
    return join_words([*others, _("{count} villagers' groups").format(count=len(groups))])


def scope_text(owners: Sequence[str]) -> str:
    """Return a phrase such as "Group 2 only"; "" if no ``owners`` limit the figure."""
    return _("{owners} only").format(owners=owner_names(owners)) if owners else ""


def with_scope(text: str, owners: Sequence[str]) -> str:
    """Return ``text``, followed by the ``scope_text`` in brackets if there is one."""
    return qualified(text, [scope_text(owners)]) if owners else text
