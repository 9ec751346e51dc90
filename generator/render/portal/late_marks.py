"""The marks that say, wherever villages are listed, that a village missed a binding deadline."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from generator.core.language import _, join_list, translate_term
from generator.render.parts.status_badges import Tone
from generator.render.village_summaries import LateRecord

_MOST_NAMED = 2


class LateMark(NamedTuple):
    """The titles of a village's ``items`` that are still overdue, or else were published late."""

    is_overdue: bool
    items: Sequence[str]

    @property
    def label(self) -> str:
        """Return the words on the mark."""
        return _("Overdue") if self.is_overdue else _("Published late")

    @property
    def tone(self) -> Tone:
        """Return the mark's colour. A record that was published after all needs less attention."""
        return Tone.LATE if self.is_overdue else Tone.DUE

    @property
    def names(self) -> str:
        """Return the first few items. They are not counted, because villages are never ranked."""
        names = join_list(map(translate_term, self.items[:_MOST_NAMED]))
        return _("{names} and others").format(names=names) if self.items[_MOST_NAMED:] else names


def late_marks(records: Iterable[LateRecord]) -> list[LateMark]:
    """Return a mark for the overdue ``records`` and one for the late ones, with the newest items first."""
    newest_first = sorted(records, key=lambda record: record.due, reverse=True)
    overdue = dict.fromkeys(record.item for record in newest_first if not record.posted)
    late = dict.fromkeys(record.item for record in newest_first if record.posted)
    marks = (LateMark(is_overdue=True, items=list(overdue)), LateMark(is_overdue=False, items=list(late)))
    return [mark for mark in marks if mark.items]


def gravest_mark(marks: Iterable[LateMark]) -> LateMark | None:
    """Return the mark of a township whose villages have ``marks``. It names no items."""
    states = {mark.is_overdue for mark in marks}
    return LateMark(is_overdue=max(states), items=()) if states else None
