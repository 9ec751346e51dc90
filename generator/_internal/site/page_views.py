"""The values that page templates print, all computed beforehand."""

from __future__ import annotations

from dataclasses import dataclass

from markupsafe import Markup

from generator._internal.site.parts.charts import BarChart
from generator._internal.site.parts.status_badges import Badge
from generator._internal.site.village.correction_views import CorrectionsView
from generator._internal.site.village.period.election_result import ElectionRound
from generator._internal.site.village.period.group_filter import GroupsView
from generator._internal.site.village.period.question_panel import AskingView


@dataclass(frozen=True, slots=True)
class ListLink:
    """One line of a list: where it leads, a remark below it, a state beside it."""

    title: str
    note: str
    chip: Badge | None
    url: str


@dataclass(frozen=True, slots=True)
class Equation:
    """Opening + income − expense = closing, of one entity; ``rows`` are (label, figure)."""

    title: str
    rows: tuple[tuple[str, str], ...]
    total: tuple[str, str]


@dataclass(frozen=True, slots=True)
class DocumentBlock:
    """One list of a document: a heading and its rows, or numbered articles.

    ``jumps`` link to the articles of a long list: number, title, and everyday words for the subject.
    """

    title: str
    table: Markup | None
    articles: tuple[tuple[str, str, tuple[str, ...]], ...] = ()
    stages: tuple[tuple[str, str, str], ...] = ()
    jumps: tuple[tuple[int, str, str], ...] = ()


@dataclass(frozen=True, slots=True)
class HeldBackNotice:
    """Why a table is held back: which version, since when, and each finding as (place, message, hint)."""

    version: str
    since: str
    findings: tuple[tuple[str, str, str], ...]


@dataclass(frozen=True, slots=True)
class SourceReference:
    """Where the figures come from: path, commit, the day of the commit, and the SHA-256 of the download."""

    path: str
    commit: str
    day: str
    sha256: str


@dataclass(frozen=True, slots=True)
class PeriodView:
    """One resource's page; ``remark`` warns a reader of a text that is no longer in force.

    ``closed`` is the notice of a dissolved village, whose page at ``home_url`` names its successors.
    ``notes`` are the warnings about a published table. ``receipts`` belong to the whole period, not to a row.
    ``statement`` has the rows of ``table`` with a column per entity. ``things`` are the projects, contracts
    and funds that a document names.
    """

    title: str
    subtitle: str
    question: str
    chip: Badge | None
    remark: str
    held: HeldBackNotice | None
    equations: tuple[Equation, ...]
    sentences: tuple[str, ...]
    corrections: tuple[tuple[str, str], ...]
    notes: tuple[str, ...]
    charts: tuple[BarChart, ...]
    facts: tuple[tuple[str, str], ...]
    texts: tuple[str, ...]
    rounds: tuple[ElectionRound, ...]
    blocks: tuple[DocumentBlock, ...]
    table: Markup | None
    sign_off: tuple[str, ...]
    basis: tuple[str, ...]
    spreadsheet: str
    download: tuple[str, str] | None
    proof: SourceReference
    older: ListLink | None
    newer: ListLink | None
    item_title: str
    item_url: str
    home_url: str
    closed: str = ""
    receipts: Markup | None = None
    asking: AskingView | None = None
    groups: GroupsView | None = None
    corrected: CorrectionsView | None = None
    statement: Markup | None = None
    things: tuple[ListLink, ...] = ()

    @property
    def downloads(self) -> tuple[tuple[str, str], ...]:
        """Return ``download`` as a list of label and address, which counties' own templates loop over."""
        return (self.download,) if self.download else ()


@dataclass(frozen=True, slots=True)
class ChartGroup:
    """Charts that are looked at together, such as those of one accounting entity.

    ``table`` lists income and expense per period; the charts after the first show the same figures.
    """

    title: str
    charts: tuple[BarChart, ...]
    table: Markup | None = None


@dataclass(frozen=True, slots=True)
class ItemView:
    """One item's page: what it answers, its periods, how it went over time.

    ``remarks`` say which periods the charts leave out.
    """

    title: str
    question: str
    description: str
    lines: tuple[ListLink, ...]
    charts: tuple[ChartGroup, ...]
    remarks: tuple[str, ...]
    basis: tuple[tuple[str, str], ...]
    dictionary_url: str
    asking: AskingView | None = None
    things: tuple[ListLink, ...] = ()


@dataclass(frozen=True, slots=True)
class MoneyCard:
    """One entity's year so far, in large figures."""

    entity: str
    income: str
    expense: str
    closing: str
    sentence: str


@dataclass(frozen=True, slots=True)
class MenuEntry:
    """A large link on a home page."""

    title: str
    note: str
    url: str


@dataclass(frozen=True, slots=True)
class HomeView:
    """A village's home page; ``ledger`` links to the newest ledger.

    ``week`` lists current dates and notices, ``largest`` is the newest ledger's largest expense. ``doors``
    are the entries of ``menu`` that are always visible; the others are folded away. ``is_silent`` means that
    the village has no record at all; ``names_missing`` that ``open`` stands where its money would.
    """

    name: str
    heading: str
    subtitle: str
    cards: tuple[MoneyCard, ...]
    ledger: ListLink | None
    remarks: tuple[str, ...]
    recent: tuple[ListLink, ...]
    open: tuple[ListLink, ...]
    menu: tuple[MenuEntry, ...]
    contacts: tuple[tuple[str, str, str], ...]
    closed: str
    findings: int
    package_url: str
    zip_url: str
    zip_size: str
    calendar_url: str
    digest: str
    villages: tuple[ListLink, ...] = ()
    household: tuple[str, ...] = ()
    week: tuple[ListLink, ...] = ()
    largest: ListLink | None = None
    doors: tuple[MenuEntry, ...] = ()
    is_silent: bool = False
    names_missing: bool = False
