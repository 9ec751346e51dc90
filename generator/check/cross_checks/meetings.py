"""Reads a village's recorded meetings: whether each vote passed, and what each meeting decided.

A record of a meeting has the parts 表决 (votes) and 决定 (decisions). A vote has the columns 实到 (present)
and 同意 or 赞成 (in favour). A "thing" is a contract, project, fund or debt; see ``things``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from enum import StrEnum
from functools import cached_property
from typing import NamedTuple

from generator.check.cross_checks.things import CitedThing, things_of
from generator.check.cross_checks.village_books import Books
from generator.check.elections.quorum import SHORT_VOTES
from generator.check.phrases.named_times import days_named
from generator.check.phrases.written_sums import sums_in
from generator.core.values.finding import Finding
from generator.subjects.finance.citations import bracketed_refs, read_refs, split_cell
from generator.subjects.finance.rows import Row

# The tables that record meetings. Each tuple gives the item, the part of the document, and the names of the
# columns for the date, the topic, the resolution and the amount.
_RECORDS = (
    ("meeting", "", "会议日", "议题", "决议", ""),
    ("group_council", "", "日期", "议题", "结果", ""),
    ("one_matter", "", "表决日", "项目", "", "总投资"),
    ("council", "通过", "日期", "项目", "", "预算"),
    ("distribution", "", "通过日期", "名称", "说明", "成员分配"),
)
MEETING_ITEMS = tuple(item for item, *_columns in _RECORDS)
# A decision covers acts for two years after its meeting, and may ratify those of four months before.
VALID_FOR = timedelta(730)
RATIFIED_WITHIN = timedelta(120)


class Result(StrEnum):
    """A meeting's decision on one topic, as written in the column 结果 ("result")."""

    APPROVED = "同意"
    REFUSED = "不同意"
    ADDED = "追加"
    DEFERRED = "缓交"
    WAIVED = "减免"
    REVOKED = "撤销"


@dataclass(eq=False)
class Meeting:
    """A recorded meeting. ``vote`` is the row of its last vote, or the meeting's own row if it lists none.

    ``total`` is the amount decided, if the record has a field for it. ``revoked_by`` is a later decision that
    revoked everything this meeting decided.
    """

    row: Row
    title: str
    text: str
    days: tuple[date, ...]
    vote: Row
    total: Decimal | None = None
    decisions: list[MeetingDecision] = field(default_factory=list)
    revoked_by: MeetingDecision | None = None

    @property
    def ref(self) -> str:
        """Return the text by which a ledger row refers to this meeting: its file stem or its date."""
        resource = self.row.resource
        return resource.stem if resource.item.name == "meeting" else self.day.isoformat()

    @property
    def day(self) -> date:
        """Return the date of the meeting."""
        return self.days[0]

    @cached_property
    def passed(self) -> bool:
        """Return True unless the recorded numbers show that the vote lacked a majority or a legal quorum."""
        return not lacks_majority(self.vote) and not shortfalls(self.vote)

    @cached_property
    def sums(self) -> Sequence[Decimal]:
        """Return the amounts that the minutes mention. Use them to raise a red flag, never to dismiss one."""
        return [self.total] if self.total else sums_in(f"{self.title}。{self.text}")


class MeetingDecision(NamedTuple):
    """One row in a meeting's table of decisions."""

    row: Row
    meeting: Meeting
    matter: str
    result: str
    things: tuple[CitedThing, ...]
    amount: Decimal | None
    until: date | None


class Decided(NamedTuple):
    """The combined effect of all decisions on one contract, project, fund or debt.

    ``rows`` are the rows of those decisions, including any that revoked others.
    """

    rows: tuple[Row, ...] = ()
    approved: Decimal | None = None
    waived: Decimal = Decimal(0)
    deferred_to: date | None = None
    is_refused: bool = False

    def after(self, decision: MeetingDecision) -> Decided:
        """Return the new state after ``decision`` is applied to this one."""
        now = self._replace(rows=(*self.rows, decision.row))
        amount = decision.amount
        match decision.result:
            case Result.APPROVED:
                return now._replace(approved=amount or self.approved, is_refused=False)
            case Result.ADDED if self.approved is not None and amount:
                return now._replace(approved=self.approved + amount)
            case Result.DEFERRED:
                return now._replace(deferred_to=decision.until or self.deferred_to)
            case Result.WAIVED:
                return now._replace(waived=self.waived + (amount or 0))
            # A refusal counts only as the first decision: refusing a later request does not undo an approval.
            case Result.REFUSED if not self.rows:
                return now._replace(is_refused=True)
            case Result.REVOKED:
                return Decided(now.rows, is_refused=True)
        return now


class Meetings:
    """A village's meetings, oldest first."""

    def __init__(self, books: Books) -> None:
        self.all = sorted(_read_meetings(books), key=lambda meeting: meeting.day)
        self._unread = [resource.period for item in MEETING_ITEMS for resource in books.unusable(item)]
        self._by_stem = {
            recorded.ref: recorded for recorded in self.all if recorded.row.resource.item.name == "meeting"
        }
        self._about: dict[CitedThing, list[Meeting]] = {}
        things = things_of(books)
        for row in books.rows("meeting", "决定"):
            meeting, name_of = self._by_stem[row.resource.stem], row.table.schema.name_of
            about = things.meant(read_refs(row.role("link")), meeting.day)
            amount = row.number(name_of("amount"))
            until = row.day(name_of("until"))
            decision = MeetingDecision(
                row=row,
                meeting=meeting,
                matter=row.role("lead"),
                result=row.role("result"),
                things=about,
                amount=amount,
                until=until,
            )
            meeting.decisions.append(decision)
            changed = self._by_stem.get(meeting.row.role("changes").removeprefix("meeting/"))
            if changed and meeting.passed and decision.result == Result.REVOKED and not row.role("link"):
                changed.revoked_by = decision
        for meeting in self.all:
            decided = [thing for taken in meeting.decisions for thing in taken.things]
            for thing in decided or things.meant(bracketed_refs(meeting.title + meeting.text), meeting.day):
                self._about.setdefault(thing, []).append(meeting)
            if meeting.row.resource.item.name == "distribution":
                self._about.setdefault(things.of_row(meeting.row), []).append(meeting)

    def named(self, text: str, near: date) -> tuple[Meeting, ...]:
        """Return the meetings that ``text`` cites by file name or date; ``near`` supplies a missing year."""
        named_meetings: list[Meeting] = []
        for part in split_cell(text):
            if meeting := self._by_stem.get(part.removeprefix("meeting/").removesuffix(".yaml")):
                named_meetings.append(meeting)
            # A file name with a slug, such as 2026-03-05--road, must not be read as a date.
            elif "--" not in part and (days := set(days_named(part, near + RATIFIED_WITHIN))):
                named_meetings += (held for held in self.all if not days.isdisjoint(held.days))
        return tuple(dict.fromkeys(named_meetings))

    def of_thing(self, thing: CitedThing) -> tuple[Meeting, ...]:
        """Return the meetings that the row of ``thing`` cites, and those whose minutes refer to ``thing``."""
        cell = thing.row.text("决议") or thing.row.text("决定会议")
        named = self.named(cell, thing.rows[0].resource.period.end - RATIFIED_WITHIN)
        return tuple(dict.fromkeys((*named, *self._about.get(thing, ()))))

    def in_time(self, day: date) -> list[Meeting]:
        """Return the valid meetings close enough to ``day`` to have approved or ratified an act then."""
        start = day - VALID_FOR
        end = day + RATIFIED_WITHIN
        return [
            meeting
            for meeting in self.all
            if start <= meeting.day <= end and meeting.passed and not meeting.revoked_by
        ]

    def lacks_minutes(self, day: date) -> bool:
        """Return whether minutes of a meeting that could have approved an act on ``day`` are held back."""
        return any(
            period.start <= day + RATIFIED_WITHIN and day - VALID_FOR <= period.end for period in self._unread
        )

    def decided(self, thing: CitedThing) -> Decided:
        """Return what meetings have decided about ``thing``, which is a contract, project, fund or debt.

        The result gives the amounts approved and waived, any postponed date, and whether ``thing`` was
        refused. Only votes that passed count, and revoked decisions are not applied.
        """
        decided = Decided()
        for meeting in dict.fromkeys(self._about.get(thing, ())):
            about_thing = [taken for taken in meeting.decisions if thing in taken.things and meeting.passed]
            if about_thing and meeting.revoked_by:
                is_refused = decided.is_refused or not decided.rows
                rows = (*decided.rows, meeting.revoked_by.row)
                decided = decided._replace(rows=rows, is_refused=is_refused)
                continue
            for decision in about_thing:
                decided = decided.after(decision)
        return decided


def meetings_of(books: Books) -> Meetings:
    """Return the village's meetings."""
    return books.once(Meetings)


def _read_meetings(books: Books) -> Iterator[Meeting]:
    votes: dict[str, list[Row]] = {}
    for vote in books.rows("meeting", "表决"):
        votes.setdefault(vote.resource.path, []).append(vote)
    for item, part, day, matter, text, total in _RECORDS:
        for row in books.rows(item, part):
            # A year's result that distributes nothing may not have been put to a meeting.
            if item == "distribution" and row.day(day) is None:
                continue
            vote_rows = votes.get(row.resource.path, [])
            days = (
                row.day(day) or row.resource.period.end,
                *filter(None, (vote_row.day("日期") for vote_row in vote_rows)),
            )
            yield Meeting(
                row, row.text(matter), row.text(text), days, (row, *vote_rows)[-1], row.number(total)
            )


def shortfalls(vote: Row) -> list[Finding]:
    """Return the existing warnings that ``vote`` lacked a quorum or a majority.

    If ``vote`` is the top-level row of a document, the document's last vote is included.
    """
    rows = [(vote.table, vote.index)]
    if not vote.part and (votes := vote.resource.parts.get("表决")):
        rows.append((votes, len(votes) - 1))
    warnings = []
    for finding in vote.resource.findings:
        if finding.code not in SHORT_VOTES:
            continue
        column = finding.place.column or ""
        if any(finding.place.line == table.line_of(index, column) for table, index in rows):
            warnings.append(finding)
    return warnings


def lacks_majority(vote: Row) -> bool:
    """Return whether no more than half of those present were in favour; False if a number is missing."""
    yes = vote.number("同意" if vote.text("同意") else "赞成")
    present = vote.number("实到")
    return yes is not None and present is not None and 2 * yes <= present
