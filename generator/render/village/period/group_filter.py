"""Links that filter a table's rows by villagers' group or by book."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from generator.core.language import _, ngettext, translate_term
from generator.core.values.table import Table
from generator.render.data.lookups.question_replies import row_anchor
from generator.render.parts.html_tables import format_cell

_MIN_GROUPS = 2


class GroupsView(NamedTuple):
    """The groups of a list: ``links`` are (group, how many rows it has, id of the first).

    ``written`` has the record's own word for each group, under which a phone remembers it in every language.
    """

    title: str
    column: str
    links: tuple[tuple[str, str, str], ...]
    written: Mapping[str, str]


def list_groups(table: Table, keys: Sequence[str]) -> GroupsView | None:
    """Return the groups of a list of persons, or a ledger's entities or else accounts; None for one only.

    Readers filter by where they live only: a column that identifies persons is never a search key.
    """
    schema = table.schema
    if schema.name_of("person") is not None:
        column = schema.name_of("group")
        title = _("To find your household, filter by {column}:")
    elif schema.name_of("account") is not None:
        entities = set(table.values.get(schema.name_of("entity") or "", ()))
        column = schema.name_of("entity" if len(entities) > 1 else "account")
        title = _("View one account:")
    else:
        return None
    if column is None or column not in table.values:
        return None
    words = table.written_words(column)
    # The script compares these names with the text of the rows' cells.
    names = {word: format_cell(schema.field_named(column), word or None) for word in set(words)}
    groups = [names[word] for word in words]
    counts = Counter(groups)
    if len(counts) < _MIN_GROUPS:
        return None
    # A dict keeps the last value of a key, so the reversed order yields each group's first row.
    first = dict(zip(reversed(groups), reversed(keys), strict=True))
    return GroupsView(
        title.format(column=translate_term(column)),
        translate_term(column),
        tuple(
            (
                group,
                ngettext("{count} entry", "{count} entries", count).format(count=count),
                row_anchor(first[group]),
            )
            for group, count in counts.items()
            if group
        ),
        dict(zip(groups, words, strict=True)),
    )
