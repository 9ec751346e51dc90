"""Plans the private audit site, which shows supervisors what to ask and which villages were late."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import NamedTuple

from generator.audit.pages.audit_boards import BOARD, AuditScope, items_board, timeliness_board
from generator.audit.pages.audit_townships import township_boards
from generator.audit.pages.correction_flags import CORRECTIONS, by_quarter, corrections_board
from generator.core.language import _, pgettext, translate_message
from generator.core.language.findings.privacy_findings import KINDS
from generator.core.values.site import File, NavEntry, Page, Site
from generator.core.values.site_change import ChangeOfSite
from generator.core.values.village import Township
from generator.privacy.allowlist import AllowlistEntry
from generator.render.cached_parts import CachedPageGroup, LazyPage, Remember, without_cache
from generator.render.parts.number_text import day
from generator.render.parts.pagination import is_paged, villages_of
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.village.households.households_page import households_board
from generator.render.village.year.comparison_url import HOUSEHOLDS
from generator.render.village_summaries import VillageSummary

ALLOWED = "allowed/"
# Beside the front page, so that the same content with the same relative links serves for both.
_TIMELINESS = "timeliness.html"
RULES = "flags/rules.html"


class AuditPlan(NamedTuple):
    """The audit site before rendering, so that only one page at a time has to be in memory.

    ``site`` has no pages; ``parts`` are the groups of pages, which render them on demand.
    """

    site: Site
    parts: tuple[CachedPageGroup, ...]


def audit_plan(
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    as_of: date,
    renderer: Renderer,
    titles: Mapping[str, str],
    allowances: Sequence[AllowlistEntry] = (),
    remember: Remember = without_cache,
    worklist: str = "",
    site_changes: Sequence[ChangeOfSite] = (),
) -> AuditPlan:
    """Return the plan of the audit site; villages are ordered by folder and never ranked.

    ``titles`` are the items' titles by name. ``allowances`` are the entries of the privacy allowlist. With
    many villages, each township gets its own pages. The front page begins with the content ``worklist``.
    """
    villages = villages_of(summaries)
    if is_paged(summaries):
        boards = tuple(
            township_boards(
                townships=townships,
                villages=villages,
                as_of=as_of,
                renderer=renderer,
                titles=titles,
                remember=remember,
                site_changes=site_changes,
            )
        )
    else:
        make = partial(
            _county_pages,
            townships=townships,
            villages=villages,
            as_of=as_of,
            renderer=renderer,
            titles=titles,
            site_changes=site_changes,
        )
        boards = (CachedPageGroup("boards", (as_of.isoformat(), townships, site_changes), make, villages),)
    allowed = CachedPageGroup(ALLOWED, allowances, partial(_allowlist_page, allowances, renderer))
    if not worklist:
        return AuditPlan(
            Site(_("Timeliness (internal)"), "", _boards_menu(""), (), is_public=False), (*boards, allowed)
        )
    first, *others = (board._replace(make=partial(_behind_worklist, board, worklist)) for board in boards)
    return AuditPlan(worklist_site(), (first._replace(inputs=(first.inputs, worklist)), *others, allowed))


def worklist_site() -> Site:
    """Return the audit site that opens with the worklist, without its pages."""
    nav = (
        NavEntry(_("Questions"), ""),
        *_boards_menu(_TIMELINESS),
        NavEntry(pgettext("audit menu", "Rules"), RULES),
    )
    return Site(_("Village audit (internal)"), "", nav, (), is_public=False)


def _boards_menu(timeliness: str) -> tuple[NavEntry, ...]:
    return (
        NavEntry(_("Timeliness"), timeliness),
        NavEntry(pgettext("overview", "Corrections"), CORRECTIONS),
        NavEntry(pgettext("audit menu", "Items"), BOARD),
        NavEntry(pgettext("audit menu", "Households"), HOUSEHOLDS),
        NavEntry(pgettext("audit menu", "Privacy"), ALLOWED),
    )


def _behind_worklist(group: CachedPageGroup, worklist: str) -> Iterator[LazyPage | File]:
    """Yield the pages of ``group``; its front page appears both below the worklist and on its own."""
    for entry in group.make():
        if isinstance(entry, File):
            yield entry
            continue
        url, make = entry
        if not url:
            yield url, partial(_front_page, make, worklist)
        yield url or _TIMELINESS, partial(_own_page, make)


def _own_page(make: Callable[[], Page]) -> Page:
    page = make()
    return replace(page, url=page.url or _TIMELINESS, section=page.section or _TIMELINESS)


def _front_page(make: Callable[[], Page], worklist: str) -> Page:
    # A page has only one main heading, so the board's heading becomes that of a section.
    board = make().content.replace('<header class="cw-head">', "<header>")
    board = board.replace('<div class="cw-title">', "<div>")
    board = board.replace("<h1", "<h2").replace("</h1>", "</h2>")
    return Page("", _("Questions"), _("Questions"), f"{worklist}\n{board}")


def _county_pages(
    townships: Sequence[Township],
    villages: Sequence[VillageSummary],
    as_of: date,
    renderer: Renderer,
    titles: Mapping[str, str],
    site_changes: Sequence[ChangeOfSite],
) -> Iterator[LazyPage]:
    names = {township.folder: place_name(township) for township in townships}
    timeliness_scope = AuditScope("", "", corrections_url=CORRECTIONS)
    yield "", partial(timeliness_board, villages, names, as_of, renderer, timeliness_scope)
    yield BOARD, partial(items_board, villages, titles, renderer, AuditScope(BOARD, BOARD))
    listed = by_quarter(villages)
    corrections_scope = AuditScope(CORRECTIONS, CORRECTIONS)
    yield (
        CORRECTIONS,
        partial(corrections_board, listed, names, renderer, corrections_scope, site_changes, whole=listed),
    )
    yield HOUSEHOLDS, partial(households_board, villages, renderer)


def _allowlist_page(allowances: Sequence[AllowlistEntry], renderer: Renderer) -> Iterator[LazyPage]:
    """Yield the page of the allowlist: each entry with its reason and the role responsible."""
    rows = []
    for entry in allowances:
        kind = translate_message(KINDS[entry.kind].message)
        until = day(entry.until) if entry.until else _("No limit")
        rows.append((entry.file, entry.column or "", kind, entry.reason, entry.role, until))

    def make() -> Page:
        content = renderer.content("audit_allowed.html.j2", ALLOWED, rows=rows)
        return Page(ALLOWED, _("Privacy exceptions"), _("Privacy exceptions"), content, section=ALLOWED)

    yield ALLOWED, make
