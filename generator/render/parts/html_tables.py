"""Renders rows as HTML that shows as cards on a phone and as a table on a wide screen.

A "folded" row is collapsed to one line on a phone until it is tapped. The "lead" column names a row.
The schema's ``row`` names the columns in that line; without it they are guessed from their roles.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cache, lru_cache
from itertools import chain, repeat
from operator import is_
from typing import Any, NamedTuple

from markupsafe import Markup, escape

from generator.core.language import _, npgettext, translate_term, with_term
from generator.core.values.book_names import book_name, group_name
from generator.core.values.item import Field, TableSchema
from generator.core.values.list_people import HEAD
from generator.core.values.per_village import per_village
from generator.core.values.receipt import ROLE
from generator.core.values.table import Table
from generator.render.parts.number_text import YUAN, day, has_bare_columns, money_text
from generator.render.templating.escaping import escape_html, escaped_cells

# The CSS class for each part of a schema's ``row``.
_PART_CLASSES = {"outcome": "says", "amount": "much", "notes": "by", "facts": "fact", "state": "state"}
# The columns that a folded row shows beside its name: the date, and an amount or a status.
_SUMMARY_CLASSES = {"date": "line day", "income": "line in", "expense": "line out", "balance": "line left"}
_AMOUNT_ROLES = ("amount", "closing", "votes", "count")
_STATUS_ROLES = ("post", "outcome", "stage", "category")
# A row is folded only if that hides at least this many columns.
_MIN_HIDDEN_COLUMNS = 3
# A desktop screen has room for this many columns. The styles of a broad table depend on this number.
_DESK_COLUMNS = 12
_FACTOR_ROLES = ("entity", "quantity", "measure", "standard")
_LEADING_ROLES = ("lead", "person", "candidate", "stage", "round", "body", "series")


class TableLayout(NamedTuple):
    """The order of one schema's columns, and the HTML around their cells.

    ``head`` is the HTML of the header cells. ``opens`` has, for each column, the HTML that precedes its cell.
    ``told`` are the columns in the line of a row, if the schema names them; figures then carry their units.
    """

    fields: tuple[Field, ...]
    head: str
    opens: tuple[str, ...]
    told: tuple[str, ...] = ()

    @property
    def is_folded(self) -> bool:
        """Return whether rows are collapsed; the first cell is then the toggle, and cannot hold a link."""
        return "<summary>" in self.opens[0]

    @classmethod
    def of(
        cls,
        schema: TableSchema,
        hidden: Sequence[str] = (),
        *,
        folded: bool = False,
        headings: Mapping[str, str] | None = None,
        has_currency_signs: bool = False,
    ) -> TableLayout:
        """Return the layout for ``schema``: the column that names the row comes first.

        Where rows are ``folded`` and have enough columns, a phone shows a line of each: name, day and sum.
        ``headings`` gives the words to show in place of some fields' names.
        With ``has_currency_signs`` the cells of money show their unit, and the headings leave it out.
        """
        visible = [field for field in schema.fields if field.name not in hidden]
        parts = schema.row.parts if schema.row and folded else {}
        named = (field for field in visible if parts.get(field.name) == "title")
        guessed = (field for role in _LEADING_ROLES for field in visible if field.role == role)
        name_field = next(chain(named, guessed, visible))
        fields = (name_field, *(field for field in visible if field is not name_field))
        if parts:
            summary = _named_columns(fields[1:], parts)
            folds = len(fields) > 1 + len(summary)
        else:
            summary = _summary_columns(name_field, fields[1:]) if folded else {}
            # A short ledger or list of payments reads like a full one.
            is_short = any(field.default and field.name in hidden for field in schema.fields)
            is_ledger = all(map(schema.name_of, ("income", "expense", "balance")))
            is_list = bool(hidden) and all(map(schema.name_of, ("person", "amount")))
            hides_few = len(fields) - 1 - len(summary) < _MIN_HIDDEN_COLUMNS
            if hides_few and not (is_short or is_ledger or is_list):
                summary = {}
            folds = bool(summary)
        minor = _minor_columns(fields, summary) if folds else {}
        shown = {field.name: field for field in fields}
        for name, words in (headings or {}).items():
            shown[name] = replace(schema.field_named(name), name=words)
        titles = {}
        for name, field in shown.items():
            has_sign = has_currency_signs and field.unit == YUAN and not field.privacy
            has_unit = field.is_numeric and (parts or has_sign)
            titles[name] = escape(translate_term(field.name) if has_unit else heading(field))
        head = "".join(
            f'<th scope="col"{_classes(field, minor.get(field.name, ""))}>{titles[field.name]}</th>'
            for field in fields
        )
        classes = summary | minor
        labels = [
            f'</td><td{_classes(field, classes.get(field.name, ""))} data-label="{titles[field.name]}">'
            for field in fields[1:]
        ]
        summary_names = (name_field.name, *summary) if parts else ()
        if not folds:
            return cls(fields, head, ('<td class="lead">', *labels), summary_names)
        labels[0] = f"</summary></details>{labels[0]}"
        return cls(fields, head, ('<td class="lead"><details><summary>', *labels), summary_names)

    @classmethod
    def of_filled(cls, table: Table) -> TableLayout:
        """Return the layout for ``table`` without the empty optional columns and the column of receipts."""
        hidden = (*unfilled_columns(table), *table.silent_columns)
        return cls.of(table.schema, hidden, headings=recipient_heading(table))


def recipient_heading(table: Table) -> dict[str, str]:
    """Return the heading of a list's people, unless its file calls them heads of household."""
    return {HEAD: _("Recipient")} if table.names_recipients else {}


@per_village
def unfilled_columns(table: Table) -> tuple[str, ...]:
    """Return the optional columns of ``table`` that are empty, and the column of receipts."""
    unfilled = []
    for field in table.schema.fields:
        is_empty = not field.is_required and all(map(is_, table.column(field.name), repeat(None)))
        if is_empty or field.role == ROLE:
            unfilled.append(field.name)
    return tuple(unfilled)


def heading(field: Field) -> str:
    """Return the heading of a column, with its unit unless the name already states the unit."""
    name = translate_term(field.name)
    unit = translate_term(field.unit)
    if unit and not _states_unit(name, unit):
        return with_term(name, unit)
    return name


def _states_unit(name: str, unit: str) -> bool:
    """Return whether a column's name is its unit, or ends with the unit in brackets."""
    return name.casefold() == unit.casefold() or name.endswith((f"({unit})", f"（{unit}）"))


def _named_columns(fields: Sequence[Field], parts: Mapping[str, str]) -> dict[str, str]:
    """Return the columns that a schema puts in the line of a row, each with its further classes."""
    shown = {field.name: parts[field.name] for field in fields if parts.get(field.name) in _PART_CLASSES}
    # An amount ends the last line. If it is alone or the row has a state, it moves to the outcome or title.
    present = set(shown.values())
    place = ""
    if len(present) == 1 or "state" in present:
        place = " up" if "outcome" in present else " top"
    classes = _PART_CLASSES | {"amount": f"much{place}"}
    return {name: f"line {classes[part]}" for name, part in shown.items()}


def _summary_columns(lead: Field, fields: Sequence[Field]) -> dict[str, str]:
    """Return the columns that appear in the line of a folded row, each with its further classes."""
    by_role = {field.role: field.name for field in reversed(fields) if field.role}
    if "closing" in by_role:
        # The closing balance is more useful than income and expense, which are often zero.
        by_role = {role: name for role, name in by_role.items() if role not in ("income", "expense")}
    summary = {by_role[role]: classes for role, classes in _SUMMARY_CLASSES.items() if role in by_role}
    if "income" in by_role:
        return summary
    money_columns = [field.name for field in fields if field.is_numeric and field.unit == "元"]
    named = (by_role[role] for role in (*_AMOUNT_ROLES, *_STATUS_ROLES) if role in by_role)
    # Without an amount or a status, the last money column shows the progress, such as 已完成 ("completed").
    main_column = next(named, money_columns[-1] if money_columns else None)
    if main_column is not None:
        # A figure carries its heading, as a balance does; a list of names says above it what they got.
        is_figure = any(field.is_numeric for field in fields if field.name == main_column)
        is_plain = lead.role in ("person", "candidate") and main_column != by_role.get("closing")
        summary[main_column] = _SUMMARY_CLASSES["balance"] if is_figure and not is_plain else "line"
    if "date" not in by_role:
        kinds = ("group",) if "balance" in by_role else ("group", "category", "entity")
        kind = next((by_role[role] for role in kinds if by_role.get(role, main_column) != main_column), None)
        summary |= {kind: _SUMMARY_CLASSES["date"]} if kind is not None else {}
    return summary


def _minor_columns(fields: Sequence[Field], summary: Mapping[str, str]) -> dict[str, str]:
    """Return the columns that even a desktop screen hides until a row is opened, each with its class.

    Remarks go first, then the factors of an amount, then the earliest dates, then the last columns.
    """
    others = [field for field in fields[1:] if field.name not in summary]
    remarks = []
    for field in others:
        is_constrained = field.is_required or field.role or "enum" in field.constraints
        if field.type == "string" and not is_constrained:
            remarks.append(field)
    factors = (field for field in others if field.role in _FACTOR_ROLES)
    dates = (field for field in others if field.type == "date")
    names = list(dict.fromkeys(field.name for field in (*remarks, *factors, *dates, *reversed(others))))
    return dict.fromkeys(names[: max(0, len(fields) - _DESK_COLUMNS)], "minor")


def _classes(field: Field, extra_classes: str = "") -> str:
    """Return the class attribute of a column's cells, with ``extra_classes``."""
    classes = " ".join(name for name in (_css_class(field), extra_classes) if name)
    return f' class="{classes}"' if classes else ""


def _css_class(field: Field) -> str:
    if field.is_numeric:
        # Quantity and rate are secondary; the amount keeps a line of its own.
        return "num rate" if field.role in ("quantity", "standard") else "num"
    if field.role == ROLE:
        return "papers"
    # Dates, codes and words from a list must not wrap.
    is_short = field.type == "date" or field.role in ("voucher", "number") or "enum" in field.constraints
    return "short" if is_short else ""


def rows_html(
    table: Table,
    form: TableLayout,
    caption: str = "",
    *,
    total: tuple[str, str] = ("", ""),
    drawn: Mapping[str, Sequence[str]] | None = None,
    keys: Sequence[str] = (),
    attributes: Sequence[str] = (),
    first: Collection[int] = (),
) -> Markup:
    """Return the whole table as HTML, laid out by ``form``; an empty table says so.

    ``total`` is the column and the word that mark a total row. ``drawn`` maps column names to cells that are
    already HTML. ``keys`` give the rows their anchors, and ``attributes`` more to their tags. The rows
    ``first`` are moved to the top.
    """
    rows = row_fragments(table, form, drawn or {}, total=total, keys=keys, attributes=attributes)
    if first:
        rows = list(_reordered(rows, len(table), first))
    return table_around(rows, form, len(table), caption)


def lists_html(
    fragments: Sequence[str], form: TableLayout, lists: Sequence[tuple[str, Sequence[int]]]
) -> Markup:
    """Return the ``row_fragments`` of a table as several ``lists``, each a heading and its rows' indexes.

    Every row keeps its number in the file, by which search finds it.
    """
    width = len(fragments) // sum(len(rows) for _title, rows in lists)
    sections = []
    for title, rows in lists:
        row_markup = [_numbered("".join(fragments[row * width : (row + 1) * width]), row) for row in rows]
        table = table_around(row_markup, form, len(row_markup))
        sections.append(Markup('<section class="card listing"><h2>{}</h2>{}</section>').format(title, table))
    return Markup('<div class="row-lists">{}</div>').format(Markup("").join(sections))


def _numbered(row_html: str, row: int) -> str:
    return row_html.replace(">", f' data-r="{row + 1}">', 1)


def row_fragments(
    table: Table,
    form: TableLayout,
    drawn: Mapping[str, Sequence[str]],
    *,
    total: tuple[str, str] = ("", ""),
    keys: Sequence[str] = (),
    attributes: Sequence[str] = (),
) -> list[str]:
    """Return the HTML of a table's rows in pieces. The arguments are those of ``rows_html``."""
    columns = [
        drawn[field.name] if field.name in drawn else table_cells(table, field) for field in form.fields
    ]
    fragments: list[str | Sequence[str]] = list(_row_start_tags(table, total, keys, attributes))
    for opening, column in zip(form.opens, columns, strict=True):
        # A row of a monthly statement has several empty cells, which need no label.
        if attributes and opening.startswith("</td>") and not all(column):
            fragments.append([opening if cell else "</td><td>" for cell in column])
        else:
            fragments.append(opening)
        fragments.append(column)
    return _interleave((*fragments, "</td></tr>\n"), len(table))


def table_around(rows: Sequence[str], form: TableLayout, count: int, caption: str = "") -> Markup:
    """Return a table with the ``row_fragments`` of ``count`` rows."""
    caption = caption or npgettext("in a table", "{count} entry", "{count} entries", count).format(
        count=count
    )
    if not count:
        nothing = escape(_("No entries"))
        rows = [f'<tr><td class="lead" colspan="{len(form.fields)}">{nothing}</td></tr>\n']
    head = f"<caption>{escape_html(caption)}</caption><thead><tr>{form.head}</tr></thead>"
    look = "rows broad" if len(form.fields) > _DESK_COLUMNS else "rows"
    look += " told" if form.told else ""
    look += " folds" if form.is_folded and count else ""
    # The privacy scan reads every row in full if the line with the headings has anything suspicious.
    html = "".join((f'\n<table class="{look}">{head}<tbody>\n', *rows, "</tbody></table>"))
    return Markup(html)  # noqa: S704 (every cell is escaped when its column is formatted)


def _reordered(fragments: Sequence[str], count: int, first: Collection[int]) -> Iterator[str]:
    """Yield the rows, ``first`` at the top; one that moved keeps its number, by which search finds it."""
    width = len(fragments) // count
    for position, row in enumerate(sorted(range(count), key=lambda row: row not in first)):
        html = "".join(fragments[row * width : (row + 1) * width])
        yield html if row == position else _numbered(html, row)


def _row_start_tags(
    table: Table, total: tuple[str, str], keys: Sequence[str], attributes: Sequence[str]
) -> Iterator[str | Sequence[str]]:
    """Yield the fragments of the rows' opening tags; a total row gets the class "sum"."""
    label, word = total
    tag, end = ('<tr id="n', '">') if keys else ("<tr", ">")
    yield tag
    if keys:
        yield keys
    if attributes:
        yield from ('"' if keys else "", attributes, ">")
    elif label:
        other = '" class="sum">' if keys else ' class="sum">'
        yield [other if value == word else end for value in table.column(label)]
    else:
        yield end


def _interleave(fragments: Sequence[str | Sequence[str]], count: int) -> list[str]:
    """Return the fragments of ``count`` rows in order; each is one text for all rows, or one per row.

    The list is filled column by column, so that the caller joins the whole table once.
    """
    width = len(fragments)
    interleaved = [""] * (width * count)
    for position, fragment in enumerate(fragments):
        interleaved[position::width] = [fragment] * count if isinstance(fragment, str) else fragment
    return interleaved


def places_of(field: Field, values: Sequence[Any] = ()) -> int | None:
    """Return how many decimals a number column shows, or None for as many as were written."""
    if field.type == "integer":
        return 0
    if field.step is None:
        return None
    places = _places_in(str(field.step))
    if field.may_be_finer:
        for value in values:
            if value and value % field.step:
                places = max(places, _places_in(str(value.normalize())))
    return places


@lru_cache(maxsize=256)
def _places_in(step: str) -> int:
    return max(0, -int(Decimal(step).as_tuple().exponent))


def table_cells(table: Table, field: Field) -> Sequence[str]:
    """Return ``format_column`` for a column of ``table``."""
    if field.is_numeric and not field.privacy:
        return _number_cells(table, field)
    return format_column(field, table.written_words(field.name), table.texts.get(field.name, ()))


# Numbers look the same in every language, on a page and in search.
@per_village
def _number_cells(table: Table, field: Field) -> Sequence[str]:
    return format_column(field, table.column(field.name), table.texts.get(field.name, ()))


def format_column(field: Field, values: Sequence[Any], texts: Sequence[str] = ()) -> list[str]:
    """Return the cells of a column as text for people, already escaped.

    ``texts`` are the cells as written, where they are known: most numbers are printed as they are written.
    """
    is_masked = field.privacy and any(isinstance(value, str) for value in values)
    if field.is_numeric and not is_masked:
        # Years, articles and ordinals are integers that no one writes with thousands marks.
        if field.type == "integer" and not field.unit:
            return ["" if value is None else str(value) for value in values]
        decimals = places_of(field)
        if texts and (from_texts := _format_from_texts(values, texts, decimals)) is not None:
            return from_texts
        decimals = places_of(field, values)
        format_spec = ",f" if decimals is None else f",.{decimals}f"
        return ["" if value is None else format(value, format_spec) for value in values]
    if field.type == "string" and not _has_choices(field):
        return escaped_cells(["" if value is None else value for value in values])
    # Choices and dates repeat, so each distinct value is formatted once.
    formatted = {value: _escaped_cell(field, value) for value in set(values)}
    return [formatted[value] for value in values]


def _escaped_cell(field: Field, value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return _yes_or_no(value)
    if isinstance(value, date):
        return day(value)
    return escape_html(_choice(field, value) if _has_choices(field) else value)


def _has_choices(field: Field) -> bool:
    """Return whether a column's cells are translated. A village's groups count as its own list of choices."""
    return "enum" in field.constraints or field.role == "group"


def _choice(field: Field, word: str) -> str:
    """Return a word from a column's list of choices in the current language."""
    if field.role == "group":
        return group_name(word)
    return book_name(word) if field.role in ("entity", "account") else translate_term(word)


def _yes_or_no(value: bool) -> str:
    return _("Yes") if value else _("No")


def _format_from_texts(values: Sequence[Any], texts: Sequence[str], decimals: int | None) -> list[str] | None:
    """Return formatted numbers derived from their source texts; None if a text is not plain enough."""
    distinct = list(set(texts))  # rates, quantities and empty cells repeat
    if not are_plain_numbers(distinct, decimals):
        return None
    if sum(map(is_, values, repeat(None))) != texts.count(""):
        return None
    if decimals is None:
        return list(texts)
    # The number of characters after the thousands mark: three digits, and any point and decimals.
    end = 4 + decimals if decimals else 3
    grouped = {text: f"{text[:-end]},{text[-end:]}" for text in distinct if len(text) > end}
    return list(map(grouped.get, texts, texts) if grouped else texts)


def are_plain_numbers(texts: Sequence[str], decimals: int | None) -> bool:
    """Return whether all ``texts`` are numbers below a million with so many ``decimals``, or empty."""
    return _plain_numbers_pattern(decimals).fullmatch("\n".join(texts)) is not None


@cache
def _plain_numbers_pattern(decimals: int | None) -> re.Pattern[str]:
    """Return the pattern of lines that are each empty or a plain number."""
    if decimals is None:
        number = r"(?:[1-9][0-9]{0,2}|0)(?:\.[0-9]+)?"
    else:
        number = "(?:[1-9][0-9]{0,5}|0)" + (rf"\.[0-9]{{{decimals}}}" if decimals else "")
    # Written out like this it is searched three times as fast as with an optional number.
    return re.compile(rf"(?:{number}|)(?:\n{number}|\n)*")


def format_cell(field: Field, value: Any) -> str:
    """Return one cell as plain text for people, not escaped."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return _yes_or_no(value)
    if isinstance(value, date):
        return day(value)
    if field.is_numeric and (field.type != "integer" or field.unit):
        decimals = places_of(field, [value])
        return f"{value:,f}" if decimals is None else f"{value:,.{decimals}f}"
    return _choice(field, str(value)) if _has_choices(field) else str(value)


def paragraphs(text: str) -> tuple[str, ...]:
    """Return the paragraphs of a text, blank lines left out."""
    return tuple(line.strip() for line in text.splitlines() if line.strip())


def labelled_cell(field: Field, value: Any) -> tuple[str, str]:
    """Return a cell's heading and text. Only one of them has the unit."""
    if field.is_numeric and field.unit == YUAN and not has_bare_columns():
        return translate_term(field.name), money_text(value)
    return heading(field), format_cell(field, value)
