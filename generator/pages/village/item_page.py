"""The page of one item: all its periods, and its figures over time."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.checks.obligations import Obligation
from generator.messages import _, translate_term
from generator.model.item import DisclosureItem
from generator.pages.charts import BarChart, bar_chart
from generator.pages.ledger_summary import LedgerSummary
from generator.pages.page_views import ChartGroup, ItemView, ListLink
from generator.pages.village.article_jumps import articles_of, is_rule_book, jumps_to
from generator.pages.village.home_page import obligation_line
from generator.pages.village.period_comparison import comparison_table
from generator.pages.village.question_panel import item_asking
from generator.pages.village.thing_links import item_things
from generator.pages.village_data import VillageData

_CHARTED_PERIODS = 12
# This many elections, meetings or notices are named on the page of their category.
_EVENTS = 3


def item_view(book: VillageData, item: DisclosureItem) -> ItemView:
    """Return the view of one item in one village."""
    obligations = [
        obligation for obligation in book.checked_village.obligations if obligation.item.name == item.name
    ]
    articles = [book.config.law.articles[key] for key in item.basis.get(book.village.kind, ())]
    return ItemView(
        title=translate_term(item.title),
        question=translate_term(item.question),
        description=translate_term(item.description),
        lines=tuple(obligation_line(book, obligation) for obligation in obligations),
        charts=tuple(_charts(book, obligations)),
        remarks=tuple(_remarks(book, item)),
        basis=tuple((article.named, translate_term(article.summary)) for article in articles),
        dictionary_url=f"dictionary/{item.name}/",
        asking=item_asking(book, item),
        things=item_things(book, item.name),
    )


def _remarks(book: VillageData, item: DisclosureItem) -> Iterator[str]:
    """Yield a remark for each held-back period that the item's charts leave out."""
    resources = book.items.get(item.name, ())
    if any(resource.path in book.summaries for resource in resources):
        for resource in reversed(resources):
            if resource.is_held_back:
                yield _("{title}待更正，没有计入下面的数").format(title=resource.title)


def _charts(book: VillageData, obligations: list[Obligation]) -> Iterator[ChartGroup]:
    newest_first = [
        book.summaries[obligation.resource.path]
        for obligation in obligations
        if obligation.resource and obligation.resource.path in book.summaries
    ]
    summaries = list(reversed(newest_first[:_CHARTED_PERIODS]))
    if len(summaries) < 2:
        return
    entities = dict.fromkeys(account.entity for summary in summaries for account in summary.accounts)
    newest = summaries[-1]
    for entity in entities:
        charts = tuple(_entity_charts(summaries, entity))
        table = comparison_table(list(reversed(newest_first)), entity, _CHARTED_PERIODS)
        title = _("{entity}历期{closing}、{income}、{expense}").format(
            entity=translate_term(entity),
            closing=_("结余"),
            income=translate_term(newest.income),
            expense=translate_term(newest.expense),
        )
        if charts:
            yield ChartGroup(title, charts, table)


def _entity_charts(summaries: list[LedgerSummary], entity: str) -> Iterator[BarChart]:
    newest = summaries[-1]
    sides = (
        (_("期末结余（{unit}）").format(unit=translate_term(newest.unit)), "closing", "plain"),
        (
            _("每期{side}（{unit}）").format(
                side=translate_term(newest.income), unit=translate_term(newest.unit)
            ),
            "income",
            "in",
        ),
        (
            _("每期{side}（{unit}）").format(
                side=translate_term(newest.expense), unit=translate_term(newest.unit)
            ),
            "expense",
            "out",
        ),
    )
    for title, figure, tone in sides:
        chart = bar_chart(title, list(_series(summaries, entity, figure)), tone=tone)
        if chart is not None:
            yield chart


def _series(summaries: list[LedgerSummary], entity: str, figure: str) -> Iterator[tuple[str, Decimal]]:
    for summary in summaries:
        for account in summary.accounts:
            if account.entity == entity:
                yield summary.resource.period.title, getattr(account, figure)


def category_lines(
    book: VillageData, category: str
) -> Iterator[tuple[DisclosureItem, tuple[ListLink, ...], bool]]:
    """Yield each item of a category with its newest lines, and whether there are more.

    Each scheme gets one line; an item that is disclosed per event gets a few.
    """
    for item in book.shown_items():
        if item.category == category:
            obligations = [
                obligation
                for obligation in book.checked_village.obligations
                if obligation.item.name == item.name
            ]
            shown = obligations[:_EVENTS] if item.cadence == "event" else _newest(obligations)
            lines = tuple(obligation_line(book, obligation) for obligation in shown)
            yield item, lines, len(obligations) > len(shown)


def _newest(obligations: list[Obligation]) -> list[Obligation]:
    """Return of each scheme the newest period, and the newest that is still to come."""
    newest: dict[str | None, Obligation] = {}
    for obligation in obligations:
        newest.setdefault(obligation.resource.scheme if obligation.resource else None, obligation)
    return list(newest.values())


def rule_book_jumps(book: VillageData, item: DisclosureItem) -> tuple[tuple[str, str, str], ...]:
    """Return address, title and everyday words of each article of an item's newest rule book."""
    shown = [resource for resource in book.items.get(item.name, ()) if resource.path in book.tables]
    for table in shown[-1].parts.values() if shown else ():
        if is_rule_book(table):
            url = book.resource_url(shown[-1])
            jumps = jumps_to(articles_of(table), book.config)
            return tuple((f"{url}#a{number}", title, words) for number, title, words in jumps)
    return ()
