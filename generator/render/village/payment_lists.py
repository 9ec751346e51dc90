"""What a list of payments to households says first: its rates, its total and the last day to object.

A list's "commitment" is the public file with its totals, which remains after its names are removed. The role
"standard" is the column of rates, and a "measure" is what a rate is paid for, such as a mu or a month. A
row's "working" is its calculation, such as "3 months at ¥50".
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cache, partial
from typing import Any, NamedTuple

from markupsafe import Markup

from generator.core.language import _, as_sentence, npgettext, translate_term
from generator.core.language.translate import cached_per_language
from generator.core.values.batch_name import BatchKind
from generator.core.values.book_names import group_name
from generator.core.values.list_commitment import NO_UNIT
from generator.core.values.per_village import per_village
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.site import File
from generator.core.values.table import ZERO, Table
from generator.privacy.detectors.placeholders import MASK_CHARACTERS, MASK_WORDS
from generator.render.answers.answer import Answer, AnswerLine, Doubt
from generator.render.answers.expired_list import until_notice
from generator.render.answers.remarks.batch_doubts import batch_doubts, list_total_doubts
from generator.render.answers.scheme_totals import scheme_of, scheme_url, total_sentence
from generator.render.answers.subsidy_year import schemes_in, year_statement
from generator.render.answers.time_spans import begun, dated
from generator.render.data.public_table import Totals
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import (
    YUAN,
    day_beside,
    in_unit,
    measure_word,
    money_text,
    rate_text,
    unrounded,
    yuan_and_unit,
)
from generator.render.templating.escaping import escape_html, escaped_cells
from generator.render.village.entitlement.calculator import calculator_script, content_asset
from generator.subjects.subsidies.batch import LISTS, TOTALS, list_amount, list_batch

_MOST_RATES = 3


class PaymentsView(NamedTuple):
    """The head of a list of payments to households."""

    scheme: str
    year: int
    # The list's rates, or its kinds of aid, as (label, number, unit).
    figures: tuple[tuple[str, str, str], ...]
    rows: str
    total: str
    # "" unless the list is on display.
    last_day: str = ""
    # Each group's (name, count, sum).
    subtotals: tuple[tuple[str, str, str], ...] = ()
    notice: Markup = Markup()
    # The county's page of rates, from which ``script`` fetches the terms of ``scheme`` in ``year``.
    standards_url: str = ""
    script: str = ""
    # The script that finds a name, if the list shows full names.
    name_box: str = ""
    # The slug under which a phone remembers the chosen group.
    village: str = ""

    @property
    def objection(self) -> str:
        """Return the sentence on the last day to object; "" unless the list is on display."""
        return self.last_day and _("Raise any objection by %(day)s.") % {"day": self.last_day}


class PaymentSummary(NamedTuple):
    """What other pages show of one period's payment. ``total`` is "" if there is no reliable sum."""

    title: str
    total: str
    url: str


@cache
def name_box_script() -> File:
    """Return the script that finds a name in the list on its page."""
    masks = json.dumps({"characters": MASK_CHARACTERS, "words": MASK_WORDS})
    return content_asset("assets/name_box.js", f"self.cunwuMasks={masks};\n")


def payments_view(village_data: VillageData, resource: Resource) -> PaymentsView | None:
    """Return the head of a list of payments whose rows are shown; None for any other record."""
    table = village_data.tables.get(resource.path)
    if table is None or not (total := list_total(resource)):
        return None
    kinds = tuple((kind, *yuan_and_unit(unrounded(paid))) for kind, _rows, paid in _sums(table, "category"))
    groups = tuple((group, _count(rows), money_text(paid)) for group, rows, paid in _sums(table, "group"))
    scheme = scheme_of(village_data, resource)
    last_day = _last_day(village_data, resource)
    has_full_names = bool(last_day) and resource.item.name_display.during == "full"
    scheme_name = translate_term(scheme.name) if scheme else resource.subject
    figures = kinds or tuple(_rate_figures(_rates(table)))
    return PaymentsView(
        scheme=scheme_name,
        year=resource.period.start.year,
        figures=figures,
        rows=_count(len(table)),
        total=total,
        last_day=last_day,
        subtotals=groups if len(groups) > 1 else (),
        notice=until_notice(village_data, resource, is_dated=not last_day),
        standards_url="" if kinds else village_data.superiors.rates_url,
        script=calculator_script().path,
        name_box=name_box_script().path if has_full_names else "",
        village=village_data.village.slug,
    )


def closed_view(resource: Resource, totals: Totals) -> PaymentsView | None:
    """Return the head of a list of payments of which only the ``totals`` are public."""
    rates = {measure: [rate] for measure, rate in totals.standard.items()}
    figures = tuple(_rate_figures(rates))
    total = list_total(resource)
    if not total or (rates and not _has_rate_in_yuan(resource.table)):
        return None
    return PaymentsView(resource.subject, resource.period.start.year, figures, _count(totals.rows), total)


def list_total(resource: Resource) -> str:
    """Return the sum of a list of payments, which stays public after its display; "" for other records."""
    amount = list_amount(resource) if resource.item.is_private else None
    return "" if amount is None else money_text(amount)


def list_rank(village_data: VillageData, resource: Resource) -> tuple[object, ...]:
    """Return a key that is highest for the list which readers want: on display, recent and regular."""
    is_on_display = bool(_last_day(village_data, resource))
    return is_on_display, not resource.is_recovery, resource.period.end, not resource.is_further_batch


def payment_summary(village_data: VillageData, resource: Resource) -> PaymentSummary:
    """Return a list's title, total and address; its scheme's, if the period has other batches too."""
    scheme = scheme_of(village_data, resource)
    if scheme is None or len(scheme.lists_within(resource.period)) == 1:
        title = resource.as_part(resource.subject)
        return PaymentSummary(title, list_total(resource), village_data.resource_url(resource))
    total = scheme.total(resource.period)
    figure = money_text(total.net) if total and total.net > 0 else ""
    title = translate_term(scheme.name)
    if total and total.recovered and figure:
        title = _("{title} (less recoveries)").format(title=title)
    return PaymentSummary(title, figure, scheme_url(village_data, scheme))


def year_total(village_data: VillageData, resource: Resource) -> str:
    """Return a sentence on the year's batches of a list's scheme, if ``payment_summary`` leaves some out."""
    scheme = scheme_of(village_data, resource)
    year = Period.holding(resource.period.end, "year")
    if scheme is None or len(scheme.lists_within(year)) <= len(scheme.lists_within(resource.period)):
        return ""
    total = scheme.total(year)
    return total_sentence(total) if total else _("{year} has other lists too.").format(year=year.title)


def payment_doubts(village_data: VillageData, resource: Resource, period: Period) -> list[Doubt]:
    """Return the doubts about a list's total, or about its scheme's if ``period`` has other lists too."""
    scheme = scheme_of(village_data, resource)
    if scheme is None or len(scheme.lists_within(period)) <= 1:
        return list_total_doubts(village_data, resource)
    return batch_doubts(village_data, scheme.within(period))


def subsidy_statement(village_data: VillageData) -> Answer | None:
    """Return the newest year's subsidies, or the newest list if the year has only one scheme.

    Only a list's commitment is used, because the home page is verified without the lists.
    """
    lists = _ranked_lists(village_data)
    newest = lists[0] if lists else None
    year = village_data.once(newest_year_statement)
    if year is None:
        return _list_statement(village_data, newest) if newest else None
    if newest and (last := _last_day(village_data, newest)):
        display = _("{title}: list on display until {day}").format(title=newest.subject, day=last)
        return year._replace(dateline=display)
    return year


def newest_year_statement(village_data: VillageData) -> Answer | None:
    """Return the statement on the newest year with a subsidy; None if one list's page says all of it."""
    records = begun(village_data, [*village_data.items.get(LISTS, ()), *village_data.items.get(TOTALS, ())])
    ends = [record.period.end for record in records if record.item.is_private or not record.is_held_back]
    if not ends:
        return None
    year = Period.holding(max(ends), "year")
    schemes = village_data.once(schemes_in, year)
    if not schemes:
        return None
    first, *others = schemes
    lists = first.lists_within(year)
    has_table = len(lists) < len(first.within(year))
    if others or not lists:
        return year_statement(village_data, year)
    if first.total(year) is None:
        return year_statement(village_data, year) if has_table else None
    # Readers want a rate first. Without one, the sum of a single round must not be taken for the scheme's.
    latest = first.latest_regular
    has_rate = latest is not None and bool(latest.rates or latest.usual_rates)
    has_rounds = len({batch.period for batch in lists}) > 1
    return year_statement(village_data, year) if has_rounds and not has_rate else None


def _list_statement(village_data: VillageData, newest: Resource) -> Answer:
    """Return a list's rate or total, with its last day for objections or its period."""
    title, total, url = payment_summary(village_data, newest)
    last = _last_day(village_data, newest)
    batch = list_batch(newest)
    if batch.rates and batch.kind is BatchKind.REGULAR:
        ((measure, paid),) = batch.rates.items()
        wording = _("{title}: {rate} per {unit}") if measure else _("{title}: the rate is {rate}")
        # The "1" selects the unit's singular, as in "per month".
        fact = wording.format(title=newest.subject, unit=translate_term(measure, "1"), rate=money_text(paid))
    elif total and not last:
        fact = _("{title}: {total} in total").format(title=title, total=total)
    else:
        # While the names are on display, a reader wants her own row rather than the sum of all rows.
        fact = title
    period = newest.period
    when = _("List on display until {day}").format(day=last) if last else period.title
    return Answer(
        item=newest.item.name,
        name=newest.stem,
        asked=(),
        sentence=dated(as_sentence(fact), period.title),
        span=period.title,
        start=period.start,
        end=period.end,
        source=newest.title,
        url=url,
        lines=tuple(_list_rows(village_data, newest)),
        headline=fact,
        dateline=_("Awaiting correction") if newest.is_held_back else when,
    ).noting(payment_doubts(village_data, newest, period))


def _list_rows(village_data: VillageData, newest: Resource) -> Iterator[AnswerLine]:
    """Yield the figures that a list's headline leaves out: its total and its usual rates."""
    batch = list_batch(newest)
    if batch.kind is not BatchKind.REGULAR or not (total := list_total(newest)):
        return
    if batch.rates or _last_day(village_data, newest):
        yield AnswerLine(_("This list's total, {period}").format(period=newest.period.title), total)
    for measure, rates in batch.usual_rates.items():
        for rate in rates:
            yield AnswerLine(_("One of the rates"), rate_text(rate, measure))


def _ranked_lists(village_data: VillageData) -> list[Resource]:
    lists = begun(village_data, village_data.items.get(LISTS) or village_data.items.get("welfare_list", ()))
    return sorted(lists, key=partial(list_rank, village_data), reverse=True)


def names_with_working(table: Table) -> Mapping[str, list[str]]:
    """Return the column of names as HTML, each with the rate and quantity that a folded row would hide."""
    person = table.schema.name_of("person")
    if person is None or not _states_all_rates(table):
        return {}
    figures = list(_cells(table, "standard", "quantity", "measure"))
    workings = {figure: _working(*figure) for figure in set(figures)}
    names = escaped_cells([name or "" for name in table.column(person)])
    return {
        person: [f"{name}{workings[row_figures]}" for name, row_figures in zip(names, figures, strict=True)]
    }


# Most households share their rate and quantity with others, and keep both from one list to the next.
@cached_per_language(4_096)
def _working(rate: Decimal, quantity: Decimal | None, measure: str | None) -> str:
    figure = unrounded(quantity) if quantity else ""
    if figure and measure:
        figure = in_unit(figure, measure_word(figure, measure))
    # After a digit, × may be a mask, and would make the privacy scan read the row in full.
    working = _("{quantity} at {rate}").format(rate=money_text(rate), quantity=figure) if figure else ""
    return f'<small data-how="{escape_html(working)}"></small>'


def _last_day(village_data: VillageData, resource: Resource) -> str:
    obligation = village_data.obligations.get(resource.path)
    display = obligation.display if obligation and not resource.is_held_back else None
    if display is None or not display.is_running:
        return ""
    return day_beside(display.end, display.start.year)


def _cells(table: Table, *roles: str) -> Iterable[tuple[Any, ...]]:
    """Return each row's cells in ``roles``; no rows if the table lacks one of them."""
    return zip(*(_column(table, role) for role in roles), strict=False)


def _column(table: Table, role: str) -> Sequence[Any]:
    return table.values.get(table.schema.name_of(role) or "", ())


def _sums(table: Table, role: str) -> list[tuple[str, int, Decimal]]:
    """Return each translated word in the column of ``role``, with its number of rows and their sum."""
    translate = group_name if role == "group" else translate_term
    amounts: dict[str, list[Decimal]] = {}
    for word, paid in _amounts_by_word(table, role).items():
        name = translate(str(word)) if word else _("Not stated")
        amounts.setdefault(name, []).extend(paid)
    return [(name, len(paid), sum(paid, ZERO)) for name, paid in amounts.items()]


@per_village
def _amounts_by_word(table: Table, role: str) -> Mapping[object, Sequence[Decimal]]:
    amounts = defaultdict(list)
    for word, paid in _cells(table, role, "amount"):
        amounts[word].append(paid or ZERO)
    return amounts


@per_village
def _rates(table: Table) -> Mapping[str, list[Decimal]]:
    """Return the rows' rates by measure; none unless every row states its own, in 元."""
    rates: dict[str, list[Decimal]] = {}
    if _states_all_rates(table):
        for rate, measure in _cells(table, "standard", "measure"):
            rates.setdefault(measure or NO_UNIT, []).append(rate)
    return rates


@per_village
def _states_all_rates(table: Table) -> bool:
    """Return whether a list has rows, each with a rate in 元 and a quantity that is not masked."""
    rates, measures, quantities = (_column(table, role) for role in ("standard", "measure", "quantity"))
    if not (rates and measures and quantities and _has_rate_in_yuan(table)):
        return False
    return set(map(type, rates)) == {Decimal} and str not in set(map(type, quantities))


def _has_rate_in_yuan(table: Table) -> bool:
    return any(field.role == "standard" and field.unit == YUAN for field in table.schema.fields)


def _rate_figures(rates: Mapping[str, list[Decimal]]) -> Iterator[tuple[str, str, str]]:
    for measure, paid in rates.items():
        steps = sorted(set(paid))
        if len(steps) > _MOST_RATES:
            yield _("Rate"), *yuan_and_unit(f"{unrounded(steps[0])}–{unrounded(steps[-1])}", measure)
        else:
            for step in steps:
                label = _count(paid.count(step)) if len(steps) > 1 else _("Rate")
                yield label, *yuan_and_unit(unrounded(step), measure)


def _count(rows: int) -> str:
    return npgettext("in a ledger", "{count} entry", "{count} entries", rows).format(count=f"{rows:,}")
