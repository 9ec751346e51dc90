"""A township's villages with their newest figures, in the order of their folders and never ranked.

It is a page of the portal, made from summaries, so that a change in a village rebuilds no other site.

A village's ``books`` are the figures of its newest ledger, with one entry for each body that has its own
money. A village's "register" records when it posted each record.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.check.calendar.obligations import ObligationStatus
from generator.core.language import _, join_list, join_statements, ngettext, translate_term, with_qualifier
from generator.core.language.translate import use_terms
from generator.core.values.book_names import book_name
from generator.core.values.period import Period
from generator.core.values.site import Page
from generator.core.values.table import ZERO
from generator.core.values.village import Township
from generator.render.answers.passing_money import moved_remarks, passing_remarks, passing_sums
from generator.render.answers.remarks.carried_books import balance_in
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.answers.remarks.left_out_accounts import left_out_accounts
from generator.render.answers.remarks.uncounted_tables import uncounted_remark
from generator.render.cached_parts import LazyPage, made_of
from generator.render.data.community_terms import entity_terms
from generator.render.data.ledger_summary import by_period, with_idle_books
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.links import PUNCTUALITY, ListLink, township_figures_url
from generator.render.parts.number_text import day, qualified, rounded_amount
from generator.render.parts.place_names import place_name
from generator.render.portal.late_marks import LateMark, late_marks
from generator.render.portal.village_news import latest_news, updated_note
from generator.render.portal.village_table import account_cells, marks_beside, stale_notice
from generator.render.renderer import Renderer
from generator.render.search.county_search import TitlesOf
from generator.render.village.year.ledger_charts import in_yuan, is_in_money
from generator.render.village.year.ledger_year import main_ledger_item
from generator.render.village_summaries import (
    CorrectionNews,
    HeadlineRate,
    LateRecord,
    NewestBooks,
    VillageSummary,
)
from generator.subjects.finance.village_balance import by_entity

_MOST_NAMED = 3
_MOST_CORRECTIONS = 5
_REGISTERED = (ObligationStatus.ON_TIME, ObligationStatus.POSTED, ObligationStatus.NIL, ObligationStatus.HELD)


class VillageCard(NamedTuple):
    """One village on its township's page."""

    name: str
    url: str
    # The village's size and its last update.
    note: str
    balance: str = ""
    # The date or period that the accounts reach.
    until: str = ""
    # The balance's parts and the period's sums, as (name, amount).
    figures: tuple[tuple[str, str], ...] = ()
    # The notices without which the balance, or the lack of one, would mislead.
    cautions: tuple[str, ...] = ()
    is_old: bool = False
    # Whose money the balance is, if it is not the village's.
    scope: str = ""
    marks: Sequence[LateMark] = ()

    @property
    def heading(self) -> str:
        """Return the words beside the balance."""
        heading = _("Balance at the time") if self.is_old else _("In the accounts")
        return qualified(heading, [self.scope]) if self.scope else heading

    @property
    def label(self) -> str:
        """Return the text that precedes the balance in a picture, a copied text and speech."""
        qualifiers = join_statements(
            note.rstrip("。.") for note in (self.scope, self.until, *self.cautions) if note
        )
        name = with_qualifier(self.name, qualifiers)
        return _("{village}: balance").format(village=name) if self.balance else name


def newest_books(village_data: VillageData) -> list[NewestBooks]:
    """Return the figures of the newest period of a village's ledger that is published."""
    resources = village_data.items.get(main_ledger_item(village_data) or "", ())
    summaries = [
        village_data.summaries[resource.path]
        for resource in resources
        if resource.path in village_data.summaries
    ]
    books = []
    sums = MoneySums(by_period(summaries)[-1:])
    # Villages are compared here, so a part of the income must not appear beside another village's whole.
    is_income_complete = not sums.unknown("income")
    known_income = str(sums.known("income")) if is_income_complete and sums.known_part() else ""
    for summary in sums.summaries:
        if not is_in_money(summary):
            continue
        period = summary.resource.period
        until = str(village_data.covered_until(summary.resource) or "")
        left_out = str(sum(left_out_accounts(village_data, summary.resource).values(), ZERO) or "")
        is_outdated = any(resource.period > period and resource.is_held_back for resource in resources)
        files = [other.resource for other in summaries if other.resource.period == period]
        is_partial = bool(uncounted_remark(village_data, files))
        passing = [(side, category, str(value)) for side, category, value in passing_sums([summary])]
        balance = balance_in(village_data, files)
        remarks = (*remarks_on(village_data, files), *moved_remarks(village_data, files[-1]))
        has_remarks = bool(remarks or balance.carried)
        # The fields of ``NewestBooks`` that are the same for all of the village's entities, in their order.
        shared = (left_out, is_partial, is_outdated, has_remarks, passing, sums.is_neutral, known_income)
        closings = by_entity(balance.counted)
        for account in with_idle_books(summary).accounts:
            closing = closings[account.entity]
            closing_text = "" if closing is None else str(closing)
            totals = in_yuan(summary, [account])
            cells = (
                account.entity,
                period.text,
                until,
                str(totals.income),
                str(totals.expense),
                closing_text,
            )
            books.append(NewestBooks(*cells + shared))
    return books


def total_of(books: Sequence[NewestBooks], figure: str) -> Decimal:
    """Return the sum of one figure over a village's entities."""
    return sum((Decimal(getattr(entry, figure)) for entry in books), ZERO)


def balance_of(books: Sequence[NewestBooks]) -> str:
    """Return what a village has left, rounded; "" if that is unknown."""
    if books and all(book.closing for book in books):
        return rounded_amount(total_of(books, "closing"))
    return ""


def township_pages(
    township: Township,
    villages: Sequence[VillageSummary],
    renderer: Renderer,
    unbuilt: Mapping[str, str],
    *,
    titles: TitlesOf = lambda _slug: None,
    rates: Sequence[HeadlineRate] = (),
    requires_register: bool = True,
) -> Iterator[LazyPage]:
    """Yield the page with the figures of a township's ``villages``.

    ``unbuilt`` has the names, by slug, of the villages that failed to build. Their summaries are old or
    missing.
    """
    url = township_figures_url(township.folder)
    title = _("Village accounts in {township}").format(township=place_name(township))
    cards = []
    late = []
    unpublished = []
    corrected = []
    doubts = {slug: (name, stale_notice()) for slug, name in unbuilt.items()}
    for village in villages:
        with use_terms(entity_terms(village.kind)):
            card = village_card(village)
        if village.slug in unbuilt:
            card = card._replace(cautions=(*card.cautions, doubts[village.slug][1]))
        else:
            marks = marks_beside(account_cells(village), late_marks(village.details.late))
            card = card._replace(marks=marks)
            if requires_register and (doubt := _doubt(village)):
                doubts[village.slug] = place_name(village), doubt
        cards.append(card)
        if village.details.late:
            late.append(_late_line(village))
        if village.details.unpublished:
            unpublished.append(_unpublished_line(village))
        if village.details.corrected:
            corrected.append(_corrected_line(village))
    # If the county requires no register, an undated record raises no doubt, but proves no punctuality either.
    are_dates_known = requires_register or not any(village.details.undated for village in villages)
    built = [village for village in villages if village.slug not in unbuilt]
    has_others = any(village.slug not in doubts and not village.details.unpublished for village in villages)
    content = renderer.content(
        "township.html.j2",
        url,
        title=title,
        neutral_view={"cards": cards},
        rates=rates,
        latest=latest_news(titles, built, _MOST_CORRECTIONS),
        anchor=PUNCTUALITY,
        late=late,
        unpublished=unpublished,
        corrected=corrected,
        doubts=list(doubts.values()),
        are_dates_known=are_dates_known,
        has_others=has_others,
    )
    yield from made_of([Page(url, title, title, content, section=f"{township.folder}/")])


def _corrected_line(village: VillageSummary) -> ListLink:
    """Return a village's newest corrections as its feed has them, which leaves out lists of persons."""
    newest = [news for news in village.details.news if not news.is_repeat][:_MOST_NAMED]
    note = join_statements(map(_corrected_text, newest))
    if note and village.details.corrected > len(newest):
        note = _("{names} and others").format(names=note)
    return ListLink(place_name(village), note or _("Corrections log"), None, f"{village.slug}/corrections/")


def _corrected_text(news: CorrectionNews) -> str:
    title, change = news.outlines.get(news.language_key, (news.title, news.change))
    return with_qualifier(title, change)


def _doubt(village: VillageSummary) -> str:
    """Return why a village may be late although none of its records is marked late; otherwise ""."""
    details = village.details
    if details.undated:
        return ngettext(
            "{count} record has no registered posting date, so it may have been late",
            "{count} records have no registered posting date, so they may have been late",
            details.undated,
        ).format(count=details.undated)
    is_known = village.is_closed or details.late or any(details.counts.get(state) for state in _REGISTERED)
    return "" if is_known or not any(details.counts.values()) else _("No posting has been registered yet")


def _late_line(village: VillageSummary) -> ListLink:
    """Return what a village's own pages mark as overdue or late, overdue and newest first, with no count."""
    records = sorted(
        village.details.late, key=lambda late_record: (not late_record.posted, late_record.due), reverse=True
    )
    statements = list(map(_late_text, records[:_MOST_NAMED]))
    if records[_MOST_NAMED:]:
        statements.append(_("other records missed their deadlines too"))
    note = join_statements(statements)
    return ListLink(
        place_name(village), note, None, f"{village.slug}/{'' if records[0].posted else 'calendar/'}"
    )


def _late_text(record: LateRecord) -> str:
    wording = (
        ngettext(
            "{item} was due by {due} ({days} day late)",
            "{item} was due by {due} ({days} days late)",
            int(record.days),
        )
        if record.posted
        else _("{item} was due by {due} and is not yet published")
    )
    period = Period.parse(record.period_key).title if record.period_key else record.period
    item = with_qualifier(translate_term(record.item), period)
    return wording.format(item=item, due=day(date.fromisoformat(record.due)), days=record.days)


def unpublished_items(village: VillageSummary) -> list[str]:
    """Return each item that a village lacks although no deadline binds it, with the newest such periods."""
    items = []
    for item in village.details.unpublished:
        first = Period.parse(item.first).title
        last = Period.parse(item.last).title
        span = last if first == last else _("{first} to {last}").format(first=first, last=last)
        span = _("{periods} and some earlier periods").format(periods=span) if item.lacks_earlier else span
        items.append(with_qualifier(translate_term(item.item), span))
    return items


def _unpublished_line(village: VillageSummary) -> ListLink:
    items = unpublished_items(village)
    names = join_list(items[:_MOST_NAMED])
    names = _("{names} and others").format(names=names) if items[_MOST_NAMED:] else names
    note = _("Not yet published: {names}").format(names=names)
    return ListLink(place_name(village), note, None, f"{village.slug}/calendar/")


def village_card(village: VillageSummary) -> VillageCard:
    """Return a village's card with the figures of its newest ledger."""
    url = f"{village.slug}/"
    books = village.details.books
    count = village.households
    if village.is_closed:
        # Its money has gone to its successors.
        return VillageCard(place_name(village), url, "", cautions=(_("Dissolved"),))
    size = ngettext("{count} household", "{count} households", count).format(count=count) if count else ""
    note = " · ".join(filter(None, (size, updated_note(village.details))))
    on_home = village.details.balance
    is_old = on_home is not None and on_home.is_old
    cells = account_cells(village)
    notices = tuple(cells.notices)
    if cells.is_overdue and cells.until and cells.balance:
        # The county's table has this as a mark beside the date.
        notices = (_("Later accounts overdue"), *notices)
    if not books or _has_later_statement(village):
        until = cells.until and _("As of {day}").format(day=day(date.fromisoformat(cells.until)))
        return VillageCard(
            name=place_name(village),
            url=url,
            note=note,
            balance=cells.balance,
            until=until,
            figures=(),
            cautions=notices,
            is_old=is_old,
            scope=cells.scope,
        )
    period = Period.parse(books[0].period).title
    until = books[0].until
    balance = balance_of(books)
    until = _("As of {day}").format(day=day(date.fromisoformat(until))) if until else period
    sums = (
        *((book_name(book.entity), Decimal(book.closing)) for book in books if balance and len(books) > 1),
        *_flows(books, period),
    )
    figures = tuple((name, rounded_amount(value)) for name, value in sums)
    if on_home is None or bool(on_home.amount) != bool(balance):
        notices = tuple(_omissions(books))
    cautions = (*notices, *passing_remarks(books[0].passing))
    return VillageCard(
        name=place_name(village),
        url=url,
        note=note,
        balance=balance,
        until=until,
        figures=figures,
        cautions=cautions,
        is_old=is_old,
        scope=cells.scope,
    )


def _has_later_statement(village: VillageSummary) -> bool:
    """Return whether the village's home takes its balance from a statement after its newest ledger."""
    details = village.details
    if details.balance is None or not details.books:
        return False
    return details.balance.until > Period.parse(details.books[0].period).end.isoformat()


def _flows(books: Sequence[NewestBooks], period: str) -> Iterator[tuple[str, Decimal]]:
    """Yield the name and the amount of what came in and what went out."""
    is_neutral = books[0].is_neutral
    came = _("Money in, {period}") if is_neutral else _("Income, {period}")
    went = _("Money out, {period}") if is_neutral else _("Spending, {period}")
    yield came.format(period=period), total_of(books, "income")
    if books[0].known_income:
        yield _("Of which booked as income"), Decimal(books[0].known_income)
    yield went.format(period=period), total_of(books, "expense")


def _omissions(books: Sequence[NewestBooks]) -> Iterator[str]:
    """Yield the notices for a summary that lacks this ledger's ``HomeBalance``, such as an old one."""
    if not balance_of(books):
        yield _("The opening balance is unknown, so no balance can be computed")
    if books[0].is_partial:
        yield _("Another table is not counted.")
    if books[0].left_out:
        amount = rounded_amount(Decimal(books[0].left_out))
        yield _("Accounts missing from this period are not counted; their last balance was {amount}").format(
            amount=amount
        )
    if books[0].has_remarks and not (books[0].is_partial or books[0].left_out):
        yield _("There is a note on this period's accounts; see the village's pages.")
    if books[0].is_outdated:
        yield _("Later accounts are awaiting correction, so these are the earlier figures.")
