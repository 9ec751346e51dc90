"""The variables that custom home templates read. The built-in template does not use them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from typing import NamedTuple

from generator._internal.checks.calendar.obligations import ObligationStatus
from generator._internal.formats.cells.units import money_factor
from generator._internal.history.corrections.correction_kinds import CorrectionKind
from generator._internal.history.corrections.correction_phrases import record_title
from generator._internal.messages import _, ngettext, pgettext, translate_message, translate_term
from generator._internal.model.frozen import frozen
from generator._internal.model.resource import Resource
from generator._internal.model.village import Village
from generator._internal.reports.village_summaries import HeadlineRate
from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.ledger_payments import listed_payments, standing
from generator._internal.site.answers.time_spans import (
    DEBTS,
    STATEMENTS,
)
from generator._internal.site.answers.year_answers import entity_sentence
from generator._internal.site.downloads.data_zip import NAME as ZIP
from generator._internal.site.entitlement.entitlement_page import has_entitlements
from generator._internal.site.entitlement.headline_rates import headline_rates, leading_rates
from generator._internal.site.entitlement.my_household import MyHousehold, my_household
from generator._internal.site.guides.whom_to_ask import ReplyNote, reply_note
from generator._internal.site.ledger_summary import LedgerSummary, balances_by_period, by_period, sum_periods
from generator._internal.site.money_sums import MoneySums
from generator._internal.site.parts.links import ListLink, MenuEntry, punctuality_url, township_figures_url
from generator._internal.site.parts.number_text import (
    amount,
    day,
    in_unit,
    join_sentences,
    size_text,
)
from generator._internal.site.village.category_rows import menu_entries
from generator._internal.site.village.disclosure_lines import (
    dissolved_village_notice,
    is_silent,
    missing_disclosures,
    overdue_lines,
    recent_records,
)
from generator._internal.site.village.home_days import (
    DAYS_IN_VIEW,
    NOTICE_BEFORE,
    HomeDay,
    home_days,
    in_view,
    near_day,
)
from generator._internal.site.village.home_money import (
    home_money,
    latest_year,
    lead_of,
    left_out_periods,
    published_summaries,
)
from generator._internal.site.village.home_subjects import subject_facts
from generator._internal.site.village.project_story import ProjectStory, project_under_way
from generator._internal.site.village.thing_links import item_things
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.comparison_url import comparison_url
from generator._internal.site.year.ledger_charts import (
    BalanceLine,
    FlowChart,
    balance_line,
    recent_flows,
)
from generator._internal.site.year.ledger_year import main_ledger_item

_MAX_FEATURED = 6
_MAX_NAMED = 3
# The items whose questions are offered as examples, as far as the village has answers to them.
# No list of persons: the home page must be the same for whoever rebuilds it without the lists.
_ASKED_ITEMS = ("distribution", "cadre_pay", "contracts", "projects", DEBTS)
_MOST_QUESTIONS = 3


class ReleasedMoney(NamedTuple):
    """What is left, how it went, and what is owed; ``largest`` are the newest ledger's largest payments."""

    balance: Answer
    line: BalanceLine | None
    flows: FlowChart | None
    largest: Answer | None
    debt: ListLink | None
    # The newest period's income and spending.
    month: str = ""
    # Says that no ledger has followed for months.
    behind: str = ""
    # The newest period's statement, where that counts in place of a ledger.
    statement: ListLink | None = None
    largest_title: str = ""
    notes: tuple[str, ...] = ()


@frozen
class MoneyCard:
    """One entity's year so far, in large figures."""

    entity: str
    income: str
    expense: str
    closing: str
    sentence: str


@frozen
class HomeView:
    """A village's home page; ``ledger`` links to the newest ledger.

    ``week`` lists current dates and notices, ``largest`` is the newest ledger's largest expense. ``doors``
    are the entries of ``menu`` that are always visible; the others are folded away. ``is_silent`` means that
    the village has no record at all; ``names_missing`` that the missing disclosures (``open``) replace the
    money cards. ``closed`` is the notice of a dissolved village. ``days`` are the dated lines of ``week``,
    each with its day of the week. ``shortcuts`` stand before the doors. ``figures_url`` is the portal's page
    on a township's villages.
    """

    name: str
    heading: str
    subtitle: str
    cards: tuple[MoneyCard, ...]
    ledger: ListLink | None
    remarks: tuple[str, ...]
    recent: tuple[ListLink, ...]
    open: tuple[ListLink, ...]
    menu: tuple[MenuEntry, ...]
    contacts: tuple[tuple[str, str, str], ...]
    closed: str
    findings: int
    package_url: str
    zip_url: str
    zip_size: str
    calendar_url: str
    digest: str
    villages: tuple[ListLink, ...] = ()
    household: tuple[str, ...] = ()
    week: tuple[ListLink, ...] = ()
    largest: ListLink | None = None
    doors: tuple[MenuEntry, ...] = ()
    is_silent: bool = False
    names_missing: bool = False
    reply: ReplyNote | None = None
    money: ReleasedMoney | None = None
    days: tuple[HomeDay, ...] = ()
    # How many of ``days`` stand outside the fold.
    days_in_view: int = DAYS_IN_VIEW
    questions: tuple[ListLink, ...] = ()
    shortcuts: tuple[MenuEntry, ...] = ()
    projects: tuple[ListLink, ...] = ()
    figures_url: str = ""
    punctuality_url: str = ""
    comparison_url: str = ""
    subjects: tuple[tuple[str, str, ListLink], ...] = ()
    rates: tuple[HeadlineRate, ...] = ()
    mine: MyHousehold | None = None
    under_way: ProjectStory | None = None


def home_view(
    village_data: VillageData,
    *,
    digest: str,
    villages: tuple[ListLink, ...] = (),
    size: int = 0,
    household: tuple[str, ...] = (),
) -> HomeView:
    """Return the view of a village's home page; ``villages`` are those of a township's office.

    ``digest`` is that of datapackage.json, ``size`` that of the ZIP in bytes; ``household`` are the lines
    with figures per household.
    """
    checked_village, village = village_data.checked_village, village_data.village
    summaries, year, held_back = latest_year(village_data)
    newest = summaries[-1].resource if summaries else None
    last = village_data.covered_until(newest) if newest is not None else None
    cards = tuple(_cards(year, summaries))
    contacts = village.contacts or village_data.config.settings.contacts
    money = _money(village_data)
    ledger = _ledger_link(village_data, newest) if newest else None
    return HomeView(
        name=village.name,
        heading=_money_heading(village) if cards else village.name,
        subtitle=_("As of {day} · unit: yuan").format(day=day(last)) if last else "",
        cards=cards,
        ledger=money.statement if money and money.statement else ledger,
        remarks=tuple(left_out_periods(village_data)),
        recent=tuple(recent_records(village_data)),
        open=tuple(missing_disclosures(village_data)),
        menu=tuple(menu_entries(village_data)),
        reply=reply_note(village_data),
        contacts=tuple((translate_term(c.title), c.phone, translate_term(c.hours)) for c in contacts),
        closed=dissolved_village_notice(village_data),
        findings=sum(1 for finding in checked_village.findings if finding.is_error),
        package_url=f"{village_data.url}data/datapackage.json",
        zip_url=f"{village_data.url}data/{ZIP}",
        zip_size=size_text(size),
        calendar_url=f"{village_data.url}calendar/",
        digest=digest,
        villages=tuple(
            replace(line, note=translate_message(line.note) if line.note else "") for line in villages
        ),
        household=household,
        mine=my_household(village_data),
        comparison_url=comparison_url(village),
        week=week_lines(village_data),
        largest=_largest(village_data, summaries[-1]) if summaries else None,
        doors=tuple(_featured_entries(village_data)),
        is_silent=is_silent(village_data),
        names_missing=not cards and not held_back and not _has_overdue(village_data),
        money=money,
        subjects=tuple(subject_facts(village_data)),
        days=(days := home_days(village_data)),
        days_in_view=in_view(village_data, days),
        questions=tuple(_example_questions(village_data)),
        shortcuts=tuple(_shortcuts(village_data, has_money=money is not None)),
        under_way=project_under_way(village_data),
        projects=item_things(village_data, "projects")[:_MAX_NAMED],
        figures_url=township_figures_url(village.township) if village.kind == "township" and villages else "",
        punctuality_url=punctuality_url(village),
        rates=tuple(leading_rates(headline_rates(village_data))),
    )


def _money(village_data: VillageData) -> ReleasedMoney | None:
    ledger = main_ledger_item(village_data)
    money = village_data.once(home_money, ledger)
    if money is None:
        return None
    statement = None
    if money.newest.item.name == STATEMENTS:
        title = join_sentences(*money.flow_notes, _("See and download the tables"))
        statement = ListLink(title, money.newest.title, None, village_data.resource_url(money.newest))
    debt = None
    if owed := money.debt:
        title = _("{heading}: {figure}").format(heading=owed.label, figure=owed.figure)
        debt = ListLink(title if owed.figure else owed.label, owed.note, None, owed.url)
    newest_ledgers = MoneySums(by_period(published_summaries(village_data, ledger or ""))[-1:])
    # Released templates print the missing months and ``behind`` separately.
    notes = tuple(note for note in money.notes if note != money.notices.missing)
    remarks = tuple(note for note in notes if note != money.notices.behind)
    return ReleasedMoney(
        balance=money.balance._replace(remarks=remarks),
        line=balance_line(money.summaries, village_data.covered_until, money.coverage),
        flows=recent_flows(village_data, money.summaries, money.coverage.empty),
        largest=money.largest,
        debt=debt,
        month=money.month,
        behind=money.notices.behind,
        statement=statement,
        largest_title=newest_ledgers.choose(
            _("The largest payments"), pgettext("unclassified", "The largest payments")
        ),
        notes=notes,
    )


def _example_questions(village_data: VillageData) -> Iterator[ListLink]:
    """Yield a few questions that this village's records answer, each leading to its answer."""
    answers = filter(None, (lead_of(village_data, name) for name in _ASKED_ITEMS))
    for answer in islice(answers, _MOST_QUESTIONS):
        yield ListLink(answer.asked[0], "", None, answer.url)


def _shortcuts(village_data: VillageData, *, has_money: bool) -> Iterator[MenuEntry]:
    """Yield the doors to the ledger's category, the year and the calculator."""
    url = _ledger_category_url(village_data)
    yield from (entry for entry in menu_entries(village_data) if entry.url == url)
    if has_money:
        title = (
            _("The community's year") if village_data.village.kind == "community" else _("The village's year")
        )
        yield MenuEntry(title, "", f"{village_data.url}year/", "chart")
    if has_entitlements(village_data):
        yield MenuEntry(_("What my household can get"), "", f"{village_data.url}entitlement/", "coin")


def _ledger_category_url(village_data: VillageData) -> str:
    ledger = main_ledger_item(village_data)
    return village_data.category_url(village_data.latest_item(ledger).category) if ledger else ""


def _has_overdue(village_data: VillageData) -> bool:
    return any(entry.state is ObligationStatus.OVERDUE for entry in village_data.checked_village.obligations)


def _featured_entries(village_data: VillageData) -> Iterator[MenuEntry]:
    """Yield the featured categories, then others; the ledger's category is among the shortcuts."""
    ledger_url = _ledger_category_url(village_data)
    category_urls = {
        item.name: village_data.category_url(item.category) for item in village_data.shown_items()
    }
    wanted = [category_urls[name] for name in village_data.config.settings.doors if name in category_urls]
    entries = {entry.url: entry for entry in menu_entries(village_data) if entry.url != ledger_url}
    urls = dict.fromkeys(url for url in (*wanted, *entries) if url in entries)
    yield from (entries[url] for url in list(urls)[:_MAX_FEATURED])


def _largest(village_data: VillageData, summary: LedgerSummary) -> ListLink | None:
    """Return the largest expense of the newest ledger, and what it was for; None where nothing was spent."""
    entry = next(iter(standing(listed_payments(village_data, [summary]))), None)
    if entry is None:
        return None
    label, thing = village_data.things.label_and_thing(translate_term(entry.label or entry.category))
    # The line above says until which day the figures go.
    month = re.sub(rf"^{summary.resource.period.start.year}\D", "", summary.resource.period.title)
    wording = MoneySums([summary]).choose(
        _("Largest expense, {period}: {label}"), _("Largest payment, {period}: {label}")
    )
    title = wording.format(period=month, label=label)
    url = village_data.thing_url(thing.id) if thing else village_data.resource_url(summary.resource)
    return ListLink(title, in_unit(amount(entry.amount), "元"), None, url)


def _money_heading(village: Village) -> str:
    return _("The community's money") if village.kind == "community" else _("The village's money")


def _cards(year: int, summaries: list[LedgerSummary]) -> Iterator[MoneyCard]:
    factor = (money_factor(summaries[-1].unit) if summaries else None) or 1
    listed = {totals.entity for summary in summaries for totals in summary.accounts}
    for entity_totals in sum_periods(balances_by_period(summaries)):
        if entity_totals.entity not in listed:
            continue
        yield MoneyCard(
            entity=translate_term(entity_totals.entity),
            income=amount(factor * entity_totals.income),
            expense=amount(factor * entity_totals.expense),
            closing=_("unknown") if entity_totals.closing is None else amount(factor * entity_totals.closing),
            sentence=entity_sentence(year, entity_totals, summaries),
        )


def week_lines(village_data: VillageData) -> tuple[ListLink, ...]:
    """Return the home page's notices: upcoming dates, then overdue disclosures, then recent corrections."""
    days = (entry.line for entry in home_days(village_data))
    return (*days, *overdue_lines(village_data), *_corrections(village_data))


def _corrections(village_data: VillageData) -> Iterator[ListLink]:
    entries = village_data.corrections.entries
    recent = [entry for entry in entries if not village_data.is_past(entry.since + NOTICE_BEFORE)]
    url = f"{village_data.url}corrections/"
    for correction in recent[:_MAX_NAMED]:
        wording = _("Updated: {title}") if correction.is_update else _("Corrected: {title}")
        if correction.kind == CorrectionKind.REMOVED:
            wording = _("Withdrawn: {title}")
        title = wording.format(title=record_title(correction))
        yield ListLink(title, near_day(village_data, correction.since), None, url)
    if len(recent) > _MAX_NAMED:
        more = len(recent) - _MAX_NAMED
        has_updates = any(correction.is_update for correction in recent[_MAX_NAMED:])
        wording = (
            ngettext("{count} more change", "{count} more changes", more)
            if has_updates
            else ngettext("{count} more correction", "{count} more corrections", more)
        )
        yield ListLink(wording.format(count=more), "", None, url)


def _ledger_link(village_data: VillageData, newest: Resource) -> ListLink:
    """Return the link beside the sums of the newest period, which are those of all its files."""
    url = village_data.item_url(newest.item.name) if newest.position else village_data.resource_url(newest)
    return ListLink(_("See every entry"), replace(newest, position=0).title, None, url)
