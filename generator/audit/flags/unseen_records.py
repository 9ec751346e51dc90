"""Adds a caveat to a flag if some of the records that its rule reads were unavailable.

A *file of parties* is the private file with the payee, handler and approver of each ledger row. Its
``unfit`` lines match no row, and ``unfit`` is None if the file cannot be read.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from generator.audit.flags.items_read import items_read
from generator.audit.flags.red_flag import RedFlag
from generator.check.calendar.obligations import missing_periods
from generator.check.cross_checks.parties import party_files
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.language import _, join_list, join_statements, translate_term
from generator.core.system.shown_names import mask_digits
from generator.core.values.flag import Flag
from generator.core.values.period import Period
from generator.core.values.resource import only_held_back


def months_named(months: Iterable[Period]) -> str:
    """Return how a sentence names ``months``."""
    return join_list(month.text for month in months)


def missing_tables(books: Books, red_flags: Iterable[RedFlag]) -> dict[str, str]:
    """Return title and periods of each item that ``red_flags`` read, and that is due and missing."""
    items = {item for red_flag in red_flags for item in (*red_flag.needs, *red_flag.also_reads)}
    periods: dict[str, list[Period]] = {}
    titles = {}
    for item, period in missing_periods(books.package, books.config, books.as_of, items):
        # The ledger's gaps are named with the tables that are left out.
        if item.name != LEDGER or period not in books.gaps:
            periods.setdefault(item.name, []).append(period)
            titles[item.name] = item.title
    text = _("{item} ({periods})")
    return {
        name: text.format(periods=months_named(item_periods), item=translate_term(titles[name]))
        for name, item_periods in periods.items()
    }


def unread_parties(books: Books) -> list[str]:
    """Return a sentence for each file of parties that cannot be read."""
    files = (file for file in books.once(party_files).values() if file.unfit is None)
    return [
        _("{file} was not read, and so not compared").format(file=mask_digits(file.path)) for file in files
    ]


def unfit_parties(books: Books) -> list[str]:
    """Return a sentence for each file of parties with lines that fit no row."""
    sentence = _(
        "{file} has lines that match no row in the ledger and were not used; "
        "that happens when the row was changed or deleted, or the line is mistyped."
    )
    files = (file for file in books.once(party_files).values() if file.unfit)
    return [sentence.format(file=mask_digits(file.path)) for file in files]


def unused_parties(books: Books) -> list[str]:
    """Return a sentence for each file of parties that is not used in full; ask through ``books.once``."""
    return [*unread_parties(books), *unfit_parties(books)]


class Unseen(NamedTuple):
    """What a rule could not see in a ``village``: months of the ledger and of its parties, and items.

    The ``held_back`` items are given by their titles.
    """

    village: str
    gaps: tuple[Period, ...]
    without_parties: tuple[Period, ...]
    held_back: tuple[str, ...]

    def said_on(self, flag: Flag, first: date) -> Flag:
        """Return ``flag`` marked as uncertain, with a caveat, if records from ``first`` on are missing."""
        sentences = []
        if gaps := [month for month in self.gaps if month.end >= first]:
            sentence = _("The ledger for {months} is missing or withheld")
            sentences.append(sentence.format(months=months_named(gaps)))
        if without_parties := [month for month in self.without_parties if month.end >= first]:
            sentence = _("Some payees and handlers of {months} could not be read")
            sentences.append(sentence.format(months=months_named(without_parties)))
        sentences += (
            _("Part of “{item}” is withheld").format(item=translate_term(title)) for title in self.held_back
        )
        if not sentences:
            return flag
        caveat = _("{unseen}, so this flag and its amount may be wrong.").format(
            unseen=join_statements(sentences)
        )
        return flag._replace(message=flag.message + caveat, is_likely=True, caveat=caveat)


def unseen_by(red_flag: RedFlag, books: Books) -> Unseen | None:
    """Return the records that ``red_flag`` reads and that are unavailable; None if there are none."""
    items = items_read(red_flag)
    gaps = tuple(books.gaps if LEDGER in items else ())
    unused = list[Period]()
    if LEDGER in items and red_flag.reads_parties and books.once(unused_parties):
        files = books.once(party_files)
        unused += (
            resource.period
            for resource in books.resources(LEDGER)
            if resource.path in files and files[resource.path].unfit != []
        )
    held = (resource for item in items if item != LEDGER for resource in only_held_back(books.unusable(item)))
    titles = tuple(dict.fromkeys(resource.item.title for resource in held))
    return Unseen(books.village.slug, gaps, tuple(unused), titles) if gaps or unused or titles else None


def with_unseen(flag: Flag, red_flag: RedFlag, books: Books) -> Flag:
    """Return ``flag`` marked as uncertain, with a caveat, if records that could change it are missing."""
    if (unseen := unseen_by(red_flag, books)) is None:
        return flag
    tables = {(row.item, row.stem) for row in flag.rows}
    periods = [
        resource.period
        for resource in books.package.resources
        if (resource.item.name, resource.stem) in tables
    ]
    if red_flag.parties_ahead is not None:
        last = max([flag.day, *(period.end for period in periods)])
        read = (
            period
            for period in unseen.without_parties
            if (period.start - last).days <= red_flag.parties_ahead
        )
        unseen = unseen._replace(without_parties=tuple(read))
    return unseen.said_on(flag, min([flag.day, *(period.start for period in periods)]))
