"""Finds ledgers that were saved under the name of another period."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import chain, count
from pathlib import PurePosixPath

from generator.check.arithmetic.balances import known_flows
from generator.check.figures import money
from generator.core.language import translate_term
from generator.core.system.shown_names import mask_digits, printable
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period, stem_of
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.subjects.finance.balances import unit_of

# A month's ledger may include a few vouchers of the month before, so its dates can span this many days.
_LONGEST_MONTH = 45


def dated_in_another_period(ledger: Resource, ledgers: Sequence[Resource]) -> Iterator[Finding]:
    """Yield an error if a ledger has entries, and none of its dates is in the period of its file name."""
    if not _has_no_date_in_period(ledger):
        return
    period = ledger.period
    # A copy of another ledger needs its old rows deleted, and an overwritten one needs restoring.
    if any(finding.code in ("row-copied", "file-overwritten") for finding in ledger.findings):
        return
    # A month without entries may consist of an opening balance that is dated in the month before.
    dates = _entry_dates(ledger)
    if dates:
        meant = _period_of(dates, ledger)
        facts = {"period": period.title, "meant": meant.title, "command": _rename(ledger, meant, ledgers)}
        yield Finding.of("period-dates", Place(ledger.path), **facts)


def continues_a_later_period(ledger: Resource, ledgers: Sequence[Resource]) -> Iterator[Finding]:
    """Yield an error if the earliest ledger opens with the closing balance of a later one.

    This happens in January, when a clerk writes the old year in both the file name and the dates.
    """
    if ledger.period != ledgers[0].period:
        return
    later = [
        resource
        for resource in ledgers
        if resource.slug == ledger.slug and resource.period.start > ledger.period.end
    ]
    if not later or ledger.is_held_back or _has_no_date_in_period(ledger):
        return
    opening, closing = _balances(ledger)
    # A ledger that was handed in late leads up to the next one, whatever the balance is afterwards.
    if not opening or _balances(later[0])[0] in (opening, closing):
        return
    # An idle book has the same balance in every period.
    if not _entry_dates(ledger):
        return
    for other in later:
        is_continued = any(other.period.leads_to(resource.period) for resource in later)
        if not is_continued and _balances(other)[1] == opening:
            meant = Period.holding(other.period.following.start, ledger.period.kind)
            yield Finding.of(
                "period-early",
                Place(ledger.path),
                opening=money(opening),
                unit=translate_term(unit_of(ledger)),
                later=other.period.title,
                meant=meant.title,
                command=_rename(ledger, meant, ledgers),
            )
            return


def _entry_dates(ledger: Resource) -> list[date]:
    """Return the sorted dates of the rows that have an amount."""
    table = ledger.table
    dates = table.values.get(table.schema.name_of("date") or "", ())
    amounts = table.keys([table.schema.name_of(role) or "" for role in ("income", "expense")])
    return sorted(day for day, sides in zip(dates, amounts, strict=False) if day and any(sides))


def _has_no_date_in_period(ledger: Resource) -> bool:
    table = ledger.table
    written = table.values.get(table.schema.name_of("date") or "", ())[table.balances.undated_openings :]
    return all(day and not ledger.period.start <= day <= ledger.period.end for day in written)


def _balances(ledger: Resource) -> tuple[Decimal, Decimal]:
    """Return the opening and the closing balance of one file; both are zero if they are unknown."""
    flows = [] if ledger.is_held_back else known_flows(ledger)
    return sum((flow.opening for flow in flows), ZERO), sum((flow.closing for flow in flows), ZERO)


def _period_of(dates: Sequence[date], ledger: Resource) -> Period:
    """Return the period that the sorted ``dates`` of a ledger's entries belong to."""
    if (dates[-1] - dates[0]).days > _LONGEST_MONTH:
        for kind in filter(ledger.item.takes, ("quarter", "half", "year")):
            period = Period.holding(dates[0], kind)
            if dates[-1] <= period.end:
                return period
    return Period.holding(dates[len(dates) // 2], ledger.period.kind)


def _rename(ledger: Resource, period: Period, ledgers: Sequence[Resource]) -> str:
    """Return the command that gives a ledger's file an unused name in ``period``."""
    taken = {resource.slug for resource in ledgers if resource.period == period}
    slug = next(slug for slug in chain([ledger.slug], map(str, count(2))) if slug not in taken)
    old = shlex.quote(ledger.path)
    new = shlex.quote(str(PurePosixPath(ledger.path).with_stem(stem_of(period, slug))))
    # Git refuses to move a file that has not been added yet.
    return mask_digits(printable(f"git add {old}; git mv {old} {new}"))
