"""Says what the ledger lacks of a stated sum, and what is in doubt about it."""

from __future__ import annotations

from collections.abc import Sequence
from operator import attrgetter

from generator._internal.audit.flags.income.linked import (
    column_title,
    other_times_note,
    sharing_note,
    unrelated_note,
)
from generator._internal.audit.flags.income.uncounted_entries import (
    fit_of,
)
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books, months_between
from generator._internal.checks.figures import money
from generator._internal.messages import _


def why_weak(link: Link) -> str:
    if not (link.is_weak or link.contrary):
        return ""
    taken = [entry.row for entry in link.entries if entry in link.likely]
    said = _("表里的钱没有按编号对上，是把{entries}当作了它，不能肯定是同一笔钱。") if taken else ""
    return said.format(entries=title_of_rows(taken)) + (
        sharing_note(link) if link.mixed or link.outside or link.contrary else ""
    )


def said_of_shortfall(books: Books, link: Link) -> str:
    said = _("{row}的「{column}」是 {stated} 元，账上找到 {booked} 元，少 {missing} 元。").format(
        row=title_of_rows(link.rows),
        column=column_title(link.stated),
        stated=money(link.stated.amount),
        booked=money(link.booked),
        missing=money(link.missing),
    )
    return said + sharing_note(link) + unrelated_note(books, link) + other_times_note(books, link)


def said_of_refused(link: Link) -> str:
    said = _("{rows}金额相同，但写的对方或地点和表里的不一样，没有算。")
    return said.format(rows=title_of_rows([entry.row for entry in link.refused])) if link.refused else ""


def said_of_elsewhere(books: Books, link: Link, told: Sequence[LedgerEntry]) -> str:
    """Return which entries went to other rows and have a sum's party, or like words and no other's key."""
    found: dict[str, list[LedgerEntry]] = {}
    for entry in sorted(link.elsewhere, key=attrgetter("day", "row.index")):
        if entry in told or entry in link.entries:
            continue
        _has_key, has_party, _has_matter = fit_of(books, link.stated, entry)
        if has_party:
            found.setdefault(_("{entries}写着这一行的对方，已经算给了{rows}。"), []).append(entry)
        elif link.elsewhere[entry].key not in books.citations(entry.summary + entry.remark):
            found.setdefault(_("{entries}和这件事或它的对方字面相近，已经算给了{rows}。"), []).append(entry)
    return "".join(
        said.format(
            entries=title_of_rows([entry.row for entry in own]),
            rows=title_of_rows(list(dict.fromkeys(link.elsewhere[entry].row for entry in own))),
        )
        for said, own in found.items()
    )


def why_unknown(books: Books, link: Link) -> str:
    """Return what the ledger lacks of a sum, and the days in which that may still stand."""
    said = said_of_shortfall(books, link) if link.booked else _("表里有的钱，账上没有找到。")
    said += said_of_refused(link)
    undoing = [one.row for entry in link.entries for one in entry.row.reversals if one.amount]
    if rows := [entry.row for entry in link.entries] + undoing:
        said += _("算进去的是{rows}。").format(rows=title_of_rows(rows))
    lacking = [month for month in months_between(*link.stated.needed) if month not in books.months]
    if any(month.start <= books.last_day for month in lacking) or not books.months:
        return said + _("它可能记在的月份，有的账还没有或者暂不公开，所以没有比对。")
    return said + _("账只到 {day}，它可能记在这以后，所以没有比对。").format(day=books.last_day)
