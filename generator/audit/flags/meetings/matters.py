"""Groups payments into the matters that a meeting must approve, and finds how much it approved."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.audit.flags.accounted import accounted
from generator.audit.flags.likeness import total_of
from generator.check.cross_checks.links import is_about, links_of
from generator.check.cross_checks.meetings import Meeting, MeetingDecision, Result
from generator.check.cross_checks.things import CitedThing
from generator.check.cross_checks.village_books import Books
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry, Row

# The factor by which payments may exceed the approved amount.
OVERRUN = Decimal("1.1")
_GRANTS = (Result.APPROVED, Result.ADDED)


@dataclass(slots=True, eq=False)
class Matter:
    """The payments on one project, or those of a year under one meeting, or any other single payment.

    ``named`` is the text that cites its meeting, whether or not that meeting is on record.
    """

    projects: tuple[CitedThing, ...]
    named: str
    meetings: dict[Meeting, None] = field(default_factory=dict)
    entries: list[LedgerEntry] = field(default_factory=list)
    is_guessed: bool = False

    @property
    def total(self) -> Decimal:
        """Return what was paid."""
        return total_of(self.entries)

    @property
    def rows(self) -> list[Row]:
        """Return the rows of its payments and meetings."""
        return [*(entry.row for entry in self.entries), *(entry.row for entry in self.meetings)]


def matters_of(books: Books) -> list[Matter]:
    """Return the matters of all payments that nothing else accounts for; ask through ``books.once``."""
    links = links_of(books)
    by_key = dict[object, Matter]()
    for entry in books.ledger.payments:
        link = links[entry]
        projects = tuple(thing for thing in link.things if thing.item == "projects")
        if not projects and accounted(books, entry):
            continue
        named = link.named_meeting or "".join(thing.row.text("决议") for thing in projects[:1])
        key: object
        if link.meetings:
            key = projects or (link.meetings, entry.day.year)
        elif projects or named:
            key = (projects, named)
        else:
            key = entry
        matter = by_key.setdefault(key, Matter(projects, named))
        matter.entries.append(entry)
        matter.meetings |= dict.fromkeys(link.meetings)
        matter.is_guessed |= link.things != link.stated_things
    return list(by_key.values())


def allowed_by(meeting: Meeting, projects: Sequence[CitedThing] = ()) -> Decimal | None:
    """Return the most that a meeting approved, ignoring other projects; None if it set no amount.

    If the minutes list no decisions, this is the total of all amounts in their text.
    """
    if not meeting.passed or meeting.revoked_by:
        return ZERO
    if not meeting.decisions:
        return sum(meeting.sums, ZERO) or None
    amounts = []
    for decision in meeting.decisions:
        if decision.result not in _GRANTS:
            continue
        is_other_project = (thing.item == "projects" and thing not in projects for thing in decision.things)
        if projects and decision.things and all(is_other_project):
            continue
        amounts.append(decision.amount)
    return None if None in amounts else sum(filter(None, amounts), ZERO)


def paid_under(books: Books) -> dict[Meeting, list[Matter]]:
    """Return the matters that each meeting is named for; ask through ``books.once``."""
    by_meeting: dict[Meeting, list[Matter]] = {}
    for matter in books.once(matters_of):
        for meeting in matter.meetings:
            by_meeting.setdefault(meeting, []).append(matter)
    return by_meeting


def may_cover(books: Books, meeting: Meeting, matter: Matter) -> bool:
    """Return whether ``meeting`` mentions a matter that does not cite it, or approved enough to cover it."""
    first = matter.entries[0]
    if meeting.decisions:
        return any(
            _has_room(books, decision, matter) for decision in meeting.decisions if decision.result in _GRANTS
        )
    allowed = allowed_by(meeting)
    used = sum(approved_matter.total for approved_matter in books.once(paid_under).get(meeting, ()))
    return allowed is None or used + matter.total <= allowed * OVERRUN or is_about(first, meeting)


def _has_room(books: Books, decision: MeetingDecision, matter: Matter) -> bool:
    """Return whether a decision's amount is large enough, and its subject could include the matter."""
    link = links_of(books)[matter.entries[0]]
    fits = (
        thing in link.things or thing in link.evidence or thing.item == "special_funds"
        for thing in decision.things
    )
    is_enough = decision.amount is None or matter.total <= decision.amount * OVERRUN
    return is_enough and (not decision.things or any(fits))
