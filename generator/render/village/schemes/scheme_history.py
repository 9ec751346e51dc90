"""What a scheme paid, year by year: each batch, and the computed totals of quarters and years.

A batch is one payment: a list of recipients, or a "committed total" from a public table of totals.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import _, npgettext
from generator.core.values.period import Period
from generator.render.answers.answer import AnswerLine
from generator.render.answers.remarks.batch_doubts import batch_doubts
from generator.render.answers.scheme_totals import covered_text, total_sentence
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import money_text
from generator.subjects.subsidies.batch import Batch
from generator.subjects.subsidies.scheme import Scheme


class SchemeYear(NamedTuple):
    """One year of a scheme. ``total`` and ``quarters`` are sentences; a single batch needs neither."""

    title: str
    total: str
    quarters: tuple[str, ...]
    lines: tuple[AnswerLine, ...]
    doubts: tuple[str, ...] = ()


def scheme_years(village_data: VillageData, scheme: Scheme) -> Iterator[SchemeYear]:
    """Yield the years in which a scheme has batches, the newest first."""
    for year in reversed(scheme.periods("year")):
        batches = sorted(scheme.within(year), key=lambda batch: batch.period.end, reverse=True)
        yield SchemeYear(
            title=_("Payments in {year}").format(year=year.start.year),
            total=total_sentence(scheme.total(year)) if len(batches) > 1 else "",
            quarters=tuple(_quarter_sentences(scheme, year)),
            lines=tuple(_line(village_data, scheme, batch) for batch in batches),
            doubts=tuple(batch_doubts(village_data, batches)),
        )


def longest_bar(years: Iterable[SchemeYear]) -> Decimal | None:
    """Return the amount that fills a bar, so that all years share one scale; None if no bars are drawn."""
    amounts = [line.value for year in years for line in year.lines if line.value is not None]
    return max(amounts) if len(amounts) > 1 and min(amounts) >= 0 else None


def _quarter_sentences(scheme: Scheme, year: Period) -> Iterator[str]:
    """Yield the totals of the quarters that neither a single batch nor the year's total already gives."""
    count = len(scheme.within(year))
    for quarter in reversed(year.parts("quarter")):
        if 1 < len(scheme.within(quarter)) < count and (total := scheme.total(quarter)):
            yield total_sentence(total)


def _line(village_data: VillageData, scheme: Scheme, batch: Batch) -> AnswerLine:
    resource = batch.resource
    if batch.is_list:
        label = resource.item.batch_of(resource.slug).qualify(batch.period.title)
    else:
        label = resource.title
    return AnswerLine(
        label=label,
        figure="" if batch.amount is None else money_text(batch.amount),
        # Only payments get a bar.
        value=None if batch.is_recovery else batch.amount,
        note=_note(scheme, batch),
        url=village_data.resource_url(resource),
    )


def _note(scheme: Scheme, batch: Batch) -> str:
    """Return a list's number of entries, or how a committed total compares with the lists."""
    if batch.resource.is_held_back:
        return _("Awaiting correction")
    if batch.is_list:
        count = npgettext("in a ledger", "{count} entry", "{count} entries", batch.rows)
        return count.format(count=f"{batch.rows:,}")
    comparison = scheme.comparison(batch)
    if comparison is None:
        return ""
    if comparison.agrees:
        return _("Agrees with the lists, so it is not counted again")
    return _("Differs from the lists for {span}, which total {paid}").format(
        span=covered_text(comparison.listed), paid=money_text(comparison.listed.paid)
    )
