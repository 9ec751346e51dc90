"""Passes a record's public warnings on to its answers: every one that is not known to be about form."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from typing import NamedTuple

from generator._internal.checks.elections.quorum import SHORT_VOTES
from generator._internal.messages import _
from generator._internal.model.finding import Finding
from generator._internal.model.resource import Resource
from generator._internal.site.answers.named_persons import lists_persons, names_somebody
from generator._internal.site.answers.remainders import due_columns
from generator._internal.site.village.period.table_warnings import note_of, public_warnings

_ABOUT_FORM = frozenset(
    {
        "balance-renamed",
        "credit-code-kind",
        "holidays-unknown",
        "not-ascending",
        "reversal-untold",
        "sum-in-words-form",
    }
)
# Too much cash in hand, or an entry without its note, is still that much money.
_ABOUT_BOOKKEEPING = ("required-when", "threshold-exceeded")
_MOST_QUOTED = 2


class Doubt(NamedTuple):
    """A warning on some ``rows``, or on all if there are none; without ``text`` it is only counted."""

    resource: Resource
    text: str
    rows: tuple[int, ...]
    is_on_vote: bool

    def concerns(self, column: str, key: object) -> bool:
        """Return whether it may be about the rows that have ``key`` in ``column``."""
        cells = self.resource.table.values.get(column)
        return cells is None or not self.rows or any(cells[row] == key for row in self.rows)


def doubts_of(resource: Resource, said: Container[str]) -> list[Doubt]:
    """Return the warnings of a record, less those whose codes are ``said`` in other words."""
    return [
        Doubt(resource, _text(resource, one), _rows(resource, one), one.code in SHORT_VOTES)
        for one in public_warnings(resource)
        if one.code not in said and not _changes_nothing(resource, one)
    ]


def _changes_nothing(resource: Resource, finding: Finding) -> bool:
    """Return whether a warning is about form, or is a due day that answers give with the money anyway."""
    if finding.code == "row-overdue":
        due = due_columns(resource.item.schema)
        return due is not None and finding.place.column == due.day
    return finding.code in _ABOUT_FORM or (resource.item.is_ledger and finding.code in _ABOUT_BOOKKEEPING)


def _text(resource: Resource, finding: Finding) -> str:
    """Return a warning's words, unless they may point to a person: remarks go to the group."""
    item, message = resource.item, finding.translated()[0]
    if item.is_private or (not item.is_document and lists_persons(item.schema)):
        return ""
    if finding.code == "overlap":
        wording = _("{thing}表里有两条写的期限有重叠；是不是有一条提前结束了，请看原表。")
        text = wording.format(thing=finding.facts["thing"])
    else:
        text = _("{text}。").format(text=message) if item.is_document else note_of(resource, finding)
    return "" if names_somebody(text) and finding.code not in SHORT_VOTES else text


def _rows(resource: Resource, finding: Finding) -> tuple[int, ...]:
    lines = (finding.place.line, finding.facts.get("line"))
    if resource.item.is_document:
        return ()
    return tuple(row for row, line in enumerate(resource.table.lines) if line in lines)


def told(doubts: Sequence[Doubt]) -> Iterator[tuple[Resource, str]]:
    """Yield the first few warnings in their words, those on votes first, and the number of the others."""
    ordered = sorted(doubts, key=lambda one: not one.is_on_vote)
    quoted = list(dict.fromkeys(one.text for one in ordered if one.text))[:_MOST_QUOTED]
    rest = [one.resource for one in ordered if one.text not in quoted]
    yield from ((one.resource, one.text) for one in ordered if one.text in quoted)
    wording = _("原表另有 {count} 处需要说明。") if quoted else _("原表有 {count} 处需要说明。")
    yield from ((resource, wording.format(count=len(rest))) for resource in rest)
