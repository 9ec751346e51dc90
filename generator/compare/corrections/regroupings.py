"""Records where each row went when files were joined, split or renamed.

The publication log knows records by their files' names, but a reader knows them by their rows. Marks, links
and dates of first publication all follow these moves.

Such a change is a "regrouping", as when March's ledger is split into one file for cash and one for the bank.
A ``position`` is the number of a publication or commit among those that changed the village.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.compare.changes.row_origins import RowOrigins


class RowMove(NamedTuple):
    """A row's file and cells before a regrouping, and its file and primary key afterwards.

    The cells are not masked, so they serve only to recognise the row.
    """

    source: str
    cells: Mapping[str, str]
    target: str
    key: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Regrouping:
    """The files (``paths``) between which one publication or commit moved rows.

    ``position`` is that of ``Correction``. ``successors`` maps each file that was given up to the first file
    that took its rows. ``origins`` maps each new file that has no rows for a new period to their first file.
    """

    position: int
    paths: frozenset[str]
    moves: tuple[RowMove, ...] = field(repr=False)
    successors: Mapping[str, str]
    origins: Mapping[str, str]


def regrouping_of(changes: Sequence[RecordChange], position: int) -> Regrouping | None:
    """Return how ``changes`` moved rows between files; None if they did not."""
    regrouped = [change for change in changes if change.is_by_book and change.kind is not ChangeKind.REMOVED]
    if len(regrouped) < 2:
        return None
    rows = RowOrigins(regrouped)
    sources = {row: path for path, old in rows.old.items() for row in old}
    moves = []
    successors: dict[str, str] = {}
    origins: dict[str, str] = {}
    for change in sorted(regrouped, key=lambda change: (change.subject.period.start, change.subject.stem)):
        arrivals = [(rows.former[row], row) for row in rows.new[change.key] if row in rows.former]
        for old, new in arrivals:
            key = dict(zip(change.subject.schema.primary_key, new.key, strict=True))
            moves.append(RowMove(sources[old], old.cells, change.key, key))
        # The files from which this file received rows or a balance.
        feeders = [*(sources[old] for old, _new in arrivals), *change.sources]
        for source in feeders:
            successors.setdefault(source, change.key)
        if feeders and change.before is None and not change.first_rows:
            origins[change.key] = feeders[0]
    given_up = {change.key for change in regrouped if change.after is None}
    successors = {source: target for source, target in successors.items() if source in given_up}
    return Regrouping(position, frozenset(rows.old), tuple(moves), successors, origins)


def present_path(path: str, position: int, regroupings: Iterable[Regrouping]) -> str:
    """Return the file that continues the one which was at ``path`` at ``position``."""
    for regrouping in regroupings:
        if regrouping.position >= position:
            path = regrouping.successors.get(path, path)
    return path
