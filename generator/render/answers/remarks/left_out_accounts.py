"""Says which accounts a balance does not count, because the ledger of its period leaves them out.

A ``Series`` is the cells that name an account, such as its owner and "cash". A table is "itemised" if each
row has its own opening and closing balance, as in a table of debts.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import groupby
from operator import itemgetter

from generator.check.arithmetic.balances import RunningBalance, balance_check
from generator.check.arithmetic.continuity import Continuity, carried_flows
from generator.core.language import _, join_list
from generator.core.values.book_names import book_name
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource, only_held_back, publishable
from generator.core.values.table import ZERO, known_sum
from generator.read.formats.cells.units import money_factor
from generator.render.answers.figures import Rows, figure_of, number
from generator.render.answers.time_spans import files_by_period
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN
from generator.subjects.finance.balances import Series
from generator.subjects.finance.continued_books import continued_books

# By account, the period in which it was last seen and what it closed with, in 元.
_LastSeen = dict[Series, tuple[Period, Decimal | None]]
_MOST_NAMED = 3
# A row of an itemised table, such as a debt: the table, the row's index, and what it closed with.
_Entry = tuple[Resource, int, Decimal]


def not_carried_remarks(village_data: VillageData, files: Sequence[Resource]) -> list[str]:
    """Return remarks on the balances that the published ``files`` of a period do not carry forward."""
    files = publishable(files)
    if not files:
        return []
    first = files[0]
    remarks = []
    item = first.item
    summary = village_data.summaries.get(first.path)
    if item.is_private:
        pass  # The balances are those of persons, and must not be quoted.
    elif _itemised(first):
        remarks = list(_entry_remarks(village_data.once(_dropped, item.name).get(first.period, ())))
    elif (
        summary
        and money_factor(summary.unit)
        and (item.has_check(RunningBalance) or item.has_check(Continuity))
    ):
        remarks = _account_remarks(village_data, first)
    if not remarks and _lacks_a_balance(village_data, files):
        return [_("A balance in an earlier table was not carried forward and is not included.")]
    return remarks


def _lacks_a_balance(village_data: VillageData, files: Sequence[Resource]) -> bool:
    """Return whether a check misses an account whose money is neither carried nor in another account."""
    if not any(finding.code == "balance-missing" for file in files for finding in file.findings):
        return False
    summary = village_data.summaries.get(files[0].path)
    if summary is None or summary.period_balance is None or not files[0].item.is_ledger:
        return True
    return any(account.closing for account in summary.period_balance.omitted)


def _itemised(resource: Resource) -> str:
    """Return the column of closing balances, if each row is an account."""
    return next((rule.closing for rule in resource.item.rules(Continuity)), "")


def _dropped(village_data: VillageData, item_name: str) -> dict[Period, list[_Entry]]:
    """Return by period the rows that had a balance, and that a later table dropped without settling it."""
    entries: dict[tuple[str, Series], _Entry] = {}
    by_period = {}
    before: Period | None = None
    for period, files in village_data.once(files_by_period, item_name).items():
        if any(file.is_held_back or not _itemised(file) for file in files):
            continue
        now = {
            (file.book_set, flow.series): (file, index, flow)
            for file in files
            for index, flow in enumerate(carried_flows(file))
        }
        # What was open before a period without figures may have been settled in it.
        unknown = before if before is not None and not before.leads_to(period) else None
        gone = {
            key: last_entry
            for key, last_entry in entries.items()
            if key not in now and last_entry[0].period != unknown
        }
        opened = {key: flow.opening for key, (_file, _index, flow) in now.items() if key not in entries}
        for (old,), _new in continued_books({key: last_entry[2] for key, last_entry in gone.items()}, opened):
            del gone[old]
        by_period[period] = list(gone.values())
        before = period
        entries = gone | {
            key: (resource, row, flow.closing) for key, (resource, row, flow) in now.items() if flow.closing
        }
    return by_period


def _entry_remarks(entries: Sequence[_Entry]) -> Iterator[str]:
    for period, group in groupby(entries, key=lambda entry: entry[0].period):
        names = [_entry_name(resource, index) for resource, index, _closing in group]
        listed = join_list(names[:_MOST_NAMED])
        yield _(
            "The table for {period} also listed {entries}. This was not carried forward and is not included."
        ).format(
            period=period.title,
            entries=_("{names} and others").format(names=listed) if names[_MOST_NAMED:] else listed,
        )


def _entry_name(resource: Resource, index: int) -> str:
    """Return a row's balance with the words that its schema lists, which name nobody."""
    table = resource.table
    listed = [
        field.name for field in table.schema.fields if "enum" in field.constraints and field.role != "measure"
    ]
    figure = figure_of(Rows(table.schema, [(table, index)]), _itemised(resource), "sum")
    words = account_name(tuple(table.column(name)[index] for name in listed[:2]))
    return f"{words} {figure.text}" if figure else words


def _account_remarks(village_data: VillageData, ledger: Resource) -> list[str]:
    """Return one remark on all ``left_out_accounts``."""
    seen = village_data.once(_last_seen, ledger.item.name).get(ledger.period, {})
    gone = {name: left for name, (period, left) in seen.items() if period != ledger.period and left != 0}
    if None in gone.values():
        return [
            _("There are no accounts for {entity} in this period, so it is not included.").format(
                entity=join_list(map(account_name, gone))
            )
        ]
    if not (accounts := left_out_accounts(village_data, ledger)):
        return []
    periods = {period for _name, period in accounts}
    remark = _(
        "There are no accounts for {entity} in this period, so it is not included ({period}: {amount})."
    ).format(
        entity=join_list(dict.fromkeys(account_name(name) for name, _period in accounts)),
        period=periods.pop().title if len(periods) == 1 else _("Before"),
        amount=number(sum(accounts.values()), YUAN).text,
    )
    return [remark]


def left_out_accounts(village_data: VillageData, ledger: Resource) -> dict[tuple[Series, Period], Decimal]:
    """Return the 元 that each account had when last seen, by name and period, if this period lacks it.

    An entity that is left out altogether is named once.
    """
    seen = village_data.once(_last_seen, ledger.item.name).get(ledger.period, {})
    present = [series for series, (period, _closing) in seen.items() if period == ledger.period]
    summary = village_data.summaries.get(ledger.path)
    if summary is not None and summary.period_balance is not None:
        present += [account.series for account in summary.period_balance.carried]
    sums: dict[tuple[Series, Period], Decimal] = {}
    for series, (period, closing) in seen.items():
        if closing and period != ledger.period:
            name = shortest_name(ledger.item, series, present)
            sums[name, period] = sums.get((name, period), ZERO) + closing
    return sums


def shortest_name(item: DisclosureItem, series: Series, present: Sequence[Series]) -> Series:
    """Return the cells that name an absent account: only its owner, if the owner has none ``present``."""
    check = balance_check(item)
    column = item.schema.name_of("entity")
    if check is None or column not in check.by:
        return series
    owner = series[check.by.index(column)]
    return series if any(owner in other for other in present) else (owner,)


def account_name(series: Series) -> str:
    """Return the name of an account as a page prints it."""
    words = [book_name(str(cell)) for cell in series if cell]
    return (" " if any(word.isascii() for word in words) else "").join(words)


def _last_seen(village_data: VillageData, item_name: str) -> dict[Period, _LastSeen]:
    """Return the listed and omitted accounts of each period.

    An account in a held-back table counts as listed, with no money, because pages name that table instead.
    """
    tables = village_data.items[item_name]
    summaries = (
        village_data.summaries[table.path] for table in tables if table.path in village_data.summaries
    )
    balances = {
        summary.resource.period: summary.period_balance for summary in summaries if summary.period_balance
    }
    held = _accounts_held_back(tables)
    by_period = {}
    # Pages name the accounts in the order in which they first appeared.
    order: dict[Series, None] = {}
    for period, balance in sorted(balances.items(), key=itemgetter(0)):
        seen: _LastSeen = {}
        for account in (*balance.listed, *balance.omitted):
            # Readers cannot tell apart two accounts of the same name, so only the newest period counts.
            newest, amount = seen.get(account.series, (account.source.period, ZERO))
            if newest == account.source.period:
                seen[account.series] = newest, known_sum((amount, account.yuan))
        listed = {account.series for account in balance.listed}
        for series in held.get(period, set()) - listed:
            if series in seen:
                seen[series] = period, ZERO
        order |= dict.fromkeys(seen)
        by_period[period] = {series: seen[series] for series in order if series in seen}
    return by_period


def _accounts_held_back(tables: Sequence[Resource]) -> dict[Period, set[Series]]:
    """Return by period the village's accounts that have rows in a held-back table."""
    accounts: dict[Period, set[Series]] = {}
    for held in only_held_back(tables):
        check = balance_check(held.item)
        if check is not None and not held.is_uncounted:
            accounts.setdefault(held.period, set()).update(held.table.keys(check.by))
    return accounts
