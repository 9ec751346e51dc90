"""The page of one item: all its periods, and its figures over time.

An item is a kind of record, such as the ledger. This module also makes the page of each category of items.
"Jumps" are links to the chapters or articles of village rules. ``neutral_views`` explains ``neutral_view``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from markupsafe import Markup

from generator.check.calendar.obligations import Obligation
from generator.core.language import _, join_clauses, ngettext, translate_term
from generator.core.values.book_names import book_name
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.site import Page
from generator.core.values.table import ZERO
from generator.render.answers.answer import Answer
from generator.render.answers.editions import current_edition
from generator.render.answers.neutral_views import ViewText, answer_text, neutral_items
from generator.render.answers.page_answers import card_of, description_of
from generator.render.answers.remarks.batch_doubts import list_total_doubts
from generator.render.answers.remarks.uncounted_tables import held_title, skipped_remark
from generator.render.answers.scheme_totals import scheme_link
from generator.render.answers.time_spans import (
    counted_once,
    ledgers_together,
    months_of,
    months_text,
    whole_period_url,
)
from generator.render.answers.village_answers import item_lead
from generator.render.data.ledger_summary import LedgerSummary, by_period, with_idle_books
from generator.render.data.money_sums import MoneySums, sum_name
from generator.render.data.village_data import VillageData
from generator.render.guides.guide_links import guide_links
from generator.render.guides.guide_views import GuideView, item_guides
from generator.render.guides.question_panel import AskingView, item_asking
from generator.render.guides.whom_to_ask import first_contact, whom_to_ask_url
from generator.render.parts.charts import BarChart, bar_chart, bar_percent
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import ledger_figure
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.templating.escaping import escape_html
from generator.render.village.category_rows import CategoryRow, category_rows
from generator.render.village.disclosure_lines import obligation_line
from generator.render.village.entitlement.calculator import CalculatorView, item_calculator
from generator.render.village.entitlement.entitlement_page import entitlement_entry, has_rates
from generator.render.village.payment_lists import list_total, newest_year_statement
from generator.render.village.period.election_view import TeamCard, current_card
from generator.render.village.period.statute_view import statute_view
from generator.render.village.thing_links import item_things
from generator.render.village.year.ledger_history import LedgerHistory, ledger_history
from generator.subjects.rules.edition import RULES
from generator.subjects.subsidies.batch import list_rows

_CHARTED_PERIODS = 12
_IncomeExpense = tuple[Decimal, Decimal]


class ChartGroup(NamedTuple):
    """Charts that are looked at together, such as those of one accounting entity.

    ``table`` lists income and expense per period; the charts after the first show the same figures.
    """

    title: str
    charts: tuple[BarChart, ...]
    table: Markup | None = None


class ItemView(NamedTuple):
    """One item's page: the question that it answers, links to its periods, and charts over time."""

    title: str
    question: str
    description: str
    lines: tuple[ListLink, ...]
    charts: tuple[ChartGroup, ...]
    # Say which periods the charts leave out.
    remarks: tuple[str, ...]
    basis: tuple[tuple[str, str], ...]
    dictionary_url: str
    # The panel for readers' questions.
    asking: AskingView | None = None
    # Links to the pages of the item's subjects, such as a road or a contract.
    things: tuple[ListLink, ...] = ()
    # Only an item that counts money has a history, which the page draws instead of ``charts``.
    history: LedgerHistory | None = None
    calculator: CalculatorView | None = None
    guides: tuple[GuideView, ...] = ()
    answer: Answer | None = None
    team: TeamCard | None = None
    is_document: bool = False
    category: ListLink | None = None


class CategoryAnswers(NamedTuple):
    """The leading answer of a category's page, and the rows of each of its items."""

    lead: Answer | None
    rows: list[tuple[CategoryRow, ...]]


def item_pages(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    """Yield a page for each item that the village shows."""
    neutral = neutral_items(village_data.summaries)
    for item in village_data.shown_items():
        url = village_data.item_url(item.name)
        view = item_view(village_data, item)
        text = ViewText(view.title, answer_text(view.answer), view.asking)
        content = renderer.content(
            "item.html.j2", url, view=text if item.name in neutral else view, neutral_view=view
        )
        description = description_of(village_data, view.answer, view.question or view.title)
        yield Page(url, view.title, description, content, section=url)


def category_pages(village_data: VillageData, renderer: Renderer) -> Iterator[Page]:
    """Yield a page for each category of items that the village shows."""
    for category in dict.fromkeys(item.category for item in village_data.shown_items()):
        url = village_data.category_url(category)
        title = village_data.category_title(category)
        shown = [item for item in village_data.shown_items() if item.category == category]
        first = shown[0]
        jumps = {item.name: rule_book_jumps(village_data, item) for item in shown}
        answers = _category_answers(village_data, shown)
        content = renderer.content(
            "category.html.j2",
            url,
            title=title,
            subjects=[(line.url, line.title, "") for line in item_things(village_data, first.name)],
            shortcuts=[(line.url, line.title, "") for line in _asked(village_data, category)],
            jumps=jumps,
            subsidies=_subsidies(village_data, url),
            neutral_view=answers,
            contact=first_contact(village_data),
            whom_to_ask_url=whom_to_ask_url(village_data),
        )
        description = _("{title} published by {village}").format(
            village=place_name(village_data.village), title=title
        )
        description = description_of(village_data, answers.lead, description)
        yield Page(url, title, description, content, section=url)


def _subsidies(village_data: VillageData, url: str) -> Answer | None:
    """Return the statement on the newest year's subsidies, if the page at ``url`` is the one it links to."""
    statement = village_data.once(newest_year_statement)
    return statement if statement and statement.url == url else None


def _category_answers(village_data: VillageData, items: Sequence[DisclosureItem]) -> CategoryAnswers:
    first = items[0]
    lead = None if first.is_private else card_of(item_lead(village_data, first.name))
    return CategoryAnswers(lead, [tuple(category_rows(village_data, item)) for item in items])


def _asked(village_data: VillageData, category: str) -> Iterator[ListLink]:
    """Yield the links from a category to the calculator and to its items' guides."""
    newest = (versions[-1] for versions in village_data.config.catalogue.versions.values())
    items = [item for item in newest if item.category == category]
    if any(item.entitlement for item in items) and has_rates(village_data):
        entry = entitlement_entry(village_data)
        yield ListLink(entry.title, "", None, entry.url)
    yield from guide_links(village_data, {item.name for item in items})


def _obligations(village_data: VillageData, item: DisclosureItem) -> list[Obligation]:
    return [
        obligation
        for obligation in village_data.checked_village.obligations
        if obligation.item.name == item.name
    ]


def item_view(village_data: VillageData, item: DisclosureItem) -> ItemView:
    """Return the view of one item in one village."""
    history = ledger_history(village_data, item.name)
    obligations = _obligations(village_data, item)
    articles = [
        village_data.config.law.articles[key] for key in item.basis.get(village_data.village.kind, ())
    ]
    # A revised statute repeats its predecessor, which a schema lists before it.
    cited = {article.summary: article.named for article in articles}
    # The schema of rules speaks of the text in force. Only the answer knows whether an edition is in force.
    is_rules = item.name == RULES
    category = _("{subject}: all records").format(subject=village_data.category_title(item.category))
    basis = tuple((named, translate_term(summary)) for summary, named in cited.items())
    return ItemView(
        title=item.shown_title,
        question="" if is_rules else translate_term(item.question),
        description="" if is_rules else translate_term(item.description),
        lines=tuple(_lines(village_data, obligations)),
        charts=() if history else tuple(comparison_charts(village_data, obligations)),
        remarks=tuple(_remarks(village_data, item)),
        basis=basis,
        dictionary_url=f"dictionary/{item.name}/",
        asking=item_asking(village_data, item),
        answer=card_of(item_lead(village_data, item.name)),
        things=(*item_things(village_data, item.name), *_scheme_links(village_data, item)),
        history=history,
        team=current_card(village_data, item.name),
        calculator=item_calculator(village_data, item),
        guides=item_guides(village_data, item.name),
        is_document=item.is_document,
        category=ListLink(category, "", None, village_data.category_url(item.category)),
    )


def _scheme_links(village_data: VillageData, item: DisclosureItem) -> Iterator[ListLink]:
    for scheme in village_data.schemes:
        if any(batch.resource.item.name == item.name for batch in scheme.batches):
            yield scheme_link(village_data, scheme)


def _lines(village_data: VillageData, obligations: Sequence[Obligation]) -> Iterator[ListLink]:
    """Yield a line for each record. A period's ledgers share one, unless their statuses differ."""
    for obligation in obligations:
        line = _line(village_data, obligation)
        resource = obligation.resource
        files = ledgers_together(village_data, resource) if resource else []
        if resource is None or not files:
            yield line
        elif resource.path == files[0].path:
            yield line._replace(title=resource.period_title, url=whole_period_url(village_data, resource))
        else:
            first = _line(village_data, village_data.obligations[files[0].path])
            if (line.note, line.chip) != (first.note, first.chip):
                yield line


def _line(village_data: VillageData, obligation: Obligation) -> ListLink:
    """Return a record's line; that of a list of persons has its number of rows, its total and its doubts."""
    line = obligation_line(village_data, obligation)
    resource = obligation.resource
    if resource is None or resource.is_held_back or not resource.item.is_private:
        return line
    rows = list_rows(resource)
    count = ngettext("{rows} entry", "{rows} entries", rows).format(rows=rows)
    note = join_clauses(filter(None, (line.note, count, list_total(resource))))
    return line._replace(note=" · ".join((note, *list_total_doubts(village_data, resource))))


def _remarks(village_data: VillageData, item: DisclosureItem) -> Iterator[str]:
    """Yield a remark for each held-back or skipped table that the item's charts leave out."""
    resources = village_data.items.get(item.name, ())
    if not any(resource.path in village_data.summaries for resource in resources):
        return
    for resource in reversed(resources):
        if resource.is_held_back:
            yield _("{title} is awaiting correction and is not counted below").format(
                title=held_title(village_data, resource)
            )
    # The page's lead already covers the newest period.
    earlier = [resource for resource in resources if resource.period != resources[-1].period]
    if skipped := skipped_remark(village_data, earlier):
        yield skipped


def comparison_charts(village_data: VillageData, obligations: list[Obligation]) -> Iterator[ChartGroup]:
    newest_first = [
        village_data.summaries[obligation.resource.path]
        for obligation in obligations
        if obligation.resource and obligation.resource.path in village_data.summaries
    ]
    once = {resource.path for resource in counted_once([summary.resource for summary in newest_first])}
    sums = MoneySums(summary for summary in newest_first if summary.resource.path in once)
    newest_first = by_period(sums.summaries)
    summaries = list(reversed(newest_first[:_CHARTED_PERIODS]))
    if len(summaries) < 2:
        return
    entities = dict.fromkeys(
        entity_totals.entity for summary in summaries for entity_totals in summary.accounts
    )
    newest = summaries[-1]
    for entity in entities:
        charts = tuple(_entity_charts(summaries, entity))
        table = comparison_table(list(reversed(newest_first)), entity, _CHARTED_PERIODS)
        title = _("{entity} {closing}, {income} and {expense} by period").format(
            entity=book_name(entity),
            closing=_("balance"),
            income=sum_name(newest.income),
            expense=sum_name(newest.expense),
        )
        if charts:
            yield ChartGroup(title, charts, table)


def _entity_charts(summaries: list[LedgerSummary], entity: str) -> Iterator[BarChart]:
    newest = summaries[-1]
    sides = (
        (_("Closing balance ({unit})").format(unit=translate_term(newest.unit)), "closing", "plain"),
        (
            _("{side} by period ({unit})").format(
                side=sum_name(newest.income), unit=translate_term(newest.unit)
            ),
            "income",
            "in",
        ),
        (
            _("{side} by period ({unit})").format(
                side=sum_name(newest.expense), unit=translate_term(newest.unit)
            ),
            "expense",
            "out",
        ),
    )
    for title, figure, tone in sides:
        chart = bar_chart(title, list(_series(summaries, entity, figure)), tone=tone, unit=newest.unit)
        if chart is not None:
            yield chart


def _series(summaries: list[LedgerSummary], entity: str, figure: str) -> Iterator[tuple[str, Decimal]]:
    for summary in map(with_idle_books, summaries) if figure == "closing" else summaries:
        for entity_totals in summary.accounts:
            if entity_totals.entity == entity and (value := getattr(entity_totals, figure)) is not None:
                yield summary.resource.period.title, value


def rule_book_jumps(village_data: VillageData, item: DisclosureItem) -> tuple[tuple[str, str, str], ...]:
    """Return URL and title of each chapter or article of an item's rules in force."""
    edition = current_edition(village_data, item.name) if item.cadence == "standing" else None
    view = statute_view(village_data, edition.resource) if edition else None
    if edition is None or view is None:
        return ()
    url = village_data.resource_url(edition.resource)
    return tuple((f"{url}#{anchor}", title, "") for anchor, _label, title in view.contents if title)


def comparison_table(summaries: Sequence[LedgerSummary], entity: str, most: int) -> Markup | None:
    """Return one entity's income and expense in the newest ``most`` periods; None if all are zero.

    Each bar has its figure as text, for print and screen readers. ``summaries`` are oldest first; if they
    include the same periods of the year before, the sums of both years follow.
    """
    amounts = {
        summary.resource.period: (entity_totals.income, entity_totals.expense)
        for summary in summaries
        for entity_totals in summary.accounts
        if entity_totals.entity == entity
    }
    recent = list(amounts.items())[-most:]
    longest = max((abs(value) for _period, pair in recent for value in pair), default=ZERO)
    if not longest:
        return None
    newest = summaries[-1]
    unit = escape_html(translate_term(newest.unit))
    income = escape_html(sum_name(newest.income))
    expense = escape_html(sum_name(newest.expense))
    rows = "".join(_row(period.title, pair, longest, newest.unit) for period, pair in reversed(recent))
    years = list(_year_totals(amounts))
    most_of_years = max((abs(value) for _title, pair in years for value in pair), default=ZERO) or longest
    sums = "".join(_row(title, pair, most_of_years, newest.unit) for title, pair in years)
    return Markup(  # noqa: S704 (headings and titles are escaped, the rest is numbers)
        f'<table class="sheet over"><thead><tr><th scope="col">{unit}</th>'
        f'<th scope="col" class="num">{income}</th><th scope="col" class="num">{expense}</th></tr></thead>'
        f"<tbody>{rows}{sums}</tbody></table>"
    )


def _year_totals(amounts: dict[Period, _IncomeExpense]) -> Iterator[tuple[str, _IncomeExpense]]:
    """Yield the sums of the newest year and of the same periods a year before, if all are published."""
    year = max(period.end.year for period in amounts)
    this_year = [period for period in amounts if period.end.year == year]
    before = {
        (period.start.month, period.end.month): period for period in amounts if period.end.year == year - 1
    }
    last_year = [before.get((period.start.month, period.end.month)) for period in this_year]
    if None in last_year or len(this_year) == 1:
        return
    for row_year, periods in ((year, this_year), (year - 1, last_year)):
        pairs = [amounts[period] for period in periods if period is not None]
        title = _("{months} {year}").format(year=row_year, months=months_text(months_of(this_year)))
        yield title, (sum((pair[0] for pair in pairs), ZERO), sum((pair[1] for pair in pairs), ZERO))


def _row(title: str, pair: _IncomeExpense, longest: Decimal, unit: str) -> str:
    income, expense = pair
    cells = _cell("in", income, longest, unit) + _cell("out", expense, longest, unit)
    return f'<tr><th scope="row">{escape_html(title)}</th>{cells}</tr>'


def _cell(tone: str, value: Decimal, longest: Decimal, unit: str) -> str:
    width = bar_percent(value, longest)
    bar = f'<svg class="bar" aria-hidden="true"><rect width="{width}%" height="100%"/></svg>'
    return f'<td class="num {tone}">{escape_html(ledger_figure(value, unit))}{bar}</td>'
