"""Warns where the ledger differs from another table, or words.csv may count income as a loan."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from decimal import Decimal

from generator.check.arithmetic.balances import flows_of
from generator.check.arithmetic.cross_table import covering
from generator.check.arithmetic.own_words import (
    category_column,
    proposal_for,
    row_sides,
    set_apart,
)
from generator.check.cross_checks.booked_sums import BookedSum, booked_sums, linked_sums
from generator.check.cross_checks.table_sums import RENT, drawn_up
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.config.catalogue.chart import meaning_of
from generator.core.language import translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry, Row

_ITEMS = ("contracts", "projects", "special_funds")


def ledger_reminders(books: Books) -> Iterator[Finding]:
    """Yield warnings where a contract, project or fund states another amount than the ledger has for it.

    One warning points at the table's row and one at the last linked entry, so the clerk sees the difference
    whichever table is submitted. Guessed links can suppress a warning, but never cause one.
    """
    if not books.resources(LEDGER):
        return
    for item in filter(books.resources, _ITEMS):
        for index, booked_sum in enumerate(linked_sums(books, item)):
            if not booked_sum.entries or booked_sum.stated.row.number(booked_sum.stated.column) is None:
                continue
            is_short = (
                booked_sum.missing
                and booked_sum.is_comparable(books)
                and not _is_made_up(booked_sums(books, item)[index])
            )
            if is_short or _is_over(books, booked_sum):
                yield from _reminders(booked_sum, books.config.settings.language)


def category_reminders(books: Books) -> Iterator[Finding]:
    """Yield a warning where words.csv makes an entry a loan or the like, but its description disagrees."""
    columns = (
        (resource.table, resource.table.schema.name_of("category") or "")
        for resource in books.resources(LEDGER)
    )
    if not any(table.has_own_words(name) for table, name in columns):
        return
    for entry in books.ledger.entries:
        if likely := _likelier_category(entry):
            place = _place(entry.row, entry.row.table.schema.name_of("category"))
            yield Finding.of("category-unstated", place, category=translate_term(likely), likely=likely)


def _likelier_category(entry: LedgerEntry) -> str:
    item, table = entry.row.resource.item, entry.row.table
    written = table.texts[table.schema.name_of("category") or ""][entry.row.index]
    if entry.category not in item.category_rules.natures or written == entry.category:
        return ""
    meaning = meaning_of(written, "income" if entry.is_income else "expense")
    if meaning is not None and meaning.category == entry.category:
        return ""
    likely = proposal_for(item, entry.summary, "income" if entry.is_income else "expense")
    return "" if likely in set_apart(item) else likely


def _is_made_up(booked_sum: BookedSum) -> bool:
    """Return whether unlinked entries, each taken in full, exactly cover what the linked ones do not."""
    return not booked_sum.missing and all(
        share == entry.amount for entry, share in (booked_sum.guessed | booked_sum.pooled).items()
    )


def _is_over(books: Books, booked_sum: BookedSum) -> bool:
    """Return whether the entries dated up to the table's preparation add up to more than the row states.

    Extra rent counts only if the row states arrears, because rent may be paid late or in advance.
    """
    row = booked_sum.stated.row
    if booked_sum.stated.kind is RENT and not row.number("欠收"):
        return False
    return sum(share for entry, share in booked_sum.surplus.items() if entry.day <= drawn_up(books, row)) > 0


def _reminders(booked_sum: BookedSum, language: str) -> Iterator[Finding]:
    stated, last = booked_sum.stated, booked_sum.entries[-1]
    facts = {
        "thing": stated.things[0].ref.written_in(language),
        "item": translate_term(stated.row.resource.item.title),
        "column": stated.column,
        "stated": money(stated.amount),
        "booked": money(booked_sum.booked),
    }
    yield Finding.of("ledger-differs", _place(stated.row, stated.column), **facts)
    column = last.row.table.schema.name_of("income" if last.is_income else "expense")
    yield Finding.of("ledger-differs", _place(last.row, column), **facts)


def _place(row: Row, column: str | None) -> Place:
    return Place(row.resource.path, row.line, column)


def statement_reminders(books: Books) -> Iterator[Finding]:
    """Yield a warning where a statement's total income or expense differs from the period's ledgers.

    A total is accepted if it agrees either with or without loans and similar money. Nothing is compared
    unless the ledgers cover the same period and accounting entities, and none of the files has an error.
    """
    package = books.package
    for statement in package.resources:
        ledger = statement.item.ledger
        if not ledger or any(finding.is_error for finding in statement.findings):
            continue
        ledgers = covering(package.of_item(ledger.name), statement.period)
        if not ledgers or any(resource.is_held_back for resource in ledgers):
            continue
        if not _same_books(statement, ledgers):
            continue
        # The statement's words are those for opening, income, expense and closing, in that order.
        for side, word in zip(("income", "expense"), statement.item.schema.rows.statement[1:3], strict=True):
            stated, booked = (
                sum((getattr(flow, side) for resource in tables for flow in flows_of(resource)), ZERO)
                for tables in ([statement], ledgers)
            )
            if stated == booked:
                continue
            stated_apart = _under([statement], side, set_apart(ledger))
            booked_apart = _under(ledgers, side, ledger.category_rules.natures)
            if stated - booked != stated_apart - booked_apart:
                facts = {"side": translate_term(word), "stated": money(stated), "booked": money(booked)}
                yield Finding.of("statement-differs", Place(statement.path), **facts)


def _same_books(statement: Resource, ledgers: Sequence[Resource]) -> bool:
    """Return whether a statement and the ledgers cover the same accounting entities.

    If each covers only one entity and either leaves it unnamed, it is assumed to be the same.
    """
    tables = [
        (resource.table, resource.table.schema.name_of("entity") or "") for resource in (statement, *ledgers)
    ]
    stated, *booked = (set(table.standard_column(name) if name else ()) for table, name in tables)
    is_unnamed = any(table.has_default(name) for table, name in tables)
    return stated == set().union(*booked) or (is_unnamed and len(stated) == len(set().union(*booked)) == 1)


def _under(resources: Sequence[Resource], side: str, categories: Container[str]) -> Decimal:
    """Return the total income or expense, as ``side`` says, of the rows in ``categories``."""
    total = ZERO
    for resource in resources:
        table = resource.table
        role = "amount" if resource.item.ledger else side
        amounts = table.amounts(table.schema.name_of(role) or "")
        row_categories = table.column(category_column(resource.item)[0])
        rows = zip(row_categories, row_sides(table), amounts, strict=True)
        total += sum(
            amount for category, row_side, amount in rows if row_side == side and category in categories
        )
    return total
