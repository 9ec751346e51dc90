"""One disclosure as a poster for the notice board, with room for signatures and seals."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from markupsafe import Markup

from generator.check.arithmetic.balances import balance_check
from generator.check.arithmetic.number_rules import OfWhich
from generator.check.arithmetic.stray_totals import entry_rows
from generator.check.arithmetic.totals import Total, total_row
from generator.check.calendar.obligations import Obligation
from generator.core.language import _, translate_term
from generator.core.language.languages import SOURCE
from generator.core.language.translate import current_language
from generator.core.values.period import Period
from generator.core.values.resource import UNREGISTERED, Publication, Resource
from generator.core.values.spoken_references import reference_of
from generator.core.values.table import ZERO, Table
from generator.render.data.community_terms import own_terms
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import publish_resource
from generator.render.parts.html_tables import TableLayout, lists_html, row_fragments, rows_html
from generator.render.parts.number_text import day, exact_amount
from generator.render.parts.page_language import page_names
from generator.render.parts.place_names import place_name
from generator.render.parts.qr_code import qr_svg
from generator.render.parts.roles import role_text
from generator.render.renderer import Renderer
from generator.render.village.home_page import site_name
from generator.render.village.period.period_view import PeriodView, period_view
from generator.render.village.period.row_lists import row_lists

# About five A4 pages: readable on a wall, and printed in under two seconds.
MOST_ROWS = 120
_MAX_NARROW_COLUMNS = 8
# A short ledger stays upright with more columns: its sums, rows and signatures then share one sheet.
_MAX_SHORT_ROWS = 20
_MAX_SHORT_COLUMNS = 11
# Enough digits to identify a line of the log, and few enough to copy by hand.
_HEAD_DIGITS = 16


@dataclass(frozen=True, slots=True)
class Signature:
    """One signature field: its label, the registered value ("" to fill in by hand), and a prompt."""

    label: str
    filled: str
    blank: str


@dataclass(frozen=True, slots=True)
class DigestText:
    """The SHA-256 of what is published of the records, and its beginning in groups of four."""

    digest: str
    short: str


@dataclass(frozen=True, slots=True)
class PosterView:
    """A poster: the web page's view, reduced to what is printed."""

    page: PeriodView
    heading: str
    foot: str
    is_demo: bool
    is_wide: bool
    totals: tuple[str, ...]
    # Says what is not printed, and where to find it.
    left_out: str
    signatures: tuple[Signature, ...]
    display: str
    proof: DigestText | None
    # The page's URL. This and the next two fields are "" in a county without a ``site_url``.
    address: str
    # The URL of the page that explains the QR code.
    explained: str
    # The QR code as SVG.
    code: Markup
    reference: str
    contacts: tuple[tuple[str, str, str], ...]
    # The start of the hash of the publication log's newest entry.
    log_head: str = ""


def resources_for(village_data: VillageData, file_stem: str, items: Sequence[str] = ()) -> Iterator[Resource]:
    """Yield what the village disclosed in the period or under the stem ``file_stem``, in the menu's order.

    A quarter holds its months and days. ``items`` are names or titles; none stands for all.
    """
    period = _period_of(file_stem)
    for item in village_data.shown_items():
        if items and not {item.name, item.title} & set(items):
            continue
        for resource in village_data.items.get(item.name, ()):
            if resource.stem == file_stem or (period is not None and _contains(period, resource.period)):
                yield resource


def _period_of(file_stem: str) -> Period | None:
    try:
        return Period.parse(file_stem)
    except ValueError:
        return None


def _contains(outer: Period, inner: Period) -> bool:
    return outer.start <= inner.start and inner.end <= outer.end


def poster_view(
    village_data: VillageData, resource: Resource, *, most_rows: int = MOST_ROWS, log_head: str = ""
) -> PosterView:
    """Return the sheet of one resource; a list of more than ``most_rows`` is left to the page on the web.

    ``log_head`` is the SHA-256 of the newest line of the publication log, "" in a county without one.
    """
    published = publish_resource(village_data, resource)
    with own_terms(village_data):
        page = period_view(village_data, resource, published)
    table = village_data.tables.get(resource.path)
    rows = _row_count(resource) if table is not None else 0
    fits = rows <= most_rows
    listed = None if resource.item.is_document else table
    layout = TableLayout.of_filled(listed) if listed is not None and fits else None
    settings = village_data.config.settings
    site = f"{settings.site_url.rstrip('/')}/" if settings.site_url else ""
    language = current_language()
    code = language.code if language else SOURCE
    if site and code in settings.languages[1:]:
        site += f"{code}/"
    address = f"{site}{village_data.resource_url(resource)}" if site else ""
    contacts = village_data.village.contacts or settings.contacts
    is_short_ledger = bool(page.equations) and rows <= _MAX_SHORT_ROWS
    most_columns = _MAX_SHORT_COLUMNS if is_short_ledger else _MAX_NARROW_COLUMNS
    printed_table = None
    if listed is not None and layout is not None:
        printed_table = _table_html(resource, listed, layout)
    printed_page = replace(
        page,
        rows=replace(page.rows, table=printed_table),
        document=replace(page.document, blocks=page.blocks if fits else ()),
    )
    offices = tuple(
        (translate_term(office.title), office.phone, translate_term(office.hours)) for office in contacts[:1]
    )
    return PosterView(
        page=printed_page,
        heading=site_name(village_data),
        foot=f"{place_name(village_data.village)} {page.title}",
        is_demo=settings.is_demo,
        is_wide=layout is not None and len(layout.fields) > most_columns,
        totals=tuple(_totals(resource, listed)) if listed is not None else (),
        left_out="" if fits else _left_out(rows, address),
        signatures=tuple(_signatures(village_data.obligations.get(resource.path))),
        display=_display_notice(village_data, resource),
        proof=_digest_text(published.digest),
        address=address,
        explained=f"{site}about-qr/" if site else "",
        code=qr_svg(address, _("QR code of this page's address")) if address else Markup(""),
        reference=reference_of(resource),
        contacts=offices,
        log_head=_grouped(log_head[:_HEAD_DIGITS]),
    )


def poster_html(view: PosterView, renderer: Renderer, paper: str) -> str:
    """Return the sheet as a document of its own, for the printer of ``paper`` ("a4" or "a3")."""
    return renderer.content("poster.html.j2", "", neutral_view=view, paper=paper, language=current_language())


def _row_count(resource: Resource) -> int:
    if resource.item.is_document:
        return sum(len(part_table) for part_table in resource.parts.values())
    return len(resource.table)


def _table_html(resource: Resource, table: Table, layout: TableLayout) -> Markup:
    label, word = total_row(resource.item)
    names = page_names(table.schema)
    if names.is_english and word in table.texts.get(label, ()):
        # The reader labels a statement's totals itself, in Chinese.
        table = table.with_words({label: [names.cell(label, text) for text in table.texts[label]]})
        word = names.cell(label, word)
    total = (label, word)
    if lists := row_lists(resource, table):
        return lists_html(row_fragments(table, layout, {}, total=total), layout, lists)
    return rows_html(table, layout, total=total)


def _left_out(rows: int, address: str) -> str:
    if address:
        return _(
            "There are {count} entries, too many for this sheet, so only totals are printed. "
            "Scan the QR code to see all {count}."
        ).format(count=rows)
    return _(
        "There are {count} entries, too many for this sheet, so only totals are printed. "
        "All {count} are on the village affairs disclosure website."
    ).format(count=rows)


def _totals(resource: Resource, table: Table) -> Iterator[str]:
    """Yield the sums of a list's amounts, where the list has no sums of its own and one payer."""
    item, schema = resource.item, resource.item.schema
    if not len(table) or schema.name_of("entity") or item.has_check(Total) or item.has_check(OfWhich):
        return
    if balance_check(item):
        return
    rows = entry_rows(item, table)
    for field in schema.fields:
        if field.role == "amount" and field.is_numeric:
            column = table.column(field.name)
            if amounts := [column[row] for row in rows if column[row] is not None]:
                yield _("{name} total {total} {unit}").format(
                    name=translate_term(field.name),
                    total=exact_amount(sum(amounts, ZERO)),
                    unit=translate_term(field.unit) or _("yuan"),
                )


def _latest_publication(obligation: Obligation | None) -> Publication | None:
    """Return the register line that the poster shows: the last correction, else the first posting."""
    if obligation is None:
        return None
    return max(obligation.lines, key=lambda line: line.attempt, default=None)


def _signatures(obligation: Obligation | None) -> Iterator[Signature]:
    line = _latest_publication(obligation)
    prepared = _role(line.prepared_by) if line else ""
    reviewed = f"{_role(line.reviewed_by)} {day(line.reviewed_on)}".strip() if line else ""
    start = day(line.first_day) if line else ""
    end = day(line.last_day) if line else ""
    yield Signature(_("Prepared by"), prepared, _("Signature"))
    yield Signature(_("Review"), reviewed, _("Signature"))
    yield Signature(_("Posted from"), start, _("Posted by (signature)"))
    yield Signature(_("Posted until"), end, _("Taken down by (signature)"))


def _role(registered: str) -> str:
    return role_text(registered.removeprefix(UNREGISTERED))


def _display_notice(village_data: VillageData, resource: Resource) -> str:
    """Return the notice on a poster whose names may be displayed for a limited time only."""
    obligation = village_data.obligations.get(resource.path)
    if not resource.item.is_private or resource.path not in village_data.tables:
        return ""
    if obligation is None or obligation.display is None:
        return ""
    return _(
        "This list is on display until {end}. It will then be taken down and collected; "
        "do not photograph or share it."
    ).format(end=day(obligation.display.end))


def _digest_text(digest: str) -> DigestText | None:
    if not digest:
        return None
    return DigestText(digest, _grouped(digest[:12]))


def _grouped(digits: str) -> str:
    return "-".join(digits[start : start + 4] for start in range(0, len(digits), 4))
