"""Checks that each account opens with its last closing balance, and that no account disappears.

本期无 ("nil") is a village's declaration that it has nothing to report for a period.

An ``Account`` is a pair of a book set and a series. The series is the cells that name the account, such as
("村集体", "银行"); ``core.values.resource`` explains "book set" and "split". A ``Flow`` is one account's
figures for one period.

An account is "behind" if its opening ignores a change in an earlier period. If March is corrected to close
with 900 and April still opens with 800, April gets an error. May, which continues April, is 100 behind and
gets a warning.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cache
from itertools import groupby
from typing import Any, ClassVar, NamedTuple

from generator.check.arithmetic.balances import (
    PeriodBalance,
    RunningBalance,
    balance_check,
    known_flows,
    unknown_series,
)
from generator.check.arithmetic.sides import carried_lines
from generator.check.check import Check
from generator.check.check_context import CheckedRows
from generator.check.figures import money, series_prefix, series_title
from generator.check.options import Columns, NumberColumn, OptionError
from generator.core.language import N_, _, join_list, translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.item import CADENCE_KINDS, DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import WAIVED, Resource, in_order_of_parts, publishable
from generator.core.values.spoken_references import ENTRY, key_at
from generator.core.values.table import ZERO
from generator.subjects.finance.balances import Flow, unit_of
from generator.subjects.finance.continued_books import (
    Account,
    continued_books,
    is_narrowed,
    is_refiled,
)
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import ledger_file
from generator.subjects.finance.village_balance import VillageBalance

# The periods declared to have nothing to report, each with the file slug it applies to; "" means all.
Nil = Collection[tuple[Period, str]]
# Keys in the facts of a finding, which the functions of the same names test.
_SKIPS_A_PERIOD = "skips_a_period"
_MAY_BE_ANOTHER_BOOK = "may_be_another_book"
_AWAITS_LATER_PART = "awaits_later_part"


@dataclass(frozen=True)
class Continuity(Check):
    """A closing balance is the next period's opening, and no account with money is left out.

    Example: {by: [编号], opening: 期初余额, closing: 期末余额}
    """

    name = "continuity"
    title = N_(
        "The last period's closing balances are this period's opening balances, "
        "and no account that held money is missing"
    )
    mistake = N_(
        "The opening balance differs from the last closing balance: "
        "if the last period was corrected, change this one too"
    )
    needs_with: ClassVar = {"opening": ("by", "closing"), "closing": ("by", "opening")}

    by: Columns = ()
    # If ``opening`` and ``closing`` are set, each row is one account. Otherwise the item's balance check
    # defines the accounts.
    opening: NumberColumn = ""
    closing: NumberColumn = ""

    def require_columns(self, item: DisclosureItem) -> None:
        """Require either opening and closing columns, or the same ``by`` as the item's balance check."""
        if self.opening:
            return
        balance = balance_check(item)
        if balance is None:
            raise OptionError(
                _("Must be used together with one of {names}").format(
                    names=join_list((RunningBalance.name, PeriodBalance.name))
                )
            )
        if self.by != balance.by:
            raise OptionError(_("Write only “by”, the same as the “by” of the balance rule"))

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield nothing for a single table: ``check_sequence`` calls ``continuity`` with all periods."""
        return iter(())


def _check_of(resource: Resource) -> Continuity:
    return resource.item.rules(Continuity)[0]


def carried_flows(resource: Resource) -> Sequence[Flow]:
    """Return the opening and closing of each account that has them; the item must state this check."""
    table = resource.table
    check = _check_of(resource)
    if not check.opening:
        return known_flows(resource)
    columns = table.keys(check.by), table.amounts(check.opening), table.amounts(check.closing)
    return [
        Flow(
            series=series,
            opening=opening,
            income=ZERO,
            expense=ZERO,
            closing=closing,
            line=line,
            opening_line=line,
            is_declared=True,
        )
        for series, opening, closing, line in zip(*columns, table.lines, strict=True)
    ]


class _Closing(NamedTuple):
    """An account's last closing balance, from ``table``; valid up to and including the period ``until``."""

    table: Resource
    flow: Flow
    until: Period
    # Whether the account was already reported as missing. Where each row is an account, that is reported only
    # once. A ledger's account is reported in every period that omits it, because each may lack its entries.
    is_missed: bool = False
    # The balance computed from the earlier periods, minus the balance that ``table`` states.
    behind: Decimal = ZERO


_Closings = dict[Account, _Closing]
_Balances = Mapping[Period, VillageBalance]


def continuity(resources: Sequence[Resource], nil: Nil) -> Iterator[Finding]:
    """Yield a finding where an account's opening differs from its last closing, or an account is missing.

    ``resources`` are one item's tables, oldest first; the files of one period are treated together. A period
    in ``nil`` leaves the balances unchanged. After a missing or held-back period the balances are unknown and
    are not compared. A wrong opening is one error, and each later period that builds on it gets a warning.
    """
    closings: _Closings = {}
    before: Period | None = None
    is_period_valid = True
    # The paths of the tables that an error of this check holds back.
    stopped: set[str] = set()
    # The accounts whose balance is unknown, and so cannot be compared.
    unknown: set[Account] = set()
    unsettled: dict[Account, dict[str, Any]] = {}
    balances = cache(lambda: ledger_balances(resources, nil))
    for period, group in groupby(in_order_of_parts(resources), key=lambda resource: resource.period):
        tables = list(group)
        _move_taken_over(tables, closings)
        balances_known = is_period_valid and (before is None or reaches(before, period, nil))
        if not balances_known and _check_of(tables[0]).opening:
            # Each row is an account here, such as a debt, and may have been settled in the unknown period.
            closings.clear()
        if _is_refiled(tables, closings):
            # The total continues, and no single account has a predecessor to be compared with.
            closings.clear()
            balances_known = False
        readable: list[Resource] = []
        behind: dict[Account, Decimal] = {}
        # A part of a split period opens with the closing of the part before it, unless that is held back.
        latest = dict(closings)
        # The accounts that such a held-back part has rows for.
        interrupted: set[Account] = set()
        for table in tables:
            if table.filing.split and table.is_held_back:
                interrupted |= {
                    (table.book_set, account) for account in table.table.keys(_check_of(table).by)
                }
                latest = {
                    account: closing for account, closing in latest.items() if account not in interrupted
                }
            # An expired list has no rows left to compare.
            if table.is_held_back or table.private_list.is_forgotten:
                continue
            readable.append(table)
            for flow, last_closing, difference in _wrong_openings(table, latest, nil):
                behind[table.book_set, flow.series] = difference
                # A mismatch with an earlier table that this check holds back is only a warning: an
                # unpublished table does not prove a later one wrong.
                follows = flow.opening == last_closing.flow.closing or last_closing.table.path in stopped
                if not (follows or table.was_shown):
                    stopped.add(table.path)
                facts = {"carried": money(flow.opening + difference), "difference": money(abs(difference))}
                code = "opening-behind" if follows else "continuity"
                if not follows and (hint := _skipped_period_hint(last_closing.table, table, nil)):
                    facts["own_hint"] = hint
                    facts[_SKIPS_A_PERIOD] = "yes"
                elif not follows and _may_be_another_book(table, flow, last_closing):
                    facts["own_hint"] = _(
                        "Files that name the same book, or none, are one book. Correct or delete this "
                        "opening balance. If this is another book, name its account or entity"
                    )
                    facts[_MAY_BE_ANOTHER_BOOK] = "yes"
                yield _opening_finding(code, table, flow, last_closing, is_short=difference > 0, **facts)
                if not follows and _breaks_published_part(last_closing.table, table):
                    stopped.add(last_closing.table.path)
                    yield _closing_finding(last_closing, table, flow)
            if table.filing.split:
                _record_closings([table], latest, behind)
        valid_tables = [table for table in readable if table.path not in stopped]
        is_period_valid = len(valid_tables) == len(tables)
        unknown -= closings.keys()
        unknown |= {(table.book_set, series) for table in readable for series in unknown_series(table)}
        unknown |= interrupted
        closings = {account: closing for account, closing in closings.items() if account not in unknown}
        balances_known = balances_known and not unknown
        unsettled = unsettled if balances_known else {}
        yield from _new_accounts(
            valid_tables, closings, unsettled, balances_known=balances_known, before=before
        )
        unread = {table.book_set for table in tables if table.is_held_back}
        _extend_closings({table.book_set for table in readable} - unread, period, closings, nil)
        _record_closings(readable, closings, behind)
        closings = {account: closing for account, closing in closings.items() if account not in interrupted}
        if is_period_valid:
            yield from _missing_accounts(tables, closings, nil, balances)
        before = period


def left_behind(resource: Resource) -> list[Finding]:
    """Return a checked table's findings about opening balances that differ from the earlier periods."""
    return [
        finding
        for finding in resource.findings
        if finding.code in ("continuity", "opening-behind", "balance-regrouped")
    ]


def skips_a_period(finding: Finding) -> bool:
    """Return whether a finding is about an opening that may be right, since its book is missing before it."""
    return _SKIPS_A_PERIOD in finding.facts


def may_start_another_book(finding: Finding) -> bool:
    """Return whether a finding is about an opening that may be right, since the file may be another book."""
    return _MAY_BE_ANOTHER_BOOK in finding.facts


def awaits_later_part(finding: Finding) -> bool:
    """Return whether a finding only says that the next file of a split period has yet to follow this one."""
    return _AWAITS_LATER_PART in finding.facts


def opens_as_closed(resource: Resource) -> bool:
    """Return whether this check has found no wrong, renamed or unexplained opening in a checked table."""
    unexplained = ("balance-renamed", "balance-unknown", "opening-undeclared")
    return not left_behind(resource) and not any(finding.code in unexplained for finding in resource.findings)


def _move_taken_over(tables: Sequence[Resource], closings: _Closings) -> None:
    """Move the closing of each account that continues in a file with another slug to that file's set."""
    for table in tables:
        for series, former_set in table.filing.taken_over.items():
            if closing := closings.pop((former_set, series), None):
                closings[table.book_set, series] = closing


def _may_be_another_book(table: Resource, flow: Flow, last: _Closing) -> bool:
    """Return whether the clerk may have meant a further file, or another slug, to start a new book."""
    is_further_file = table.filing.split and (table.slug or last.table.period == table.period)
    return bool(is_further_file) or flow.series in table.filing.taken_over


def _breaks_published_part(earlier: Resource, later: Resource) -> bool:
    """Return whether an unpublished file would leave a published part of its period without a connection.

    The period's figures would not add up, so the unpublished file has to wait for the other.
    """
    return earlier.period == later.period and later.was_shown and not earlier.was_shown


def _closing_finding(last: _Closing, later: Resource, flow: Flow) -> Finding:
    """Return the error at the closing balance ``last``, with which the part ``later`` does not open."""
    hint = _(
        "“{name}” continues this file, so correct or delete the opening balance there. If it is another "
        "book, name its account or entity"
    ).format(name=later.stem)
    finding = _opening_finding("continuity", later, flow, last, own_hint=hint)
    facts = {**finding.facts, _AWAITS_LATER_PART: "yes"}
    return replace(finding, place=Place(last.table.path, last.flow.line), facts=facts)


def _is_refiled(tables: Sequence[Resource], closings: _Closings) -> bool:
    # Return whether a period opens with all of the last one's money, divided differently among its files.
    if not closings or not tables[0].item.is_ledger or any(table.is_held_back for table in tables):
        return False
    closed = {account: last.flow.closing + last.behind for account, last in closings.items()}
    opened = {account: flow.opening for account, (_table, flow) in _first_flows(tables).items()}
    return is_refiled(closed, opened, tables[0].table.schema.unnamed_book)


def _first_flows(tables: Sequence[Resource]) -> dict[Account, tuple[Resource, Flow]]:
    """Return the table and the figures with which each account opens a period."""
    first: dict[Account, tuple[Resource, Flow]] = {}
    for table in tables:
        for flow in carried_flows(table):
            account = table.book_set, flow.series
            if not (table.filing.split and account in first):
                first[account] = table, flow
    return first


def _wrong_openings(
    table: Resource, closings: _Closings, nil: Nil
) -> Iterator[tuple[Flow, _Closing, Decimal]]:
    """Yield each account with a wrong opening, its last closing, and the expected minus stated amount.

    An account is skipped if it is new, or if a period since its last closing is missing.
    """
    for flow in carried_flows(table):
        last = closings.get((table.book_set, flow.series))
        if last is None:
            continue
        difference = last.flow.closing + last.behind - flow.opening
        if difference and reaches(last.until, table.period, nil, table.book_set):
            yield flow, last, difference


def _skipped_period_hint(last: Resource, table: Resource, nil: Nil) -> str:
    """Return the advice for a book that is in no table between ``last`` and ``table``; "" if none is skipped.

    Its opening may be right, so it must not be replaced with the last published closing.
    """
    skipped = first_gap(last.period, table.period, nil, table.book_set)
    if skipped is None or _check_of(table).opening:
        return ""
    return _(
        "The accounts of this book for {period} are missing. Add them first. "
        "Change this opening balance only if the book had no entries in between"
    ).format(period=skipped.title)


def _new_accounts(
    valid_tables: Sequence[Resource],
    closings: _Closings,
    unsettled: dict[Account, dict[str, Any]],
    *,
    balances_known: bool,
    before: Period | None,
) -> Iterator[Finding]:
    """Yield warnings about new accounts: those that replace old ones, or open with unexplained money.

    An opening is unexplained if the table only implies it, or says that it was brought forward from a period
    that had no such account. This is reported only if ``balances_known``.

    Accounts that new ones replace are removed from ``closings``. If the old and new totals differ, nobody
    knows which account is wrong. The warning's facts are then kept in ``unsettled``, and the warning is
    repeated at the first of the new accounts in each later period.
    """
    present = _first_flows(valid_tables)
    opened = {account: flow.opening for account, (_table, flow) in present.items() if account not in closings}
    renamed, regrouped = _take_continued_accounts(valid_tables, present, opened, closings, before)
    if balances_known:
        unsettled.update(regrouped)
    carried = {table.path: carried_lines(table) for table in valid_tables if opened}
    for account, (table, flow) in present.items():
        if account in unsettled:
            yield _opening_finding("balance-regrouped", table, flow, **unsettled[account])
        elif account in renamed:
            yield _opening_finding("balance-renamed", table, flow, renamed[account])
        elif balances_known and opened.get(account):
            if not (flow.is_declared or table.table.balances.states_opening):
                yield _opening_finding("opening-undeclared", table, flow, unit=translate_term(unit_of(table)))
            elif before is not None and flow.opening_line in carried[table.path]:
                yield _opening_finding("balance-unknown", table, flow, period=before.title)


def _take_continued_accounts(
    valid_tables: Sequence[Resource],
    present: Container[Account],
    opened: dict[Account, Decimal],
    closings: _Closings,
    before: Period | None,
) -> tuple[_Closings, dict[Account, dict[str, Any]]]:
    """Match new accounts with the vanished ones they continue; remove both from ``opened`` and ``closings``.

    Return two mappings by new account: the last closing of each account that was renamed, and the facts for
    a warning where accounts were split or merged and their total changed.
    """
    closed = {
        account: closing.flow.closing for account, closing in closings.items() if account not in present
    }
    unnamed = valid_tables[0].table.schema.unnamed_book if valid_tables else ()
    renamed = {}
    regrouped = {}
    for old, new in list(continued_books(closed, opened, unnamed)):
        lasts = [closings.pop(account) for account in old]
        opening = sum(map(opened.pop, new), ZERO)
        lack = sum(last_closing.flow.closing + last_closing.behind for last_closing in lasts) - opening
        _old_slug, old_series = old[0]
        _new_slug, new_series = new[0]
        if old_series == new_series or (unnamed and not lack and is_narrowed(old_series, new_series)):
            continue
        if set(unnamed).isdisjoint(old_series + new_series):
            renamed[new[0]] = lasts[0]
        elif lack and lasts[0].until == before:
            facts = {"total": money(opening), "carried": money(opening + lack), "is_short": lack > 0}
            period = valid_tables[0].period.title
            regrouped[new[0]] = {**facts, "difference": money(abs(lack)), "period": period, "series": ""}
    return renamed, regrouped


def _extend_closings(book_sets: Container[str], period: Period, closings: _Closings, nil: Nil) -> None:
    """Let each account of ``book_sets`` keep its balance through ``period``, in case the tables omit it."""
    for (book_set, series), closing in closings.items():
        if book_set in book_sets and reaches(closing.until, period, nil, book_set):
            closings[book_set, series] = closing._replace(until=period)


def _record_closings(
    tables: Sequence[Resource], closings: _Closings, behind: Mapping[Account, Decimal]
) -> None:
    """Record the closing of each account in ``tables``."""
    for table in tables:
        if table.table.lines:
            for flow in carried_flows(table):
                account = table.book_set, flow.series
                closings[account] = _Closing(table, flow, table.period, behind=behind.get(account, ZERO))


def ledger_balances(resources: Sequence[Resource], nil: Nil) -> _Balances:
    """Return the village's balance at the end of each period of one item's completed ledgers."""
    published = list(publishable(resources))
    coverage = Coverage(published, [resource for resource in resources if resource.is_held_back], nil)
    return Ledger(map(ledger_file, published)).balances(coverage)


def _is_idle_deposit(closing: _Closing, period: Period, balances: Callable[[], _Balances]) -> bool:
    """Return whether an account is a fixed deposit that keeps its balance through ``period``."""
    last = closing.table
    if not last.item.has_check(RunningBalance):
        return False
    if not ledger_file(last).book_of(closing.flow.series).is_deposit:
        return False
    carried = balances().get(period, VillageBalance()).carried
    return any(account.key == (last.book_set, closing.flow.series) for account in carried)


def _missing_accounts(
    tables: Sequence[Resource], closings: _Closings, nil: Nil, balances: Callable[[], _Balances]
) -> Iterator[Finding]:
    """Yield a warning for each account that had money and is in none of the ``tables`` of a period.

    A ledger that is empty, or is declared to have nothing to report, gets no warning. Where each row is an
    account, such as a debt, it is marked in ``closings`` so that it is reported only once. The warning about
    an idle fixed deposit is waived, because nobody forgot a sheet that has no entries.
    """
    period = tables[0].period
    for (slug, series), closing in closings.items():
        last = closing.table
        if closing.is_missed or not closing.flow.closing or last.period == period:
            continue
        # Do not report the accounts of a quarterly ledger as missing from a monthly table.
        is_other_kind = last.period.kind != period.kind and not last.item.accepts.also_covers
        if is_other_kind or _is_nil(period, nil, slug):
            continue
        closings[slug, series] = closing._replace(is_missed=bool(_check_of(last).opening))
        table = next((table for table in tables if table.book_set == slug), tables[0])
        of_book_set = (resource for resource in tables if resource.book_set == table.book_set)
        if any(series in resource.table.standing for resource in of_book_set):
            continue
        facts = {ENTRY: key_at(last.table, closing.flow.line)}
        if _is_idle_deposit(closing, period, balances):
            facts[WAIVED] = "yes"
        yield Finding.of(
            "balance-missing",
            Place(table.path),
            series=account_prefix(last, closing.flow) or _default_prefix(last, closing.flow),
            period=last.period.title,
            line=closing.flow.line,
            closing=money(closing.flow.closing),
            **facts,
        )


def _opening_finding(
    code: str, table: Resource, flow: Flow, last_closing: _Closing | None = None, **message_args: object
) -> Finding:
    """Return a finding at an account's opening, with its last closing if there is one."""
    name_of = table.table.schema.name_of
    statement = table.item.check(PeriodBalance)
    amount = statement.amount if statement else ""
    column = _check_of(table).opening or name_of("balance") or name_of("opening") or amount or None
    if last_closing is not None:
        message_args |= {"period": last_closing.table.period.title, "line": last_closing.flow.line}
        message_args |= {"closing": money(last_closing.flow.closing)}
        message_args[ENTRY] = key_at(last_closing.table.table, last_closing.flow.line)
    place = Place(table.path, flow.opening_line, column)
    message_args.setdefault("series", account_prefix(table, flow))
    return Finding.of(code, place, opening=money(flow.opening), **message_args)


def account_prefix(table: Resource, flow: Flow) -> str:
    """Return the account name with which a message about ``flow`` starts."""
    return series_prefix(flow.series, table.table.schema, _check_of(table).by)


def _default_prefix(table: Resource, flow: Flow) -> str:
    """Return the prefix for a book without a name: the owner that pages show for it, if there is one."""
    schema = table.table.schema
    cells = dict(zip(_check_of(table).by, flow.series, strict=False))
    owner = cells.get(schema.name_of("entity") or "")
    return _("{series}: ").format(series=series_title((owner,))) if owner in schema.unnamed_book else ""


def reaches(earlier: Period, later: Period, nil: Nil, slug: str = "") -> bool:
    """Return whether ``later`` follows ``earlier`` directly, or after periods with nothing to report."""
    return first_gap(earlier, later, nil, slug) is None


def first_gap(earlier: Period, later: Period, nil: Nil, slug: str) -> Period | None:
    """Return the first period between the two that was not declared to have nothing to report."""
    while (later.start - earlier.end).days > 1:
        day = earlier.following.start
        periods = [Period.holding(day, kind) for kind in (earlier.kind, later.kind, *CADENCE_KINDS.values())]
        declared = next((period for period in periods if _is_nil(period, nil, slug)), None)
        if declared is None:
            return next(
                (period for period in periods if period.start == day and period.end < later.start), periods[0]
            )
        earlier = declared
    return None


def _is_nil(period: Period, nil: Nil, slug: str) -> bool:
    return (period, "") in nil or (period, slug) in nil
