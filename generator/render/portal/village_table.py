"""The county's table of villages, in the order of their folders and never ranked."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import _, ngettext
from generator.core.names.pinyin import typed
from generator.core.values.village import Township
from generator.read.formats.money.currencies import is_foreign_currency
from generator.render.parts.links import township_punctuality_url
from generator.render.parts.number_text import aligned_headline, day_beside
from generator.render.parts.owner_scope import scope_text
from generator.render.parts.place_names import place_name, short_names
from generator.render.portal.late_marks import LateMark, gravest_mark
from generator.render.village_summaries import VillageSummary

_MOST_UNFOLDED = 15


class AccountCells(NamedTuple):
    """What a row says of a village's accounts; ``until`` is an ISO date, which is printed as ``day``."""

    until: str = ""
    day: str = ""
    balance: str = ""
    notices: Sequence[str] = ()
    is_overdue: bool = False
    has_gaps: bool = False
    # Whose money the balance is, if it is not the village's.
    scope: str = ""


class VillageRow(NamedTuple):
    """One village. ``local_name`` is given beside a Latin name, and the search box looks in ``keys``."""

    name: str
    local_name: str
    url: str
    keys: str
    accounts: AccountCells
    # The balance is older than that of most villages.
    is_older: bool
    marks: Sequence[LateMark] = ()
    # Where the township lists the records behind the ``marks``.
    late_url: str = ""

    @property
    def short_keys(self) -> str:
        """Return the names that the search box accepts among other words, separated by "|"."""
        names = (*short_names(self.local_name or self.name), *short_names(self.name))
        return "|".join(dict.fromkeys(map(str.lower, names)))


class TownshipRows(NamedTuple):
    """A township and its villages."""

    name: str
    url: str
    rows: Sequence[VillageRow]
    # Shown while the rows are folded away.
    mark: LateMark | None = None


class VillageTable(NamedTuple):
    """The rows by township, and a sentence on how far the villages have published."""

    townships: Sequence[TownshipRows]
    progress: str
    is_folded: bool
    # A phone has no column for the township, and names it only beside these villages.
    shared_names: frozenset[str]


def stale_notice() -> str:
    """Return the notice on a village that failed or was withheld in this build."""
    return _("This village's pages were not updated this time, so its current status is unknown")


def account_cells(village: VillageSummary) -> AccountCells:
    """Return the balance on a village's home page, with its date and its notices."""
    if village.is_closed:
        # Its money has gone to its successors.
        return AccountCells(notices=[_("Dissolved")])
    balance = village.details.balance
    if balance is None:
        return AccountCells(notices=[_("No published accounts")])
    if is_foreign_currency(balance.unit):
        return AccountCells(notices=[_("Accounts are kept in {currency}").format(currency=balance.unit)])
    return AccountCells(
        until=balance.until,
        day=balance.until and day_beside(date.fromisoformat(balance.until), village.details.year),
        balance=balance.amount and aligned_headline(Decimal(balance.amount), balance.unit),
        notices=balance.translated_notices,
        is_overdue=balance.is_overdue,
        has_gaps=balance.has_gaps,
        scope=scope_text(balance.only_owners),
    )


def marks_beside(accounts: AccountCells, marks: Sequence[LateMark]) -> list[LateMark]:
    """Return ``marks`` without one that would only repeat that the ``accounts`` are overdue."""
    is_said = accounts.is_overdue and bool(accounts.until and accounts.balance)
    return [mark for mark in marks if not (is_said and mark.is_overdue and len(mark.items) == 1)]


def village_table(
    townships: Sequence[Township],
    villages: Sequence[VillageSummary],
    accounts: Mapping[str, AccountCells],
    marks: Mapping[str, Sequence[LateMark]],
) -> VillageTable:
    """Return the table of ``villages``. ``accounts`` and ``marks`` are by slug, and lack unbuilt villages."""
    usual = _usual_date(accounts.values())
    unknown = AccountCells(notices=[stale_notice()])
    rows: dict[str, list[VillageRow]] = {}
    township_marks: dict[str, list[LateMark]] = {}
    for village in villages:
        own_marks = marks.get(village.slug, ())
        row = _row(village, accounts.get(village.slug, unknown), usual, own_marks)
        rows.setdefault(village.township, []).append(row)
        township_marks.setdefault(village.township, []).extend(own_marks)
    groups = [
        TownshipRows(
            place_name(township),
            f"{township.folder}/",
            rows.get(township.folder, ()),
            gravest_mark(township_marks.get(township.folder, ())),
        )
        for township in townships
    ]
    active = [accounts.get(summary.slug, unknown) for summary in villages if not summary.is_closed]
    is_counted = usual and len(active) > 1 and unknown not in active
    progress = _progress(active, usual) if is_counted else ""
    names = Counter(map(place_name, villages))
    return VillageTable(
        townships=groups,
        progress=progress,
        is_folded=len(villages) > _MOST_UNFOLDED and len(rows) > 1,
        shared_names=frozenset(name for name, count in names.items() if count > 1),
    )


def _usual_date(accounts: Iterable[AccountCells]) -> str:
    """Return the commonest date. The newest would mark every village as soon as one published early."""
    counts = Counter(account.until for account in accounts if account.until)
    return max(counts, key=lambda until: (counts[until], until), default="")


def _row(
    village: VillageSummary, accounts: AccountCells, usual: str, marks: Sequence[LateMark]
) -> VillageRow:
    name = place_name(village)
    local_name = "" if name == village.name else village.name
    keys = " ".join(filter(None, (name, local_name, typed(village.name))))
    return VillageRow(
        name,
        local_name,
        f"{village.slug}/",
        keys,
        accounts,
        # The dates are ISO texts, and "" is an unknown date, which does not count as older.
        is_older="" < accounts.until < usual,
        marks=marks_beside(accounts, marks),
        late_url=township_punctuality_url(village.township),
    )


def _progress(accounts: Sequence[AccountCells], usual: str) -> str:
    count = sum(account.until >= usual for account in accounts)
    day = next(account.day for account in accounts if account.until == usual)
    wording = ngettext(
        "{count} of {total} has accounts up to {day}", "{count} of {total} have accounts up to {day}", count
    )
    progress = wording.format(count=count, total=len(accounts), day=day)
    if incomplete := sum(account.has_gaps for account in accounts if account.until >= usual):
        return _("{progress} ({count} with gaps)").format(progress=progress, count=incomplete)
    return progress
