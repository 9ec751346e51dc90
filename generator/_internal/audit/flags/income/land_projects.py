"""Gives each entry that speaks of land compensation to one project of the tables."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.audit.flags.income.households import TO_HOUSEHOLDS, compensation_rows
from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.income.loose_money import loose_refunds
from generator._internal.audit.flags.payments.likeness import total_of
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.netting import has_bounced
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, share_named
from generator._internal.system.lazy_regex import lazy_regex

# 补偿 alone may be for a forest or a trampled field.
_FOR_LAND = lazy_regex("[征占]地|征[收用]|土地补偿|青苗|安置[补费]|附着物")
_HOUSEHOLD = lazy_regex("(?<![账帐专开])户|兑[付现]")
_BEFORE = timedelta(183)
_MOST_COMPARED = 40


@dataclass(slots=True, eq=False)
class LandProject:
    """A project's rows and money; ``links`` are those of what the collective keeps.

    What is ``perhaps_received`` or ``perhaps_paid`` is not counted. The ``loose`` ones of those speak of
    land compensation, and no other table has them.
    """

    name: str
    rows: list[Row] = field(default_factory=list)
    links: list[Link] = field(default_factory=list)
    received: list[LedgerEntry] = field(default_factory=list)
    paid: list[LedgerEntry] = field(default_factory=list)
    perhaps_received: list[LedgerEntry] = field(default_factory=list)
    perhaps_paid: list[LedgerEntry] = field(default_factory=list)
    loose: list[LedgerEntry] = field(default_factory=list)
    is_guessed: bool = False

    @property
    def days(self) -> list[date]:
        """Return the days of its tables."""
        return [row.resource.period.end for row in self.rows]

    @property
    def counted(self) -> list[LedgerEntry]:
        """Return the receipts and the payouts."""
        return [*self.received, *self.paid]

    @property
    def passed(self) -> Decimal:
        """Return what the ledger received beyond the collective's part."""
        kept = sum((link.booked for link in self.links), kinds.ZERO)
        return total_of(self.received) - min(kept, self.total("集体留用"))

    def total(self, column: str) -> Decimal:
        """Return the sum of a column over its rows."""
        return sum((row.number(column) or kinds.ZERO for row in self.rows), kinds.ZERO)


_Spans = Mapping[LandProject, tuple[date, date]]


def land_projects(books: Books) -> Sequence[LandProject]:
    """Return the projects with the entries that name them or are nearest; ask through ``books.once``."""
    projects: dict[str, LandProject] = {}
    for row in compensation_rows(books):
        projects.setdefault(row.text("项目"), LandProject(row.text("项目"))).rows.append(row)
    if not projects:
        return ()
    counted, others = set(books.netted_refunds), set[LedgerEntry]()
    for link in books.once(all_links):
        if link.stated.kind is kinds.COMPENSATION:
            own = projects[link.stated.row.text("项目")]
            own.links.append(link)
            own.received += (entry for entry in link.entries if entry not in own.received)
            counted.update(link.entries)
        elif link.stated.kind is not kinds.PAYABLE:
            others.update(link.all_entries)
    spans = {one: (min(one.days), max(one.days)) for one in projects.values()}
    refunds = set(books.once(loose_refunds))
    for entry in (one for one in books.net_entries if one.amount and one not in counted):
        if entry not in others:
            _place(entry, spans, is_refund=entry in refunds)
        elif entry.is_income and _FOR_LAND.search(entry.summary):
            min(spans, key=lambda one: abs(spans[one][1] - entry.day)).perhaps_received.append(entry)
    return list(projects.values())


def _place(entry: LedgerEntry, spans: _Spans, *, is_refund: bool) -> None:
    text = entry.summary
    begun = [one for one, (first, _last) in spans.items() if first - _BEFORE <= entry.day]
    projects = begun[-_MOST_COMPARED:] or list(spans)[:_MOST_COMPARED]
    named = [one for one in projects if names_matter(text, one.name)]
    is_compensation = bool(_FOR_LAND.search(text) or (named and kinds.COMPENSATION.words.search(text)))
    is_hinted = named or "补偿" in text or _FOR_LAND.search(entry.remark)
    if entry.is_income and not is_hinted:
        is_hinted = named = [one for one in begun[-_MOST_COMPARED:] if _has_amount(one, entry)]
    if not (is_compensation or is_hinted or (not entry.is_income and _HOUSEHOLD.search(text))):
        return
    fit = {one: share_named(one.name, text) if named else 0 for one in named or projects}
    best = [one for one in fit if fit[one] == max(fit.values())]
    project = min(best, key=lambda one: abs(spans[one][1] - entry.day))
    # Before any payout, money that is "given back" comes from whoever held it.
    came_back = has_bounced(entry) or (is_refund and entry.is_income and project.paid)
    is_plain = is_compensation and begun and not came_back and not is_other_nature(kinds.COMPENSATION, entry)
    if is_plain:
        for one in best if len(best) > 1 else ():
            one.is_guessed |= abs(spans[one][1] - entry.day) <= 2 * _BEFORE
    if is_plain and (entry.is_income or TO_HOUSEHOLDS.search(text)):
        (project.received if entry.is_income else project.paid).append(entry)
        return
    if is_compensation:
        project.loose.append(entry)
    if entry.is_income:
        project.perhaps_received.append(entry)
    elif is_plain or entry.day >= spans[project][0]:
        project.perhaps_paid.append(entry)


def _has_amount(project: LandProject, entry: LedgerEntry) -> bool:
    """Return whether an income is as much as is undivided, alone or with the other parts."""
    left = project.total("未分配")
    return bool(left) and entry.amount in (left, left + project.total("分配到户"), project.total("收到"))
