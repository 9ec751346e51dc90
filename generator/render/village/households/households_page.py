"""Per-household comparison pages: named on the audit site, anonymous on the portal."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from decimal import ROUND_HALF_UP, Decimal
from functools import partial
from typing import NamedTuple

from markupsafe import Markup

from generator.core.language import N_, _, pgettext, translate_message, translate_term, use_language
from generator.core.values.site import File, Page
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, amount, in_unit, plain_amount
from generator.render.parts.pagination import part_url, parts_of
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.templating.own_assets import PACKAGE_THEME, compact
from generator.render.village.households.household_comparison import (
    EXPENSE,
    INCOME,
    LEAST,
    ComparisonGroup,
    class_title,
    comparison_groups,
    household_facts,
    per_household,
    size_class,
)
from generator.render.village.year.comparison_url import HOUSEHOLDS
from generator.render.village_summaries import HouseholdFigure, VillageSummary

_OWN_FIGURES = "households.json"
_SCRIPT = "households.js"
# Above DOTS villages a histogram replaces the dots.
DOTS = 60
_FEW_YUAN = 10
# Rows per audit page.
_ROWS_PER_PAGE = 500
# The address of the list of villages whose number of households is unknown.
_UNKNOWN = f"{HOUSEHOLDS}unknown/"
_KINDS = {"village": N_("Village"), "community": N_("Community")}


class GroupView(NamedTuple):
    """One comparison on the portal. Its axis runs from ``start`` to ``end``, which ``ends`` put in words."""

    key: str
    title: str
    subject: str
    span: str
    text: str
    tone: str
    start: Decimal
    end: Decimal
    ends: tuple[str, str]
    strip: Markup


def _concerns_every_household(total: ComparisonGroup | HouseholdFigure) -> bool:
    """Return whether villagers are shown a figure per household.

    A subsidy goes to a few households, so its average over all of them would be misread as its rate.
    Only the audit site compares subsidies.
    """
    return total.figure in (INCOME, EXPENSE)


def household_lines(village_data: VillageData) -> tuple[str, ...]:
    """Return the village's figures per household for its home page; no other village is mentioned."""
    households = village_data.village.households
    if not households:
        return ()
    newest: dict[tuple[str, str], HouseholdFigure] = {}
    for total in filter(_concerns_every_household, household_facts(village_data)):
        newest[total.figure, total.entity] = total
    return tuple(
        _("{period} {what}: ¥{amount} per household on average").format(
            period=total.period,
            what=_subject(total.figure, total.entity),
            amount=average_text(per_household(Decimal(total.amount), households)),
        )
        for total in newest.values()
    )


def own_figures_file(village_data: VillageData) -> tuple[File, ...]:
    """Return the file from which the portal's page marks this village, if it states its households."""
    village = village_data.village
    if not village.households:
        return ()
    figures = {}
    # A dissolved village is not compared.
    if not village.is_closed_on(village_data.checked_village.as_of):
        for total in household_facts(village_data):
            value = per_household(Decimal(total.amount), village.households)
            key = _key(village.kind, size_class(village.households), total)
            figures[key] = (str(value), average_text(value))
    facts = {"name": village.name, "figures": figures}
    # One file serves the pages of every language.
    for language in village_data.config.languages:
        with use_language(language):
            if place_name(village) != village.name:
                facts[f"name-{language.code}"] = place_name(village)
    content = json.dumps(facts, ensure_ascii=False, separators=(",", ":"))
    return (File(f"{village_data.url}{_OWN_FIGURES}", content.encode()),)


def marking_script() -> File:
    """Return the script that marks the reader's village; only the portal's page loads it."""
    return File(f"{HOUSEHOLDS}{_SCRIPT}", compact((PACKAGE_THEME / "assets" / _SCRIPT).read_bytes(), ".js"))


def households_page(summaries: Sequence[VillageSummary], renderer: Renderer) -> Page:
    """Return the portal's page: for each class and figure a strip of unnamed dots, and the same in words.

    The comparison is on the portal, so that a change in one village rebuilds no other village. With
    ``#<slug>`` after its address, the browser marks that village.
    """
    groups = list(filter(_concerns_every_household, comparison_groups(summaries)))
    shown = sorted(
        (group for group in groups if len(group.values) >= LEAST),
        key=lambda group: (
            group.kind != "village",
            group.size,
            not group.entity,
            group.entity,
            group.figure != INCOME,
        ),
    )
    has_crowded_group = any(map(is_crowded, groups))
    content = renderer.content(
        "households.html.j2",
        HOUSEHOLDS,
        shown=[group_view(group) for group in shown],
        few=len(groups) - len(shown),
        least=LEAST,
        crowded=DOTS if has_crowded_group else 0,
        script=f"{HOUSEHOLDS}{_SCRIPT}",
        source=f"-/{_OWN_FIGURES}",
    )
    title = _("How much per household")
    return Page(
        HOUSEHOLDS,
        title,
        _("Income and spending per household in villages of similar size"),
        content,
        section="",
    )


def group_view(group: ComparisonGroup) -> GroupView:
    """Return a group as the portal shows it, without names."""
    amounts = group.amounts
    start = min(amounts[0], Decimal(0))
    end = max(amounts[-1], Decimal(0))
    return GroupView(
        key=_key(group.kind, group.size, group),
        title=_title(group),
        subject=_subject(group.figure, group.entity),
        span=_("{period} · {kind} size: {size}").format(
            period=group.period, size=class_title(group.size), kind=translate_message(_KINDS[group.kind])
        ),
        text=_(
            "{kind} averages in this group of {count} range from ¥{least} to ¥{most} per household, "
            "with a median of ¥{middle}."
        ).format(
            count=len(amounts),
            kind=translate_message(_KINDS[group.kind]),
            least=average_text(amounts[0]),
            middle=average_text(group.middle),
            most=average_text(amounts[-1]),
        ),
        tone="out" if group.figure == EXPENSE else "in",
        start=start,
        end=end,
        ends=(in_unit(average_text(start), YUAN), in_unit(average_text(end), YUAN)),
        strip=_strip(group, start, end),
    )


def _key(kind: str, size: int, figure: ComparisonGroup | HouseholdFigure) -> str:
    """Return what a group and a village's own figure are matched by, the same in every language."""
    return f"{kind} {size} {figure.since} {figure.entity} {figure.figure}"


def _subject(figure: str, entity: str) -> str:
    if figure not in (INCOME, EXPENSE):
        return translate_term(figure)
    if not entity:
        return translate_message(figure)
    wording = pgettext("owner of a figure", "{entity}: {figure}")
    return wording.format(entity=translate_term(entity), figure=translate_message(figure))


def average_text(value: Decimal) -> str:
    """Return an average in whole yuan, unless it is so small that the decimals matter."""
    return plain_amount(value if abs(value) < _FEW_YUAN else value.quantize(Decimal(1), ROUND_HALF_UP))


def households_board(summaries: Sequence[VillageSummary], renderer: Renderer) -> Page:
    """Return the audit site's page, with names; villages are ordered by folder and never ranked."""
    groups = comparison_groups(summaries)
    group_views = [
        (_title(group), _range_sentence(group), [(name, amount(value)) for name, value in group.values])
        for group in groups
        if len(group.values) >= LEAST
    ]
    few = [(_title(group), len(group.values)) for group in groups if len(group.values) < LEAST]
    unknown = [place_name(summary) for summary in summaries if not summary.households]
    content = renderer.content(
        "audit_households.html.j2", HOUSEHOLDS, shown=group_views, few=few, unknown=unknown, least=LEAST
    )
    return Page(
        HOUSEHOLDS, _("Per-household comparison"), _("Per-household comparison"), content, section=HOUSEHOLDS
    )


def household_pages(
    summaries: Sequence[VillageSummary], renderer: Renderer
) -> Iterator[tuple[str, Callable[[], Page]]]:
    """Yield the audit pages of a large county with their URLs: an index of groups, then each group."""
    all_groups = comparison_groups(summaries)
    groups = [group for group in all_groups if len(group.values) >= LEAST]
    few = [(_title(group), len(group.values)) for group in all_groups if len(group.values) < LEAST]
    unknown = [place_name(summary) for summary in summaries if not summary.households]
    paged = [
        (group, list(parts_of(((value, 1) for value in group.values), _ROWS_PER_PAGE))) for group in groups
    ]
    bases = [f"{HOUSEHOLDS}{number}/" for number in range(1, len(paged) + 1)]
    group_views = [
        (_title(group), _range_sentence(group), base)
        for (group, _parts), base in zip(paged, bases, strict=True)
    ]
    missing = list(parts_of(((name, 1) for name in unknown), _ROWS_PER_PAGE))
    front = partial(
        renderer.content,
        "audit_household_groups.html.j2",
        HOUSEHOLDS,
        shown=group_views,
        few=few,
        unknown=(len(unknown), _UNKNOWN),
        least=LEAST,
    )
    title = _("Per-household comparison")
    yield HOUSEHOLDS, lambda: Page(HOUSEHOLDS, title, title, front(), section=HOUSEHOLDS)
    for (group, chunks), base in zip(paged, bases, strict=True):
        yield from _group_pages(_title(group), _range_sentence(group), chunks, base, renderer)
    if missing:
        named = [[(name, None) for name in part] for part in missing]
        yield from _group_pages(_("Number of households not given"), "", named, _UNKNOWN, renderer)


def _group_pages(
    title: str,
    text: str,
    chunks: Sequence[Sequence[tuple[str, Decimal | None]]],
    base: str,
    renderer: Renderer,
) -> Iterator[tuple[str, Callable[[], Page]]]:
    urls = [part_url(base, number) for number in range(1, len(chunks) + 1)]

    def make(url: str, part: Sequence[tuple[str, Decimal | None]]) -> Page:
        values = [(name, amount(value) if value is not None else "") for name, value in part]
        links = [(str(number), other, other == url) for number, other in enumerate(urls, start=1)]
        content = renderer.content(
            "audit_household_group.html.j2", url, title=title, text=text, values=values, doors=links
        )
        return Page(url, title, title, content, section=HOUSEHOLDS)

    for url, part in zip(urls, chunks, strict=True):
        yield url, partial(make, url, part)


def _title(group: ComparisonGroup) -> str:
    return _("{kind} ({size}): {what}, {period}").format(
        kind=translate_message(_KINDS[group.kind]),
        size=class_title(group.size),
        period=group.period,
        what=_subject(group.figure, group.entity),
    )


def _range_sentence(group: ComparisonGroup) -> str:
    amounts = group.amounts
    return _(
        "{kind} figures per household across the county, for {count} of similar size: "
        "the lowest is ¥{least}, the median ¥{middle} and the highest ¥{most}"
    ).format(
        count=len(amounts),
        kind=translate_message(_KINDS[group.kind]),
        least=amount(amounts[0]),
        middle=amount(group.middle),
        most=amount(amounts[-1]),
    )


def _strip(group: ComparisonGroup, start: Decimal, end: Decimal) -> Markup:
    """Return an axis with one anonymous dot per village, or a histogram if there are many villages.

    The last mark is the ring that the browser puts around the reader's village.
    """
    places = [100 * (value - start) / (end - start or 1) for value in group.amounts]
    axis = 48 if is_crowded(group) else 16
    if is_crowded(group):
        counts = Counter(int(place) for place in places)
        most = max(counts.values())
        marks = "".join(
            f'<line x1="{place}%" x2="{place}%" y1="{axis}" y2="{axis - max(2, count * axis // most)}"/>'
            for place, count in counts.items()
        )
    else:
        marks = "".join(f'<circle cx="{place:.1f}%" cy="{axis}" r="8"/>' for place in places)
    return Markup(  # noqa: S704 (nothing but numbers is put in)
        f'<svg class="strip" height="{axis + 16}" aria-hidden="true">'
        f'<rect y="{axis - 1}" width="100%" height="2"/>'
        f'{marks}<ellipse class="mine" cy="{axis}" rx="13" ry="13"/></svg>'
    )


def is_crowded(group: ComparisonGroup) -> bool:
    """Return whether a group has so many villages that their dots would overlap."""
    return len(group.values) > DOTS
