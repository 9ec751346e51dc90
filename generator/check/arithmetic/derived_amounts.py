"""Computes the amounts that can be derived from other cells of the same table or of other tables.

A ledger has a running balance in each row; a statement has an opening and a closing for the whole period.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Container, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from generator.check.arithmetic.balances import PeriodBalance, RunningBalance
from generator.check.arithmetic.continuity import Continuity
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.arithmetic.row_arithmetic import Sums
from generator.check.check_context import rows_where
from generator.check.sibling_files import PeriodFiles
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.running_balance import computed_balances
from generator.core.values.table import OF_WHICH, ZERO, Table, known_sum

# The cells that identify an account, such as ("村集体", "银行") for the collective's bank account.
Key = tuple[Any, ...]
# The derived amount by column and row; None when it cannot be computed.
Amounts = dict[tuple[str, int], Decimal | None]
# The village's tables by the name of their item.
Others = Mapping[str, Sequence[Resource]]


def by_period(resources: Sequence[Resource]) -> Mapping[Period, PeriodFiles]:
    """Return one item's files by period."""
    periods: dict[Period, PeriodFiles] = defaultdict(PeriodFiles)
    for resource in resources:
        periods[resource.period].files.append(resource)
    return periods


class DerivedTable(NamedTuple):
    """A table as its file states it, with the ``amounts`` that were computed for its derived columns.

    ``earlier`` is the previous table with the same slug, and ``siblings`` are the item's tables of its
    period. ``shown`` contains the tables that have already been published with exactly these bytes.
    """

    resource: Resource
    amounts: Amounts
    earlier: Resource | None
    siblings: PeriodFiles
    shown: Container[Resource]


def derivable_columns(item: DisclosureItem) -> frozenset[str]:
    """Return the columns that the item's checks can compute from other cells."""
    return frozenset(name for name in (*_opening_and_closing(item), _amount_of(item)) if name)


def require_derivable(item: DisclosureItem) -> None:
    """Raise SetupError where ``item`` marks a column as derived that no check can compute."""
    fields = item.all_fields
    derivable = frozenset[str]() if item.is_document or item.is_private else derivable_columns(item)
    for field in fields:
        if field.is_derived and field.name not in derivable:
            problem = _("the column “{key}” cannot be derived, because no rule calculates it")
            raise SetupError(problem.format(key=field.name), file=item.source, key=f"fields.{field.name}")


def derive_amounts(resource: Resource, opened: Mapping[Key, Decimal], others: Others) -> Amounts:
    """Return the derived amount of each cell of the derivable columns, building on stated cells.

    ``opened`` holds the ``closing_amounts`` of the previous table; ``others`` are the village's tables.
    """
    item, table = resource.item, resource.table
    if item.has_check(RunningBalance):
        return _derive_ledger(item, table, opened)
    if check := statement_by_rows(item):
        return _derive_statement(resource, check, opened, others)
    return _derive_account_rows(item, table, opened)


def statement_by_rows(item: DisclosureItem) -> PeriodBalance | None:
    """Return the item's period balance if its opening, income, expense and closing appear in rows."""
    check = item.check(PeriodBalance)
    return check if check and check.kind else None


def closing_amounts(resource: Resource) -> dict[Key, Decimal]:
    """Return each account's closing balance, which the next period uses as its opening balance.

    Accounts whose balance is unknown are left out.
    """
    item, table = resource.item, resource.table
    if check := statement_by_rows(item):
        keys = table.keys((*check.by, check.label))
        rows = rows_where(table, {check.kind: [check.closing]})
        closed = table.column(check.amount)
    else:
        keys = table.keys(series_columns(item))
        rows = range(len(table))
        closed = table.column(_opening_and_closing(item)[1])
    # In a ledger, an account's last row has its closing balance.
    last = {**table.standing, **{keys[row]: closed[row] for row in rows if closed[row] is not None}}
    return {key: amount for key, amount in last.items() if amount is not None}


def _opening_and_closing(item: DisclosureItem) -> tuple[str, str]:
    """Return the columns of the opening and the closing balance; a ledger has only the second."""
    name_of = item.schema.name_of
    if item.has_check(RunningBalance):
        return "", name_of("balance") or ""
    if (continuity := item.check(Continuity)) and continuity.opening:
        return continuity.opening, continuity.closing
    if item.has_check(PeriodBalance) and not statement_by_rows(item):
        return name_of("opening") or "", name_of("closing") or ""
    return "", ""


def _amount_of(item: DisclosureItem) -> str:
    check = item.check(PeriodBalance)
    return check.amount if check else ""


def series_columns(item: DisclosureItem) -> tuple[str, ...]:
    """Return the columns that identify an account in the tables of ``item``."""
    check = item.check(RunningBalance) or item.check(Continuity) or item.check(PeriodBalance)
    return check.by if check else ()


def _derive_ledger(item: DisclosureItem, table: Table, opened: Mapping[Key, Decimal]) -> Amounts:
    """Compute each row's balance: the account's previous balance, plus income, minus expense."""
    columns = item.schema.ledger_columns
    income = table.amounts(columns.income)
    expense = table.amounts(columns.expense)
    stated = table.column(columns.balance)
    rows_by_series: dict[Key, list[int]] = {}
    for row, series in enumerate(table.keys(series_columns(item))):
        rows_by_series.setdefault(series, []).append(row)
    derived: Amounts = dict.fromkeys((columns.balance, row) for row in range(len(table)))
    for series, rows in rows_by_series.items():
        net_amounts = [income[row] - expense[row] for row in rows]
        computed = computed_balances(net_amounts, [stated[row] for row in rows], opened.get(series))
        for row, amount in zip(rows, computed, strict=True):
            derived[columns.balance, row] = amount
    return derived


def _derive_account_rows(item: DisclosureItem, table: Table, opened: Mapping[Key, Decimal]) -> Amounts:
    """Compute the opening and closing balances of a table that has one row per account."""
    opening, closing = _opening_and_closing(item)
    added, deducted = _movement_columns(item, opening, closing)
    net_change = [ZERO] * len(table)
    for name, sign in [*((name, 1) for name in added), *((name, -1) for name in deducted)]:
        net_change = [
            sum_ + sign * amount for sum_, amount in zip(net_change, table.amounts(name), strict=True)
        ]
    derived = Amounts()
    accounts = zip(table.keys(series_columns(item)), table.column(opening), strict=True)
    for row, (series, stated) in enumerate(accounts):
        derived[opening, row] = opened.get(series)
        before = derived[opening, row] if stated is None else stated
        derived[closing, row] = None if before is None else before + net_change[row]
    return derived


def _movement_columns(
    item: DisclosureItem, opening: str, closing: str
) -> tuple[Sequence[str], Sequence[str]]:
    """Return the columns that are added to the opening balance, and those that are taken off."""
    for rule in item.rules(Sums):
        if rule.is_ == closing and opening in rule.of:
            return [name for name in rule.of if name != opening], rule.less
    return [item.schema.name_of("income") or ""], [item.schema.name_of("expense") or ""]


def _derive_statement(
    resource: Resource, check: PeriodBalance, opened: Mapping[Key, Decimal], others: Others
) -> Amounts:
    """Derive openings from the last closings, then sums from other tables, then the totals."""
    table = resource.table
    amount = check.amount
    label = check.label
    by = check.by
    labels = table.column(label)
    stated = table.column(amount)
    derived = Amounts({(amount, row): None for row in range(len(table))})
    keys = table.keys((*by, label))
    for row in rows_where(table, {check.kind: [check.opening]}):
        derived[amount, row] = opened.get(keys[row])
    for row, sum_ in _sums_of_others(resource, amount, others):
        derived[amount, row] = sum_
    groups = table.keys((*by, check.kind))
    addends: dict[Key, list[Decimal | None]] = {}
    for row, group in enumerate(groups):
        if labels[row] != check.total and not str(labels[row]).startswith(OF_WHICH):
            cell = derived[amount, row] if stated[row] is None else stated[row]
            addends.setdefault(group, []).append(cell)
    # For each account, the money that is left after the totals so far.
    left: dict[Key, Decimal | None] = {}
    for row, group in enumerate(groups):
        if labels[row] == check.total:
            series, kind = group[:-1], group[-1]
            # If a total has no detail rows to add up, the opening total is the previous period's closing, and
            # the closing total is opening + income − expense from the totals above.
            before = opened.get(keys[row], ZERO if stated[row] is None else None)
            alone = {check.opening: before, check.closing: left.get(series, ZERO)}
            derived[amount, row] = known_sum(addends.get(group, [alone.get(kind, ZERO)]))
            total = derived[amount, row] if stated[row] is None else stated[row]
            change = known_sum([total], -1 if kind == check.expense else 1)
            left[series] = known_sum((left.get(series, ZERO), change))
    return derived


def _sums_of_others(resource: Resource, amount: str, others: Others) -> Iterator[tuple[int, Decimal]]:
    """Yield each row that a cross_total rule equates with a sum of another item, and that sum.

    A row is skipped if it shares the sum with other rows, or if the other item's tables do not give the sum.
    """
    table = resource.table
    for rule in resource.item.rules(CrossTotal):
        if rule.of != amount or rule.part:
            continue
        other_sums = rule.other_sums(others.get(rule.item, ()), resource.period)
        if other_sums is None:
            continue
        keys = table.keys(rule.by)
        rows = rows_where(table, rule.where)
        key_counts = Counter(keys[row] for row in rows)
        for row in rows:
            # A sum over several rows does not determine any one of them.
            if key_counts[keys[row]] == 1 and (keys[row] in other_sums or rule.other_series is None):
                yield row, other_sums.get(keys[row], ZERO)
