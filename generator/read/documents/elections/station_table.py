"""Reads a tally that has a row for each polling station, and a column for each candidate."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from itertools import dropwhile
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.language import join_list
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow, main_list, outer_field, role_for
from generator.read.documents.document_values import canonical_value, without_vote_unit
from generator.read.documents.elections.count_columns import HeadingKind, StationFigures, doubtful_columns
from generator.read.documents.elections.count_rows import count_label, is_total_label, is_unused_ballots
from generator.read.documents.elections.stations import (
    ends_with_wrong_total,
    is_area_heading,
    is_station_heading,
    total_question,
)
from generator.read.documents.elections.tally_rows import Note
from generator.read.documents.list_entries import COUNT
from generator.read.formats.cells.amounts import is_nothing, read_amount
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.formats.cells.simplified import simplified
from generator.read.formats.cells.text_file import TextProblem

_Parts = Mapping[str, TableSchema]
_WITH_BRACKETS = re.compile(r"(.+?)\s*[(（]([^()（）]+)[)）]")


class _Station(NamedTuple):
    """A row of the table: its label, a count for each column of votes, and its number from 1."""

    label: str
    counts: list[int]
    line: int


def read_station_tables(
    grid: Grid, head: TableSchema, parts: _Parts
) -> Iterator[KeyedRow | Note | YamlProblem]:
    """Yield each column's heading and sum, the other rows as notes, and doubts; raises TextProblem."""
    schema = parts[main_list(parts)]
    rows = [([cell.text.strip() for cell in cells], line) for line, cells in enumerate(grid.rows, 1)]
    remaining = deque(row for row in rows if any(row[0]))
    has_table = False
    while remaining:
        cells, line = remaining.popleft()
        filled = list(filter(None, cells))
        if _is_heading(filled, schema):
            body = []
            while remaining and _has_counts(remaining[0][0], head, parts):
                body.append(remaining.popleft())
            if not body:
                raise TextProblem("tally-layout", line)
            has_table = True
            yield from _sums(cells, line, body, head, parts)
        elif has_table and len(filled) > 2 and all(map(str.isdecimal, filled[1:])):
            # A note has interrupted the stations, so the sums above it are incomplete.
            raise TextProblem("tally-layout", line)
        else:
            yield Note(filled, line)


def _has_counts(cells: Sequence[str], head: TableSchema, parts: _Parts) -> bool:
    """Return whether a row has a figure, and is not a count of the whole election, such as the voters."""
    filled = list(filter(None, cells))
    is_pair = len(filled) == 2 and outer_field(filled[0], head, parts) is not None
    return not is_pair and any(read_amount(without_vote_unit(text)) is not None for text in filled[1:])


def _is_heading(filled: Sequence[str], schema: TableSchema) -> bool:
    """Return whether a row heads a column of stations, and then columns of names or counts.

    Columns of larger areas, such as wards, may come first.
    """
    words = list(dropwhile(is_area_heading, (text for text in filled if text.lower() not in schema.unshown)))
    if len(words) < 3 or not is_station_heading(words[0]) or any(text[0].isdigit() for text in words):
        return False
    has_stations = any(map(is_station_heading, words[1:]))
    return not has_stations and all(role_for(text, schema) in (None, "abstained") for text in words[1:])


def _sums(
    headings: Sequence[str],
    line: int,
    body: Sequence[tuple[Sequence[str], int]],
    head: TableSchema,
    parts: _Parts,
) -> Iterator[KeyedRow | YamlProblem]:
    """Yield a row for each column of counts. Percentages follow from the counts, and are left out."""
    schema = parts[main_list(parts)]
    label_column = next(index for index, text in enumerate(headings) if is_station_heading(text))
    columns = []
    for index in range(label_column + 1, len(headings)):
        texts = [cells[index] for cells, _line in body if cells[index]]
        heading = simplified(headings[index]).lower()
        is_share = heading.endswith("率") or "%" in heading or all("%" in text for text in texts)
        if is_share or heading in schema.unshown:
            continue
        if not heading:
            raise TextProblem("tally-layout", line)
        columns.append(index)
    # A row that names an area but no station is that area's total.
    has_areas = any(map(is_area_heading, headings[:label_column]))
    names_stations = any(cells[label_column] for cells, _line in body)
    fallback_column = label_column if has_areas and names_stations else 0
    rows = []
    for cells, row_line in body:
        row_counts = [_count(cells[index], row_line, schema) for index in columns]
        rows.append(_Station(cells[label_column] or cells[fallback_column], row_counts, row_line))
    stations = _checked_stations(rows)
    is_unproved = bool(stations) and stations[-1] is rows[-1]
    if is_unproved and ends_with_wrong_total(rows[-1].label, [station.counts for station in stations]):
        yield total_question(rows[-1].line)
    entries = [_entry(headings[index], line, schema) for index in columns]
    counted = []
    for position, entry in enumerate(entries):
        counts = tuple(station.counts[position] for station in stations)
        entry.cells[schema.name_of("votes") or ""] = str(sum(counts))
        counted.append(StationFigures(headings[columns[position]], _kind(entry, head, parts), counts))
    areas = [figures for figures in counted if is_area_heading(figures.heading)]
    doubtful = areas or doubtful_columns(counted, [station.label for station in stations])
    if doubtful:
        names = join_list(column.heading for column in doubtful)
        yield YamlProblem("candidate-column", line, {"names": names})
    yield from entries


def _entry(heading: str, line: int, schema: TableSchema) -> KeyedRow:
    """Return the row that a column's heading begins. A result may follow the name in brackets."""
    name = schema.name_of("candidate") or ""
    outcome = schema.name_of("outcome")
    match = _WITH_BRACKETS.fullmatch(heading)
    if match and outcome and len(match[2]) > 1:
        result = listed_word(match[2], schema.field_named(outcome))
        if result:
            return KeyedRow({name: match[1], outcome: result}, {}, line)
    return KeyedRow({name: heading}, {}, line)


def _kind(entry: KeyedRow, head: TableSchema, parts: _Parts) -> HeadingKind:
    if label := count_label(entry, head, parts):
        return HeadingKind.UNUSED if is_unused_ballots(label, head, parts) else HeadingKind.WHOLE
    has_result = parts[main_list(parts)].name_of("outcome") in entry.cells
    return HeadingKind.CANDIDATE if has_result else HeadingKind.UNKNOWN


def _count(text: str, line: int, schema: TableSchema) -> int:
    if not text or is_nothing(text):
        return 0
    number = canonical_value(text, schema.field_named(schema.name_of("votes") or ""))
    if not COUNT.fullmatch(number):
        raise TextProblem("station-count", line)
    return int(number)


def _checked_stations(rows: Sequence[_Station]) -> list[_Station]:
    """Return the rows that add up to the whole, after comparing their sums with the rows of totals."""
    totals: list[_Station] = []
    for row in rows:
        above = _section_above(row, rows, totals)
        is_sum = sum(any(station.counts) for station in above) > 1 and row.counts == _added(above)
        if is_sum or not row.label or is_total_label(row.label):
            totals.append(row)
    stations = [row for row in rows if row not in totals]
    sums = _added(stations)
    # Whatever its label, a row is a total if it equals the sum of the others in every column.
    halves = [row for row in stations if [2 * count for count in row.counts] == sums]
    if len(halves) == 1:
        return [row for row in stations if row is not halves[0]]
    if not stations:
        return totals[-1:]
    for total in totals:
        section = _added(_section_above(total, rows, totals))
        if total.counts not in (sums, section):
            stated, computed = next(
                pair for pair in zip(total.counts, sums, strict=True) if pair[0] != pair[1]
            )
            facts: dict[str, object] = {"gap": abs(stated - computed), "stated": stated, "computed": computed}
            raise TextProblem("total-wrong", total.line, facts)
    return stations


def _section_above(total: _Station, rows: Sequence[_Station], totals: Sequence[_Station]) -> list[_Station]:
    """Return the stations between a total and the previous one."""
    start = max((station.line for station in totals if station.line < total.line), default=0)
    return [row for row in rows if start < row.line < total.line]


def _added(rows: Sequence[_Station]) -> list[int]:
    return [sum(column) for column in zip(*(row.counts for row in rows), strict=True)]
