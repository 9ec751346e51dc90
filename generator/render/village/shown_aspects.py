"""Computes the fingerprint of what each page of a village shows, for the publication log.

The fingerprint consists of named "aspects", such as a page's money totals or a digest of its rules (see
``core/values/shown_records.py``). Here a "record" is one data file, and the "register" is publications.csv.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from markupsafe import escape

from generator.check.arithmetic.balances import balance_check
from generator.check.arithmetic.own_words import words_set_apart
from generator.check.calendar.obligations import Obligation, legal_basis_of
from generator.check.legacy.digested_categories import lines_read_by_chart
from generator.check.legacy.newer_checks import is_newly_refused
from generator.compare.changes.rows.manual_changes import MONEY_ROLES
from generator.compare.corrections.register_aspects import nil_aspects, register_aspects
from generator.compare.versions.public_versions import record_name
from generator.core.config.logged_settings import (
    setting_values,
    settings_digest,
    setup_digest,
    values_aspect,
)
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.page_rules import PageRules, optional_aspect
from generator.core.values.resource import Publication, Resource
from generator.core.values.schemes import slug_of
from generator.core.values.shown_records import (
    CURRENCY,
    MAPPED,
    MAPPING,
    NIL,
    READER_EDITION,
    VILLAGE,
    ShownState,
    ShownVillage,
    aspect_digest,
    aspects_text,
    named_aspect,
    village_aspect,
)
from generator.core.values.table import ZERO, Table
from generator.read.folders.stored_files import book_in_name, format_of
from generator.read.formats.cells.units import money_factor
from generator.read.tables.csv_file import saved_table
from generator.read.tables.row_doubts import NOTE
from generator.read.tables.standard_words import english_category_lines
from generator.read.village_receipts import named_receipts
from generator.render.data.ledger_summary import LedgerSummary, summarise
from generator.render.data.public_table import Totals, is_on_display
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import publish_resource
from generator.render.renderer import Renderer
from generator.render.village.altered_figures import alters_figures
from generator.render.village.election_figures import election_figures
from generator.render.village.period.period_view import PeriodView, period_view, record_variables
from generator.render.village.period.receipt_list import hidden_columns
from generator.render.village.period.table_warnings import public_warnings
from generator.subjects.finance.totals import total_of
from generator.subjects.rules.edition import is_amendment

# An upgrade gives these columns to rules whose files have not changed.
_ARTICLE_ROLES = ("chapter", "label", "former")
# The checks whose options decide which figures a page prints or derives; the others only accept or refuse.
_DISPLAY_CHECKS = ("total", "running_balance", "continuity", "cross_total", "ballots")


class CountyAppearance(NamedTuple):
    """Digests of a county's custom files."""

    # The digest of all of them.
    setup: str
    # The digest of those that affect every page.
    frame: str
    # The name and digest of each template that may render a data file's page.
    templates: tuple[tuple[str, str], ...] = ()
    # The digest of the program's schemas, if the county uses them.
    built_in: str = ""
    # The paths of the schemas that the county has added to those, or changed.
    own_schemas: tuple[str, ...] = ()
    # A digest for each kind of file, so that a change can be named.
    values: Mapping[str, str] = {}


class _TemplateEffect(NamedTuple):
    """The ``digest`` of the county's templates if they change a page, and what they do to its record."""

    digest: str = ""
    omits_content: bool = False
    alters_figures: bool = False


class ShownAspects:
    """Computes villages' aspects; one per process. Only ``county_renderer`` uses the county's templates."""

    def __init__(self, look: CountyAppearance, county_renderer: Renderer, stock: Renderer) -> None:
        self._appearance = look
        self._county_renderer = county_renderer
        self._stock = stock
        self._rules: dict[tuple[object, ...], PageRules] = {}

    def of(self, village_data: VillageData) -> ShownVillage:
        """Return the aspects of the village and of each of its data files."""
        lines: dict[tuple[str, str], list[Publication]] = {}
        for line in village_data.checked_village.package.publications:
            lines.setdefault((line.item, line.stem), []).append(line.digested or line)
        records = {
            record_name(resource): self._record(
                village_data, resource, lines.get((resource.item.name, resource.stem), ())
            )
            for resource in village_data.checked_village.package.resources
        }
        for (item, file_stem), period_lines in lines.items():
            if nil := nil_aspects(period_lines):
                records[f"{item}/{file_stem}.{NIL}"] = nil
        content = village_data.config.display_path(village_data.config.settings.content)
        folder = f"{content}/{village_data.village.folder}"
        return ShownVillage(folder, {VILLAGE: self._village(village_data), **records})

    def _village(self, village_data: VillageData) -> str:
        village, settings = village_data.village, village_data.config.settings
        values = {**setting_values(settings), **self._appearance.values}
        shown = (
            resource
            for resource in village_data.checked_village.package.resources
            if not resource.is_withheld
        )
        return aspects_text(
            setup=setup_digest(settings, self._appearance.setup),
            village=village_aspect(village),
            settings=settings_digest(settings),
            values=values_aspect(values),
            look=self._appearance.frame,
            templates=aspect_digest(self._appearance.templates) if self._appearance.templates else "",
            reader=READER_EDITION,
            built_in=self._appearance.built_in,
            named=named_aspect(_named_books(village_data)),
            own_items="/".join(self._own_items(village_data)),
            schemas=village_data.config.catalogue.digest,
            optional=optional_aspect(self._rules_of(village_data, resource) for resource in shown),
        )

    def _own_items(self, village_data: VillageData) -> Iterator[str]:
        """Yield the items whose schemas the county has added to the built-in ones, or changed."""
        for name, versions in village_data.config.catalogue.versions.items():
            if any(item.source in self._appearance.own_schemas for item in versions):
                yield name

    def _record(self, village_data: VillageData, resource: Resource, lines: Sequence[Publication]) -> str:
        obligation = village_data.obligations.get(resource.path)
        register = register_aspects(lines, is_required=village_data.config.settings.requires_register)
        if resource.is_withheld:
            package = village_data.checked_village.package
            newly = "yes" if is_newly_refused(resource, package, village_data.config.catalogue) else ""
            held = aspects_text(state=ShownState.HELD, carries=_carried_forward(resource), newly=newly)
            return ",".join(filter(None, (held, register)))
        summary = village_data.summaries.get(resource.path)
        if _is_uncounted_account(resource):
            # The table's own figures are still on its page, so they are not a correction.
            summary = summarise(resource)
        effect = self._template_effect(village_data, resource)
        digested = resource.digested or resource
        aspects = aspects_text(
            state=ShownState.CUT if effect.omits_content else _list_state(resource, obligation),
            money=money_aspect(resource, summary, village_data.closed.get(resource.path)),
            whole=_gross_amount(resource),
            carries=_carried_forward(resource),
            rules=self._rules_of(village_data, resource).digest,
            cells=_cells(village_data, digested, obligation),
            order=_order(digested),
            text=text_digest(digested),
            amendment="yes" if is_amendment(resource) else "",
            apart=_set_apart(village_data, resource),
            receipts=_lost_receipts(village_data, resource, lines),
            look=effect.digest,
            altered="yes" if effect.alters_figures else "",
            waits="yes" if resource.waiting else "",
            unsealed="yes" if resource.item.is_private and resource.private_list.commitment is None else "",
            **_mapping_aspects(digested),
        )
        return ",".join(filter(None, (aspects, register)))

    def _rules_of(self, village_data: VillageData, resource: Resource) -> PageRules:
        """Return the digests of what schema and statutes put on the page of a record."""
        item, kind = resource.item, resource.village.kind
        hidden = (
            () if item.is_private else tuple(map(hidden_columns, (resource.table, *resource.parts.values())))
        )
        key = (id(item), kind, resource.filed_period.end, resource.slug, hidden, tuple(resource.parts))
        if key not in self._rules:
            self._rules[key] = _page_rules(
                village_data, resource, {name for names in hidden for name in names}
            )
        return self._rules[key]

    def _template_effect(self, village_data: VillageData, resource: Resource) -> _TemplateEffect:
        """Return what the county's templates do to the page of a record."""
        template = self._county_renderer.template_for(resource.item)
        used = [
            entry
            for entry in self._appearance.templates
            if entry[0] == template or not entry[0].startswith("items/")
        ]
        if not used:
            return _TemplateEffect()
        url = village_data.resource_url(resource)
        view = period_view(village_data, resource, publish_resource(village_data, resource))
        # The texts of rules are searched for in the page, so they must not be formatted.
        if view.rules:
            view = replace(view, document=replace(view.document, rules=view.rules.unformatted()))
        variables = record_variables(village_data, resource, view)
        custom_page = self._county_renderer.content(resource.item, url, **variables)
        stock_page = self._stock.content(resource.item, url, **variables)
        custom_html = _without_spaces(custom_page)
        stock_html = _without_spaces(stock_page)
        if custom_html == stock_html:
            return _TemplateEffect()
        fragments = map(_without_spaces, _contents(view))
        expected = (fragment for fragment in fragments if fragment in stock_html)
        return _TemplateEffect(
            aspect_digest(used),
            omits_content=any(fragment not in custom_html for fragment in expected),
            alters_figures=alters_figures(village_data, resource, stock_page, custom_page),
        )


def _named_books(village_data: VillageData) -> dict[str, Mapping[str, str]]:
    """Return by stem the book that the name of each ledger's file states."""
    ledgers = (
        resource for resource in village_data.checked_village.package.resources if resource.item.is_ledger
    )
    return {ledger.stem: book for ledger in ledgers if (book := book_in_name(ledger.path))}


def _without_spaces(html: str) -> str:
    return "".join(html.split())


def _unconditional(options: Mapping[str, object]) -> Mapping[str, object]:
    """Return a check without its rules for categories that a village need not use."""
    rules = options.get("rules")
    if not isinstance(rules, list):
        return options
    return {"rules": [rule for rule in rules if "if_used" not in rule]}


def _contents(view: PeriodView) -> Iterator[str]:
    """Yield the HTML of a record's rows and texts."""
    tables = (view.table, *(block.table for block in view.blocks))
    yield from (str(table) for table in tables if table)
    articles = (text for block in view.blocks for *_head, texts in block.articles for text in texts)
    yield from (
        str(escape(text)) for text in (*view.texts, *articles, *(value for _name, value in view.facts))
    )


def _page_rules(village_data: VillageData, resource: Resource, hidden: set[str]) -> PageRules:
    """Return the rules of a page that omits the optional columns ``hidden``."""
    item = resource.item
    articles = legal_basis_of(item, resource.village.kind, village_data.config, resource.filed_period.end)
    basis = [article.digested_citation for article in articles]
    # A name that the slug spells anyway changes no page, so it is left out of the digest.
    name = item.schemes.get(resource.slug, "")
    scheme = "" if name and slug_of(name, {}) == resource.slug else name
    titles = (item.title, scheme, item.layout, item.category)
    # A ledger's page states its numbers of entries in place of the question.
    has_counts = resource.path in village_data.summaries or _is_uncounted_account(resource)
    question = "" if has_counts else item.question
    names = (item.name_display.during, item.name_display.after) if item.is_private else ()
    # The checks are digested as written in YAML, so that the logged digest survives changes to their classes.
    written = item.written_checks
    checks = [(name, _unconditional(written[name])) for name in _DISPLAY_CHECKS if name in written]

    def digest(parts: Collection[str], omitted: set[str]) -> str:
        return aspect_digest(titles, question, list(_columns(item, parts, omitted)), checks, names, basis)

    # The page of a list of persons has all columns, whichever its file fills.
    optional = set() if item.is_private else {field.name for field in item.all_fields if field.is_optional}
    definitions = tuple(_optional_definitions(resource, optional, hidden))
    return PageRules(digest(resource.parts, hidden), digest((), optional), definitions)


def _columns(item: DisclosureItem, present_parts: Collection[str], hidden: set[str]) -> Iterator[object]:
    parts = (schema for name, schema in item.parts.items() if name in present_parts or not schema.is_optional)
    for schema in (item.schema, *parts):
        yield "" if schema is item.schema else schema.title
        yield from _definitions(field for field in schema.fields if field.name not in hidden)


def _definitions(fields: Iterable[Field]) -> Iterator[object]:
    for field in fields:
        # An upgrade adds the blank ballots to every round; a record that states them has another digest.
        is_added = field.is_optional and field.role == "abstained"
        if field.role not in _ARTICLE_ROLES and not is_added:
            yield field.name, field.type, field.role, field.unit, str(field.step), field.privacy


def _optional_definitions(
    resource: Resource, optional: set[str], hidden: set[str]
) -> Iterator[tuple[str, str]]:
    """Yield digests of the name and of the definition of each optional part and column that a page shows."""
    item = resource.item
    schemas = {"": item.schema} | {
        name: schema for name, schema in item.parts.items() if name in resource.parts
    }
    for part, schema in schemas.items():
        if schema.is_optional:
            required = _definitions(field for field in schema.fields if field.name not in optional)
            yield aspect_digest(part), aspect_digest(schema.title, *required)
        for field in schema.fields:
            if field.name in optional and field.name not in hidden:
                yield aspect_digest(part, field.name), aspect_digest(*_definitions([field]))


def _list_state(resource: Resource, obligation: Obligation | None) -> str:
    # A list of persons is CLOSED outside its display, and MISSING if its rows are gone during it.
    if not resource.item.is_private:
        return ""
    if not is_on_display(obligation):
        return ShownState.CLOSED
    if resource.private_list.is_forgotten and resource.item.name_display.during != "totals":
        return ShownState.MISSING
    return ""


def money_aspect(
    resource: Resource, summary: LedgerSummary | None, closed_totals: Totals | None = None
) -> str:
    """Return the totals of income, expense and other amounts in 元, "0/1000.00/0"; "" without money.

    Balances are left out: they follow a correction elsewhere, which is reported there.
    """
    totals = dict.fromkeys(MONEY_ROLES, ZERO)
    if summary is not None:
        factor = money_factor(summary.unit) or ZERO
        totals["income"] = factor * total_of(summary.accounts, "money_in")
        totals["expense"] = factor * total_of(summary.accounts, "money_out")
    else:
        for table in (resource.table, *resource.parts.values()):
            columns = [field for field in _money_columns(table) if not field.is_derived]
            roles = ("amount",) if resource.item.is_private else MONEY_ROLES
            counted = [field for field in columns if field.role in roles]
            for field in counted or (() if resource.item.is_private else columns[-1:]):
                total = (
                    closed_totals.sums.get(field.name, ZERO)
                    if closed_totals is not None
                    else _sum(table, field.name)
                )
                factor = money_factor(field.unit) or ZERO
                totals[field.role if field.role in totals else "amount"] += factor * total
    if not any(totals.values()):
        return ""
    return "/".join(f"{total:.2f}" if total else "0" for total in totals.values())


def _is_uncounted_account(resource: Resource) -> bool:
    """Return whether a record would have a summary of its accounts, if it were counted."""
    return resource.is_uncounted and balance_check(resource.item) is not None


def _money_columns(table: Table) -> list[Field]:
    # Money that bypassed the books is already included in another column.
    return [
        field
        for field in table.schema.fields
        if field.is_numeric and money_factor(field.unit) and field.role != "off_books"
    ]


def _gross_amount(resource: Resource) -> str:
    """Return the sum of each row's largest amount in 元, of a table such as debts; "" of any other."""
    fields = _money_columns(resource.table)
    if resource.item.is_private or len(fields) < 2 or any(field.role in MONEY_ROLES for field in fields):
        return ""
    columns = []
    for field in fields:
        factor = money_factor(field.unit) or ZERO
        columns.append([factor * abs(amount) for amount in resource.table.amounts(field.name)])
    return f"{sum(map(max, *columns), ZERO):.2f}"


def _carried_forward(resource: Resource) -> str:
    """Return how many 元 a table adds to the balances of later ones, and a digest of that by account."""
    if resource.chain.carries is None:
        return ""
    unit = next(field.unit for field in resource.item.schema.fields if field.is_derived)
    total = (money_factor(unit) or ZERO) * sum(resource.chain.carries.values(), ZERO)
    accounts = sorted(f"{key} {amount:.4f}" for key, amount in resource.chain.carries.items() if amount)
    return f"{total:.2f}/{aspect_digest(*accounts)}"


def _set_apart(village_data: VillageData, resource: Resource) -> str:
    """Return the yuan that custom categories keep out of the sums, and a digest of their meanings."""
    words = words_set_apart(resource)
    table = resource.table
    if words:
        # Version 0.5 did not know an English category on the wrong side, so it logged no such row here.
        misplaced = {finding.place.line for finding in resource.findings if finding.code == "category-side"}
        misplaced &= english_category_lines(resource, village_data.checked_village.package.words)
        words = {row: meaning for row, meaning in words.items() if table.lines[row] not in misplaced}
    if not words:
        return ""
    sides = [field for field in _money_columns(table) if field.role in MONEY_ROLES]
    total = ZERO
    for field in sides:
        factor = money_factor(field.unit) or ZERO
        for row in words:
            total += abs(factor * (table.column(field.name)[row] or ZERO))
    meant = [(row, standard) for row, (_word, standard) in words.items()]
    return f"{total:.2f}/{aspect_digest(meant)}"


def _sum(table: Table, name: str) -> Decimal:
    return sum(filter(None, table.values.get(name, ())), ZERO)


def _cells(village_data: VillageData, resource: Resource, obligation: Obligation | None) -> str:
    """Return a digest of what rules add to the cells or take from them: masking, warnings, lateness."""
    if resource.item.is_private:
        # A commitment vouches for a list. Without one there is no salt, so names are not digested.
        public = [field.name for field in resource.item.schema.fields if not field.privacy]
        public_columns = (
            [resource.table.texts.get(name, ()) for name in public]
            if resource.private_list.commitment is None
            else []
        )
        return aspect_digest(*map("\n".join, public_columns))
    # Other cells are printed as their file has them, and the log has the digest of that.
    masked = (resource.table, *resource.parts.values()) if resource.is_masked else ()
    columns = [
        "\n".join(table.texts[field.name])
        for table in masked
        for field in table.schema.fields
        if field.name in table.texts and not field.is_numeric and field.role not in _ARTICLE_ROLES
    ]
    newly_known = english_category_lines(resource, village_data.checked_village.package.words)
    newly_known |= lines_read_by_chart(resource)
    warnings = []
    for finding in public_warnings(_with_waived(resource)):
        # A note on a mistake that a newer version has found changes none of the record's facts.
        if finding.code == NOTE:
            continue
        # Version 0.5 knew neither English categories nor the chart, so it logged no such warnings for them.
        if finding.code in ("required-when", "category-side") and finding.place.line in newly_known:
            continue
        limit = str(finding.facts.get("limit", ""))
        warnings.append((finding.code, finding.place.line, finding.place.column, limit))
    display = obligation.display if obligation is not None else None
    days_late = obligation.days_late if obligation is not None else 0
    is_short = display and display.is_short
    figures = election_figures(resource, village_data.config.law)
    return aspect_digest("\0".join(columns), warnings, days_late, bool(is_short), figures)


def _mapping_aspects(resource: Resource) -> dict[str, str]:
    """Return the digests of a table's mapping and, if the mapping makes a difference, of its cells."""
    if not resource.mappings:
        return {}
    aspects = {MAPPING: resource.mapping_digest}
    # The file is read again, because the resource has derived cells, which follow other records.
    mapped, plain = (
        saved_table(resource.committed or b"", resource.item.schema, resource.path, mappings)
        for mappings in (resource.mappings, ())
    )
    if currency := resource.item.schema.currency:
        aspects[CURRENCY] = currency
    if mapped and (plain is None or plain.columns != mapped.columns):
        aspects[MAPPED] = aspect_digest(*map("\n".join, mapped.columns.values()))
    return aspects


def _with_waived(resource: Resource) -> Resource:
    findings = list(resource.findings)
    for position, finding in reversed(resource.waived):
        findings.insert(position, finding)
    return replace(resource, findings=tuple(findings)) if resource.waived else resource


def _order(resource: Resource) -> str:
    """Return a digest of the order of the rows, which the comparison of two files leaves aside."""
    if resource.item.is_private or resource.is_masked:
        return ""
    tables = (resource.table, *resource.parts.values())
    firsts = (table.texts.get(table.schema.fields[0].name, ()) for table in tables if len(table) > 1)
    # Version 0.5 numbered such paragraphs. YAML has no digest of its text that would log the difference.
    numbering = ["unnumbered"] if resource.table.former.has_unnumbered_prose else []
    return aspect_digest(*map("\n".join, firsts), *numbering)


def text_digest(resource: Resource) -> str:
    """Return a digest of a freely written document's values, which a later release may read otherwise."""
    if not resource.item.is_document or resource.item.is_private or format_of(resource.path) == "yaml":
        return ""
    tables = (resource.table, *resource.parts.values())
    # Empty columns are left out, so that a new field in the schema does not change the digest. So are values
    # that only repeat what the published text has always said.
    columns = (
        cells
        for table in tables
        for name, cells in sorted(table.texts.items())
        if any(cells) and name not in table.former.newly_read
    )
    return aspect_digest(*map("\0".join, columns))


def _lost_receipts(village_data: VillageData, resource: Resource, lines: Sequence[Publication]) -> str:
    """Return how many receipts are named and not shown, and a digest of them; "" where all are shown."""
    if resource.item.is_private or not village_data.receipts:
        return ""
    unsound = (digest for digest, stored in village_data.receipts.items() if not stored.is_sound)
    lost = named_receipts(resource, lines, unsound)
    return f"{len(lost)}/{aspect_digest(lost)}" if lost else ""
