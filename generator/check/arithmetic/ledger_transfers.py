"""Applies the pairing of transfers to a village's committed ledgers, across all files of a period.

A paired row gets the category of transfers in its table's ``values``, which keeps it out of every sum. The
table's ``texts`` keep what the clerk wrote.

``transfer_pairs`` does the pairing, and explains its terms, such as "half", "called" and "worded".
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.derived_amounts import DerivedTable, series_columns
from generator.check.arithmetic.own_words import doubted_rows, proposed_category
from generator.check.arithmetic.transfer_pairs import Half, mentions_movement, pair_transfers
from generator.check.figures import money
from generator.core.language import _
from generator.core.values.book_kinds import account_kind
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.nature import Nature
from generator.core.values.period import Period
from generator.core.values.resource import Package, Resource
from generator.core.values.table import ZERO

_ROLES = ("category", "account", "date", "lead", "income", "expense")


class _Row(NamedTuple):
    """The ledger and row index of a half. ``has_category`` means that the row is a transfer already."""

    ledger: Resource
    row: int
    has_category: bool

    @property
    def description(self) -> str:
        """Return the row's description as the clerk wrote it."""
        table = self.ledger.table
        return table.texts[table.schema.name_of("lead") or ""][self.row]


class _Doubt(NamedTuple):
    """Rows that mirror each other. ``interest_hint`` is "" unless more arrived than left."""

    rows: Sequence[_Row]
    interest_hint: str = ""


def transfer_categories(item: DisclosureItem) -> Sequence[str]:
    """Return the categories of transfers; nothing if the item lacks a column that pairing needs."""
    check = item.check(RunningBalance)
    if check is None or not all(map(item.schema.name_of, _ROLES)):
        return ()
    return check.transfers.get(item.schema.name_of("category") or "", ())


def interest_hint(halves: Sequence[Half]) -> str:
    """Return how to book a receipt that exceeds its withdrawals. ``halves`` begin with the receipt."""
    interest = sum((half.flow for half in halves), ZERO)
    hint = _(
        "If the extra {interest} is interest, divide the receipt into two rows: "
        "{principal} for the transfer, and {interest} for the interest. "
        "Otherwise, decide whether the whole amount is a transfer"
    )
    return hint.format(interest=money(interest), principal=money(halves[0].flow - interest))


def with_transfers(package: Package) -> Package:
    """Return ``package`` with a category for each uncategorised row that is half of a proved transfer."""
    periods: dict[tuple[str, Period], list[Resource]] = {}
    for resource in package.resources:
        periods.setdefault((resource.item.name, resource.period), []).append(resource)
    paired: dict[str, set[int]] = {}
    for files in periods.values():
        for ledger, row, has_category in _paired_rows(files):
            if not has_category:
                paired.setdefault(ledger.path, set()).add(row)
    resources = (_categorised(ledger, paired.get(ledger.path, ())) for ledger in package.resources)
    return replace(package, resources=tuple(resources))


def transfer_doubts(derived: DerivedTable) -> Iterator[Finding]:
    """Yield an error where another account mirrors an uncategorised row, and no words prove a transfer."""
    ledger = derived.resource
    if not _lacks_categories(ledger):
        return
    for entries, hint in derived.siblings.once(_mirrored_rows):
        uncategorised = [entry for entry in entries if entry.ledger is ledger and not entry.has_category]
        if uncategorised:
            asked = max(uncategorised, key=lambda entry: entry.row)
            other = entries[1] if asked is entries[0] else entries[0]
            yield _finding(asked, other, hint)


def _mirrored_rows(files: Sequence[Resource]) -> list[_Doubt]:
    """Return each group of rows that mirror each other, and about which the clerk must be asked."""
    if _has_one_account(files):
        return []
    rows = _halves_of(files)
    pairing = pair_transfers(rows)
    exact = filter(_deserves_question, pairing.doubts)
    doubts = [_Doubt([rows[half] for half in halves]) for halves in exact]
    for halves in pairing.with_interest:
        doubts.append(_Doubt([rows[half] for half in halves], interest_hint(halves)))
    return doubts


def _deserves_question(halves: Sequence[Half]) -> bool:
    """Return whether more than the amount suggests a transfer. Round amounts often recur within days."""
    is_same_day = len({half.day for half in halves}) == 1
    if len(halves) > 2:
        return is_same_day or all(half.is_worded for half in halves)
    return is_same_day or any(half.is_worded for half in halves)


def _finding(asked: _Row, other: _Row, interest_hint: str) -> Finding:
    ledger = asked.ledger
    line = other.ledger.table.lines[other.row]
    where = _("row {line}").format(line=line)
    if other.ledger is not ledger:
        where = _("row {line} of {file}").format(file=other.ledger.path.rpartition("/")[2], line=line)
    place = Place(ledger.path, ledger.table.lines[asked.row])
    category = transfer_categories(ledger.item)[0]
    is_newer = bool(interest_hint) or not _was_asked_before(asked, other)
    facts = {"line": line, "other": where, "category": category, "first_hint": interest_hint}
    return Finding.of("transfer-doubt", place, is_newer=is_newer, **facts)


def _was_asked_before(asked: _Row, other: _Row) -> bool:
    """Return whether version 0.4 asked about this pair too: uncategorised rows of one file and one date."""
    table = asked.ledger.table
    days = table.column(table.schema.name_of("date") or "")
    return other.ledger is asked.ledger and not other.has_category and days[asked.row] == days[other.row]


def _lacks_categories(ledger: Resource) -> bool:
    table = ledger.table
    if not table.unstated or not transfer_categories(ledger.item):
        return False
    return table.has_default(table.schema.name_of("category"))


def _like_transfers(ledger: Resource) -> set[int]:
    """Return the rows whose custom category suggests a transfer. Pairing them saves the clerk a question."""
    transfers = transfer_categories(ledger.item)
    return doubted_rows(ledger, transfers) if transfers else set()


def _has_one_account(files: Sequence[Resource]) -> bool:
    table = files[0].table
    return len(files) == 1 and len(set(table.column(table.schema.name_of("account") or ""))) == 1


def _paired_rows(files: Sequence[Resource]) -> list[_Row]:
    if not any(_lacks_categories(ledger) or _like_transfers(ledger) for ledger in files):
        return []
    rows = _undivided_halves(files[0]) if _has_one_account(files) else _halves_of(files)
    return [rows[half] for half in pair_transfers(rows).paired]


def _undivided_halves(ledger: Resource) -> dict[Half, _Row]:
    """Return the possible halves in a ledger that does not say which rows are cash and which are bank.

    Such a ledger may still list both halves of a withdrawal. With no accounts as evidence, the halves must
    have the same date, and both must be worded as transfers.
    """
    table = ledger.table
    if not table.has_default(table.schema.name_of("account")):
        return {}
    summaries = table.texts[table.schema.name_of("lead") or ""]
    keywords = _transfer_keywords(ledger.item, "expense")
    # Most ledgers mention no transfer, and their rows need not be examined.
    text = " ".join(summaries)
    if not mentions_movement(text) and not any(word in text for word in keywords):
        return {}
    return {
        replace(half, owner=(half.owner, half.day), account="in" if half.flow > 0 else "out"): row
        for half, row in _halves_in(ledger)
        if half.is_worded
    }


def _halves_of(files: Sequence[Resource]) -> dict[Half, _Row]:
    """Return the possible halves in a period's files.

    Clerks copy one description into both accounts, although its keyword may suit only one direction. The
    copy of an entry that is called a transfer is therefore called a transfer too.
    """
    rows = {half: row for ledger in files for half, row in _halves_in(ledger)}
    copies = {(half.day, -half.flow, row.description) for half, row in rows.items() if half.is_called}
    return {
        replace(half, is_called=True) if (half.day, half.flow, row.description) in copies else half: row
        for half, row in rows.items()
    }


def _halves_in(ledger: Resource) -> Iterator[tuple[Half, _Row]]:
    """Yield the entries of a ledger that have the category of transfers, one like it, or none."""
    item, table = ledger.item, ledger.table
    category, account, day, lead, income, expense = (table.schema.name_of(role) or "" for role in _ROLES)
    transfers = transfer_categories(item)
    default = table.schema.field_named(category).default
    owners = table.keys([name for name in series_columns(item) if name != account])
    cells = zip(table.column(category), table.amounts(income), table.amounts(expense), strict=True)
    alike = _like_transfers(ledger)
    balances = table.values.get(table.schema.name_of("balance") or "")
    for row, (stated, money_in, money_out) in enumerate(cells):
        if money_in == money_out or (stated not in (default, *transfers) and row not in alike):
            continue
        summary = table.texts[lead][row]
        side = "income" if money_in > money_out else "expense"
        has_category = stated in transfers
        proposed = proposed_category(summary, item.category_rules.suggested.get(side, {}), ())
        # Money that is invested or recovered is a transfer if the village publishes the deposit's book.
        is_unexplained = not proposed or item.category_rules.natures.get(proposed) is Nature.INVESTED
        is_called = has_category or any(word in summary for word in _transfer_keywords(item, side))
        half = Half(
            day=table.column(day)[row],
            owner=owners[row],
            # Two files of one period are two accounts, even if neither file names its account.
            account=f"{ledger.slug}/{table.column(account)[row]}",
            flow=money_in - money_out,
            is_called=is_called,
            # Nobody reviews this pairing, so a bare 现金 or 银行 is too weak: it may say how a bill was paid.
            is_hinted=mentions_movement(summary),
            is_unexplained=is_unexplained,
            kind=account_kind(table.column(account)[row] or ""),
            empties_account=balances is not None and balances[row] == 0,
        )
        yield half, _Row(ledger, row, has_category)


def _transfer_keywords(item: DisclosureItem, side: str) -> Sequence[str]:
    return item.category_rules.suggested.get(side, {}).get(transfer_categories(item)[0], ())


def _categorised(ledger: Resource, rows: Collection[int]) -> Resource:
    if not rows:
        return ledger
    table = ledger.table
    name = table.schema.name_of("category") or ""
    transfer = transfer_categories(ledger.item)[0]
    cells = [transfer if row in rows else cell for row, cell in enumerate(table.column(name))]
    return replace(ledger, table=replace(table, values={**table.values, name: cells}))
