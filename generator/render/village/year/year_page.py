"""The year as a bill: where the money came from and went, what was built, and what is owed.

A "bill" is the statement of a period's money for villagers. The "listing" is the page with all of the year's
payments. ``sums.choose`` picks its second wording if some money has no standard category; see ``money_sums``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from functools import partial
from typing import NamedTuple

from generator.check.calendar.obligations import ObligationStatus
from generator.core.language import (
    _,
    join_list,
    ngettext,
    npgettext,
    pgettext,
    translate_term,
    with_label,
    with_period,
)
from generator.core.values.site import NavEntry, Page
from generator.core.values.table import ZERO
from generator.render.answers.answer import Answer
from generator.render.answers.balance_notices import balance_notices, waiting_notice
from generator.render.answers.ledger_payments import largest_unsorted
from generator.render.answers.ledger_wording import flows_sentence
from generator.render.answers.neutral_views import ViewText, answer_text, neutral_items
from generator.render.answers.passing_money import earmarked_remarks, passing_remarks, passing_sums
from generator.render.answers.remarks.carried_books import absent_book_remarks, with_remark
from generator.render.answers.remarks.caveats import is_complete
from generator.render.answers.time_spans import (
    DEBTS,
    begun,
    covered_days,
    dated,
    months_of,
    months_text,
    year_gaps,
)
from generator.render.answers.village_answers import period_lead, year_answers
from generator.render.answers.year_comparison import (
    compare_with_last_year,
    no_year_before,
    not_compared,
)
from generator.render.data.ledger_summary import by_period, closing_of
from generator.render.data.village_data import VillageData
from generator.render.guides.question_panel import question_line
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    YUAN,
    is_rounded,
    join_sentences,
    money_text,
    month_day,
    rounded_amount,
)
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.village.year.bill_parts import (
    BillRow,
    EntityPart,
    balance_span,
    category_name,
    entity_parts,
    payment_row,
    share_of,
)
from generator.render.village.year.comparison_url import comparison_url
from generator.render.village.year.ledger_charts import FlowChart, recent_flows
from generator.render.village.year.ledger_icons import icon_of
from generator.render.village.year.ledger_year import (
    LedgerYear,
    category_sums,
    ledger_years,
    left_out,
    main_ledger_item,
    span_of,
    year_url,
)
from generator.render.village.year.money_kinds import money_kinds
from generator.render.village.year.month_sum import SumLine
from generator.render.village.year.payment_pages import GUESTS, YearPayments, year_payments
from generator.render.village.year.year_projects import YearProjects, year_projects
from generator.render.village.year.year_sum import year_sum
from generator.subjects.finance.totals import SIDES

_BARS = 5


class CategoryBars(NamedTuple):
    """One side's largest categories. The ``others`` are folded away behind the line ``more``."""

    title: str
    finding: str
    rows: tuple[BillRow, ...]
    more: str
    others: tuple[BillRow, ...]


class LastYear(NamedTuple):
    """The periods that both years have, compared.

    If there are none, ``rows`` is empty, ``findings`` say why, and ``links`` give last year's sums.
    """

    findings: tuple[str, ...]
    rows: tuple[BillRow, ...] = ()
    links: tuple[ListLink, ...] = ()


class LargePayments(NamedTuple):
    """What the ledger says of large payments and of hospitality, with the addresses of both listings."""

    finding: str
    rows: tuple[BillRow, ...]
    guests: str
    guests_url: str
    all: ListLink
    title: str
    is_neutral: bool


class YearView(NamedTuple):
    """One year's page. A year whose periods are all held back has only ``remarks``."""

    title: str
    span: str
    remarks: tuple[str, ...]
    source: str
    links: tuple[ListLink, ...]
    answer: Answer | None = None
    parts: tuple[EntityPart, ...] = ()
    categories: tuple[CategoryBars, ...] = ()
    large: LargePayments | None = None
    flows: FlowChart | None = None
    last_year: LastYear | None = None
    households: int = 0
    comparison_url: str = ""
    # The amounts per household, as (label, figure).
    averages: tuple[tuple[str, str], ...] = ()
    projects: YearProjects | None = None
    debts: Answer | None = None
    # Says why ``debts`` is missing or old.
    debts_remark: str = ""
    is_monthly: bool = True
    # The year's permanent address, relative to the page. It is shared instead of the page's address.
    lasting_url: str = ""
    is_neutral: bool = False
    # The sum in the page's head, and those of the ``remarks`` that only repeat it.
    lines: Sequence[SumLine] = ()
    remarks_in_sum: tuple[str, ...] = ()


def year_entry(village_data: VillageData) -> tuple[NavEntry, ...]:
    """Return the menu's entry for the newest year; none for a village without books."""
    return (NavEntry(_name(village_data), year_url(village_data)),) if ledger_years(village_data) else ()


def year_pages(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    """Yield each year's bill and its payments.

    The newest year is also at ``year/``. That page shares the year's own address, which is permanent.
    """
    section = year_url(village_data)
    years = ledger_years(village_data)
    neutral = neutral_items(village_data.summaries)
    for year in years:
        listing = year_payments(village_data, year.year)
        view = year_view(village_data, year, years, listing)
        description = view.answer.in_short if view.answer else " ".join((view.span, *view.remarks)).strip()
        lasting_url = year_url(village_data, year.year)
        for url in dict.fromkeys((year.url, lasting_url)):
            placed = _at_address(view, year, url, lasting_url)
            # A year is compared with the one before, whose sums may be neutral too.
            text = ViewText(placed.title, answer_text(placed.answer))
            content = renderer.content(
                "year.html.j2",
                url,
                view=text if neutral else placed,
                neutral_view=placed,
                questions=question_line(village_data),
            )
            yield Page(url, placed.title, description, content, section)
        yield from listing.pages(renderer)


def _at_address(view: YearView, year: LedgerYear, url: str, lasting_url: str) -> YearView:
    """Return the view for one of a year's addresses. Only the newest year has two."""
    if url == lasting_url:
        return view._replace(title=_bill_title(year))
    lasting = ListLink(_bill_title(year), _("This address will stay the same next year"), None, lasting_url)
    return view._replace(links=(*view.links, lasting), lasting_url=lasting_url.removeprefix(url))


def year_view(
    village_data: VillageData, year: LedgerYear, years: Sequence[LedgerYear], listing: YearPayments
) -> YearView:
    """Return the view of ``year``, one of the village's ``years``."""
    items = [year.item, year.ledgers.item] if year.ledgers else [year.item]
    titles = {name: translate_term(village_data.latest_item(name).title) for name in items}
    item_title = join_list(titles.values())
    links = (
        *(
            ListLink(_("See and download the tables"), titles[name], None, village_data.item_url(name))
            for name in items
        ),
        *(ListLink(_bill_title(other), "", None, other.url) for other in years if other is not year),
    )
    title = _name(village_data) if year is years[0] else _bill_title(year)
    span = span_of(village_data, year)
    remarks = tuple(left_out(village_data, year))
    if not year.summaries:
        return YearView(title, span, remarks, "", links)
    is_over = village_data.is_past(date(year.year, 12, 31))
    is_whole = is_over and len(year.coverage.months(year.year)) == 12
    source = join_sentences(_("“{item}”, {span}. ").format(span=span, item=item_title), _source_note(year))
    debts, debts_remark = _debts(village_data, year, is_newest=year is years[0])
    households = village_data.village.households or 0
    lead = _lead(village_data, year, span, item_title)
    last_year = against_last_year(village_data, year, years)
    span = span if is_whole else _("{span}, not a full year").format(span=span)
    lead = lead.noting(remarks)._replace(span=span)
    notices = _balance_notices(village_data, year, lead.remarks, is_newest=year is years[0])
    sums = year.sums
    # Without an earmarked grant beside them, the year's income and spending may look like a deficit.
    granted = [
        remark for remark in earmarked_remarks(sums.summaries) if remark not in (*lead.remarks, *lead.details)
    ]
    lead = lead._replace(remarks=(*granted, *lead.remarks, *notices))
    lead = _with_absent_books(village_data, lead, year)
    basis = sums.choose(
        _("Income and spending are calculated from the categories in the ledger."),
        _("Money in and money out include any loans and money handled for others."),
    )
    brief = sums.choose(_("income was {amount}."), _("total money in was {amount}."))
    flows = recent_flows(village_data, year.summaries, year.coverage.empty_in(year.year))
    figures = [sums.total(side) for side in SIDES]
    closing = balance_span(village_data, year.summaries, year.coverage).closing
    if closing is not None:
        figures.append(closing)
    has_rounded = any(map(is_rounded, figures))
    source = join_sentences(source, basis, _("Large figures are rounded.") if has_rounded else "")
    is_monthly = flows.is_monthly if flows else year.summaries[0].resource.period.kind == "month"
    return YearView(
        title=title,
        span=span,
        remarks=lead.remarks,
        source=source,
        links=links,
        answer=lead._replace(lines=(), brief=brief.format(amount=money_text(sums.total("income")))),
        is_neutral=sums.is_neutral,
        lines=year_sum(village_data, year),
        remarks_in_sum=tuple(passing_remarks(passing_sums(sums.summaries))),
        parts=entity_parts(year.summaries),
        categories=tuple(_categories(village_data, year, listing)),
        large=_large(village_data, year, listing) if listing.payments else None,
        flows=flows,
        last_year=last_year,
        households=households,
        comparison_url=comparison_url(village_data.village),
        averages=tuple(_averages(village_data, year, debts, households)) if households else (),
        projects=year_projects(village_data, year, listing),
        debts=debts,
        debts_remark=debts_remark,
        is_monthly=is_monthly,
    )


def _with_absent_books(village_data: VillageData, lead: Answer, year: LedgerYear) -> Answer:
    """Return the year's answer with the remarks on the books that its last balance omits or carries."""
    last = year.summaries[-1].resource.period
    files = [
        file for summary in year.summaries if summary.resource.period == last for file in summary.resources
    ]
    for remark in absent_book_remarks(village_data, files):
        if not any(remark in other for other in lead.remarks):
            lead = with_remark(lead, with_label(last.title, remark))
    return lead


def _balance_notices(
    village_data: VillageData, year: LedgerYear, remarks: Sequence[str], *, is_newest: bool
) -> tuple[str, ...]:
    """Return the notices on the year's last balance, without those that would repeat its ``remarks``."""
    counted = [summary.resource for summary in year.summaries]
    if not is_newest:
        waiting = waiting_notice(counted)
        return (waiting,) if waiting else ()
    notices = village_data.once(balance_notices, main_ledger_item(village_data) or year.item, counted[-1])
    held = [resource.period for resource in year.held_back]
    names_gaps = any(gap in remarks for gap in year_gaps(village_data, counted, ()))
    if names_gaps or all(any(map(gap.overlaps, held)) for gap in notices.gaps):
        notices = notices._replace(missing="")
    # A balance at the year's end is not out of date on that year's page.
    is_finished = 12 in year.coverage.months(year.year)
    if is_finished or any(period > counted[-1].period for period in held):
        notices = notices._replace(later="", behind="")
    return notices.texts


def _closing_balance(village_data: VillageData, year: LedgerYear) -> Iterator[tuple[str, Decimal]]:
    """Yield the year's last balance with its label, if that balance is known."""
    _first, last = covered_days(village_data, year.coverage, year.year)
    label = (
        _("Balance on {day}").format(day=month_day(last)) if last else pgettext("short", "Closing balance")
    )
    if (balance := closing_of(year.summaries)) is not None:
        yield label, balance


def _lead(village_data: VillageData, year: LedgerYear, span: str, item_title: str) -> Answer:
    """Return the ledger's answer on the year; for a year of statements, one in the same words."""
    for answer in year_answers(village_data, year.year):
        if answer.item == year.item:
            return answer
    sums = year.sums
    return Answer(
        item=year.item,
        name="year",
        asked=(),
        sentence=dated(flows_sentence(sums), span),
        span=span,
        start=year.summaries[0].resource.period.start,
        end=year.summaries[-1].resource.period.end,
        source=with_period(item_title, span),
        url=year.url,
        heading=sums.choose(_("Total spending"), _("Total money out")),
        value=sums.total("expense"),
        unit=YUAN,
        details=(*sums.known_part(), *passing_remarks(passing_sums(sums.summaries))),
    ).noting(left_out(village_data, year))


def _name(village_data: VillageData) -> str:
    return _("The community's year") if village_data.village.kind == "community" else _("The village's year")


def _source_note(year: LedgerYear) -> str:
    """Return which months come from statements, or else that transfers are left out of categorised sums."""
    if stated := months_of(
        summary.resource.period for summary in year.summaries if not summary.resource.item.is_ledger
    ):
        wording = (
            _("The figures for {months} come from summary statements. ")
            if year.ledgers
            else _("Only totals are available for this year, not individual entries. ")
        )
        return wording.format(months=months_text(stated))
    return "" if year.sums.is_neutral else _("Internal transfers are neither income nor spending. ")


def _bill_title(year: LedgerYear) -> str:
    return _("Accounts for {year}").format(year=year.year)


def _categories(village_data: VillageData, year: LedgerYear, listing: YearPayments) -> Iterator[CategoryBars]:
    earned, spent = (
        [entry for entry in category_sums(year.summaries, is_income=side) if entry[1]]
        for side in (True, False)
    )
    tables = [summary.resource.table for summary in year.summaries]
    if all(table.schema.name_of("category") in table.silent_columns for table in tables):
        return
    longest = max((value for _name, value in (*earned, *spent)), default=ZERO)
    quote = partial(largest_unsorted, village_data, [summary.resource for summary in year.summaries])
    sums = year.sums
    link_of = partial(_category_link, village_data, year, listing)
    if earned:
        finding = sums.choose(
            _("{category}: ¥{share} of every ¥100 received"),
            _("{category}: ¥{share} of every ¥100 that came in"),
        )
        yield _bars(
            title=_("Where the money came from"),
            finding=finding,
            sums=earned,
            longest=longest,
            tone="in",
            link_of=partial(link_of, "income"),
            notes_on=quote,
        )
    if spent:
        finding = sums.choose(
            _("{category}: ¥{share} of every ¥100 spent"),
            _("{category}: ¥{share} of every ¥100 of money out"),
        )
        title = sums.choose(_("Where it went"), pgettext("unclassified", "Where it went"))
        yield _bars(
            title=title,
            finding=finding,
            sums=spent,
            longest=longest,
            tone="out",
            link_of=partial(link_of, "expense"),
            notes_on=quote,
        )


def _category_link(
    village_data: VillageData, year: LedgerYear, listing: YearPayments, side: str, label: str
) -> tuple[str, str]:
    """Return a category's icon and address. Payments without a category have only their listing."""
    kinds = money_kinds(village_data)
    kind = kinds.labelled(side, label)
    if kind is None:
        return icon_of(label), listing.category_url(label) if side == "expense" else ""
    anchor = "" if kinds.newest_year(kind).bill.year == year.year else "#years"
    return icon_of(kind.category), kinds.url(kind) + anchor


def _bars(
    title: str,
    finding: str,
    sums: Sequence[tuple[str, Decimal]],
    longest: Decimal,
    tone: str,
    link_of: Callable[[str], tuple[str, str]],
    notes_on: Callable[[str], tuple[str, ...]],
) -> CategoryBars:
    values = [value for _name, value in sums]
    figures = (*_in_one_unit(values[:_BARS]), *_in_one_unit(values[_BARS:]))
    bars = []
    for (name, value), figure in zip(sums, figures, strict=True):
        icon, url = link_of(name)
        length = share_of(value, longest)
        bars.append(
            BillRow(
                label=category_name(name),
                figure=figure,
                percent=length,
                tone=tone,
                icon=icon,
                notes=notes_on(name),
                url=url,
            )
        )
    rows = tuple(bars)
    name, _most = sums[0]
    share = _largest_share(values) if name else None
    others = sums[_BARS:]
    more = ngettext(
        "{count} other category, {amount}", "{count} other categories, {amount} in total", len(others)
    ).format(count=len(others), amount=rounded_amount(sum((value for _name, value in others), ZERO)))
    sentence = finding.format(share=share, category=category_name(name)) if share else ""
    return CategoryBars(title, sentence, rows[:_BARS], more, rows[_BARS:])


def _largest_share(values: Sequence[Decimal]) -> int | None:
    """Return the largest value's share of the total in per cent, or None if that figure would mislead."""
    # A share of a sum with negative parts could exceed the whole.
    if min(values) <= 0:
        return None
    share = _rounded(max(values) * 100 / sum(values))
    # A share of 100 says nothing about a single category, and denies that any others exist.
    return None if share == 100 else share


def _in_one_unit(values: Sequence[Decimal]) -> list[str]:
    """Return figures in 万元 if all reach it, else all exactly, in 元."""
    if all(map(is_rounded, values)):
        return [rounded_amount(value) for value in values]
    return [money_text(value) for value in values]


def _rounded(value: Decimal) -> int:
    return int(value.to_integral_value(ROUND_HALF_UP))


def _large(village_data: VillageData, year: LedgerYear, listing: YearPayments) -> LargePayments:
    large = listing.large()[:_BARS]
    count = len(listing.payments)
    title = listing.sums.choose(
        ngettext("See {count} payment", "See the {count} payments", count),
        npgettext("unclassified", "See {count} payment", "See the {count} payments", count),
    ).format(count=count)
    finding = listing.large_sentence()
    if year.ledgers and large:
        finding = _("{span}: {text}").format(span=span_of(village_data, year.ledgers), text=finding)
    return LargePayments(
        finding=finding,
        rows=tuple(
            payment_row(village_data, payment, large[0].amount, *listing.notes_on(payment))
            for payment in large
        ),
        guests=listing.guests_sentence(),
        guests_url=listing.kind_url(GUESTS),
        all=ListLink(title, _("By amount or category"), None, listing.url),
        title=listing.large_title(),
        is_neutral=listing.sums.is_neutral,
    )


def against_last_year(village_data: VillageData, year: LedgerYear, years: Sequence[LedgerYear]) -> LastYear:
    """Return ``year`` compared with the one before it among ``years``."""
    before = next((other for other in years if other.year == year.year - 1), None)
    comparison = compare_with_last_year(village_data, year.coverage, year.year)
    if not comparison.common:
        first = year.summaries[0].resource
        finding = no_year_before(village_data, first.item.name, first.period)
        return LastYear((finding,), links=_bill_line(village_data, before))
    if not comparison.months:
        return LastYear((not_compared(year.coverage, year.year),), links=_bill_line(village_data, before))
    months = months_text(comparison.months)
    opening = (
        _("Only months published in both years are compared: {months}.")
        if comparison.months == comparison.common
        else _("The comparison covers only {months}, for which both years are complete.")
    )
    findings = [opening.format(months=months)]
    sums = [
        (comparison.words.label(name), tone, comparison.now[name], comparison.before[name])
        for name, tone in (("income", "in"), ("expense", "out"))
    ]
    longest = max(max(now, then) for _side, _tone, now, then in sums)
    rows = []
    for side, tone, now, then in sums:
        wording = _("{side} was {amount} higher.") if now > then else _("{side} was {amount} lower.")
        wording = _("{side} was the same.") if now == then else wording
        findings.append(wording.format(side=side, amount=rounded_amount(abs(now - then))))
        for number, value, own_tone in ((year.year - 1, then, "nil"), (year.year, now, tone)):
            label = _("{side}, {months} {year}").format(year=number, months=months, side=side)
            rows.append(BillRow(label, money_text(value), share_of(value, longest), own_tone))
    return LastYear(tuple(findings), tuple(rows))


def _bill_line(village_data: VillageData, year: LedgerYear | None) -> tuple[ListLink, ...]:
    """Return the link to a year's bill, with its sums and what they leave out; none without books."""
    if year is None or not year.summaries:
        return ()
    lead = _lead(village_data, year, span_of(village_data, year), "")
    note = lead.noting(left_out(village_data, year)).in_short
    return (ListLink(_bill_title(year), note, None, year.url),)


def _averages(
    village_data: VillageData, year: LedgerYear, debts: Answer | None, households: int
) -> Iterator[tuple[str, str]]:
    newest = by_period(year.summaries)[-1]
    sums = year.sums
    # Money in per household would be read as earnings, although it may be a loan.
    figures = [] if sums.is_neutral else [(sums.label(side), sums.total(side)) for side in SIDES]
    _first, last = covered_days(village_data, year.coverage, year.year)
    is_whole = is_complete(village_data, year.coverage.files(year.year, newest.resource.period.months))
    if last is not None and is_whole:
        figures += _closing_balance(village_data, year)
    if debts is not None and debts.value is not None and debts.unit == YUAN and not debts.remarks:
        figures.append((debts.heading, debts.value))
    for label, value in figures:
        yield label, money_text(_rounded(value / households))


def _debts(village_data: VillageData, year: LedgerYear, *, is_newest: bool) -> tuple[Answer | None, str]:
    """Return the answer of the year's last published table of debts; the newest year may take any."""
    resources = [
        resource
        for resource in village_data.items.get(DEBTS, ())
        if is_newest or resource.period.end.year == year.year
    ]
    if not resources:
        return None, _no_debts_table(village_data, year)
    published = begun(
        village_data, [resource for resource in resources if resource.path in village_data.tables]
    )
    if not published:
        remark = _("{title} is awaiting correction; its figures are not published until then").format(
            title=resources[-1].title
        )
        return None, remark if resources[-1].is_held_back else ""
    return period_lead(village_data, published[-1]), ""


def _no_debts_table(village_data: VillageData, year: LedgerYear) -> str:
    """Return why a year has no table of debts; "" if none was due and the village declared nothing."""
    obligations = [
        obligation
        for obligation in village_data.checked_village.obligations
        if obligation.item.name == DEBTS and obligation.period.end.year == year.year
    ]
    declared = [obligation.period for obligation in obligations if obligation.state == ObligationStatus.NIL]
    missing = [obligation.period for obligation in obligations if obligation.is_past_due]
    if declared and all(period < max(declared) for period in missing):
        return _("{village} declared that it had no debts to report for {period}.").format(
            village=place_name(village_data.village), period=max(declared).title
        )
    return _("No table of debts has been published for this year.") if missing else ""
