"""Turns columns of text into a typed table, with a finding for every invalid cell."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from copy import copy
from decimal import Decimal
from functools import cached_property
from typing import TYPE_CHECKING, Any

from generator.core.language import N_, _, join_list, translate_message
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.erased_marks import has_erased_mark, split_at_erased_marks
from generator.core.values.finding import Finding, Place
from generator.core.values.item import Field, TableSchema
from generator.core.values.mapped_item import mapped_schema
from generator.core.values.table import Table
from generator.read.formats.cells.amounts import long_decimal, number_form
from generator.read.formats.cells.damaged_text import (
    CELL_LIMIT,
    FORMULA,
    UNSEEN,
    damage_of,
    has_lost_characters,
)
from generator.read.formats.cells.date_orders import choice_of_dates
from generator.read.formats.cells.quoting import is_long_number, quoted
from generator.read.tables.column_parsers import ColumnParser
from generator.read.tables.frictionless_adapter import FrictionlessValidator
from generator.read.tables.row_doubts import as_note
from generator.read.tables.standard_words import standard_posts

if TYPE_CHECKING:
    from generator.read.formats.cells.header_names import Vocabulary

HIDDEN = N_("(content not shown)")
_CONSTRAINT_CODES = {
    "required": "cell-required",
    "enum": "cell-enum",
    "minimum": "cell-minimum",
    "maximum": "cell-maximum",
    "minLength": "cell-length",
    "maxLength": "cell-length",
    "pattern": "cell-pattern",
    "type": "cell-type",
}
_EXAMPLES = {"number": "1234.50", "integer": "12", "date": "2026-03-05", "boolean": N_("Yes")}
# Matches a well-formed amount, which may still have too many decimal places.
_PLAIN = re.compile(r"-?(?:0|[1-9][0-9]{0,14})(?:\.[0-9]{1,8})?")
_CHARACTER_NAMES = {"\t": N_("tab character"), "\r": N_("carriage return character")}


class TableReader:
    """Reads tables of one schema; made once per process and schema.

    With ``hides_values``, findings never quote a cell, because the table lists persons. ``right_headers``
    caches valid headers, which a village repeats hundreds of times. ``spellings`` caches the canonical
    spelling of cells, by column. ``mappings`` are those that the village saved for this item.
    """

    def __init__(
        self,
        schema: TableSchema,
        *,
        hides_values: bool = False,
        mappings: Sequence[ColumnMapping] = (),
        reads_titled_books: bool = True,
        reads_owner_in_any_title: bool = False,
        obeys_labels: bool = True,
        allows_partial_matches: bool = False,
        has_earlier_units: bool = False,
    ) -> None:
        if mappings:
            schema = mapped_schema(schema, mappings)
        self.mappings = mappings
        self.schema = schema
        self.hides_values = hides_values
        # False only for a ledger that an earlier version published; see ``stated_books.py``.
        self.reads_titled_books = reads_titled_books
        # True only for a ledger that an earlier version published.
        self.reads_owner_in_any_title = reads_owner_in_any_title
        # False only for a table that an earlier version published.
        self.obeys_labels = obeys_labels
        # True only for a published table. Earlier versions accepted a cell that matched a pattern in part.
        self.allows_partial_matches = allows_partial_matches
        # True only for a table that an earlier version published; see ``earlier_units.py``.
        self.has_earlier_units = has_earlier_units
        self.right_headers: set[tuple[str, ...]] = set()
        self.spellings: dict[str, dict[str, str]] = {}
        self._post = schema.name_of("post") or ""
        self._validator = FrictionlessValidator(schema)
        self._parsers = [(field, ColumnParser(field)) for field in schema.fields]
        fields = [schema.field_named(name) for name in schema.primary_key]
        # If a key column is required, that constraint already reports a missing key.
        self._optional_key_fields = [] if any(field.is_required for field in fields) else fields
        unique = ((field.name,) for field in schema.fields if field.constraints.get("unique") is True)
        self._unique_keys = dict.fromkeys((schema.primary_key, *unique) if schema.primary_key else unique)

    def __eq__(self, other: object) -> bool:
        """Return whether both read a file alike, even if their schemas were loaded separately."""
        return isinstance(other, TableReader) and self._arguments() == other._arguments()

    def __hash__(self) -> int:
        return hash(self.schema.primary_key)

    def _arguments(self) -> tuple[object, ...]:
        """Return every argument of the constructor."""
        return (
            self.schema,
            self.hides_values,
            tuple(self.mappings),
            self.reads_titled_books,
            self.reads_owner_in_any_title,
            self.obeys_labels,
            self.allows_partial_matches,
            self.has_earlier_units,
        )

    @cached_property
    def vocabulary(self) -> Vocabulary:
        """Return the accepted spellings of the headings; built lazily, as canonical files need none."""
        from generator.read.formats.cells.header_names import Vocabulary

        return Vocabulary(self.schema)

    def with_partial_matches(self) -> TableReader:
        """Return a reader like this one, for which a cell that matches a pattern in part is only a note."""
        return TableReader(
            self.schema,
            hides_values=self.hides_values,
            mappings=self.mappings,
            reads_titled_books=self.reads_titled_books,
            reads_owner_in_any_title=self.reads_owner_in_any_title,
            obeys_labels=self.obeys_labels,
            allows_partial_matches=True,
            has_earlier_units=self.has_earlier_units,
        )

    def with_earlier_units(self) -> TableReader:
        """Return a reader like this one, which applies only the units that earlier versions understood."""
        reader = copy(self)
        reader.has_earlier_units = True
        return reader

    def read_plain(
        self, texts: Mapping[str, Sequence[str]], lines: Sequence[int], file: str
    ) -> tuple[Table, list[Finding]] | None:
        """A fast path for ``read``: return its result if every cell is obviously valid, and else None."""
        values: dict[str, Sequence[Any]] = {}
        for field, parser in self._parsers:
            typed = parser.column(texts[field.name]) if field.name in texts else (None,) * len(lines)
            if typed is None:
                return None
            values[field.name] = typed
        table = self._table(values, texts, lines)
        return table, [*self._missing_keys(table, file, ()), *self._repeated_keys(table, file)]

    def read(
        self, columns: Sequence[Sequence[str] | None], lines: Sequence[int], file: str
    ) -> tuple[Table, list[Finding]]:
        """Return the table of ``columns`` (one per field, in order) and what is wrong in it.

        None stands for an optional column that the file does not have.
        """
        findings: list[Finding] = []
        values: dict[str, Sequence[Any]] = {}
        texts: dict[str, Sequence[str]] = {}
        for (field, parser), cells in zip(self._parsers, columns, strict=True):
            if cells is None:
                values[field.name] = (None,) * len(lines)
                continue
            typed = parser.column(cells)
            if typed is None:
                plain = parser.plain(cells)
                typed = list(self._read_cells(field, cells, plain, lines, file, findings))
            values[field.name] = typed
            texts[field.name] = cells
        table = self._table(values, texts, lines)
        findings.extend(self._missing_keys(table, file, findings))
        findings.extend(self._repeated_keys(table, file))
        return table, findings

    def _table(
        self, values: Mapping[str, Sequence[Any]], texts: Mapping[str, Sequence[str]], lines: Sequence[int]
    ) -> Table:
        posts = standard_posts(texts[self._post]) if self._post in texts else {}
        return Table(self.schema, values, texts, lines, standard_posts=posts)

    def shown(self, text: str) -> str:
        """Return ``text`` as a finding may quote it, or a placeholder if it may be personal data.

        The placeholder is used for every cell of a list of persons, and for a long number in any table.
        """
        return translate_message(HIDDEN) if self.hides_values or is_long_number(text) else quoted(text)

    def _read_cells(
        self,
        field: Field,
        cells: Sequence[str],
        plain: Mapping[str, Any],
        lines: Sequence[int],
        file: str,
        findings: list[Finding],
    ) -> Iterator[Any]:
        verdicts: dict[str, tuple[Any, tuple[str, ...]]] = {}
        for text, line in zip(cells, lines, strict=True):
            if text in plain:
                yield plain[text]
                continue
            place = Place(file, line, field.name)
            value = None
            problems = list(_forbidden_text(text, place))
            if not problems:
                if text not in verdicts:
                    verdicts[text] = self._read_cell(field, text)
                value, violated = verdicts[text]
                problems = [self._finding(name, field, text, place) for name in violated]
            if not problems:
                problems = list(self._number_findings(field, text, value, place))
            findings.extend(problems or self._damage(field, text, place))
            is_accepted = value is not None and not problems and not has_erased_mark(text)
            if self.allows_partial_matches and is_accepted and _breaks_pattern(field, text):
                findings.append(as_note(self._finding("pattern", field, text, place)))
            yield None if problems else value

    def _read_cell(self, field: Field, text: str) -> tuple[Any, tuple[str, ...]]:
        """Return a cell's value and the constraints that it violates.

        Length and pattern violations are waived if the placeholder for erased personal data may have caused
        them.
        """
        value, violated = self._validator.read_cell(field.name, text)
        if field.has_foreign_numbers and value is not None:
            # Villagers would take 1,234 for a thousand, so pages show the number and not its notation.
            plain = _plain_number(text, field, value)
            return plain, violated if plain else ("type",)
        if field.notation and field.type == "string" and value is not None:
            value = text
        is_unchecked = value is not None and "pattern" not in violated
        if is_unchecked and not self.allows_partial_matches and _breaks_pattern(field, text):
            violated += ("pattern",)
        if not violated or not has_erased_mark(text) or field.type != "string":
            return value, violated
        # Check the maximum length as if the erased text had two characters, the shortest that can be erased.
        _value, shortened = self._validator.read_cell(field.name, "xx".join(split_at_erased_marks(text)))
        waived = {"minLength", *({"maxLength"} - set(shortened))}
        # A primary key must still match its pattern, because pages and other records refer to the row by it.
        waived |= set() if field.name in self.schema.primary_key else {"pattern"}
        return text, tuple(name for name in violated if name not in waived)

    def _damage(self, field: Field, text: str, place: Place) -> Iterator[Finding]:
        """Yield a warning if a valid text looks mangled by a spreadsheet or another office program."""
        code = damage_of(text, field) if field.type == "string" else None
        if code == "cell-characters-lost" and not has_lost_characters(text):
            # Version 0.8 did not find this damage, so the publication log has no digest of the warning.
            yield Finding.of(code, place, is_newer=True)
        elif code:
            yield Finding.of(code, place)

    def _number_findings(self, field: Field, text: str, value: Any, place: Place) -> Iterator[Finding]:
        if value is None or not field.is_numeric:
            return
        message_args = {"value": self._quotable(field, text), "example": _example(field)}
        if field.finest is not None and _PLAIN.fullmatch(text) and Decimal(text) % field.finest:
            yield Finding.of("cell-step", place, step=field.step, **message_args)
        elif number_form(field).fullmatch(text) is None and not long_decimal(text, field):
            yield Finding.of("cell-number-form", place, **message_args)

    def _finding(self, constraint: str, field: Field, text: str, place: Place) -> Finding:
        of_items = field.descriptor.get("arrayItem", {}).get("constraints", {})
        constraints = {**of_items, **field.descriptor.get("constraints", {}), **field.constraints}
        if constraint in ("minLength", "maxLength") and constraint not in field.constraints:
            # The length of a list counts its entries, and the usual message speaks of characters.
            rule = f"{constraint}: {constraints.get(constraint, '')}"
            expected = _("a value that satisfies “{constraint}”").format(constraint=rule)
            value = self._quotable(field, text)
            return Finding.of("cell-type", place, value=value, expected=expected, example="")
        if constraint == "type" and field.type == "date" and (hint := choice_of_dates(text)):
            expected = _("a date with only one meaning")
            return Finding.of("cell-type", place, value=text, expected=expected, example="", first_hint=hint)
        return Finding.of(
            _CONSTRAINT_CODES.get(constraint, "cell-type"),
            place,
            value=self._quotable(field, text),
            expected=_expected(field),
            example=_pattern_help(field, constraints["pattern"])
            if constraint == "pattern"
            else _example(field),
            allowed=join_list(constraints.get("enum", ())),
            minimum=constraints.get("minimum", ""),
            reversal=_refund_hint(field),
            maximum=constraints.get("maximum", ""),
            length=len(text),
            limit=_length_limit(constraint, constraints),
        )

    def _quotable(self, field: Field, text: str) -> str:
        return translate_message(HIDDEN) if field.privacy else self.shown(text)

    def _missing_keys(self, table: Table, file: str, findings: Sequence[Finding]) -> Iterator[Finding]:
        """Yield a finding for each row without a key, when no key column is required."""
        if not self._optional_key_fields:
            return
        fields = self._optional_key_fields
        reported = {(finding.place.line, finding.place.column) for finding in findings}
        for line, cells in zip(table.lines, table.keys(self.schema.primary_key), strict=True):
            is_reported = any((line, field.name) in reported for field in fields)
            if not is_reported and all(cell is None for cell in cells):
                yield self._finding("required", fields[0], "", Place(file, line, fields[0].name))

    def _repeated_keys(self, table: Table, file: str) -> Iterator[Finding]:
        key = self.schema.primary_key
        if not any(_repeats(table, names) for names in self._unique_keys):
            return
        rows = list(zip(*table.texts.values(), strict=True))
        seen: set[tuple[int, tuple[str, ...]]] = set()
        firsts: dict[tuple[str, ...], dict[tuple[Any, ...], int]] = {}
        for index, column in self._validator.key_errors(list(table.texts), rows):
            names = (column,) if column else key
            if names not in firsts:
                firsts[names] = _first_rows(table.keys(names))
            cells = tuple(table.column(name)[index] for name in names)
            first = firsts[names][cells]
            # An empty or unreadable key is already reported, so do not report it as a duplicate too.
            if first == index or (index, names) in seen or all(cell is None for cell in cells):
                continue
            seen.add((index, names))
            place = Place(file, table.lines[index], names[0])
            yield Finding.of("key-duplicate", place, key=join_list(names), line=table.lines[first])


def _breaks_pattern(field: Field, text: str) -> bool:
    """Return whether a filled cell fails to match its column's pattern as a whole.

    Frictionless cannot decide this: it reads ``a|b`` as ``^a|b$``, which any cell that begins with a matches.
    """
    pattern = field.constraints.get("pattern")
    return bool(pattern and text) and re.fullmatch(str(pattern), text) is None


def _plain_number(text: str, field: Field, value: Decimal | int) -> str | None:
    """Return the number that Frictionless read in ``text`` as a plain decimal; None if it may be misread."""
    group = re.escape(field.descriptor["groupChar"])
    mark = re.escape(field.descriptor["decimalChar"])
    # Frictionless drops the group mark wherever it is, and so would read 12.5 as 125.
    thousands = rf"(?:(?:{group}[0-9]{{2,3}})*{group}[0-9]{{3}})?" if group else ""
    if not re.fullmatch(rf"-?[0-9]*{thousands}(?:{mark}[0-9]*)?", text):
        return None
    return f"{Decimal(value):f}"


def _forbidden_text(text: str, place: Place) -> Iterator[Finding]:
    """Yield a finding for text that no cell may hold: too long, a formula, or invisible characters."""
    if len(text) > CELL_LIMIT:
        yield Finding.of("cell-too-long", place, limit=CELL_LIMIT)
        return
    if FORMULA.match(text):
        yield Finding.of(
            "cell-formula", place, start=translate_message(_CHARACTER_NAMES.get(text[0], text[0]))
        )
        return
    unseen = UNSEEN.search(text)
    if unseen is not None:
        yield Finding.of("cell-unseen", place, character=f"U+{ord(unseen[0]):04X}")


def _repeats(table: Table, names: tuple[str, ...]) -> bool:
    cells = table.column(names[0]) if len(names) == 1 else table.keys(names)
    if len(set(cells)) == len(cells):
        return False
    empty = None if len(names) == 1 else (None,) * len(names)
    written = [cell for cell in cells if cell != empty]
    return len(set(written)) < len(written)


def _first_rows(cells: Sequence[tuple[Any, ...]]) -> dict[tuple[Any, ...], int]:
    firsts: dict[tuple[Any, ...], int] = {}
    for index, cell in enumerate(cells):
        firsts.setdefault(cell, index)
    return firsts


def _length_limit(constraint: str, constraints: Mapping[str, Any]) -> str:
    if constraint == "minLength":
        return _("at least {count} characters").format(count=constraints["minLength"])
    return _("at most {count} characters").format(count=constraints.get("maxLength", CELL_LIMIT))


def _expected(field: Field) -> str:
    if field.notation:
        return _("a value in the format “{notation}”").format(notation=field.notation)
    return {
        "number": _("a number"),
        "integer": _("a whole number"),
        "date": _("a date"),
        "boolean": _("yes or no"),
        "string": _("text"),
    }.get(field.type, field.type)


def _refund_hint(field: Field) -> str:
    """Return the hint that refunds belong in the ledger, for money columns of other tables."""
    if field.unit != "元" or field.role in ("income", "expense"):
        return ""
    return _("; reversals and refunds are written as negative amounts in the ledger")


def _pattern_help(field: Field, pattern: str) -> str:
    """Return an example that fits ``pattern``, and the pattern unless everyone can read the example."""
    rule = _(" (the pattern {pattern})").format(pattern=pattern)
    # A county that adds a pattern may leave the shipped example, which then breaks it.
    if not field.example or not re.fullmatch(pattern, field.example):
        return rule
    return _example(field) if field.example.isascii() else rule + _example(field)


def _example(field: Field) -> str:
    example = field.example or translate_message(_EXAMPLES.get(field.type, ""))
    return _(", such as {example}").format(example=example) if example else ""
