"""Finds ledger rows that look like entries, but may only repeat the account's balance.

The table reader does the same for a file that states its opening balance. This module handles files whose
balance is known only from the previous period.

For example, March closes with 5,000, and April's first row has 5,000 as income without a category. A row
that ``is_marked`` has the remark "[separate entry]", by which the clerk confirms that it is an entry.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.check.arithmetic.derived_amounts import Amounts, DerivedTable, series_columns
from generator.core.language import _
from generator.core.values.entry_mark import is_marked
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO, Table
from generator.read.formats.cells.entry_texts import is_bare_label
from generator.read.formats.cells.row_words import (
    Role,
    explains_receipt,
    may_name_an_opening,
    says_only_money,
    sounds_like_payment,
)
from generator.read.tables.row_doubts import filled_sides, row_doubt

# If the last row's amount is within this fraction of the balance, it may be a mistyped closing balance.
_NEAR = Decimal("0.02")
_ROLES = ("category", "income", "expense", "balance", "date")


def rows_like_balances(resource: Resource, amounts: Amounts) -> Iterator[int]:
    """Yield each uncategorised row whose amount matches the balance before it, or the opening balance.

    A roughly equal amount is enough in a first row that is dated or worded like an opening balance, and in a
    last row dated on the period's last day.
    """
    table, schema = resource.table, resource.table.schema
    category, income, expense, balance, day = (schema.name_of(role) or "" for role in _ROLES)
    if schema.rows.accounts is None or not (table.has_default(category) and income and expense):
        return
    default = schema.field_named(category).default
    opening = ZERO
    for row, (added, taken) in enumerate(zip(table.amounts(income), table.amounts(expense), strict=True)):
        after = amounts.get((balance, row))
        if after is None or added == taken or table.column(category)[row] != default:
            continue
        is_end = row + 1 == len(table) and bool(day) and table.column(day)[row] == resource.period.end
        before = abs(after - added + taken)
        opening = opening or before
        is_balance = abs(abs(added - taken) - before) <= (_NEAR * before if is_end else 0)
        # If the previous month was corrected later, an opening balance in the first row no longer equals that
        # month's closing balance. So a roughly equal amount is suspect too.
        is_outdated = not row and 2 * abs(added - before) < before and not _reads_as_receipt(table, row)
        is_outdated = is_outdated and (_is_on_first_day(resource, row) or _is_worded_as_opening(table, row))
        repeats_opening = added and added == opening
        if (is_balance or is_outdated or repeats_opening) and not is_marked(table, row):
            yield row


def _is_on_first_day(resource: Resource, row: int) -> bool:
    """Return whether a row has no date after its period's first day."""
    day = resource.table.schema.name_of("date")
    if not day:
        return True
    days = resource.table.texts[day]
    # If no entry states its day, a missing date does not set a row apart.
    return days[row] <= resource.period.start.isoformat() and any(days)


def _is_worded_as_opening(table: Table, row: int) -> bool:
    lead = table.schema.name_of("lead")
    return lead is not None and may_name_an_opening(table.texts[lead][row])


def _reads_as_receipt(table: Table, row: int) -> bool:
    label, voucher = (table.texts.get(table.schema.name_of(role) or "") for role in ("lead", "voucher"))
    text = label[row] if label else ""
    return bool(voucher and voucher[row]) or sounds_like_payment(text) or explains_receipt(text)


def _is_unnamed_fund(resource: Resource, row: int) -> bool:
    """Return whether a ledger's largest receipt is on its first day, and is only called 款 (money)."""
    table = resource.table
    lead, day, income = (table.schema.name_of(role) for role in ("lead", "date", "income"))
    if not (lead and day and income) or table.column(day)[row] != resource.period.start:
        return False
    label = table.texts[lead][row]
    has_keyword = any(word in label for word, _side in table.schema.rows.keywords)
    if has_keyword or not says_only_money(label):
        return False
    amounts = table.amounts(income)
    return amounts[row] == max(amounts)


def possible_openings(resource: Resource, rows: Iterable[int]) -> Iterator[Finding]:
    """Yield a finding for each of ``rows`` whose uncategorised income may be an opening balance.

    Each of ``rows`` is the first row of an account whose opening balance is unknown. There is no balance to
    compare the amount with, so only the row's wording can raise a doubt.
    """
    table, schema = resource.table, resource.table.schema
    category, income = (schema.name_of(role) or "" for role in ("category", "income"))
    asked = {finding.place.line for finding in resource.findings}
    if not table.has_default(category):
        return
    for row in rows:
        is_bare = table.column(category)[row] == schema.field_named(category).default
        is_unexplained = not _reads_as_receipt(table, row) or _is_unnamed_fund(resource, row)
        if not (is_bare and table.column(income)[row] and is_unexplained):
            continue
        if table.lines[row] in asked or is_marked(table, row):
            continue
        if _is_worded_as_opening(table, row):
            yield _balance_doubt(resource, row, Role.OPENING)


def receipt_is_first_balance(ledger: Resource, ledgers: Sequence[Resource]) -> Iterator[Finding]:
    """Ask about the first row of a book without an opening balance, if that row may be the balance."""
    table = ledger.table
    if ledger.is_held_back or table.balances.states_opening or not len(table):
        return
    if not all(map(table.schema.name_of, ("lead", "category", "income", "balance"))):
        return
    columns = series_columns(ledger.item)
    books = table.keys(columns)
    first_rows = sorted(map(books.index, set(books)))
    for row in first_rows:
        if not _may_be_first_balance(ledger, row, is_first_period=ledger.period == ledgers[0].period):
            continue
        earlier = (other for other in ledgers if other.period.start < ledger.period.start)
        if not any(other.is_held_back or books[row] in other.table.keys(columns) for other in earlier):
            yield _balance_doubt(ledger, row, Role.OPENING)


def _may_be_first_balance(ledger: Resource, row: int, *, is_first_period: bool) -> bool:
    """Return whether a book's first row is unclassified money in, before which the book held nothing known.

    On the period's first day, any label is suspect that does not say what the money was for. A later row is
    suspect only if it states its amount as the balance, and its label could be a mere name.
    """
    table = ledger.table
    schema = table.schema
    names = [schema.name_of(role) or "" for role in ("lead", "category", "income", "balance")]
    label, category, income, balance = (table.column(name)[row] for name in names)
    if not income or income < 0 or balance not in (None, income) or is_marked(table, row):
        return False
    field = schema.field_named(names[1])
    own_word = category if field.is_own(category) else ""
    if category != field.default and not own_word:
        return False
    if _is_on_first_day(ledger, row) and not explains_receipt(f"{label or ''} {own_word}"):
        return True
    if own_word or balance is None or row or not is_first_period:
        return False
    return is_bare_label(label or "", schema) and not _reads_as_receipt(table, row)


def repeated_balances(derived: DerivedTable) -> Iterator[Finding]:
    """Yield an error for each row that may only repeat a balance, unless the row already has a finding."""
    resource = derived.resource
    table = resource.table
    asked = {finding.place.line for finding in resource.findings}
    income, balance = (table.schema.name_of(role) or "" for role in ("income", "balance"))
    if not (rows := list(rows_like_balances(resource, derived.amounts))):
        return
    keys = table.keys(series_columns(resource.item))
    first = {keys[row]: row for row in reversed(range(len(table)))}
    last_stated = {keys[row]: row for row, cell in enumerate(table.column(balance)) if cell is not None}
    for row in rows:
        place = Place(resource.path, table.lines[row])
        # If this row or a later one states a balance, the running balance check already verifies the row.
        if place.line in asked or last_stated.get(keys[row], -1) >= row:
            continue
        if first[keys[row]] == row and table.column(income)[row]:
            yield Finding.of("opening-as-income", replace(place, column=income))
        else:
            yield _balance_doubt(resource, row, Role.BALANCE)


def _balance_doubt(ledger: Resource, row: int, role: Role) -> Finding:
    """Return the finding that asks whether a row is a balance or an entry."""
    table = ledger.table
    cells = {name: texts[row] for name, texts in table.texts.items()}
    category = table.schema.field_named(table.schema.name_of("category") or "")
    return row_doubt(
        Place(ledger.path, table.lines[row]),
        _("balance"),
        role,
        sides=filled_sides(cells, table.schema),
        is_mapped=any(mapping.headings for mapping in ledger.mappings),
        has_category=category.is_own(cells.get(category.name)),
    )
