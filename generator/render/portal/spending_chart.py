"""The chart of the county's spending: its bars, and which villages and dates it covers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from typing import NamedTuple

from generator.core.language import _, ngettext, translate_term
from generator.core.values.table import ZERO
from generator.render.parts.number_text import (
    aligned_money,
    day,
    join_sentences,
    join_words,
    month_day,
)
from generator.render.parts.place_names import place_name
from generator.render.portal.county_spending import CountedVillage, CountySpending
from generator.render.village_summaries import VillageSummary

_MOST_CATEGORIES = 5
_MOST_NAMED = 3
# The length of the longest bar in per cent, which leaves room for its share beside it.
_LONGEST = 80


class SpendingBar(NamedTuple):
    """One row of the chart. ``length`` is in per cent of the chart's width, and ``share`` may be ""."""

    label: str
    figure: str
    length: str
    share: str
    is_unclassified: bool


class SpendingChart(NamedTuple):
    """The chart. ``covers`` states its villages and days, and ``notes`` qualify that sentence.

    ``doubted`` are the names and year pages of the villages with which the last of the notes ends.
    """

    heading: str
    total: str
    bars: Sequence[SpendingBar]
    covers: str
    notes: str
    doubted: Sequence[tuple[str, str]]


def why_no_chart(spending: CountySpending | None) -> str:
    """Return why the county's page has no chart of ``spending``, for the operator; "" if it has one."""
    if spending is None:
        return _("The county's page has no chart of spending, because no ledger shows any spending yet")
    if not spending.is_mostly_unclassified:
        return ""
    reason = _(
        "The county's page has no chart of spending, because most of the money paid out in {year} has no "
        "standard category. Add categories to the ledgers, or map custom ones in each village's words.csv"
    )
    return reason.format(year=spending.year)


def spending_chart(
    spending: CountySpending | None, villages: Sequence[VillageSummary]
) -> SpendingChart | None:
    """Return the chart, if any. ``villages`` are all of the county's, even those that are not counted."""
    if spending is None or spending.is_mostly_unclassified:
        return None
    counted = {village.slug for village in spending.villages}
    names = {
        village.slug: place_name(village)
        for village in villages
        if village.slug in counted or not village.is_closed
    }
    absent = [name for slug, name in names.items() if slug not in counted]
    doubted = [(names[village.slug], village.url) for village in spending.villages if village.is_doubted]
    notes = list(_shorter_spans(spending.villages, names))
    if 0 < len(absent) <= _MOST_NAMED:
        notes.append(_("Not included: {villages}.").format(villages=join_words(absent)))
    if spending.unclassified:
        # Without a category, money is not known to be spent.
        heading = _("Money out of each village in {year}")
        notes.append(_("Unclassified money may include loans; known loans are not counted."))
    else:
        heading = _("What the villages spent in {year}")
    return SpendingChart(
        heading=heading.format(year=spending.year),
        total=aligned_money(spending.total),
        bars=_bars(spending),
        covers=_covers(spending.villages, len(names)),
        notes=join_sentences(*notes, _doubts(len(doubted))),
        doubted=doubted if len(doubted) <= _MOST_NAMED else (),
    )


def _rows(spending: CountySpending) -> list[tuple[str, Decimal]]:
    """Return the largest categories, and the sum of the others."""
    used = [(category, amount) for category, amount in spending.categories.items() if amount]
    used.sort(key=lambda entry: (-entry[1], entry[0]))
    rows = [(translate_term(category), amount) for category, amount in used]
    others = rows[_MOST_CATEGORIES:]
    if len(others) < 2:
        return rows
    label = ngettext("{count} other category", "{count} other categories", len(others))
    rest = sum((amount for _label, amount in others), ZERO)
    return [*rows[:_MOST_CATEGORIES], (label.format(count=len(others)), rest)]


def _bars(spending: CountySpending) -> list[SpendingBar]:
    rows = [(label, amount, False) for label, amount in _rows(spending)]
    if spending.unclassified:
        rows.append((_("Not classified"), spending.unclassified, True))
    amounts = [amount for _label, amount, _is_unclassified in rows]
    # A refund of last year's money makes a row negative, and the others' shares would exceed the whole.
    has_shares = min(amounts) >= 0
    bars = []
    for label, amount, is_unclassified in rows:
        length = max(amount, ZERO) * _LONGEST / max(amounts)
        share = _share(amount, spending.total) if has_shares else ""
        bars.append(SpendingBar(label, aligned_money(amount), f"{length:.1f}", share, is_unclassified))
    return bars


def _share(amount: Decimal, total: Decimal) -> str:
    """Return a share in per cent, which is never rounded to nothing or to the whole."""
    percent = (100 * amount / total).to_integral_value(ROUND_HALF_UP)
    if percent == 0 and amount:
        return "<1%"
    if percent == 100 and amount != total:
        return ">99%"
    return f"{percent:f}%"


def _covers(counted: Sequence[CountedVillage], total: int) -> str:
    count = len(counted)
    if count == total == 2:
        villages = _("Both villages")
    elif count == total:
        villages = ngettext("{count} village", "All {count} villages", count).format(count=count)
    else:
        villages = _("{count} of {total} villages").format(count=count, total=total)
    first = date.fromisoformat(min(village.first for village in counted))
    last = max(village.last for village in counted)
    if not last:
        return _("{villages}, from {first}.").format(villages=villages, first=day(first))
    end = date.fromisoformat(last)
    return _("{villages}, {first} to {last} {year}.").format(
        villages=villages, first=month_day(first), last=month_day(end), year=end.year
    )


def _shorter_spans(counted: Sequence[CountedVillage], names: Mapping[str, str]) -> Iterator[str]:
    """Yield the sentences on the villages whose accounts cover only some of the chart's days."""
    last = max(village.last for village in counted)
    early = [village for village in counted if village.last and village.last < last]
    if len(early) > _MOST_NAMED:
        yield _("The accounts of {count} villages end earlier.").format(count=len(early))
    else:
        for village in early:
            wording = _("{village} is counted only to {day}.")
            yield wording.format(village=names[village.slug], day=month_day(date.fromisoformat(village.last)))
    first = min(village.first for village in counted)
    late = [village for village in counted if village.first > first]
    if len(late) > _MOST_NAMED:
        yield _("The accounts of {count} villages begin later.").format(count=len(late))
    else:
        for village in late:
            wording = _("{village} is counted only from {day}.")
            yield wording.format(
                village=names[village.slug], day=month_day(date.fromisoformat(village.first))
            )


def _doubts(count: int) -> str:
    if not count:
        return ""
    if count <= _MOST_NAMED:
        return _("Figures are incomplete or in doubt for: ")
    wording = _("The figures of {count} villages are incomplete or in doubt; their own pages explain why.")
    return wording.format(count=count)
