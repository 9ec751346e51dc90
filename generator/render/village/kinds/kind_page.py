"""The page of one kind of money: its sum, plan, months, years, largest entries and figure per household.

A "kind" is one category of income or of spending, such as spending on repairs (see ``money_kinds``).
``year.bill`` is that year's ``LedgerYear``, and a "listing" is the page with all of a year's payments.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from generator.core.language import _, join_list, translate_term
from generator.core.values.period import Period
from generator.core.values.site import Page
from generator.core.values.table import ZERO
from generator.render.answers.ledger_payments import Payment, decision_on, entries_by_size, standing
from generator.render.answers.time_spans import dated
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.village_data import VillageData
from generator.render.guides.question_panel import question_line
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    YUAN,
    in_unit,
    join_sentences,
    money_text,
    plain_amount,
    qualified,
)
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.templating.page_styles import page_style
from generator.render.village.households.household_comparison import per_household, size_class
from generator.render.village.households.households_page import average_text
from generator.render.village.kinds.kind_charts import (
    PeriodChart,
    YearChart,
    period_chart,
    year_chart,
    year_remarks,
)
from generator.render.village.kinds.kind_comparison import (
    SCRIPT_URL,
    comparable_quarters,
    kind_comparison_url,
)
from generator.render.village.kinds.kind_plan import KindPlan, kind_plan
from generator.render.village.year.bill_parts import BillRow, payment_row
from generator.render.village.year.ledger_year import span_of, year_url
from generator.render.village.year.money_kinds import (
    KindYear,
    MoneyKind,
    is_comparable_sum,
    money_kinds,
    total_of,
)
from generator.render.village.year.payment_pages import year_payments
from generator.subjects.finance.totals import SIDES

_LARGEST = 3
_Entries = dict[MoneyKind | None, list[Payment]]


class OwnFigures(NamedTuple):
    """The village's part of the comparison with its ``peers``, which is at ``url``.

    ``figures`` has the amount per household and its label, by the first date of each quarter. ``largest``
    names the largest entry of the newest ``quarter``.
    """

    peers: str
    quarter: Period
    figures: dict[str, tuple[str, str]]
    largest: str
    url: str
    script: str = SCRIPT_URL


class KindView(NamedTuple):
    """A kind's page. The total, the plan and the entries are those of the newest year that has the kind."""

    title: str
    tone: str
    total: Decimal
    span: str
    sentence: str
    remarks: tuple[str, ...]
    others_url: str
    plan: KindPlan | None
    periods: PeriodChart | None
    # The sentence on the largest entry of the highest period.
    peak_entry: str
    years: YearChart | None
    own: OwnFigures | None
    largest_title: str
    largest: tuple[BillRow, ...]
    listings: tuple[ListLink, ...]


def kind_pages(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    """Yield a page for each kind of money in the village's books."""
    kinds = money_kinds(village_data)
    for kind in kinds:
        view = kind_view(village_data, kind)
        description = join_sentences(view.sentence, *view.remarks)
        for url in (kinds.url(kind), *kinds.former_urls(kind)):
            content = renderer.content(
                "kind.html.j2",
                url,
                view=view,
                styles=page_style("kinds").path,
                questions=question_line(village_data),
            )
            is_copy = url != kinds.url(kind)
            yield Page(url, view.title, description, content, section=year_url(village_data), is_copy=is_copy)


def kind_view(village_data: VillageData, kind: MoneyKind) -> KindView:
    """Return the view of one of the village's kinds."""
    year = money_kinds(village_data).newest_year(kind)
    total = total_of(kind, year.periods)
    span = year.span
    periods = period_chart(village_data, kind, year.bill.year)
    peak = _largest_in(village_data, kind, periods.highest) if periods and periods.highest else None
    entries = standing(village_data.once(_year_entries, year.bill.year).get(kind, []))
    title = kind.choose(
        earned=_("{category}: income"),
        spent=_("{category}: spending"),
        came=_("{category}: money in"),
        went=_("{category}: money out"),
    )
    sentence = kind.choose(
        earned=_("{amount} was booked as income under “{category}”."),
        spent=_("{amount} was booked as spending under “{category}”."),
        came=_("{amount} came in under “{category}”."),
        went=_("{amount} went out under “{category}”."),
    )
    listed_span = span_of(village_data, year.bill.ledgers) if year.bill.ledgers else span
    return KindView(
        title=title.format(category=kind.name),
        tone=kind.tone,
        total=total,
        span=span,
        sentence=dated(sentence.format(category=kind.name, amount=money_text(total)), span),
        remarks=(
            *year_remarks(village_data, kind, year),
            *_refund_note(village_data, kind, year),
            *_other_words(kind, year),
        ),
        others_url=f"{year.bill.url}#kinds",
        plan=kind_plan(village_data, kind, year),
        periods=periods,
        peak_entry=_peak_text(peak) if peak else "",
        years=year_chart(village_data, kind, partial(_year_link, village_data, kind)),
        own=_own_figures(village_data, kind),
        largest_title=_("Largest entries, {span}").format(span=listed_span),
        largest=tuple(_entry_rows(village_data, kind, entries[:_LARGEST])),
        listings=_listings(village_data, kind, year),
    )


def _other_words(kind: MoneyKind, year: KindYear) -> Iterator[str]:
    """Yield the note that names the village's own words for the category."""
    labels = map(translate_term, sorted(year.labels[kind] - {kind.category}))
    words = [word for word in labels if word.casefold() != kind.name.casefold()]
    if words and not kind.is_misplaced:
        yield _("This includes entries that the ledger files under “{words}”.").format(words=join_list(words))


def _refund_note(village_data: VillageData, kind: MoneyKind, year: KindYear) -> Iterator[str]:
    """Yield the year's refunds if they make a period's sum negative, which would otherwise be unexplained."""
    if all(period.sums.get(kind, ZERO) >= 0 for period in year.periods):
        return
    summaries = [summary for period in year.periods for summary in period.summaries]
    entries = _entries_by_kind(village_data, summaries).get(kind, [])
    if refunded := sum((-entry.amount for entry in entries if entry.amount < 0), ZERO):
        yield _("Reversals and refunds of ¥{amount} are deducted.").format(amount=plain_amount(refunded))


def _entries_by_kind(village_data: VillageData, summaries: Sequence[LedgerSummary]) -> _Entries:
    """Return the ledgers' entries, the largest first. Only a refund in these ledgers reverses an entry."""
    kinds = money_kinds(village_data)
    summaries = [summary for summary in summaries if summary.resource.item.is_ledger]
    ledgers = [summary.resource for summary in summaries]
    has_passing = any(summary.passing or summary.unclassified for summary in summaries)
    entries: _Entries = {}
    for side in SIDES:
        for entry in entries_by_size(village_data, ledgers, side, with_passing=has_passing):
            entries.setdefault(kinds.labelled(side, entry.kind), []).append(entry)
    return entries


def _year_entries(village_data: VillageData, number: int) -> _Entries:
    bill = next(year.bill for year in money_kinds(village_data).years if year.bill.year == number)
    return _entries_by_kind(village_data, (bill.ledgers or bill).summaries)


def _period_entries(village_data: VillageData, period: Period) -> _Entries:
    year = next(
        kinds_year
        for kinds_year in money_kinds(village_data).years
        if kinds_year.bill.year == period.end.year
    )
    summaries = [
        summary
        for kind_period in year.periods
        if kind_period.period.overlaps(period)
        for summary in kind_period.summaries
    ]
    return _entries_by_kind(village_data, summaries)


def _peak_text(entry: BillRow) -> str:
    """Return the entry with its own amount, because the chart prints the period's total just below."""
    return qualified(_("Largest entry: {label}").format(label=entry.label), [entry.figure])


def _largest_in(village_data: VillageData, kind: MoneyKind, period: Period) -> BillRow | None:
    """Return a period's largest entry; None if there is none, or if only a statement covers the period.

    An entry that was refunded in a later period is still part of this period's sum, so it counts.
    """
    entries = standing(village_data.once(_period_entries, period).get(kind, []))
    return payment_row(village_data, entries[0], entries[0].amount) if entries else None


def _entry_rows(village_data: VillageData, kind: MoneyKind, entries: Sequence[Payment]) -> Iterator[BillRow]:
    for entry in entries:
        row = payment_row(
            village_data, entry, entries[0].amount, decision_on(village_data, entry) or entry.note
        )
        yield row._replace(tone=kind.tone)


def _listing_urls(village_data: VillageData) -> dict[tuple[int, str], str]:
    """Return the addresses that list a year's payments under one label, by year and label."""
    urls: dict[tuple[int, str], str] = {}
    for year in money_kinds(village_data).years:
        listing = year_payments(village_data, year.bill.year)
        for labels in year.labels.values():
            urls |= {(year.bill.year, label): listing.category_url(label) for label in labels}
    return urls


def _listings(village_data: VillageData, kind: MoneyKind, year: KindYear) -> tuple[ListLink, ...]:
    """Return the links to all of a year's payments of ``kind``. Income is listed only month by month."""
    labels = sorted(year.labels.get(kind, ())) if kind.side == "expense" else []
    urls = village_data.once(_listing_urls)
    wording = _("See every entry") if len(labels) == 1 else _("See every entry under “{label}”")
    return tuple(
        ListLink(wording.format(label=translate_term(label)), "", None, url)
        for label in labels
        if (url := urls[year.bill.year, label])
    )


def _year_link(village_data: VillageData, kind: MoneyKind, year: KindYear) -> str:
    listings = _listings(village_data, kind, year)
    return listings[0].url if len(listings) == 1 else year.bill.url


def _own_figures(village_data: VillageData, kind: MoneyKind) -> OwnFigures | None:
    village = village_data.village
    quarters = {
        quarter: periods
        for quarter, periods in village_data.once(comparable_quarters).items()
        if is_comparable_sum(total_of(kind, periods))
    }
    if not kind.is_standard or kind.is_account or not quarters or not village.households:
        return None
    figures = {}
    for quarter, periods in quarters.items():
        value = per_household(total_of(kind, periods), village.households)
        figures[quarter.start.isoformat()] = (
            str(value),
            f"{place_name(village)} {in_unit(average_text(value), YUAN)}",
        )
    newest = max(quarters)
    entry = _largest_in(village_data, kind, newest)
    wording = _("This village's largest entry in the quarter was {amount}, for “{label}”.")
    return OwnFigures(
        peers=f"{village.kind} {size_class(village.households)}",
        quarter=newest,
        figures=figures,
        largest=wording.format(label=entry.label, amount=entry.figure) if entry else "",
        url=kind_comparison_url(kind),
    )
