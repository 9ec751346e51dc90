"""A village's home page: its money, new and missing disclosures, and links to the rest."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from generator._internal.checks.arithmetic.balances import RunningBalance
from generator._internal.checks.calendar.obligations import Obligation, ObligationStatus
from generator._internal.config.catalogue.reminders import TITLE
from generator._internal.config.settings import BASIC_ITEMS
from generator._internal.formats.cells.units import money_factor
from generator._internal.history.corrections.correction_kinds import CorrectionKind
from generator._internal.history.corrections.correction_phrases import record_title
from generator._internal.messages import _, ngettext, translate_term
from generator._internal.model.item import DisclosureItem, Reminder
from generator._internal.model.resource import Resource
from generator._internal.model.site import Page
from generator._internal.model.table import Table
from generator._internal.model.village import Village
from generator._internal.site.answers.ledger_answers import entity_sentence
from generator._internal.site.answers.other_days import coming_days, with_other_days
from generator._internal.site.answers.remarks.group_rates import as_average, averaged_column
from generator._internal.site.answers.remarks.later_documents import later_notes
from generator._internal.site.answers.remarks.later_notices import caution_of, documents_since, later_changes
from generator._internal.site.answers.remarks.notices import (
    NOTICE,
    coming_sentence,
    deadline_of,
    document_text,
    held_documents,
    is_meeting,
    is_outage,
    is_payday,
    named_days,
    notice_title,
    outage_start,
    rejection_of,
)
from generator._internal.site.answers.remarks.written_days import has_unread_day
from generator._internal.site.answers.time_spans import document_name, months_of, months_text
from generator._internal.site.downloads.data_zip import NAME as ZIP
from generator._internal.site.guides.whom_to_ask import ReplyNote, reply_note
from generator._internal.site.households.comparison_url import comparison_url
from generator._internal.site.ledger_summary import LedgerSummary, sum_periods
from generator._internal.site.parts.html_tables import format_cell
from generator._internal.site.parts.links import ListLink, MenuEntry, punctuality_url, township_figures_url
from generator._internal.site.parts.number_text import amount, day, in_unit, month_day, size_text, weekday
from generator._internal.site.parts.status_badges import badge_of, note_of
from generator._internal.site.renderer import Renderer
from generator._internal.site.village.home_money import HomeMoney, example_questions, home_money
from generator._internal.site.village.thing_links import item_things
from generator._internal.site.village_data import VillageData

_MAX_RECENT = 5
_MAX_NAMED_ITEMS = 3
# Together with the ledger, the year and the calculator these fill three rows of three.
_MAX_FEATURED = 6
_CATEGORY_ICONS = {
    "finance": "book", "welfare": "care", "election": "vote", "rules": "rules", "projects": "road",
    "assets": "field", "services": "stamp", "supervision": "find", "community": "people", "affairs": "bell",
}  # fmt: skip
# A date is announced two weeks ahead; a start date stays for one week after.
_DAYS_IN_VIEW = 3
_NOTICE_BEFORE, _NOTICE_AFTER = timedelta(days=14), timedelta(days=7)
# How long a notice stays that seems to name a day which was not read.
_UNREAD_STAYS = timedelta(days=45)
# This many corrections and overdue periods are named; a last line counts the others.
_MAX_NAMED = 3


@dataclass(frozen=True, slots=True)
class MoneyCard:
    """One entity's year so far, in large figures."""

    entity: str
    income: str
    expense: str
    closing: str
    sentence: str


class HomeDay(NamedTuple):
    """A coming date; ``hint`` says what it means by the day of the week: 到周一为止."""

    line: ListLink
    hint: str
    # False for a notice without a deadline: ``line`` then has the day on which it was posted.
    has_day: bool = True


@dataclass(frozen=True, slots=True)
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
    money: HomeMoney | None = None
    days: tuple[HomeDay, ...] = ()
    # How many of ``days`` stand outside the fold.
    days_in_view: int = _DAYS_IN_VIEW
    questions: tuple[ListLink, ...] = ()
    shortcuts: tuple[MenuEntry, ...] = ()
    projects: tuple[ListLink, ...] = ()
    figures_url: str = ""
    punctuality_url: str = ""
    comparison_url: str = ""


def home_page(village_data: VillageData, renderer: Renderer, view: HomeView) -> Page:
    """Return the page that ``home.html.j2``, beside this module, makes of ``view``."""
    url, title = village_data.url, site_name(village_data)
    description = view.money.balance.in_short if view.money else title
    return Page(url, title, description, renderer.content("home.html.j2", url, view=view), section=url)


def site_name(village_data: VillageData) -> str:
    """Return the name over every page: 青石村 · 村务公开."""
    kinds = {"village": _("村务公开"), "community": _("居务公开")}
    return f"{village_data.village.name} · {kinds.get(village_data.village.kind, _('政务公开'))}"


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
    summaries, year, held_back = _latest_year(village_data)
    newest = summaries[-1].resource if summaries else None
    last = village_data.covered_until(newest) if newest is not None else None
    cards = tuple(_cards(year, summaries))
    contacts = village.contacts or village_data.config.settings.contacts
    money = home_money(village_data, main_ledger_item(village_data))
    return HomeView(
        name=village.name,
        heading=_money_heading(village) if cards else village.name,
        subtitle=_("截至 {day} · 单位：元").format(day=day(last)) if last else "",
        cards=cards,
        ledger=ListLink(_("看每一笔"), newest.title, None, village_data.resource_url(newest))
        if newest
        else None,
        remarks=tuple(_remarks(village_data, held_back, summaries, year)),
        recent=tuple(_recent(village_data)),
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
        villages=tuple(replace(line, note=_(line.note) if line.note else "") for line in villages),
        household=household,
        comparison_url=comparison_url(village),
        week=week_lines(village_data),
        largest=_largest(village_data, summaries[-1]) if summaries else None,
        doors=tuple(_featured_entries(village_data)),
        is_silent=village.kind in ("village", "community")
        and not village_data.items
        and not checked_village.package.publications,
        names_missing=not cards and not held_back and not _has_overdue(village_data),
        money=money,
        days=(days := _days(village_data)),
        days_in_view=_in_view(village_data, days),
        questions=tuple(example_questions(village_data)),
        shortcuts=tuple(_shortcuts(village_data, has_money=money is not None)),
        projects=item_things(village_data, "projects")[:_MAX_NAMED],
        figures_url=township_figures_url(village.township) if village.kind == "township" and villages else "",
        punctuality_url=punctuality_url(village),
    )


def _shortcuts(village_data: VillageData, *, has_money: bool) -> Iterator[MenuEntry]:
    """Yield the doors to the ledger's category, the year and the calculator."""
    url = _ledger_category_url(village_data)
    yield from (entry for entry in menu_entries(village_data) if entry.url == url)
    if has_money:
        title = _("社区这一年") if village_data.village.kind == "community" else _("村里这一年")
        yield MenuEntry(title, "", f"{village_data.url}year/", "chart")
    yield MenuEntry(_("我家该得多少"), "", f"{village_data.url}entitlement/", "coin")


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
    entry = max(summary.largest.values(), key=lambda entry: entry.amount, default=None)
    if entry is None:
        return None
    label, thing = village_data.things.label_and_thing(translate_term(entry.label))
    # The line above says until which day the figures go.
    month = re.sub(rf"^{summary.resource.period.start.year}\D", "", summary.resource.period.title)
    title = _("{period}最大一笔支出：{label}").format(period=month, label=label)
    url = village_data.thing_url(thing.id) if thing else village_data.resource_url(summary.resource)
    return ListLink(title, in_unit(amount(entry.amount), "元"), None, url)


def _money_heading(village: Village) -> str:
    return _("社区的钱") if village.kind == "community" else _("村里的钱")


def main_ledger_item(village_data: VillageData) -> str | None:
    """Return the item whose monthly rows are the village's money: the first ledger kept in 元."""
    for item in village_data.shown_items():
        if item.has_check(RunningBalance) and item.schema.name_of("entity"):
            return item.name
    return None


def _latest_year(village_data: VillageData) -> tuple[list[LedgerSummary], int, list[Resource]]:
    """Return the summaries of the newest year with figures, that year, and what is held back in it."""
    name = main_ledger_item(village_data)
    resources = village_data.items.get(name, ()) if name else ()
    summarised = [r for r in resources if r.path in village_data.summaries]
    held_back = [r for r in resources if r.is_held_back]
    if not summarised:
        return [], village_data.now("year").start.year, held_back
    year = summarised[-1].period.end.year
    summaries = [village_data.summaries[r.path] for r in summarised if r.period.end.year == year]
    return summaries, year, [r for r in held_back if r.period.end.year >= year]


def _cards(year: int, summaries: list[LedgerSummary]) -> Iterator[MoneyCard]:
    factor = (money_factor(summaries[-1].unit) if summaries else None) or 1
    for entity_totals in sum_periods(summaries):
        yield MoneyCard(
            entity=translate_term(entity_totals.entity),
            income=amount(factor * entity_totals.income),
            expense=amount(factor * entity_totals.expense),
            closing=amount(factor * entity_totals.closing),
            sentence=entity_sentence(year, entity_totals, summaries),
        )


def _remarks(
    village_data: VillageData, held_back: list[Resource], summaries: list[LedgerSummary], year: int
) -> Iterator[str]:
    if not summaries:
        yield from (
            _("{title}待更正，更正前不公布数字").format(title=resource.title) for resource in held_back
        )
        return
    ledger, last = summaries[0].resource.item.name, summaries[-1].resource.period
    # The latest balance includes every period before it, shown or not.
    balance_note = _("（结余除外）")
    for resource in held_back:
        remark = _("{title}待更正，没有计入这一页的数").format(title=resource.title)
        yield remark + balance_note * (resource.period < last)
    gaps = [
        obligation.period
        for obligation in reversed(village_data.checked_village.obligations)
        if obligation.item.name == ledger
        and obligation.is_open
        and obligation.resource is None
        and obligation.period.end.year >= year
        and (obligation.period < last or obligation.state is ObligationStatus.OVERDUE)
    ]
    later = [gap for gap in gaps if gap.end.year > year]
    if gaps := [gap for gap in gaps if gap.end.year == year]:
        periods = _("、").join(gap.title for gap in gaps)
        if len(gaps) > _MAX_NAMED:
            periods = _("{year} 年 {months}").format(year=year, months=months_text(months_of(gaps)))
        remark = _("{period}还没有公开，没有计入这一页的数").format(period=periods)
        yield remark + balance_note * (min(gaps) < last)
    if later:
        wording = ngettext("{period}起还有 {count} 期没有公开", len(later))
        yield wording.format(period=min(later).title, count=len(later))


def _recent(village_data: VillageData) -> Iterator[ListLink]:
    """Yield the newest postings; an unregistered record is dated by the start of its period."""
    published = [
        obligation
        for obligation in village_data.checked_village.obligations
        if obligation.resource is not None and not obligation.resource.is_held_back
    ]
    published.sort(key=_posting_date, reverse=True)
    for obligation in published[:_MAX_RECENT]:
        assert obligation.resource is not None
        yield obligation_line(village_data, obligation)


def _posting_date(obligation: Obligation) -> str:
    posted = obligation.first_posted_on if obligation.is_posted else None
    return (posted or obligation.period.start).isoformat()


def obligation_line(village_data: VillageData, obligation: Obligation) -> ListLink:
    """Return a link to the page of an obligation's record, or to its item if there is no record."""
    if obligation.resource is not None:
        title = resource_title(obligation.resource)
        times = sum(not entry.is_update for entry in village_data.corrections.of(obligation.resource.path))
        notes = (*later_notes(village_data, obligation.resource), note_of(obligation, times))
        return ListLink(
            title,
            " · ".join(filter(None, notes)),
            badge_of(obligation),
            village_data.resource_url(obligation.resource),
        )
    title = _("{period} {what}").format(
        period=obligation.period.title, what=translate_term(obligation.item.title)
    )
    return ListLink(
        title, note_of(obligation), badge_of(obligation), village_data.item_url(obligation.item.name)
    )


def resource_title(resource: Resource) -> str:
    """Return what a resource is called in a list: a document by its own name, a table by its period."""
    if resource.item.is_document and not resource.is_held_back and len(resource.table):
        name = resource.item.schema.name_of("lead")
        if name is not None and resource.table.column(name)[0]:
            return str(resource.table.column(name)[0])
    return resource.title


def expected_items(village_data: VillageData) -> frozenset[str]:
    """Return the items whose missing periods are listed: those with a page, and those the county requires.

    If the county has chosen none, a village without a ledger is expected to have ``BASIC_ITEMS``: disclosing
    nothing must not look better than disclosing late.
    """
    required = village_data.config.settings.items or (
        BASIC_ITEMS if main_ledger_item(village_data) is None else ()
    )
    return frozenset((*required, *(item.name for item in village_data.shown_items())))


def missing_disclosures(village_data: VillageData) -> Iterator[ListLink]:
    """Yield a link for each unmet obligation of the expected items, the earliest due date first."""
    items_with_pages, expected = (
        {item.name for item in village_data.shown_items()},
        expected_items(village_data),
    )
    obligations = village_data.checked_village.obligations
    missing = [
        obligation for obligation in obligations if obligation.is_open and obligation.item.name in expected
    ]
    missing.sort(
        key=lambda obligation: (
            obligation.due.day.isoformat() if obligation.due else "",
            obligation.item.name,
        )
    )
    for obligation in missing:
        line, name = obligation_line(village_data, obligation), obligation.item.name
        yield line if name in items_with_pages else replace(line, url=f"dictionary/{name}/")


def menu_entries(village_data: VillageData) -> Iterator[MenuEntry]:
    """Yield one entry for each category that this village has items in."""
    categories: dict[str, list[DisclosureItem]] = {}
    for item in village_data.shown_items():
        categories.setdefault(item.category, []).append(item)
    for category, items in categories.items():
        title = translate_term(village_data.config.settings.categories[category])
        note = _("、").join(translate_term(item.title) for item in items[:_MAX_NAMED_ITEMS])
        if len(items) > _MAX_NAMED_ITEMS:
            note += ngettext("等 {count} 项", len(items)).format(count=len(items))
        yield MenuEntry(title, note, village_data.category_url(category), category_icon(category))


def category_icon(category: str) -> str:
    """Return the name of a category's icon."""
    return _CATEGORY_ICONS.get(category, "paper")


def dissolved_village_notice(village_data: VillageData) -> str:
    """Return the notice for a village that was merged, split or moved; "" while it still exists."""
    village = village_data.village
    if not village.is_closed_on(village_data.checked_village.as_of):
        return ""
    return _("{name}已于 {day}撤销，本站保留原有公开内容，不再更新").format(
        name=village.name, day=day(village.valid_to)
    )


def week_lines(village_data: VillageData) -> tuple[ListLink, ...]:
    """Return the home page's notices: upcoming dates, then overdue disclosures, then recent corrections."""
    days = (entry.line for entry in _days(village_data))
    return (*days, *_overdue(village_data), *_corrections(village_data))


def _days(village_data: VillageData) -> tuple[HomeDay, ...]:
    """Return the coming dates; later notices on a date's subject stand before it, other new ones after."""
    days: dict[tuple[date | None, str], HomeDay] = {}
    reminders = sorted(_reminders(village_data), key=lambda pair: _first_day(village_data, *pair))
    leading = [(one, (*_later_days(village_data, one, reminder), reminder)) for one, reminder in reminders]
    listed = {entry.line.url for _resource, entries in leading for entry in entries}
    shown = set(listed)
    for resource, entries in leading:
        news = [
            one for one in _new_notices(village_data, resource, entries[-1]) if one.line.url not in listed
        ]
        shown.update(one.line.url for one in news)
        for entry in (*entries, *news):
            key = (entry.line.day, entry.line.title)
            line = days.setdefault(key, entry).line
            # The lists of one day share a line, which leads to them all.
            if line.url != entry.line.url:
                item = resource.item.name if entry is entries[-1] else NOTICE
                line = replace(line, url=village_data.item_url(item))
            last = max(filter(None, (line.last, entry.line.last)), default=None)
            days[key] = entry._replace(line=replace(line, last=last))
    for entry in (*_held_notices(village_data), *_current_notices(village_data)):
        if entry.line.url not in shown:
            days.setdefault((entry.line.day, entry.line.title), entry)
    return tuple(days.values())


def _first_day(village_data: VillageData, resource: Resource, reminder: HomeDay) -> tuple[date, str]:
    """Return a reminder's place in the list: its day, or an earlier one that its text names."""
    return min([reminder.line.day or date.max, *coming_days(village_data, resource)]), reminder.line.title


def _held_notices(village_data: VillageData) -> Iterator[HomeDay]:
    """Yield the held-back notices and meetings of the last weeks, without a word of theirs."""
    for held in reversed(village_data.once(held_documents)):
        posted, is_notice = held.period.start, held.item.name == NOTICE
        # A notice may name a day that nobody can read.
        stays = _UNREAD_STAYS if is_notice else _NOTICE_BEFORE
        if village_data.has_come(posted) and not village_data.is_past(last := posted + stays):
            wording = (
                _("{day}的通知待更正，内容请问村里")
                if is_notice
                else _("{day}的会议记录待更正，内容请问村里")
            )
            title, url = wording.format(day=_near_day(village_data, posted)), village_data.resource_url(held)
            note = _("另有通知") if is_notice else _("另有会议")
            yield HomeDay(ListLink(title, note, None, url, posted, last), note, has_day=False)


def _current_notices(village_data: VillageData) -> Iterator[HomeDay]:
    """Yield the notices that are new or name a coming day, the newest first."""
    for notice in reversed(village_data.items.get(NOTICE, ())):
        posted = notice.period.start
        if notice.path not in village_data.tables or not village_data.has_come(posted):
            continue
        deadline, days = deadline_of(village_data, notice), named_days(notice)
        # A deadline that has passed ends the news, but not a later day of the text.
        lasts = [min(posted + _NOTICE_BEFORE, deadline or date.max)]
        lasts += (one for one in days if _is_current(village_data, "on", one))
        may_stay = deadline is None and not village_data.is_past(posted + _UNREAD_STAYS)
        if may_stay and has_unread_day(document_text(notice), posted):
            lasts.append(posted + _UNREAD_STAYS)
        if not village_data.is_past(last := max(lasts)):
            title = _with_caution(village_data, notice, notice_title(notice))
            yield _without_day(village_data, notice, title, last)


def _in_view(village_data: VillageData, days: Sequence[HomeDay]) -> int:
    """Return how many lines it takes to show the nearest coming days. A single line is never folded."""
    dated = sorted((one.line.day, at) for at, one in enumerate(days, 1) if one.has_day and one.line.day)
    coming = [at for day, at in dated if len(days) > _DAYS_IN_VIEW + 1 and not village_data.is_past(day)]
    count = max([_DAYS_IN_VIEW, *coming[:_DAYS_IN_VIEW]])
    return count + 1 if len(days) == count + 1 else count


def _new_notices(village_data: VillageData, resource: Resource, reminder: HomeDay) -> Iterator[HomeDay]:
    """Yield the notices and meetings of the last days that follow ``resource``, whatever they say."""
    for notice in documents_since(village_data, resource):
        posted = notice.period.start
        if village_data.has_come(posted) and not village_data.is_past(posted + _NOTICE_BEFORE):
            title = with_other_days(village_data, notice, notice_title(notice))
            yield _without_day(village_data, notice, title, reminder.line.last)


def _without_day(village_data: VillageData, notice: Resource, title: str, last: date | None) -> HomeDay:
    """Return a notice or meeting shown until ``last``. Its own date is no day to remember or to pass on."""
    posted, url = notice.period.start, village_data.resource_url(notice)
    if notice.item.name != NOTICE:
        # The title is what was put to the vote, and need not be what was decided.
        title = _("讨论「{title}」").format(title=title)
        if result := rejection_of(notice):
            title = _("{text}（{qualifiers}）").format(text=title, qualifiers=result)
        hint = _("{day}开的会").format(day=_near_day(village_data, posted))
        return HomeDay(ListLink(title, _("另有会议"), None, url, posted, last), hint, has_day=False)
    hint, sentence = _("{day}的通知").format(day=_near_day(village_data, posted)), coming_sentence(notice)
    # A deadline or a later notice may overrule the sentence.
    if sentence and not deadline_of(village_data, notice) and not caution_of(village_data, notice):
        title = _("{notice}：「{sentence}」").format(notice=title, sentence=sentence)
        # The quotation is passed on with the notice's date, which a 明天 in it needs.
        return HomeDay(ListLink(title, hint, None, url, posted, last), hint, has_day=False)
    return HomeDay(ListLink(title, _("另有通知"), None, url, posted, last), hint, has_day=False)


def _later_days(village_data: VillageData, resource: Resource, reminder: HomeDay) -> Iterator[HomeDay]:
    for later in later_changes(village_data, resource):
        due, last = deadline_of(village_data, later), reminder.line.last
        title = _with_caution(village_data, later, notice_title(later))
        if due is None:
            yield _without_day(village_data, later, title, last)
        else:
            when, url = _when("until", _near_day(village_data, due), later), village_data.resource_url(later)
            yield HomeDay(ListLink(title, when, None, url, due, last and max(due, last)), when)


def _with_caution(village_data: VillageData, resource: Resource, text: str) -> str:
    if start := outage_start(village_data, resource):
        text = _("{name}（{unit}）").format(
            name=text, unit=_("{day}起").format(day=_near_day(village_data, start))
        )
    text = with_other_days(village_data, resource, text)
    if caution := caution_of(village_data, resource):
        return _("{text}（{qualifiers}）").format(text=text, qualifiers=caution)
    return text


def _reminders(village_data: VillageData) -> Iterator[tuple[Resource, HomeDay]]:
    for resource in village_data.checked_village.package.resources:
        # The display period of a hidden list is public, but the dates in its rows are not.
        has_public_table = resource.path in village_data.tables
        for reminder in (
            candidate for candidate in resource.item.reminders if has_public_table or not candidate.column
        ):
            for due, table, record in _reminder_days(village_data, resource, reminder):
                is_near = _is_current(village_data, reminder.kind, due)
                if is_near or _stays_for_its_text(village_data, resource, reminder.kind, due):
                    text = _with_caution(
                        village_data,
                        resource,
                        _reminder_text(village_data, resource, reminder, table, record),
                    )
                    url, kind = village_data.resource_url(resource), reminder.kind
                    last = due
                    if kind == "from":
                        last = max([due + _NOTICE_AFTER, *coming_days(village_data, resource)])
                    line = ListLink(
                        text, _when(kind, _near_day(village_data, due), resource), None, url, due, last
                    )
                    yield (
                        resource,
                        HomeDay(line, _when(kind, weekday(due), resource) if is_near else line.note),
                    )


def _stays_for_its_text(village_data: VillageData, resource: Resource, kind: str, due: date) -> bool:
    """Return whether a far day is shown for another one in its text; notices have their own line."""
    others = coming_days(village_data, resource) if resource.item.name != NOTICE else []
    if not others or due > date.max - _NOTICE_AFTER:
        return False
    if village_data.is_past(due):
        return kind == "from"
    return any(_is_current(village_data, "on", one) for one in others)


def _reminder_days(
    village_data: VillageData, resource: Resource, reminder: Reminder
) -> Iterator[tuple[date, Table, Mapping[str, object]]]:
    """Yield each day of a reminder with its row; without a column it is the last day of display."""
    if not reminder.column:
        obligation = village_data.obligations.get(resource.path)
        if obligation is not None and obligation.display is not None and obligation.display.is_running:
            yield obligation.display.end, resource.table, {}
        return
    table = resource.parts[reminder.part] if reminder.part else resource.table
    for record in table.records():
        day = record[reminder.column]
        # A payment of nothing is no event.
        is_nil = any(value == 0 and f"{{{name}}}" in reminder.text for name, value in record.items())
        if day is not None and not is_nil:
            yield day, table, record


def _reminder_text(
    village_data: VillageData,
    resource: Resource,
    reminder: Reminder,
    table: Table,
    record: Mapping[str, object],
) -> str:
    cells = {name: format_cell(table.schema.field_named(name), value) for name, value in record.items()}
    cells |= {
        name: text.removesuffix(".00") for name, text in cells.items() if isinstance(record[name], Decimal)
    }
    text = translate_term(reminder.text).format_map({**cells, TITLE: resource.subject})
    rate = averaged_column(resource) if record else ""
    if rate and f"{{{rate}}}" in reminder.text:
        text = as_average(text)
    if own_name := document_name(village_data, resource):
        return _("{name}（{unit}）").format(name=text, unit=own_name)
    return resource.as_part(text) if resource.item.period_kind is not None else text


def _is_current(village_data: VillageData, kind: str, day: date) -> bool:
    if not date.min + _NOTICE_BEFORE <= day <= date.max - _NOTICE_AFTER:
        return False
    last = day + _NOTICE_AFTER if kind == "from" else day
    return village_data.has_come(day - _NOTICE_BEFORE) and not village_data.is_past(last)


def _near_day(village_data: VillageData, value: date) -> str:
    """Return a day as the home page prints it: without its year only during that year."""
    has_begun = village_data.has_come(date(value.year, 1, 1))
    return (
        month_day(value) if has_begun and not village_data.is_past(date(value.year, 12, 31)) else day(value)
    )


def _when(kind: str, day: str, resource: Resource) -> str:
    if kind == "from":
        return _("{day}起").format(day=day)
    if kind == "until" and is_outage(resource):
        return _("到 {day}").format(day=day)
    is_deadline = kind == "until" and not is_meeting(resource) and not is_payday(resource)
    return _("{day}截止").format(day=day) if is_deadline else day


def _corrections(village_data: VillageData) -> Iterator[ListLink]:
    entries = village_data.corrections.entries
    recent = [entry for entry in entries if not village_data.is_past(entry.since + _NOTICE_BEFORE)]
    url = f"{village_data.url}corrections/"
    for correction in recent[:_MAX_NAMED]:
        wording = _("更新了{title}") if correction.is_update else _("更正了{title}")
        if correction.kind == CorrectionKind.REMOVED:
            wording = _("撤下了{title}")
        title = wording.format(title=record_title(correction))
        yield ListLink(title, _near_day(village_data, correction.since), None, url)
    if len(recent) > _MAX_NAMED:
        more = len(recent) - _MAX_NAMED
        has_updates = any(correction.is_update for correction in recent[_MAX_NAMED:])
        wording = (
            ngettext("还有 {count} 次改动", more) if has_updates else ngettext("还有 {count} 次更正", more)
        )
        yield ListLink(wording.format(count=more), "", None, url)


def _overdue(village_data: VillageData) -> Iterator[ListLink]:
    obligations = [
        obligation
        for obligation in village_data.checked_village.obligations
        if obligation.state is ObligationStatus.OVERDUE
    ]
    obligations.sort(
        key=lambda obligation: (obligation.due.day if obligation.due else date.max, obligation.item.name)
    )
    for obligation in obligations[:_MAX_NAMED]:
        title = _("{period} {what}").format(
            period=obligation.period.title, what=translate_term(obligation.item.title)
        )
        yield ListLink(title, "", badge_of(obligation), village_data.item_url(obligation.item.name))
    if len(obligations) > _MAX_NAMED:
        more = len(obligations) - _MAX_NAMED
        yield ListLink(
            ngettext("还有 {count} 项逾期", more).format(count=more), "", None, f"{village_data.url}calendar/"
        )
