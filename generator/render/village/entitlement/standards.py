"""Sorts a table's published rates into cards, by what a household must type: shares, age or area.

A "standard" is one published rate. The item's ``EntitlementRule`` names the columns that hold the rate, what
it is paid for (``per``), who gets it, and the band of ages.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from generator.core.language import (
    _,
    join_clauses,
    join_list,
    pgettext,
    translate_term,
    with_period,
    with_qualifier,
    with_term,
)
from generator.core.values.item import EntitlementRule
from generator.core.values.resource import Resource
from generator.read.formats.cells.units import money_factor
from generator.render.answers.document_names import document_name
from generator.render.answers.documents import change_remarks
from generator.render.answers.group_rates import group_average, group_rates
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.answers.time_spans import files_of
from generator.render.data.village_data import VillageData
from generator.render.parts.facts import facts_of
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    YUAN,
    day,
    in_unit,
    money_text,
    qualified,
    unrounded,
    yuan_and_unit,
)
from generator.render.parts.page_language import is_english_page, is_in_page_language
from generator.render.parts.place_names import place_name

SHARES = "shares"
AGE = "age"
AREA = "area"
LISTED = ""
_Facts = tuple[tuple[str, str], ...]
# The column "remarks".
_NOTE = "备注"
_ANY_AGE = 999
_MONTHS = 12
_Record = Mapping[str, Any]


class RateView(NamedTuple):
    """One published rate: ``who`` gets ``figure``."""

    who: str
    figure: str
    # The facts that the scheme's other rates do not share.
    facts: _Facts = ()
    # The following fields are for the script, and are empty if nothing may be calculated.
    # The rate in yuan.
    value: str = ""
    # The band of ages, such as "80-89" or "100-".
    ages: str = ""
    # The wording of the calculation, and of its result.
    sum: str = ""
    yields: str = ""
    # Replaces ``who`` before a result, and quotes the rate's remark.
    limit: str = ""
    # The band of ages in words. A list whose rate equals ``per`` (50元/月) is labelled with it.
    band: str = ""
    per: str = ""
    # How many times a year a rate by age is paid.
    times: int = 1
    # When the rate is paid: a date, or the words of the record.
    paid: str = ""

    @property
    def label(self) -> str:
        """Return ``who``, after the band of ages if an English reader cannot read the record's words."""
        if self.band and is_english_page() and not is_in_page_language(self.who):
            return with_qualifier(self.band.capitalize(), self.who)
        return self.who


class SchemeView(NamedTuple):
    """The rates of one scheme."""

    title: str
    rates: tuple[RateView, ...]
    facts: _Facts
    # Shown for an age that is in none of the rates' bands.
    outside: str = ""
    # Shown before the results if more than one rate fits the typed number.
    several: str = ""


class StandardsCard(NamedTuple):
    """The schemes for which the same number is typed. Those of ``kind`` LISTED are not calculated."""

    anchor: str
    kind: str
    title: str
    # The label of the input, and the error message for an invalid number.
    label: str
    wrong: str
    # Says that the table is of another year, is held back, was changed later, or is in doubt.
    warning: str
    schemes: tuple[SchemeView, ...]
    source: ListLink
    # What follows every result of a document: its day of payment.
    terms: str = ""
    year: int = 0
    # Equal for one payer's cards of all years, so that a remembered number applies to the next year's card.
    series: str = ""
    paid_from: date | None = None
    # The words that a reader may type after the number, as ``unit_words`` returns them.
    units: str = ""


def unit_words(kind: str, area: str) -> str:
    """Return the words for the unit of a card's number, separated by "|"; ``area`` is the unit of land."""
    if kind == SHARES:
        return pgettext("typed after a number", "share|shares")
    if kind == AGE:
        return pgettext("typed after a number", "year|years|years old|yrs")
    return pgettext("typed after a number", "{unit}|{unit}s").format(unit=translate_term(area))


def standards_cards(
    village_data: VillageData, resource: Resource, rule: EntitlementRule
) -> Iterator[StandardsCard]:
    """Yield the cards of a resource as its item's ``rule`` reads it."""
    table = village_data.tables.get(resource.path)
    anchor = f"{resource.item.name}-{resource.stem}"
    name = translate_term(rule.title or resource.item.title)
    source = source_link(village_data, resource)
    if table is None:
        held = _("{title} is awaiting correction; its figures are not published until then").format(
            title=resource.title
        )
        yield StandardsCard(
            anchor=anchor,
            kind=LISTED,
            title=name,
            label="",
            wrong="",
            warning=held,
            schemes=(),
            source=source,
        )
        return
    records = [record for record in table.records() if record[rule.rate] is not None]
    warning = other_year_warning(resource, records, village_data.now("year").start)
    remarks = (*change_remarks(village_data, resource), warning, *remarks_on(village_data, [resource]))
    warning = next(filter(None, remarks), "")
    own_name = document_name(village_data, resource)
    year = resource.period.start.year
    # The calculator offers the first scheme by area, so the schemes that villages list (farmland) come first.
    usual = {
        name
        for version in village_data.config.catalogue.versions.values()
        for name in version[-1].schemes.values()
    }
    lead = table.schema.name_of("lead") or ""
    records.sort(key=lambda record: record.get(lead) not in usual)
    records.sort(key=lambda record: not is_in_page_language(str(record.get(lead) or "")))
    for kind, (heading, label, wrong) in _wording(resource, rule, records, name, own_name).items():
        chosen = [record for record in records if _kind_of(resource, rule, record) == kind]
        if chosen:
            schemes = tuple(_schemes(resource, rule, chosen, kind))
            own_anchor = f"{anchor}-{kind or 'other'}"
            paid_from = _paid_from(resource, rule, chosen[0])
            terms = _("It is paid from {day}. ").format(day=day(paid_from)) if paid_from else ""
            series = (resource.village.slug, resource.item.name, resource.slug, kind, *payer_of(resource))
            yield StandardsCard(
                anchor=own_anchor,
                kind=kind,
                title=heading,
                label=label,
                wrong=wrong,
                warning=warning,
                schemes=schemes,
                source=source,
                terms=terms,
                year=year,
                series="/".join(str(part) for part in series if part),
                paid_from=paid_from,
                units=unit_words(kind, rule.area),
            )


def payer_of(plan: Resource) -> tuple[object, ...]:
    """Return whose plan it is: its entity and, if it is for a single group, that group."""
    rule, table = plan.item.entitlement, plan.table
    part = plan.parts.get(rule.groups.part) if rule and rule.groups else None
    groups = part.values.get(rule.groups.name, ()) if rule and rule.groups and part is not None else ()
    return (
        *table.values.get(table.schema.name_of("entity") or "", ()),
        *(groups if len(groups) == 1 else ()),
    )


def _paid_from(resource: Resource, rule: EntitlementRule, record: _Record) -> date | None:
    paid = record.get(rule.paid)
    if not resource.item.is_document or not isinstance(paid, date) or not record[rule.rate]:
        return None
    return paid


def dropped_cards(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[StandardsCard]:
    """Yield a card for the schemes and ages that the previous table has and ``resources`` lack."""
    for resource in {resource.item.name: resource for resource in resources}.values():
        rule = resource.item.entitlement
        lead = resource.item.schema.name_of("lead")
        tables = [village_data.tables.get(resource.path) for resource in files_of(village_data, resource)]
        if rule is None or rule.per_share or not lead or None in tables:
            continue
        now = [record for table in tables if table is not None for record in table.records()]
        series = village_data.items[resource.item.name]
        last = max((record.period for record in series if record.period < resource.period), default=None)
        for before in (
            resource
            for resource in series
            if resource.period == last and resource.path in village_data.tables
        ):
            gone = (_gone(rule, lead, old, now) for old in village_data.tables[before.path].records())
            if names := list(dict.fromkeys(filter(None, gone))):
                warning = _(
                    "The table for {period} does not list {names}. "
                    "Ask the village committee or the township what is paid now, if anything."
                ).format(period=resource.period.title, names=join_list(names))
                title = _("Only in the table for {period}").format(period=before.period.title)
                source = source_link(village_data, before)
                yield StandardsCard(
                    anchor=f"{before.item.name}-{before.stem}",
                    kind=LISTED,
                    title=title,
                    label="",
                    wrong="",
                    warning=warning,
                    schemes=(),
                    source=source,
                )


def _gone(rule: EntitlementRule, lead: str, old: _Record, now: Sequence[_Record]) -> str:
    """Return the name of an earlier rate if ``now`` lacks its scheme or its first age; else ""."""
    name = str(old.get(lead) or "")
    age = old.get(rule.age_from)
    same = [row for row in now if row.get(lead) == old.get(lead)]
    if not same:
        return name
    if age is None:
        return ""
    for row in same:
        youngest = row.get(rule.age_from) or 0
        oldest = row.get(rule.age_to) or age
        if youngest <= age <= oldest:
            return ""
    who = old.get(rule.who) or _("aged {number}").format(number=age)
    return with_term(name, who)


def source_link(village_data: VillageData, resource: Resource) -> ListLink:
    """Return the link from a card to the record that states its rates."""
    title = _("{village}, {title}").format(village=place_name(village_data.village), title=resource.title)
    return ListLink(title, "", None, village_data.resource_url(resource))


def _wording(
    resource: Resource, rule: EntitlementRule, records: Sequence[_Record], name: str, own_name: str
) -> dict[str, tuple[str, str, str]]:
    """Return for each kind of card its title, its question, and what it says to a wrong number."""
    entity = resource.item.schema.name_of("entity")
    owner = ""
    if entity and records:
        owner = translate_term(records[0][entity] or "")
    owner = own_name if own_name.startswith(owner) else join_clauses(filter(None, (owner, own_name)))
    dividend = with_period(name, resource.period.title)
    number = _("Enter a number of 0 or more, such as 3 or 3.5.")
    area = translate_term(rule.area)
    return {
        SHARES: (
            with_term(dividend, owner) if owner else dividend,
            _("How many shares?"),
            number,
        ),
        AGE: (_("Paid by age"), _("Age in years"), _("Type the age in whole years, such as 80.")),
        AREA: (_("Paid by area"), _("How many {unit}?").format(unit=area), number),
        LISTED: (_("{title}: rates only, with no calculation").format(title=name), "", ""),
    }


def other_year_warning(resource: Resource, records: Sequence[_Record], today: date) -> str:
    """Return a warning unless the table is of this year; a plan is decided and paid after its own year."""
    days = [cell for record in records for cell in record.values() if isinstance(cell, date)]
    if max((resource.period.end, *days)).year < today.year:
        return _("This rate is for {period}, a past year, and may have changed.").format(
            period=resource.period.title
        )
    if resource.period.start.year > today.year:
        return _("This rate is for {period}, which has not started yet.").format(period=resource.period.title)
    return ""


def _kind_of(resource: Resource, rule: EntitlementRule, record: _Record) -> str:
    if record[rule.rate] < 0 or not money_factor(resource.item.schema.field_named(rule.rate).unit):
        return LISTED
    if rule.per_share:
        return SHARES
    if rule.area and record[rule.per] == rule.area:
        return AREA
    has_band = record.get(rule.age_from) is not None or record.get(rule.age_to) is not None
    return AGE if has_band else LISTED


def _schemes(
    resource: Resource, rule: EntitlementRule, records: Sequence[_Record], kind: str
) -> Iterator[SchemeView]:
    lead = "" if rule.title else resource.item.schema.name_of("lead") or ""
    by_title: dict[str, list[_Record]] = {}
    for record in records:
        by_title.setdefault(str(record.get(lead) or ""), []).append(record)
    for title in sorted(by_title, key=lambda title: not is_in_page_language(title)):
        rows = by_title[title]
        facts = [_facts(resource, rule, row) for row in rows]
        shared = tuple(fact for fact in facts[0] if all(fact in others for others in facts))
        rates = tuple(
            rate._replace(facts=tuple(fact for fact in row_facts if fact not in shared))
            for row, row_facts in zip(rows, facts, strict=True)
            for rate in _rates(resource, rule, row, kind)
        )
        outside = _("Only for {ages}").format(ages=_ages(rule, rows)) if kind == AGE else ""
        several = _("{count} rates match. Do not add them together; ask the village which one applies.")
        can_compete = kind == AGE and len(rates) > 1
        yield SchemeView(title, rates, shared, outside, several if can_compete else "")


def _ages(rule: EntitlementRule, rows: Sequence[_Record]) -> str:
    """Return the ages that ``rows`` cover, with adjacent bands joined."""
    bands: list[list[int]] = []
    ends = ((row.get(rule.age_from) or 0, row.get(rule.age_to)) for row in rows)
    for first, last in sorted((first, _ANY_AGE if last is None else last) for first, last in ends):
        if not bands or first > bands[-1][1] + 1:
            bands.append([first, last])
        bands[-1][1] = max(bands[-1][1], last)
    phrases = []
    for first, last in bands:
        wording = _("ages {first} and over") if last == _ANY_AGE else _("ages {first} to {last}")
        phrases.append(wording.format(first=first, last=last))
    return join_list(phrases)


def _when_paid(rule: EntitlementRule, record: _Record) -> str:
    paid = record.get(rule.paid)
    return _("from {day}").format(day=day(paid)) if isinstance(paid, date) else str(paid or "")


def _facts(resource: Resource, rule: EntitlementRule, record: _Record) -> _Facts:
    when = _when_paid(rule, record)
    facts = facts_of(resource.item.schema, record, rule.show)
    return ((_("When it is paid"), when), *facts) if when else facts


def _rates(resource: Resource, rule: EntitlementRule, record: _Record, kind: str) -> Iterator[RateView]:
    measure = "" if rule.per_share else str(record[rule.per] or "")
    # The "1" selects the unit's singular, as in "per month".
    per = _("share") if rule.per_share else translate_term(measure, "1")
    rate = record[rule.rate]
    unit = resource.item.schema.field_named(rule.rate).unit
    groups = list(group_rates(resource, rule.groups, rate)) if rule.groups else []
    if all(group_rate == rate for _group, group_rate in groups):
        groups = [(str(record.get(rule.who) or ""), rate)]
    for who, group_rate in groups:
        if group_rate is None:
            text = _("No rate per share has been published")
            if rule.groups and (average := group_average(resource, rule.groups, who)):
                figure = in_unit(unrounded(average), unit)
                text = _(
                    "{text}; based on the published total and number of shares, "
                    "the average is {figure} per share"
                ).format(text=text, figure=figure)
            yield RateView(who, text)
            continue
        value = Decimal(group_rate) * (money_factor(unit) or 1)
        money = money_text(group_rate, unit)
        figure = _("{figure} per {unit}").format(unit=per, figure=money) if per else money
        view = RateView(who, figure, paid=_when_paid(rule, record))
        if kind == AGE:
            ages = (record.get(column) for column in (rule.age_from, rule.age_to))
            band = "-".join("" if age is None else str(age) for age in ages)
            view = view._replace(value=f"{value:f}", ages=band, sum=_("aged {number}"), yields=figure)
            short = "".join(yuan_and_unit(unrounded(value), measure))
            view = view._replace(band=_ages(rule, [record]), per=short)
            # A rate for each month (月) is also given for a whole year.
            if record[rule.per] == "月":
                yearly = money_text(value * _MONTHS)
                view = view._replace(
                    times=_MONTHS, sum=_("{figure} for a full 12 months").format(figure=yearly)
                )
        elif kind != LISTED:
            view = multiplied(view, value, money, translate_term(measure) or per)
        if kind in (AGE, AREA) and (note := record.get(_NOTE)):
            view = view._replace(limit=qualified(who, [note]))
        yield view


def multiplied(view: RateView, value: Decimal, money: str, unit: str) -> RateView:
    """Return a rate that the script multiplies by a number of ``unit``; ``money`` is ``value`` as printed."""
    working = _("{number} × {figure} per {unit}").format(number="{number}", unit=unit, figure=money)
    return view._replace(value=f"{value:f}", sum=working, yields=in_unit("{total}", YUAN))
