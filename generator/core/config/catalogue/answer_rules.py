"""Loads an item's ``answers``, and refuses what could not be computed or would be false.

``core.values.answer_rule`` explains what an answer is. An "operation" follows a column in a placeholder, as
in {金额:sum}. A "stock" is a figure at one moment, such as a balance, which cannot be added up over
periods.
"""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from generator.core.config.config_reader import Section
from generator.core.language import _, join_list
from generator.core.values.answer_rule import (
    COUNT,
    EACH_ROW,
    LEDGER_ANSWERS,
    SPAN,
    STATEMENT_ANSWERS,
    TIMES,
    TITLE,
    YEAR,
    AnswerRule,
    InForce,
    LinesRule,
    RowChoice,
    Sentence,
    pieces_of,
)
from generator.core.values.item import FALSE_TEXTS, TRUE_TEXTS, DisclosureItem, Field, TableSchema
from generator.core.values.list_commitment import COUNTED_UNITS

_NUMBERS = ("number", "integer")
# Each operation, with the types of column that it takes; None for any.
_OPERATIONS = {
    "sum": _NUMBERS,
    "largest": (*_NUMBERS, "date"),
    "smallest": (*_NUMBERS, "date"),
    "range": _NUMBERS,
    "latest": None,
    "persons": ("string",),
    "tally": ("string", "boolean"),
    "brief": ("string",),
    "list": (*_NUMBERS, "string", "date"),
    "change": _NUMBERS,
    "yearly": _NUMBERS,
    "opening": _NUMBERS,
    "closing": _NUMBERS,
}
_STOCK_ROLES = ("opening", "closing", "balance")
_CHOICE_KEYS = ("part", "where", "having", "this_year", "over", "rows", "top")
_LEDGER_PLACEHOLDERS = ("when", "category", "entity", "account")


def load_answers(disclosure: Section, item: DisclosureItem) -> tuple[AnswerRule, ...]:
    """Return the answers that ``item`` declares, in their order; raises SetupError naming file and key."""
    return tuple(_rule(name, section, item) for name, section in disclosure.section("answers").entries())


def load_in_force(disclosure: Section, item: DisclosureItem) -> InForce | None:
    """Return an item's rule for when a row is in force, if it has one; raises SetupError."""
    if "in_force" not in disclosure:
        return None
    if item.is_private:
        disclosure.fail(
            _("This key is not allowed for an item that lists people (private: true)"), "in_force"
        )
    section = disclosure.section("in_force")
    rows = _part(section, item)
    schema = _schema(item, rows)
    days = {key: section.text(key, "") for key in ("from", "to")}
    for key, name in days.items():
        if not name:
            continue
        column = _column(section, key, schema, name)
        if column.type != "date":
            section.fail(_('There is no date column "{key}"').format(key=name), key)
        _require_printable(section, key, item, column)
    ended = _words(section.section("ended"), item, schema)
    section.close()
    return InForce(rows.part, days["from"], days["to"], ended)


def _is_computed_by_program(name: str, item: DisclosureItem) -> bool:
    """Return whether the program can word the answer ``name`` without a sentence from the schema."""
    # The layout counts too, so that a mistake in a ledger's checks is reported there and not here.
    if name in LEDGER_ANSWERS and (item.is_ledger or item.layout == "ledger"):
        return True
    if name in STATEMENT_ANSWERS and item.layout == "statement":
        return True
    has_articles = any(part.name_of("number") and part.name_of("text") for part in item.parts.values())
    return name == "summary" and has_articles


def _rule(name: str, section: Section, item: DisclosureItem) -> AnswerRule:
    if "say" not in section and _is_computed_by_program(name, item):
        asked = section.texts("asked")
        for text in asked:
            for placeholder, operation in _placeholders(section, "asked", text):
                if placeholder not in _LEDGER_PLACEHOLDERS or operation:
                    problem = _("Only these are allowed: {allowed}")
                    section.fail(
                        problem.format(allowed=join_list(("{when}", "{category}", "{entity}"))), "asked"
                    )
        section.close()
        return AnswerRule(name, "", asked)
    first = _sentence(section, item, _choice(section, item))
    rows = first.rows
    each_column = section.text("each", "")
    if each_column:
        _require_printable(section, "each", item, _column(section, "each", _schema(item, rows), each_column))
    further = _further(section, item, rows.part if each_column else "", is_same_table=bool(each_column))
    default_time = "record" if item.period_kind is None else TIMES[0]
    rule = AnswerRule(
        name=name,
        question=_checked(section, "question", item, rows, section.text("question", "")),
        asked=tuple(_checked(section, "asked", item, rows, text) for text in section.texts("asked")),
        sentences=(first, *further),
        each=each_column,
        time=section.choice("time", TIMES, default_time),
        counts=section.text("counts", ""),
        heading=_checked(section, "heading", item, rows, section.text("heading", "")),
        figure=_figure(section, item, rows),
        lines=_lines(section.section("lines"), item, rows, each_column) if "lines" in section else None,
        closed=section.text("closed", ""),
        remark=section.text("remark", ""),
        ended=tuple(_further(section, item, rows.part, is_same_table=True, key="ended")),
    )
    if bool(rule.heading) != bool(rule.figure):
        section.fail(_("heading and figure must be used together"), "heading" if rule.heading else "figure")
    if _placeholders(section, "closed", rule.closed) or (rule.closed and not item.is_private):
        section.fail(
            _("This is allowed only for a list of people (private: true), and must not contain braces"),
            "closed",
        )
    section.close()
    return rule


def _sentence(section: Section, item: DisclosureItem, rows: RowChoice) -> Sentence:
    none = section.text("none", "")
    if any(name not in (SPAN, TITLE, YEAR) or form for name, form in _placeholders(section, "none", none)):
        section.fail(
            _("Only these are allowed: {allowed}").format(allowed=join_list(("{span}", "{title}", "{year}"))),
            "none",
        )
    return Sentence(rows, _checked(section, "say", item, rows, section.text("say")), none)


def _further(
    section: Section, item: DisclosureItem, part: str, *, is_same_table: bool, key: str = "also"
) -> list[Sentence]:
    sentences = []
    for entry in section.sections(key):
        rows = _choice(entry, item, part)
        if is_same_table and rows.part != part:
            entry.fail(
                _(
                    "An answer that is broken down by a column can use only the table "
                    "that contains that column"
                ),
                "part",
            )
        sentences.append(_sentence(entry, item, rows))
        entry.close()
    return sentences


def _lines(section: Section, item: DisclosureItem, inherited: RowChoice, each_column: str) -> LinesRule:
    has_own_rows = any(key in section for key in _CHOICE_KEYS)
    rows = _choice(section, item, inherited.part) if has_own_rows else inherited
    if each_column and rows.part != inherited.part:
        section.fail(
            _("An answer that is broken down by a column can use only the table that contains that column"),
            "part",
        )
    by = section.text("by")
    _require_printable(section, "by", item, _column(section, "by", _schema(item, rows), by))
    note = _checked(section, "note", item, rows, section.text("note", ""))
    notes = [Sentence(RowChoice(rows.part), note)] if note else []
    lines = LinesRule(
        title=section.text("title"),
        rows=rows,
        by=by,
        label=_checked(section, "label", item, rows, section.text("label", f"{{{by}}}")),
        figure=_figure(section, item, rows),
        notes=(*notes, *_further(section, item, rows.part, is_same_table=True)),
        is_outgoing=section.flag("out"),
        qualifiers=tuple(_further(section, item, rows.part, is_same_table=True, key="qualifiers")),
    )
    section.close()
    return lines


def _part(section: Section, item: DisclosureItem, part: str = "") -> RowChoice:
    rows = RowChoice(section.text("part", part))
    if rows.part and rows.part not in item.parts:
        section.fail(_("There is no column “{key}”").format(key=rows.part), "part")
    return rows


def _words(written: Section, item: DisclosureItem, schema: TableSchema) -> dict[str, tuple[str, ...]]:
    """Return for each column the words that choose a row."""
    where = {name: written.texts(name) for name in written.names()}
    for name, words in where.items():
        column = _column(written, name, schema, name)
        _require_printable(written, name, item, column)
        for word in words or ("",):
            if not _can_hold(column, word):
                written.fail(
                    _("The column “{column}” does not have “{word}”").format(column=name, word=word), name
                )
    return where


def _choice(section: Section, item: DisclosureItem, part: str = "") -> RowChoice:
    rows = _part(section, item, part)
    schema = _schema(item, rows)
    where = _words(section.section("where"), item, schema)
    having = section.text("having", "")
    this_year = section.text("this_year", "")
    if having and not _column(section, "having", schema, having).is_numeric:
        section.fail(_("There is no numeric column “{key}”").format(key=having), "having")
    if this_year and _column(section, "this_year", schema, this_year).type not in ("date", "string"):
        section.fail(_('There is no date column "{key}"').format(key=this_year), "this_year")
    is_over_year = section.choice("over", ("period", "year"), "period") == "year"
    is_periodic = item.period_kind not in (None, "year") or (item.cadence == "event" and not item.is_document)
    if is_over_year and (not is_periodic or item.is_private):
        section.fail(
            _(
                "Only monthly, quarterly, half-yearly and per-event tables can be totalled by year; "
                "lists of people cannot"
            ),
            "over",
        )
    number = section.choice("rows", ("any", "one", "several", EACH_ROW), "any").removeprefix("any")
    if number and "none" in section:
        section.fail(_("rows and none cannot be given together"), "rows")
    top = section.text("top", "")
    if top and _column(section, "top", schema, top).type == "string":
        section.fail(_("There is no numeric column “{key}”").format(key=top), "top")
    return RowChoice(
        part=rows.part,
        where=where,
        having=having,
        this_year=this_year,
        is_over_year=is_over_year,
        number=number,
        top=top,
    )


def _can_hold(column: Field, word: str) -> bool:
    try:
        if column.is_numeric:
            Decimal(word)
        elif column.type == "date":
            date.fromisoformat(word)
    except (ArithmeticError, ValueError):
        return False
    allowed = (*TRUE_TEXTS, *FALSE_TEXTS) if column.type == "boolean" else column.constraints.get("enum")
    return bool(word) and (not allowed or word in allowed)


def _figure(section: Section, item: DisclosureItem, rows: RowChoice) -> str:
    """Return the placeholder that ``figure`` names; it is written without braces."""
    written = section.text("figure", "")
    if not written:
        return ""
    text = _checked(section, "figure", item, rows, f"{{{written}}}")
    name, operation = _placeholders(section, "figure", text)[0]
    numeric = [field.name for field in _schema(item, rows).fields if field.is_numeric]
    if operation == "change" or name not in (COUNT, *numeric):
        section.fail(_("There is no numeric column “{key}”").format(key=written), "figure")
    return text


def _checked(section: Section, key: str, item: DisclosureItem, rows: RowChoice, text: str) -> str:
    """Return ``text`` if each of its placeholders can be computed from ``rows``."""
    schema = _schema(item, rows)
    for name, operation in _placeholders(section, key, text):
        if name in (COUNT, SPAN, TITLE, YEAR):
            allowed = ["change"] if name == COUNT else []
        else:
            column = _column(section, key, schema, name)
            _require_printable(section, key, item, column)
            if column.is_numeric and not column.unit and schema.name_of("measure") is None:
                section.fail(
                    _("The column “{key}” has no unit, so it cannot be used in a sentence").format(key=name),
                    key,
                )
            allowed = _operations_on(item, rows, column)
        if operation and not allowed:
            problem = _("“{key}” accepts no operation; remove “:{operation}”")
            section.fail(problem.format(key=name, operation=operation), key)
        if operation and operation not in allowed:
            problem = _("{operation} cannot be computed for “{key}”; allowed here: {allowed}")
            section.fail(problem.format(key=name, operation=operation, allowed=join_list(allowed)), key)
    return text


def _operations_on(item: DisclosureItem, rows: RowChoice, column: Field) -> list[str]:
    """Return the operations that give a correct result for ``column``."""
    refused = set()
    is_running = column.role == "balance" and "running_balance" in item.check_names
    # The balance of one event is not carried over to the next event, so such balances may be added up.
    is_stock = (column.role in _STOCK_ROLES and item.cadence != "event") or column.unit in COUNTED_UNITS
    # A sum would count a running balance once for each row, and a stock or a person once for each period.
    if is_running or (rows.is_over_year and is_stock):
        refused |= {"sum", "change"}
    if rows.is_over_year:
        refused.add("change")
    if not is_running or rows != RowChoice():
        refused |= {"opening", "closing"}
    if column.type != "date" and _schema(item, rows).name_of("date") is None:
        refused.add("latest")
    fitting = [name for name, types in _OPERATIONS.items() if types is None or column.type in types]
    return [name for name in fitting if name not in refused]


def _require_printable(section: Section, key: str, item: DisclosureItem, column: Field) -> None:
    """Refuse a column about persons, and any free text in a list of persons.

    An answer stays on the site after the list's display period has ended.
    """
    is_closed = "enum" in column.constraints and not column.words
    is_free = column.type == "string" and not is_closed and column.role != "group"
    if column.privacy not in ("", "public") or column.role == "person" or (item.is_private and is_free):
        section.fail(
            _("The column “{key}” may identify a person, and cannot be used in an answer").format(
                key=column.name
            ),
            key,
        )


def _placeholders(section: Section, key: str, text: str) -> list[tuple[str, str]]:
    try:
        return [(name, operation) for _words, name, operation in pieces_of(text) if name is not None]
    except ValueError:
        section.fail(_("Braces must come in pairs, with the name of a column inside"), key)


def _schema(item: DisclosureItem, rows: RowChoice) -> TableSchema:
    return item.parts[rows.part] if rows.part else item.schema


def _column(section: Section, key: str, schema: TableSchema, name: str) -> Field:
    try:
        return schema.field_named(name)
    except KeyError:
        section.fail(_("There is no column “{key}”").format(key=name), key)
