"""What the worklist's templates read: the same on the audit site and at the desk."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from generator.audit.flags.spot_check import SpotCheck


class PageLink(NamedTuple):
    """A link; without ``url`` it is only text."""

    title: str
    url: str
    is_current: bool = False


class StepView(NamedTuple):
    """One step of asking and answering."""

    title: str
    when: str
    role: str
    text: str
    files: Sequence[str] = ()


class EntryView(NamedTuple):
    """One flag as a line of the worklist; ``last`` is its newest answer, or why it was closed."""

    url: str
    village: PageLink
    township: str
    amount: str
    question: str
    rule: PageLink
    message: str
    innocent: str
    rows: Sequence[PageLink]
    state: str
    state_title: str
    age: str
    is_overdue: bool
    note: str
    last: StepView | None
    button: PageLink | None
    lead: str = ""
    details: Sequence[str] = ()


class GapsView(NamedTuple):
    """A village's gaps as one folded line, with the largest of them."""

    village: PageLink
    sentence: str
    entries: Sequence[EntryView]
    left_out: int


class GoneView(NamedTuple):
    """A flag that has steps, and is no longer raised; ``matter`` is what it asked."""

    anchor: str
    village: PageLink
    sentence: str
    matter: str
    steps: Sequence[StepView]
    button: PageLink | None
    heading: str
    state: str
    state_title: str
    age: str
    is_overdue: bool


class VisitView(NamedTuple):
    """A village to visit, with its first questions that are not closed."""

    village: PageLink
    township: str
    reason: str
    look_at: str
    entries: Sequence[EntryView] = ()
    left_out: int = 0
    gone: Sequence[GoneView] = ()


class WorklistView(NamedTuple):
    """One page of the worklist."""

    heading: str
    as_of: date
    notices: Sequence[str]
    tabs: Sequence[tuple[PageLink, int]]
    township: str
    townships: Sequence[PageLink]
    rule: str
    rules: Sequence[PageLink]
    entries: Sequence[EntryView]
    left_out: int  # the number of flags beyond the last page
    pages: Sequence[PageLink]
    gone: Sequence[GoneView]
    closed: Sequence[EntryView]
    visits: Sequence[VisitView]
    villages: int
    visits_url: str
    coverage_url: str
    rules_url: str
    unlisted: int = 0  # how many of the flags that the heading counts are no longer raised
    gaps: Sequence[GapsView] = ()


class FlaggedReceiptView(NamedTuple):
    """A row's receipt; ``url`` is "" where its file is missing or changed."""

    url: str
    is_picture: bool


class FlaggedRowView(NamedTuple):
    """A flagged row with its cells; ``place`` is its file."""

    anchor: str
    title: str
    cells: Sequence[tuple[str, str]]
    place: str
    receipts: Sequence[FlaggedReceiptView]
    url: str = ""
    public_url: str = ""


class DetailView(NamedTuple):
    """One flag with its rows and all that was said about it."""

    anchor: str
    reference: str
    entry: EntryView
    look_at: str
    rows: Sequence[FlaggedRowView]
    left_out: int
    steps: Sequence[StepView]


class VillageView(NamedTuple):
    """Flags of one village in full, and what could not be compared there."""

    heading: str
    details: Sequence[DetailView]
    notices: Sequence[str] = ()
    gone: Sequence[GoneView] = ()
    ledger: str = ""
    not_compared: Sequence[tuple[str, str]] = ()
    spot_check: SpotCheck | None = None
    gaps: GapsView | None = None


class RuleView(NamedTuple):
    """A red flag with its statistics."""

    title: str
    url: str
    question: str
    texts: Sequence[tuple[str, str]]
    raised: int
    closed: int | None  # None while some states are unknown
    not_compared: int  # the number of villages in which the rule lacked some records
    list_url: str
    gone: int = 0  # flags that were asked about and are no longer raised; not in ``raised`` or ``closed``
    gone_closed: int = 0


class CoverageRow(NamedTuple):
    """How far a village's ledger reaches, and how many red flags lacked something there."""

    village: PageLink
    township: str
    ledger: str
    rules: str
