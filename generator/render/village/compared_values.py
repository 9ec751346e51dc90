"""Words the meanings and balances of a correction as lines of a table with old beside new.

A "meaning" is what a correction amounts to beyond its changed cells, such as a renamed account or a person
who is no longer listed in office.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.compare.changes.meanings import (
    AccountRenamed,
    BatchRefiled,
    ClauseMoved,
    EnteredOffice,
    LeftOffice,
    Meaning,
    OwnerChanged,
    RulesReplaced,
    TotalsChanged,
)
from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.corrections.cell_values import ComparedValue, figure_text
from generator.compare.diff.diff_phrases import series_name
from generator.compare.diff.meaning_phrases import shown_names, stated_book, titled_totals
from generator.core.language import _, pgettext


def meaning_values(meaning: Meaning) -> Iterator[ComparedValue]:
    """Yield the old and new values of a change of meaning. An added book has no old value."""
    names = shown_names(meaning)
    in_office = pgettext("old beside new", "In office")
    not_listed = pgettext("old beside new", "Not listed")
    if isinstance(meaning, TotalsChanged):
        for title, old, new in titled_totals(meaning):
            if old != new:
                yield _amounts(title, "", (old, new), "元")
    elif isinstance(meaning, AccountRenamed):
        yield ComparedValue(pgettext("old beside new", "Name in the books"), "", *map(stated_book, names))
    elif isinstance(meaning, OwnerChanged):
        yield ComparedValue(pgettext("old beside new", "Owner of the book"), "", *map(stated_book, names))
    elif isinstance(meaning, ClauseMoved):
        yield ComparedValue(names[0], pgettext("old beside new", "Listed under"), names[1], names[2])
    elif isinstance(meaning, RulesReplaced) and names:
        yield ComparedValue(pgettext("old beside new", "Latest text"), "", *names)
    elif isinstance(meaning, BatchRefiled):
        yield ComparedValue(pgettext("old beside new", "Filed under"), "", *names)
    elif isinstance(meaning, LeftOffice):
        yield from (ComparedValue(name, "", in_office, not_listed) for name in names)
    elif isinstance(meaning, EnteredOffice):
        yield from (ComparedValue(name, "", not_listed, in_office) for name in names)


def balance_value(effect: BalanceChange) -> ComparedValue | None:
    """Return a closing balance before and after; None if only its difference is known."""
    if effect.closings is None:
        return None
    old, new = effect.closings
    # The difference may have been reduced by what an earlier period's correction explains.
    if old == new or new - old != effect.closing:
        return None
    title = _("Closing balance")
    return _amounts(title, redact_text(series_name(effect.series)), effect.closings, effect.unit)


def _amounts(title: str, note: str, amounts: tuple[Decimal, Decimal], unit: str) -> ComparedValue:
    return ComparedValue(title, note, figure_text(amounts[0], unit), figure_text(amounts[1], unit))
