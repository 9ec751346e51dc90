"""A village's home page: the four subjects, the coming dates, and links to the rest.

The subjects are money, subsidies, elections and rules. Each is identified by its icon: "book", "care", "vote"
and "rules". The county's setting ``doors`` names the items that are featured on home pages.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from pathlib import PurePosixPath

from generator.core.language import _, ngettext, translate_message
from generator.core.values.site import File, Page
from generator.render.answers.project_funding import current_projects
from generator.render.data.village_data import VillageData
from generator.render.guides.whom_to_ask import first_contact, reply_note
from generator.render.parts.links import ListLink, MenuEntry, township_figures_url, township_punctuality_url
from generator.render.parts.number_text import (
    capitalised,
    day,
    size_text,
)
from generator.render.parts.place_names import latin_name, place_name, with_scope
from generator.render.renderer import Renderer
from generator.render.village.calendar_page import calendar_url
from generator.render.village.category_rows import menu_entries
from generator.render.village.correction_pages import corrections_entry
from generator.render.village.disclosure_lines import (
    dissolved_village_notice,
    is_silent,
    last_update,
    missing_disclosures,
    overdue_lines,
    recent_records,
)
from generator.render.village.entitlement.entitlement_page import entitlement_entry, has_rates
from generator.render.village.entitlement.headline_rates import headline_rates, leading_rates
from generator.render.village.entitlement.my_household import my_household
from generator.render.village.home_days import (
    home_days,
    in_view,
)
from generator.render.village.home_money import (
    balance_sum,
    home_money,
    left_out_periods,
    recent_columns,
)
from generator.render.village.home_subjects import (
    SUBJECT_ITEMS,
    Subject,
    home_subjects,
    recent_withdrawals,
)
from generator.render.village.households.households_page import household_lines
from generator.render.village.project_story import ProjectStory, project_story, project_under_way
from generator.render.village.thing_links import dropped_things
from generator.render.village.year.comparison_url import comparison_url
from generator.render.village.year.ledger_year import main_ledger_item
from generator.render.village.year.year_page import year_entry

_MOST_LINES = 4


def home_page(
    village_data: VillageData,
    renderer: Renderer,
    *,
    package: File,
    zipped: File | None,
    villages: tuple[ListLink, ...],
) -> Page:
    """Return the home page; ``villages`` are those of a township's office.

    ``package`` is the datapackage.json that the page links to, and ``zipped`` is its ZIP, or None if there is
    nothing to download.
    """
    village = village_data.village
    url = village_data.url
    money = village_data.once(home_money, main_ledger_item(village_data))
    calculator = _calculator(village_data) if has_rates(village_data) else None
    subjects = [_with_calculator(subject, calculator) for subject in home_subjects(village_data, money)]
    days = home_days(village_data)
    overdue = list(overdue_lines(village_data))
    under_way = project_under_way(village_data)
    averages = household_lines(village_data)
    missing = overdue
    if not overdue and not money:
        missing = list(islice(missing_disclosures(village_data), _MOST_LINES))
    year = [MenuEntry(entry.title, "", entry.url, "chart") for entry in year_entry(village_data)]
    village_links = []
    for link in villages:
        note = link.note and translate_message(link.note)
        village_links.append(link._replace(title=latin_name(link.title, link.url), note=note))
    content = renderer.content(
        "home.html.j2",
        url,
        name=place_name(village),
        about=" · ".join(_about(village_data)),
        closed=dissolved_village_notice(village_data),
        is_silent=is_silent(village_data),
        has_overdue=bool(overdue),
        money=money._replace(sum_lines=balance_sum(village_data, money)) if money else None,
        flows=recent_columns(village_data, money) if money else None,
        left_out=list(left_out_periods(village_data, money)),
        subjects=subjects,
        withdrawn=list(islice(recent_withdrawals(village_data, subjects), _MOST_LINES)),
        days=days,
        days_in_view=in_view(village_data, days),
        missing=missing,
        calculator=calculator,
        project=under_way or _last_project(village_data),
        picture=under_way.thumbnail if under_way else None,
        dropped_projects=dropped_things(village_data, "projects")[:_MOST_LINES],
        year=year,
        categories=_other_categories(village_data, subjects),
        pages=list(_other_pages(village_data)),
        villages=village_links,
        figures_url=township_figures_url(village.township) if village.kind == "township" else "",
        late_url=township_punctuality_url(village.township),
        rates=() if subjects else list(leading_rates(headline_rates(village_data))),
        recent=() if subjects else list(islice(recent_records(village_data), _MOST_LINES)),
        contact=first_contact(village_data),
        reply=village_data.once(reply_note),
        averages=averages,
        comparison_url=comparison_url(village),
        digest=package.sha256,
        package_url=package.path,
        zip_title=with_scope(_("Download all data"), village),
        zip_url=zipped.path if zipped else "",
        zip_name=f"{village.slug}-{PurePosixPath(zipped.path).name}" if zipped else "",
        zip_size=size_text(len(zipped.content)) if zipped else "",
        view={"mine": my_household(village_data)},
    )
    title = site_name(village_data)
    return Page(url, title, money.balance.in_short if money else title, content, section=url)


def site_name(village_data: VillageData) -> str:
    """Return the name over every page: 青石村 · 村务公开."""
    kinds = {"village": _("Village affairs disclosure"), "community": _("Community affairs disclosure")}
    village = village_data.village
    return f"{place_name(village)} · {kinds.get(village.kind, _('Government disclosure'))}"


def _about(village_data: VillageData) -> Iterator[str]:
    village = village_data.village
    if place_name(village) != village.name:
        yield village.name
    if township := village_data.superiors.township_name:
        yield latin_name(township, village.township)
    if count := village.households:
        yield ngettext("{count} household", "{count} households", count).format(count=count)
    if updated := last_update(village_data):
        yield capitalised(_("updated {day}").format(day=day(updated)))


def _calculator(village_data: VillageData) -> MenuEntry:
    url = entitlement_entry(village_data).url
    return MenuEntry(_("What my household can get"), _("Estimate it from the published rates"), url, "home")


def _with_calculator(subject: Subject, calculator: MenuEntry | None) -> Subject:
    """Return the card of subsidies with the link to the calculator, and any other card as it is."""
    return subject._replace(calculator=calculator) if subject.icon == "care" else subject


def _last_project(village_data: VillageData) -> ProjectStory | None:
    projects = current_projects(village_data)
    return village_data.once(project_story, projects[-1].id) if projects else None


def _other_categories(village_data: VillageData, subjects: list[Subject]) -> list[MenuEntry]:
    """Return the categories with an item that no subject leads to; the county's ``doors`` come first."""
    covered = {name for subject in subjects for name in SUBJECT_ITEMS[subject.icon]}
    urls = {item.name: village_data.category_url(item.category) for item in village_data.shown_items()}
    others = {url for name, url in urls.items() if name in village_data.items and name not in covered}
    entries = {entry.url: entry for entry in menu_entries(village_data) if entry.url in others}
    first = (main_ledger_item(village_data), *village_data.config.settings.doors)
    order = dict.fromkeys((*(urls[name] for name in first if name in urls), *entries))
    # A tile with a subject's name would look like a second link to that subject.
    names = {subject.name for subject in subjects}
    tiles = []
    for url in order:
        if url not in entries:
            continue
        entry = entries[url]
        if entry.title in names:
            entry = entry._replace(title=_("{subject}: all records").format(subject=entry.title))
        tiles.append(entry)
    return tiles


def _other_pages(village_data: VillageData) -> Iterator[MenuEntry]:
    for entry in corrections_entry(village_data):
        yield MenuEntry(with_scope(entry.title, village_data.village), "", entry.url, "fix")
    yield MenuEntry(
        with_scope(_("Disclosure calendar"), village_data.village), "", calendar_url(village_data), "day"
    )
