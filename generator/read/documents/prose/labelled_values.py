"""Finds the counts and the mistyped dates in the prose of rules, so that they are validated as fields."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.values.item import Field, TableSchema
from generator.read.documents.document_keys import field_for, names_list, outer_field
from generator.read.documents.document_values import canonical_value
from generator.read.documents.prose.date_clauses import clauses_of
from generator.read.documents.prose.days import DAY, YEAR, day_in
from generator.read.documents.prose.frame import Lines

LABELLED = re.compile(r"(?:· )?([^:：]{1,30})[:：]\s*(.*)")


class Value(NamedTuple):
    """The ``text`` that a line gives for a field."""

    field: Field
    text: str
    line: int


def opening_values(
    lines: Lines, preamble: Container[int], head: TableSchema, parts: Mapping[str, TableSchema]
) -> Iterator[Value]:
    """Yield the "label: value" lines above the rules. Further down, such a line may be a fee or a form."""
    for position, (number, line) in enumerate(lines):
        pair = LABELLED.fullmatch(line.text)
        field = outer_field(pair[1], head, parts) if pair else None
        if field is None and number not in preamble:
            return
        if pair and field:
            below = "".join(paragraph.text for _number, paragraph in lines[position + 1 : position + 2])
            if pair[2] or not DAY.match(below):
                yield Value(field, pair[2], number)


def vote_counts(values: Sequence[Value]) -> list[Value]:
    """Return the counts of one vote; none if a label repeats, or if any count is more than a number."""
    counts = [figure for figure in values if figure.field.is_numeric and figure.text]
    are_numbers = all(
        canonical_value(count.text, count.field).removeprefix("-").isdecimal() for count in counts
    )
    is_one_vote = len({count.field.name for count in counts}) == len(counts)
    return counts if are_numbers and is_one_vote else []


def written_dates(lines: Lines, dating: Container[str], head: TableSchema) -> Iterator[Value]:
    """Yield each full date that follows its label, or that a clause of the ``dating`` paragraphs states."""
    fields = {field.name: field for field in head.fields if field.type == "date"}
    for number, line in lines:
        stated = []
        pair = LABELLED.fullmatch(line.text)
        if pair and DAY.fullmatch(pair[2]) and (field := outer_field(pair[1], head, {})):
            stated = [(field.name, pair[2])]
        elif line.text in dating:
            stated = [(clause.field, clause.text) for clause in clauses_of(line.text)]
        for name, text in stated:
            if name in fields and (written := DAY.search(text)) and re.match(YEAR, written[0]):
                day = day_in(written[0], None)
                yield Value(fields[name], day.isoformat() if day else written[0], number)


def add_dates(
    document: YamlText, dates: Sequence[Value], opening: Sequence[Value], head: TableSchema
) -> None:
    """Note the line of each date that was read. Add the impossible and blank ones, to be reported."""
    for field, text, line in dates:
        if day_in(text, None) is None:
            document.value[field.name] = text
        if document.value.get(field.name) == text:
            document.lines[field.name,] = line
    head_fields = filter(None, (field_for(key, head) for key in document.value))
    stated = {head_field.name for head_field in head_fields}
    for field, text, line in opening:
        if field.role == "date" and not text and field.name not in stated:
            document.value[field.name] = ""
            document.lines[field.name,] = line


def add_vote(
    document: YamlText, counts: Sequence[Value], head: TableSchema, parts: Mapping[str, TableSchema]
) -> None:
    """Add the counts of the vote on the rules, unless the front matter has a vote of its own."""
    for key, value in document.value.items():
        known = outer_field(key, head, parts)
        if known and known.is_numeric:
            return
        is_list = any(names_list(key, name, head) for name in parts if parts[name].short.in_head)
        if is_list and not isinstance(value, str):
            return
    for field, text, line in counts:
        document.value[field.name] = text
        document.lines[field.name,] = line
