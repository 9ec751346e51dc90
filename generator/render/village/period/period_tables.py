"""Draws the table of a period's page, as rows or as a statement with a column for each entity.

``drawn`` maps the names of columns to cells that are already HTML, with their links and marks. A "folded" row
is one line on a phone until it is tapped, and a "fold" is the collapsed history of a corrected row. ``bill``
is given for a ledger that is shown as a monthly statement. ``ROLE`` is the role of the column of receipts.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import islice

from markupsafe import Markup, escape

from generator.check.arithmetic.totals import total_row
from generator.check.elections.ballots import Ballots
from generator.check.elections.majorities import Majority
from generator.core.language import _, translate_message, translate_term, with_term
from generator.core.language.translate import current_language
from generator.core.values.book_names import book_name
from generator.core.values.item import Field, TableSchema
from generator.core.values.receipt import ROLE
from generator.core.values.resource import Resource
from generator.core.values.spoken_references import comparable_key, key_column, row_references
from generator.core.values.table import Table
from generator.render.answers.documents import meeting_title, meetings_named
from generator.render.answers.elections.election_answers import round_title
from generator.render.answers.elections.public_elections import public_election
from generator.render.answers.elections.voters import (
    voters_heading,
)
from generator.render.answers.remainders import with_remainders
from generator.render.data.lookups.question_replies import row_anchor
from generator.render.data.village_data import VillageData
from generator.render.parts.html_tables import (
    TableLayout,
    format_column,
    lists_html,
    recipient_heading,
    row_fragments,
    rows_html,
    table_around,
    unfilled_columns,
)
from generator.render.parts.number_text import YUAN, has_bare_columns, ledger_figure, money_column
from generator.render.renderer import relative_link_function
from generator.render.templating.escaping import escape_html, escaped_cells
from generator.render.village.payment_lists import names_with_working
from generator.render.village.period.former_entries import inquiry_notes
from generator.render.village.period.receipt_list import (
    drawn_receipts,
    hidden_columns,
)
from generator.render.village.period.row_folds import entry_folds, row_folds
from generator.render.village.period.row_lists import row_lists
from generator.render.village.period.row_summaries import MARK, figure_cells, summary_cells
from generator.render.village.thing_links import linked_cells
from generator.render.village.year.bill_rows import BillRows

# Tables of up to this many rows are not folded.
MAX_UNFOLDED = 3
# The limit is higher with receipts, because opening one takes a further tap.
_MAX_UNFOLDED_WITH_RECEIPTS = 8
_LAYOUTS: dict[tuple[int, tuple[str, ...], str, bool], tuple[TableSchema, TableLayout]] = {}
# More columns of money do not fit on a phone.
_MOST_ENTITIES = 3


def layout_of(schema: TableSchema, hidden: tuple[str, ...] = (), *, folded: bool = False) -> TableLayout:
    # Keyed by identity, with the schema kept alive beside it: schemas live as long as the process.
    language = current_language()
    key = (id(schema), hidden, language.code if language is not None else "", folded)
    cached = _LAYOUTS.get(key)
    if cached is None or cached[0] is not schema:
        cached = _LAYOUTS[key] = (
            schema,
            TableLayout.of(schema, hidden, folded=folded, has_currency_signs=not has_bare_columns()),
        )
    return cached[1]


def table_html(
    village_data: VillageData, resource: Resource, keys: Sequence[str], bill: BillRows | None = None
) -> Markup:
    table = village_data.once(with_remainders, resource)
    total = total_row(resource.item)
    hidden = (*hidden_columns(table), *table.silent_columns)
    # A public reply is printed in the column of remarks, which may be otherwise empty.
    is_plain_list = resource.item.layout == "list" and resource.path not in village_data.replies
    if table.schema.row is not None or is_plain_list:
        hidden += _empty_columns(table)
    quantities, measure = _quantities(table)
    max_unfolded = (
        MAX_UNFOLDED if table.schema.name_of(ROLE) in (None, *hidden) else _MAX_UNFOLDED_WITH_RECEIPTS
    )
    hidden += measure
    is_folded = bool(table.schema.row or bill) or len(table) > max_unfolded
    if headings := recipient_heading(table):
        has_signs = not has_bare_columns()
        layout = TableLayout.of(
            table.schema, hidden, folded=is_folded, headings=headings, has_currency_signs=has_signs
        )
    else:
        layout = layout_of(table.schema, hidden, folded=is_folded)
    drawn, unfinished = _drawn_columns(village_data, resource, layout, keys, bill, quantities)
    if not bill and (lists := row_lists(resource, table)):
        return lists_html(row_fragments(table, layout, drawn, total=total, keys=keys), layout, lists)
    # Rows keep their order where readers count them from the top, or where some add up others.
    first = unfinished if unfinished and not total[0] and key_column(table, table.schema) else ()
    attributes = list(bill.attributes()) if bill else ()
    return rows_html(table, layout, total=total, drawn=drawn, keys=keys, attributes=attributes, first=first)


def ledgers_html(village_data: VillageData, files: Sequence[Resource], bill: BillRows) -> Markup:
    """Return the rows of a period's ledgers as one table, for the page of the first.

    A row's number is unique only in its file, so the rows of the others link to their own pages.
    """
    tables = [village_data.once(with_remainders, file) for file in files]
    unused = [{*hidden_columns(table), *table.silent_columns} for table in tables if len(table)]
    hidden = set.intersection(*unused) if unused else ()
    layout = layout_of(tables[0].schema, tuple(sorted(hidden)), folded=True)
    attributes = bill.attributes()
    rows: list[str] = []
    for resource, table in zip(files, tables, strict=True):
        keys = row_references(table)
        drawn, _unfinished = _drawn_columns(village_data, resource, layout, keys, bill, {})
        if resource is not files[0]:
            column = layout.fields[1]
            drawn[column.name] = _extended(table, column, drawn, _row_links(resource, keys))
            keys = ()
        rows += row_fragments(
            table, layout, drawn, keys=keys, attributes=list(islice(attributes, len(table)))
        )
    return table_around(rows, layout, sum(map(len, tables)))


def _row_links(resource: Resource, keys: Sequence[str]) -> Iterator[tuple[int, str]]:
    text = escape(_("Open in its own table"))
    for row, key in enumerate(keys):
        yield row, f' <a class="note" href="../{escape(resource.stem)}/#{row_anchor(key)}">{text}</a>'


def _drawn_columns(
    village_data: VillageData,
    resource: Resource,
    layout: TableLayout,
    keys: Sequence[str],
    bill: BillRows | None,
    quantities: Mapping[str, Sequence[str]],
) -> tuple[dict[str, Sequence[str]], Collection[int]]:
    """Return the HTML of the columns that have links, marks or folds, and the rows that are unfinished."""
    table = village_data.once(with_remainders, resource)
    title = layout.fields[0]
    linked = linked_cells(village_data, resource, table, folded=layout.is_folded and title.role == "lead")
    html_columns = {
        **quantities,
        **(_money_cells(table) if bill or table.schema.row is None else {}),
        **_total_labels(resource, table),
        **names_with_working(table),
        **linked,
        **_meeting_links(village_data, resource, table),
        **drawn_receipts(village_data, resource, table),
    }
    drawn = {
        **html_columns,
        **named_openings(table, html_columns, resource.filing.book_label if resource.position else ()),
    }
    drawn, unfinished = summary_cells(village_data, resource, table, title.name, drawn)
    # Replies go into a column without a role, because no script reads those.
    plain = [field for field in layout.fields[1:] if not field.role and field.type == "string"]
    plain.sort(key=lambda field: field.name not in layout.told)
    replies = list(_replies(village_data, resource, keys))
    if plain and replies:
        drawn[plain[-1].name] = _extended(table, plain[-1], drawn, replies)
    if bill and (marks := list(bill.marks(village_data, resource, dict(replies)))):
        drawn[title.name] = _extended(table, title, drawn, marks)
    folds = (entry_folds if bill else row_folds)(village_data, resource, table)
    drawn = with_folds(folds, table, layout, drawn)
    if notes := list(inquiry_notes(resource, resource.table)):
        column = _column_for_folds(layout)
        drawn[column.name] = _extended(table, column, drawn, notes)
    return drawn, unfinished


def _money_cells(table: Table) -> dict[str, list[str]]:
    """Return the columns of money as HTML, in a language that writes each amount with its unit."""
    if has_bare_columns():
        return {}
    columns = {}
    for field in table.schema.fields:
        is_money = field.role in ("income", "expense", "balance") or (field.is_numeric and field.unit == YUAN)
        # A private column may be masked, and then holds text.
        if is_money and not field.privacy:
            columns[field.name] = escaped_cells(money_column(table.column(field.name), field.unit))
    return columns


def _total_labels(resource: Resource, table: Table) -> dict[str, list[str]]:
    """Return the column that marks total rows as HTML, if the page's language has another word for them."""
    column, total = total_row(resource.item)
    if column not in table.values or translate_message(total) == total:
        return {}
    field = table.schema.field_named(column)
    cells = format_column(field, table.written_words(column))
    return {column: [escape_html(translate_message(total)) if cell == total else cell for cell in cells]}


def part_html(village_data: VillageData, resource: Resource, name: str) -> Markup:
    """Return the list ``name`` of a document as rows."""
    table = resource.parts[name]
    schema = table.schema
    is_sparse = (
        schema.row or schema.is_optional or resource.item.has_check(Ballots) or _lacks_counts(resource)
    )
    hidden = _empty_columns(table) if is_sparse else ()
    titles: dict[str, list[str]] = {}
    vote = public_election(village_data, resource)
    if vote and not vote.names_rounds and (column := schema.name_of("round")):
        if schema.short.in_head:
            titles[column] = [escape_html(round_title(vote, poll)) for poll in vote.rounds]
        else:
            hidden += (column,)
    money = _money_cells(table) if schema.row is None else {}
    is_folded = bool(schema.row) or len(table) > MAX_UNFOLDED
    if headings := voters_heading(resource, schema):
        layout = TableLayout.of(schema, hidden, folded=is_folded, headings=headings)
    else:
        layout = layout_of(schema, hidden, folded=is_folded)
    drawn, unfinished = summary_cells(village_data, resource, table, layout.fields[0].name, money | titles)
    drawn = with_folds(row_folds(village_data, resource, table, name), table, layout, drawn)
    return rows_html(table, layout, drawn=drawn, first=unfinished)


def _lacks_counts(resource: Resource) -> bool:
    """Return whether a meeting's vote leaves out a count, as a briefly written record does."""
    check = resource.item.check(Majority)
    if check is None or not check.votes:
        return False
    votes = resource.parts[check.votes]
    names = map(votes.schema.name_of, ("members", "present", "yes", "no", "abstained"))
    return any(None in votes.column(name) for name in names if name)


def _empty_columns(table: Table) -> tuple[str, ...]:
    """Return the columns that no row fills, unless that leaves none."""
    receipts = table.schema.name_of(ROLE)
    return () if table.is_blank else tuple(name for name in unfilled_columns(table) if name != receipts)


def _quantities(table: Table) -> tuple[dict[str, list[str]], tuple[str, ...]]:
    """Return the quantities as HTML with their rows' units, and the column of units if it adds nothing."""
    name, measure = (table.schema.name_of(role) or "" for role in ("quantity", "measure"))
    field = table.schema.field_named(name) if name and measure else None
    if field is None or field.unit or not field.is_numeric:
        return {}, ()
    cells = figure_cells(table, field)
    return {name: cells}, (measure,) if all(cells) else ()


def with_folds(
    folds: Mapping[int, tuple[str, Markup]],
    table: Table,
    layout: TableLayout,
    drawn: Mapping[str, Sequence[str]],
) -> dict[str, Sequence[str]]:
    """Return the ``drawn`` columns with a mark beside each corrected row's name, and a fold at its end."""
    columns = dict(drawn)
    last = _column_for_folds(layout)
    if folds:
        for column in (layout.fields[0], last):
            added = (
                (row, fold if column is last else MARK.format(escape(text)))
                for row, (text, fold) in folds.items()
            )
            columns[column.name] = _extended(table, column, columns, added)
    return columns


def _column_for_folds(layout: TableLayout) -> Field:
    others = [field for field in layout.fields[1:] if field.name not in layout.told] or layout.fields[-1:]
    return next((field for field in reversed(others) if not field.role), others[-1])


def _extended(
    table: Table, field: Field, drawn: Mapping[str, Sequence[str]], added: Iterable[tuple[int, str]]
) -> list[str]:
    """Return a column as HTML, with more HTML ``added`` to the cells of some rows."""
    cells = list(drawn.get(field.name) or format_column(field, table.written_words(field.name)))
    for row, html in added:
        cells[row] = f"{cells[row]}{html}"
    return cells


def _replies(village_data: VillageData, resource: Resource, keys: Sequence[str]) -> Iterator[tuple[int, str]]:
    """Yield each public reply as HTML, with the row that it is about."""
    if resource.path not in village_data.replies:
        return
    link = relative_link_function(village_data.resource_url(resource), village_data.prefix)
    rows = {comparable_key(key): row for row, key in enumerate(keys)}
    for reply in village_data.replies[resource.path]:
        if reply.row and (row := rows.get(comparable_key(reply.row))) is not None:
            url = link(f"{village_data.resource_url(reply.resource)}#{reply.anchor}")
            text = _("Public reply: {reply}").format(reply=reply.note)
            yield row, f' <a class="note reply" href="{escape(url)}">{escape(text)}</a>'


def _meeting_links(village_data: VillageData, resource: Resource, table: Table) -> Mapping[str, list[str]]:
    """Return the column that names each row's meeting as HTML, with links to the minutes."""
    column = table.schema.name_of("meeting") or ""
    if not any(cells := table.texts.get(column, ())):
        return {}
    link = relative_link_function(village_data.resource_url(resource), village_data.prefix)
    html = {
        cell: Markup(" ").join(
            Markup('<a href="{}">{}</a>').format(
                link(village_data.resource_url(record)), meeting_title(village_data, record)
            )
            for record in meetings_named(village_data, cell, resource.period.end)
        )
        for cell in set(cells)
    }
    return {column: [str(html[cell] or escape(cell)) for cell in cells]}


def named_openings(
    table: Table, drawn: Mapping[str, Sequence[str]], book: Sequence[str] = ()
) -> Mapping[str, Sequence[str]]:
    """Return the label column as HTML, with entity and account added to identical opening-balance rows.

    A ledger of several accounts begins with 上月结转 (brought forward) for each of them. ``drawn`` holds the
    columns that are already HTML. The names in ``book`` tell this file from others, and are always added.
    """
    label_column, category = map(table.schema.name_of, ("lead", "category"))
    if label_column is None or category is None:
        return {}
    names = table.written_words(label_column)
    kinds = table.column(category)
    # An opening row has its category, such as "brought forward", as its description too.
    openings = [row for row, (name, kind) in enumerate(zip(names, kinds, strict=True)) if name == kind]
    accounts = [table.column(name) for role in ("entity", "account") if (name := table.schema.name_of(role))]
    differing = []
    for column in accounts:
        has_several = len({column[row] for row in openings}) > 1
        if has_several or any(name in column for name in book):
            differing.append(column)
    if not differing:
        return {}
    cells = (
        list(drawn[label_column])
        if label_column in drawn
        else format_column(table.schema.field_named(label_column), names)
    )
    for row in openings:
        owner = " ".join(escape_html(book_name(column[row])) for column in differing if column[row])
        cells[row] = with_term(cells[row], owner) if owner else cells[row]
    return {label_column: cells}


def statement_html(resource: Resource, table: Table) -> Markup | None:
    """Return a statement with a column for each entity; None for a table that is laid out otherwise."""
    schema = table.schema
    roles = [schema.name_of(role) for role in ("entity", "kind", "lead", "amount")]
    if resource.item.layout != "statement" or None in roles or not len(table):
        return None
    sums: dict[tuple[str, str], dict[str, Decimal]] = {}
    for entity, kind, label, value in zip(*map(table.written_words, filter(None, roles)), strict=True):
        line = sums.setdefault((kind or "", label or ""), {})
        if entity in line or value is None:
            return None
        line[entity or ""] = value
    entities = list(dict.fromkeys(entity for line in sums.values() for entity in line))
    if len(entities) > _MOST_ENTITIES:
        return None
    _label, total = total_row(resource.item)
    unit = schema.field_named(roles[-1] or "").unit
    return Markup("").join(_statement_rows(sums, entities, total, unit))


def _statement_rows(
    sums: dict[tuple[str, str], dict[str, Decimal]], entities: list[str], total: str, unit: str
) -> list[Markup]:
    heads = Markup("").join(
        Markup('<th scope="col" class="num">{}</th>').format(book_name(name)) for name in entities
    )
    lines = [
        Markup('<table class="sheet"><thead><tr><th scope="col">{}</th>{}</tr></thead>').format(
            _("yuan") if has_bare_columns() else _("Category"), heads
        )
    ]
    for kind in dict.fromkeys(kind for kind, _label in sums):
        title = escape(translate_term(kind))
        lines.append(
            Markup('<tbody><tr><th colspan="{}" scope="rowgroup">{}</th></tr>').format(
                len(entities) + 1, title
            )
        )
        # The total row comes last.
        labels = sorted(
            (label for row_kind, label in sums if row_kind == kind), key=lambda label: label == total
        )
        for label in labels:
            cells = Markup("").join(_cell(entity, sums[kind, label].get(entity), unit) for entity in entities)
            opening = Markup('<tr class="sum">') if label == total else Markup("<tr>")
            text = translate_term(translate_message(label) if label == total else label)
            lines.append(opening + Markup('<th scope="row">{}</th>{}</tr>').format(text, cells))
        lines.append(Markup("</tbody>"))
    lines.append(Markup("</table>"))
    return lines


def _cell(entity: str, value: Decimal | None, unit: str) -> Markup:
    text = "" if value is None else ledger_figure(value, unit or YUAN)
    return Markup('<td class="num" data-label="{}">{}</td>').format(book_name(entity), text)
