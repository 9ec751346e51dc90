"""Totals income, expense and balance for each accounting entity separately.

A "money table" is any table with a balance check: a ledger of entries, or a statement of sums. A "side" is
"income" or "expense". An "idle" book is an account that a period's files leave out, but whose last balance
still counts; see ``idle_books``.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import reduce
from operator import add, or_
from typing import NamedTuple, TypeVar

from generator.check.arithmetic.balances import (
    PeriodBalance,
    RunningBalance,
    balance_check,
    known_flows,
)
from generator.check.arithmetic.sides import categories_of
from generator.check.arithmetic.table_totals import statement_lines, totals_of
from generator.check.arithmetic.village_balance import balance_on, closing_balances
from generator.check.cross_checks.ledger_balances import ledger_balances
from generator.core.language import _, translate_term
from generator.core.values.period import Period
from generator.core.values.resource import Package, Resource, WordLine
from generator.core.values.table import ZERO, known_sum
from generator.read.formats.cells.units import money_factor
from generator.subjects.finance.balances import amounts_of, unit_of
from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import LedgerFile, ledger_file
from generator.subjects.finance.rows import EntryKind, LedgerEntry
from generator.subjects.finance.totals import (
    SIDES,
    CategoryTotals,
    EntityTotals,
    added_up,
    without_passing,
)
from generator.subjects.finance.village_balance import VillageBalance, by_entity, joined_parts

_Key = TypeVar("_Key")


class LargestExpense(NamedTuple):
    """The label, date and amount of a ledger's largest expense."""

    label: str
    day: date | None
    amount: Decimal


@dataclass(frozen=True, slots=True)
class LedgerSummary:
    """The totals of one money table per entity, and per category without transfers.

    ``income`` and ``expense`` are what the table itself calls its two sides: 收入 and 支出, 存入 and 支取.
    ``accounts`` has one entry per accounting entity (a body that keeps its own books).
    To show a sum, ask ``MoneySums`` for its figure and its word.
    """

    resource: Resource
    unit: str
    income: str
    expense: str
    accounts: tuple[EntityTotals, ...]
    income_count: int
    expense_count: int
    income_by: dict[tuple[str, str], Decimal]
    expense_by: dict[tuple[str, str], Decimal]
    largest: dict[str, LargestExpense]
    # The money that is neither earned nor spent, such as a loan, by side, entity and category.
    passing: dict[tuple[str, str, str], Decimal] = field(default_factory=dict)
    # The money whose category is neither standard nor mapped, by side and the village's word. The word is ""
    # for entries without a category. The income and expense in ``accounts`` include this money.
    unclassified: dict[tuple[str, str], Decimal] = field(default_factory=dict)
    # Whether the file states the closing balance of every account. Otherwise it is computed, or unknown.
    # None if no money moved: the closing balance is then only the opening balance, whoever wrote that.
    is_closing_written: bool | None = True
    # Whether an account opens with 0 only because its first balance equals its first entry. That entry may
    # really be the opening balance, and no earlier period confirms the 0, so pages do not show the opening.
    is_opening_assumed: bool = False
    # The number of entries in ``passing``, by side.
    passing_counts: Counter[str] = field(default_factory=Counter)
    # The label of each category that is used on the wrong side, by side and category.
    misplaced: dict[tuple[str, str], str] = field(default_factory=dict)
    # The file that ``summarise`` read, which is kept so that pages need not read its entries again.
    summed_file: LedgerFile | None = field(default=None, compare=False, repr=False)
    # The files that ``by_period`` added up; empty in the summary of a single file.
    added_files: tuple[Resource, ...] = field(default=(), compare=False, repr=False)
    # The balance of all the item's files at the end of this period; None in a list of persons.
    period_balance: VillageBalance | None = field(default=None, compare=False, repr=False)

    @property
    def resources(self) -> tuple[Resource, ...]:
        """Return every file that the totals count. Read balances from these, and never from ``resource``."""
        return self.added_files or (self.resource,)

    @property
    def file(self) -> LedgerFile:
        """Return ``resource`` as a file of a ledger."""
        return self.summed_file or ledger_file(self.resource)


def covered_until(resource: Resource, as_of: date) -> date | None:
    """Return the last day that a money table covers: its period's end, or its last entry until then.

    None for a table without dates whose period is still running.
    """
    if resource.period.end < as_of:
        return resource.period.end
    column = resource.table.schema.name_of("date")
    days = [cell for cell in resource.table.column(column) if cell is not None] if column else []
    return max(days, default=None)


def is_money_table(resource: Resource) -> bool:
    """Return whether the resource has a balance check and is not held back."""
    return not resource.is_held_back and balance_check(resource.item) is not None


def sides_of(resource: Resource) -> tuple[str, str]:
    """Return a money table's labels for income and expense."""
    schema = resource.item.schema
    check = resource.item.check(PeriodBalance) or PeriodBalance()
    income = schema.name_of("income") or check.income or _("income")
    expense = schema.name_of("expense") or check.expense or _("expense")
    return income, expense


def summarise_all(package: Package) -> dict[str, LedgerSummary]:
    """Return the summary of each of a village's money tables by path."""
    tables = [resource for resource in package.resources if is_money_table(resource)]
    summaries = {resource.path: summarise(resource, package.resources, package.words) for resource in tables}
    for item in dict.fromkeys(resource.item.name for resource in tables if not resource.item.is_private):
        item_summaries = [summary for summary in summaries.values() if summary.resource.item.name == item]
        if all(summary.resource.item.has_check(RunningBalance) for summary in item_summaries):
            balances = ledger_balances(package, item, Ledger(summary.file for summary in item_summaries))
        else:
            balances = dict(closing_balances(summary.resource for summary in item_summaries))
        for summary in item_summaries:
            table = summary.resource
            summaries[table.path] = replace(summary, period_balance=balances[table.period])
    return summaries


def summarise(
    resource: Resource, others: Sequence[Resource] = (), words: Sequence[WordLine] = ()
) -> LedgerSummary:
    """Return the summary of a money table. One of the village's ``others`` may confirm its opening.

    ``words`` are the lines of the village's words.csv, which classify the lines of a statement.
    """
    file = ledger_file(resource)
    table_totals = totals_of(file, words)
    totals = table_totals.categories
    misplaced = _misplaced_labels(file)
    return LedgerSummary(
        resource,
        unit_of(resource),
        *sides_of(resource),
        accounts=table_totals.owners,
        income_count=totals.counts["income"],
        expense_count=totals.counts["expense"],
        income_by=_labelled_sums(totals, "income", misplaced),
        expense_by=_labelled_sums(totals, "expense", misplaced),
        largest={
            owner: LargestExpense(entry.summary or entry.filed_as, file.days[entry.row.index], entry.amount)
            for owner, entry in Ledger([file]).largest_payments().items()
        },
        passing=totals.passing,
        unclassified=totals.unclassified,
        passing_counts=totals.passing_counts,
        misplaced=misplaced,
        is_closing_written=_is_closing_written(resource),
        is_opening_assumed=_is_opening_assumed(resource, others, has_unclassified=bool(totals.unclassified)),
        summed_file=file,
    )


def _is_closing_written(resource: Resource) -> bool | None:
    table = resource.table
    has_entries = any(amounts_of(table, "income")) or any(amounts_of(table, "expense"))
    if resource.item.is_ledger and not has_entries:
        return None
    return bool(table.lines) and table.balances.states_closing is not False


def _are_closings_written(files: Sequence[LedgerSummary]) -> bool | None:
    answers = [file.is_closing_written for file in files if file.is_closing_written is not None]
    return all(answers) if answers else None


def _labelled_sums(
    totals: CategoryTotals, side: str, misplaced: Mapping[tuple[str, str], str]
) -> dict[tuple[str, str], Decimal]:
    """Return the sums of one side, by entity and the label that pages give a category."""
    sums: dict[tuple[str, str], Decimal] = {}
    for (own_side, owner, category, written), amount in totals.counted.items():
        if own_side == side:
            key = (owner, misplaced.get((side, category), written))
            sums[key] = sums.get(key, ZERO) + amount
    return sums


def _is_opening_assumed(resource: Resource, others: Sequence[Resource], *, has_unclassified: bool) -> bool:
    if not resource.item.is_ledger or resource.table.balances.states_opening or resource.chain.continues:
        return False
    flows = known_flows(resource)
    if all(flow.opening or flow.is_declared for flow in flows):
        return False
    ledgers = (
        record for record in others if record.item.name == resource.item.name and not record.is_held_back
    )
    if any(ledger.period.leads_to(resource.period) and known_flows(ledger) for ledger in ledgers):
        return False
    # If every entry has a category, none is an opening balance, so an empty account beside others is new.
    return has_unclassified or not any(flow.opening for flow in flows)


def as_ledger(summary: LedgerSummary, natures: Container[str]) -> LedgerSummary:
    """Return a statement's summary with its lines as categories, and those of ``natures`` set apart."""
    lines = statement_lines(summary.resource)
    if not lines:
        return summary
    totals = CategoryTotals(summary.file)
    totals.add_lines(lines, natures)
    return replace(
        summary,
        accounts=tuple(without_passing(account, totals.passing) for account in summary.accounts),
        income_by=_labelled_sums(totals, "income", {}),
        expense_by=_labelled_sums(totals, "expense", {}),
        passing=totals.passing,
    )


def category_labels(
    entries: Iterable[LedgerEntry], side: str, misplaced: Mapping[tuple[str, str], str]
) -> list[str]:
    """Return for each of the entries on ``side`` the word under which it is added up: the village's own.

    Passing money is added up under its standard category instead.
    ``misplaced`` comes from the table's summary, so the labels match its sums in every language.
    """
    return [
        entry.filed_as
        if entry.kind is EntryKind.PASSING
        else misplaced.get((side, entry.filed_as), entry.written_category)
        for entry in entries
    ]


def _misplaced_labels(file: LedgerFile) -> dict[tuple[str, str], str]:
    resource = file.resource
    labels = {}
    for side in SIDES:
        heading = resource.table.schema.name_of(side) or ""
        others = categories_of(resource.item, "expense" if side == "income" else "income")
        used = {entry.filed_as for entry in file.entries if entry.is_income == (side == "income")}
        for category in sorted(others.intersection(used)):
            labels[side, category] = category_label(category, others, heading)
    return labels


def category_name(category: str, *, is_rest: bool) -> str:
    """Return a translated category. An account ``is_rest`` if its sum leaves some sub-accounts out."""
    name = translate_term(category)
    return _("{category} (the rest)").format(category=name) if is_rest else name


def category_label(category: str, of_other_side: Container[str], side: str) -> str:
    """Return ``category``, with a note if it belongs to the other side of the ledger.

    Without the note, a page would say that the village's money comes from 其他支出 (other spending).
    """
    if category not in of_other_side:
        return category
    return _('{side} under the category "{category}"').format(
        category=translate_term(category), side=translate_term(side)
    )


def closing_of(summaries: Sequence[LedgerSummary]) -> Decimal | None:
    """Return the balance in 元 at the end of the last period."""
    return balance_of(summaries).total


def balance_of(summaries: Sequence[LedgerSummary]) -> VillageBalance:
    """Return the balance at the end of the last period. Only all of its files together include idle books."""
    last = summaries[-1]
    period = last.resource.period
    files = [file for summary in summaries if summary.resource.period == period for file in summary.resources]
    whole = last.period_balance
    paths = {file.path for file in files}
    if whole is not None and paths == {path for account in whole.listed for path in account.paths}:
        return whole
    return balance_on(period.end, files)


def balance_scope(summaries: Sequence[LedgerSummary]) -> tuple[str, ...]:
    """Return the ``only_owners`` of the last period's balance, if ``summaries`` have all of its files.

    The balance of one file among several is named after that file instead.
    """
    whole = summaries[-1].period_balance
    owners = whole.only_owners if whole is not None else ()
    return owners if owners and balance_of(summaries) is whole else ()


def with_idle_books(summary: LedgerSummary) -> LedgerSummary:
    """Return a summary from ``by_period`` whose opening and closing balances include the idle books.

    Use it for balances only. An owner whose books are all idle gets sums of zero that nobody has published.
    """
    carried = balance_of([summary]).carried
    if not carried:
        return summary
    factor = money_factor(summary.unit) or 1
    parts = {totals.entity: [totals] for totals in summary.accounts}
    for entity, amount in by_entity(carried).items():
        kept = (amount or ZERO) / factor
        parts.setdefault(entity, []).append(EntityTotals(entity, kept, ZERO, ZERO, ZERO, kept))
    return replace(summary, accounts=tuple(added_up(entity, accounts) for entity, accounts in parts.items()))


def of_entities(summary: LedgerSummary, entities: Container[str]) -> LedgerSummary:
    """Return a summary with the amounts of some entities only. Its counts and words remain those of all."""
    return replace(
        summary,
        accounts=tuple(account for account in summary.accounts if account.entity in entities),
        income_by={key: value for key, value in summary.income_by.items() if key[0] in entities},
        expense_by={key: value for key, value in summary.expense_by.items() if key[0] in entities},
        passing={key: value for key, value in summary.passing.items() if key[1] in entities},
    )


def balances_by_period(summaries: Iterable[LedgerSummary]) -> list[LedgerSummary]:
    """Return one summary a period, ``with_idle_books``."""
    return [with_idle_books(summary) for summary in by_period(summaries)]


def by_period(summaries: Iterable[LedgerSummary]) -> list[LedgerSummary]:
    """Return one summary a period; of several files, ``resource`` is the one that reaches furthest."""
    files: dict[Period, list[LedgerSummary]] = {}
    for summary in summaries:
        files.setdefault(summary.resource.period, []).append(summary)
    return [
        _added(period_summaries) if period_summaries[1:] else period_summaries[0]
        for period_summaries in files.values()
    ]


def _added(files: Sequence[LedgerSummary]) -> LedgerSummary:
    accounts: dict[str, list[EntityTotals]] = {}
    for file in files:
        for totals in file.accounts:
            accounts.setdefault(totals.entity, []).append(totals)
    for totals in _handed_on(files):
        if totals.entity in accounts:
            accounts[totals.entity].append(totals)
    largest = [entry for file in files for entry in file.largest.items()]
    furthest = max(files, key=lambda summary: covered_until(summary.resource, date.min) or date.min)
    entity_sums = []
    for entity, parts in accounts.items():
        entity_sums.append(added_up(entity, parts) if len(parts) > 1 else parts[0])
    return replace(
        furthest,
        accounts=tuple(entity_sums),
        added_files=tuple(resource for summary in files for resource in summary.resources),
        income_count=sum(summary.income_count for summary in files),
        expense_count=sum(summary.expense_count for summary in files),
        income_by=_added_sums(summary.income_by for summary in files),
        expense_by=_added_sums(summary.expense_by for summary in files),
        largest=dict(sorted(largest, key=lambda entry: entry[1].amount)),
        passing=_added_sums(summary.passing for summary in files),
        misplaced=reduce(or_, (summary.misplaced for summary in files)),
        passing_counts=reduce(add, (summary.passing_counts for summary in files)),
        unclassified=_added_sums(summary.unclassified for summary in files),
        is_closing_written=_are_closings_written(files),
        is_opening_assumed=any(summary.is_opening_assumed for summary in files),
    )


def _handed_on(files: Sequence[LedgerSummary]) -> Iterator[EntityTotals]:
    """Yield the negative of each balance that one part of a split period passes to the next.

    Such a balance is in both parts' totals, but is neither the period's opening nor its closing.
    """
    for account in joined_parts(
        balance for file in files if file.resource.filing.split for balance in file.file.accounts
    ):
        for part in account.earlier_parts:
            twice = known_sum([part.closing], -1)
            yield EntityTotals(account.name("entity"), twice, ZERO, ZERO, ZERO, twice)


def _added_sums(parts: Iterable[dict[_Key, Decimal]]) -> dict[_Key, Decimal]:
    sums: dict[_Key, Decimal] = {}
    for part in parts:
        for key, amount in part.items():
            sums[key] = sums.get(key, ZERO) + amount
    return sums


def sum_periods(summaries: Iterable[LedgerSummary]) -> tuple[EntityTotals, ...]:
    """Return each entity's totals over several periods of one item; ``summaries`` are oldest first."""
    joined: dict[str, EntityTotals] = {}
    for summary in by_period(summaries):
        for entity_totals in summary.accounts:
            earlier = joined.get(entity_totals.entity)
            if earlier is None:
                joined[entity_totals.entity] = entity_totals
                continue
            joined[entity_totals.entity] = EntityTotals(
                entity=entity_totals.entity,
                opening=earlier.opening,
                income=earlier.income + entity_totals.income,
                expense=earlier.expense + entity_totals.expense,
                moved=earlier.moved + entity_totals.moved,
                closing=entity_totals.closing,
                passed_in=earlier.passed_in + entity_totals.passed_in,
                passed_out=earlier.passed_out + entity_totals.passed_out,
            )
    return tuple(joined.values())


def by_category(sums: Iterable[dict[tuple[str, str], Decimal]], entity: str) -> list[tuple[str, Decimal]]:
    """Return the categories of one entity with their sums, largest first, ties in order of name."""
    joined: dict[str, Decimal] = {}
    for period_sums in sums:
        for (owner, category), value in period_sums.items():
            if owner == entity:
                joined[category] = joined.get(category, ZERO) + value
    return sorted(joined.items(), key=lambda entry: (-entry[1], entry[0]))
