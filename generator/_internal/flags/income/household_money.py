"""Holds what the ledger pays to households against the compensation that the tables give them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.newest_rows import current_rows
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, share_named
from generator._internal.checks.figures import money
from generator._internal.flags.income.households import TO_HOUSEHOLDS, compensation_rows
from generator._internal.flags.income.linked import all_links, likely_note
from generator._internal.flags.payments.likeness import total_of
from generator._internal.flags.red_flag import RedFlag, title_of_rows
from generator._internal.messages import _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

# 补偿 alone may be for a forest or a trampled field.
_FOR_LAND = lazy_regex("[征占]地|征[收用]|土地补偿|青苗|安置[补费]|附着物")
_HOUSEHOLD = lazy_regex("(?<![账帐专开])户|兑[付现]")
_NOT_YET = lazy_regex("[未没待].{0,2}[领发兑付]|暂[存缓扣]|分[期批]")
_BEFORE, _TO_PAY = timedelta(183), timedelta(61)
_MOST_COMPARED = 40


@dataclass(slots=True, eq=False)
class _Project:
    """A project's rows and money. Of what was ``received``, so much is ``kept`` by the collective."""

    name: str
    rows: list[Row] = field(default_factory=list)
    kept: Decimal = kinds.ZERO
    received: list[LedgerEntry] = field(default_factory=list)
    paid: list[LedgerEntry] = field(default_factory=list)
    perhaps_paid: list[LedgerEntry] = field(default_factory=list)
    is_guessed: bool = False

    @property
    def days(self) -> list[date]:
        return [row.resource.period.end for row in self.rows]

    def total(self, column: str) -> Decimal:
        return sum((row.number(column) or kinds.ZERO for row in self.rows), kinds.ZERO)


def shares_against_ledger(red_flag: RedFlag, books: Books, least: Decimal) -> Iterator[Flag | NotCompared]:
    """Yield a flag or a note for each project whose households' money is in the ledger, and differs."""
    for project in _projects(books):
        shares, paid = project.total("分配到户"), total_of(project.paid)
        passed = total_of(project.received) - project.kept
        if not shares or abs(shares - paid) < least or (passed < least and not paid):
            continue
        rows = [row for row in project.rows if row.number("分配到户")]
        message = _(
            "{rows}的「分配到户」是 {stated} 元。账上收到的补偿费，集体留用以外有 {received} 元；"
            "找到付给农户的 {paid} 元。"
        ).format(rows=title_of_rows(rows), stated=money(shares), received=money(passed), paid=money(paid))
        if aside := [entry.row for entry in project.perhaps_paid]:
            message += _("{rows}像是提到了它，没有算。").format(rows=title_of_rows(aside))
        entries = [entry.row for entry in (*project.received, *project.paid)]
        missing = min(shares, passed) - paid
        if doubt := _doubt(books, project, missing, least):
            named = [(rows[0], abs(shares - paid)), *((row, None) for row in entries)]
            yield from red_flag.unproved(books, message + doubt, named)
        else:
            yield red_flag.flag(
                [*rows, *entries, *aside[:_MOST_COMPARED]],
                missing,
                message
                + _("收进来的钱少付了 {missing} 元。").format(missing=money(missing))
                + likely_note(True),
                subject=f"{project.name}/分配到户",
                is_likely=True,
            )


def _doubt(books: Books, project: _Project, missing: Decimal, least: Decimal) -> str:
    """Return why it is not sure that the ledger holds back ``missing`` of the households' money; else ""."""
    shares, paid = project.total("分配到户"), total_of(project.paid)
    if paid > shares:
        return _("多付的可能是表公布以后才分的，或者是别的补偿。")
    whole = (shares, shares + project.total("未分配"), *(row.number("分配到户") for row in project.rows))
    if missing < least or project.is_guessed or total_of(project.received) - project.kept not in whole:
        return _("看不出农户的钱是不是都经过村里的账。")
    days = [*project.days, *(entry.day for entry in (*project.received, *project.paid))]
    if not books.covers(min(days), max(books.last_day, max(days) + _TO_PAY)):
        return _("其余的可能还在发，或者记在还没有、暂不公开的月份。")
    if not paid or missing - total_of(project.perhaps_paid) < least:
        return _("付给农户的钱可能用了别的说法。")
    remarks = "；".join(map(kinds.note_of, project.rows))
    if missing - _owed(books, project) < least or _NOT_YET.search(remarks):
        return _("备注或债权债务表说还有没有发的。")
    return ""


def _owed(books: Books, project: _Project) -> Decimal:
    owed = (
        row.number("期末余额") or kinds.ZERO
        for row in current_rows(books, "debts")
        if row.text("种类") not in ("应收款", "其他债权")
        and (kinds.COMPENSATION.words.search(said := row.role("lead")) or names_matter(said, project.name))
    )
    return sum(owed, kinds.ZERO)


def _projects(books: Books) -> Sequence[_Project]:
    """Return the projects, each with the entries that name it or else are nearest to it in time."""
    rows = compensation_rows(books)
    if not any(row.number("分配到户") for row in rows):
        return ()
    projects: dict[str, _Project] = {}
    for row in rows:
        projects.setdefault(row.text("项目"), _Project(row.text("项目"))).rows.append(row)
    taken: set[LedgerEntry] = set()
    for link in books.once(all_links):
        if link.stated.kind is kinds.COMPENSATION:
            own = projects[link.stated.row.text("项目")]
            own.kept += link.booked
            own.received += (entry for entry in link.entries if entry not in own.received)
            taken.update(link.entries)
        elif link.stated.kind is not kinds.PAYABLE:
            taken.update(link.all_entries)
    spans = {one: (min(one.days), max(one.days)) for one in projects.values()}
    for entry in (*books.incomes, *books.payments):
        if entry not in taken:
            begun = [one for one, (first, _last) in spans.items() if first - _BEFORE <= entry.day]
            _place(entry, begun[-_MOST_COMPARED:], spans)
    return list(projects.values())


def _place(entry: LedgerEntry, projects: list[_Project], spans: dict[_Project, tuple[date, date]]) -> None:
    text = entry.summary
    named = [one for one in projects if names_matter(text, one.name)]
    is_compensation = bool(_FOR_LAND.search(text) or (named and kinds.COMPENSATION.words.search(text)))
    may_be_paid = named or _HOUSEHOLD.search(text) or "补偿" in text or _FOR_LAND.search(entry.remark)
    if not projects or not (is_compensation or (may_be_paid and not entry.is_income)):
        return
    fit = {one: share_named(one.name, text) if named else 0 for one in named or projects}
    best = [one for one in fit if fit[one] == max(fit.values())]
    project = min(best, key=lambda one: abs(spans[one][1] - entry.day))
    is_plain = is_compensation and not is_other_nature(kinds.COMPENSATION, entry)
    if is_plain:
        for one in best if len(best) > 1 else ():
            one.is_guessed |= abs(spans[one][1] - entry.day) <= 2 * _BEFORE
    if entry.is_income:
        project.received += [entry] * is_plain
    elif is_plain and TO_HOUSEHOLDS.search(text):
        project.paid.append(entry)
    elif is_plain or entry.day >= spans[project][0]:
        project.perhaps_paid.append(entry)
