"""Names the payments that raised no flag and that no other table accounts for."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from typing import NamedTuple

from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS
from generator.audit.flags.flagged_rows import flagged_entries, flagged_row, row_without_officers
from generator.audit.flags.red_flag import title_with_amount
from generator.check.cross_checks.links import links_of, matter_of
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import _, join_texts, ngettext
from generator.core.values.flag import Flag, FlaggedRow
from generator.subjects.finance.rows import LedgerEntry

_MOST_NAMED = 20
# The ledger's categories for officials' pay and for lost-work allowances.
_PAY = ("干部报酬", "误工补贴")
# These ask why a row was changed, not what it paid for.
_ON_CHANGES = {kind.name for kind in CORRECTION_FLAGS}


class SpotCheck(NamedTuple):
    """The sentence that counts such payments, and the ``largest`` of them with their ``rows``, if any."""

    sentence: str = ""
    largest: tuple[str, ...] = ()
    rows: tuple[FlaggedRow, ...] = ()


def spot_check(books: Books, flags: Iterable[Flag]) -> SpotCheck:
    """Return the payments of a village that are left beside its ``flags``."""
    asked = {
        entry for flag in flags if flag.name not in _ON_CHANGES for entry in flagged_entries(flag, books)
    }
    links = links_of(books)
    has_pay_table = bool(books.resources("cadre_pay"))
    rest = []
    for entry in books.ledger.payments:
        is_in_pay_table = has_pay_table and entry.category in _PAY
        if entry not in asked and not links[entry].things and not is_in_pay_table:
            rest.append(entry)
    if not rest:
        return SpotCheck()
    alike: dict[object, list[LedgerEntry]] = {}
    for entry in sorted(rest, key=lambda entry: -entry.amount):
        alike.setdefault((entry.amount, matter_of(entry)), []).append(entry)
    largest = list(alike.values())[:_MOST_NAMED]
    sentence = ngettext(
        "{count} more payment (¥{amount} in total) cannot be checked against another table; "
        "spot-check the receipts. The largest:",
        "{count} more payments (¥{amount} in total) cannot be checked against another table; "
        "spot-check the receipts. The largest:",
        len(rest),
    ).format(count=len(rest), amount=money(sum((entry.amount for entry in rest), Decimal(0))))
    rows = [row_without_officers(flagged_row(payments[0].row), books) for payments in largest]
    # Drop the cells to save memory, because the spot checks of the whole county are kept.
    places = tuple(row._replace(cells=()) for row in rows)
    return SpotCheck(sentence, tuple(map(_described, largest, rows)), places)


def _described(alike: list[LedgerEntry], row: FlaggedRow) -> str:
    """Return the first payment's place, sum and summary, masked as the rows of a flag are."""
    entry = alike[0]
    more = ""
    if len(alike) > 1:
        more = _(" (one of {count} with this amount and a similar description)").format(count=len(alike))
    return join_texts(" ", (title_with_amount(entry.row, entry.amount), *row.lead.split())) + more
