"""Adds up each candidate's votes in a tally that has a row for each polling station."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import combinations, product

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.language import N_, join_list
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow, field_for, role_for
from generator.read.documents.elections.count_rows import is_total_label
from generator.read.documents.list_entries import COUNT
from generator.read.formats.cells.normalise_label import folded
from generator.read.formats.cells.simplified import simplified

# The words for a place where votes are cast. Under any other heading, the figures might be those of
# different rounds, which must never be added.
_PLACES = ("会场", "投票站", "投票点", "票所", "票箱", "venue", "station", "precinct", "ballotbox")
# The words for an area that has several polling stations.
_AREAS = re.compile(
    r"(?:ward|district|town|township|village|county)(?:no|number|name)?"
    r"|[乡镇市区村里组]+[别名]?|[选片]区"
)
# Smaller figures agree by chance too often.
_FEWEST_VOTES = 30
# A total that was not updated differs from the sum by at most one part in this many.
_STALE_PART = 25


def is_area_heading(text: str) -> bool:
    """Return whether a heading names an area that has several polling stations."""
    return _AREAS.fullmatch(folded(simplified(text)).rstrip(".")) is not None


def is_station_heading(text: str) -> bool:
    """Return whether a heading names a place where votes were cast."""
    words = folded(simplified(text))
    return any(place in words for place in _PLACES)


def ends_with_wrong_total(label: str, stations: Sequence[Sequence[int]]) -> bool:
    """Return whether the votes at the last station, called ``label``, are nearly the sums of the others."""
    *others, last = stations
    if len(others) < 2 or any(map(str.isdigit, label)):
        return False
    pairs = list(zip(last, map(sum, zip(*others, strict=True)), strict=True))
    equal = [stated for stated, computed in pairs if stated == computed]
    if 2 * len(equal) >= len(pairs) and sum(equal) >= _FEWEST_VOTES:
        return True
    is_stale = all(_STALE_PART * abs(stated - computed) <= computed for stated, computed in pairs)
    return is_stale and sum(last) >= _FEWEST_VOTES


def total_question(line: int) -> YamlProblem:
    """Return the question whether a row is a station, or a total that is wrong."""
    facts = {
        "what": N_("a total of the stations"),
        "remedy": N_("correct the figures so that they add up"),
        "answer": N_("add a last row “Total” that includes it"),
    }
    return YamlProblem("row-doubt", line, facts)


def station_column(rows: Sequence[KeyedRow], schema: TableSchema) -> str:
    """Return the heading of the column that tells a candidate's rows apart by station, or ""."""
    keys = list(filter(is_station_heading, {key for row in rows for key in row.cells}))
    return keys[0] if len(keys) == 1 and len(_by_candidate(rows, schema)) < len(rows) else ""


def _by_candidate(rows: Sequence[KeyedRow], schema: TableSchema) -> list[list[KeyedRow]]:
    groups = defaultdict(list)
    for row in rows:
        groups[tuple(str(row.cells.get(name)) for name in schema.primary_key)].append(row)
    return list(groups.values())


def add_station_rows(rows: list[KeyedRow], column: str, schema: TableSchema) -> Iterator[YamlProblem]:
    """Replace each candidate's rows by their sum. Rows that cannot be added are left to be reported."""
    groups = _by_candidate(rows, schema)
    station = ""
    for row in rows:
        # A station is often written only in its first row.
        station = row.cells.setdefault(column, station)
    total = _total_station(groups, column, schema)
    sums = []
    for group in groups:
        stated_totals = [row for row in group if str(row.cells[column]) == total]
        total_row = _sum_of(stated_totals or group, column, schema)
        if total_row is None:
            return
        sums.append(total_row)
    if total is None:
        yield from _last_station_doubts(groups, column, schema)
    rows[:] = sums


def _last_station_doubts(
    groups: Sequence[Sequence[KeyedRow]], column: str, schema: TableSchema
) -> Iterator[YamlProblem]:
    """Ask about a wrong total, if every candidate has votes at the same stations."""
    votes = schema.name_of("votes") or ""
    orders = {tuple(str(row.cells[column]) for row in group) for group in groups}
    if len(orders) == 1 and all(votes in row.cells for group in groups for row in group):
        by_station = [[int(row.cells[votes]) for row in station] for station in zip(*groups, strict=True)]
        last = groups[0][-1]
        if ends_with_wrong_total(str(last.cells[column]), by_station):
            yield total_question(last.line)


def _total_station(groups: Sequence[Sequence[KeyedRow]], column: str, schema: TableSchema) -> str | None:
    """Return the "station" at which every candidate has the sum of the other stations, whatever its name."""
    votes = schema.name_of("votes") or ""
    halves = []
    for group in groups:
        counted = (row for row in group if COUNT.fullmatch(str(row.cells.get(votes))))
        counts = {str(row.cells[column]): int(row.cells[votes]) for row in counted}
        whole = sum(counts.values())
        if len(counts) > 2:
            halves.append({station for station, count in counts.items() if 2 * count == whole})
    common = set.intersection(*halves) if halves else set()
    return common.pop() if len(common) == 1 else None


def _sum_of(rows: Sequence[KeyedRow], column: str, schema: TableSchema) -> KeyedRow | None:
    """Return one candidate's row; None if a station repeats, a count is unreadable, or other cells differ."""
    stations = {str(row.cells[column]) for row in rows} - {""}
    has_wrong_total = len(rows) > 1 and any(map(is_total_label, stations))
    if len(stations) < len(rows) or has_wrong_total:
        return None
    cells = {}
    for key in dict.fromkeys(key for row in rows for key in row.cells if key != column):
        texts = [str(row.cells.get(key, "")) for row in rows]
        field = field_for(key, schema)
        if field and field.is_numeric:
            if not all(map(COUNT.fullmatch, texts)):
                return None
            cells[key] = str(sum(map(int, texts)))
        elif len(set(texts) - {""}) <= 1:
            cells[key] = max(texts)
        elif not all(text[:1].isdigit() and key.lower() in schema.unshown for text in texts):
            # Only figures that are never published, such as row numbers and percentages, may differ.
            return None
    return rows[0]._replace(cells=cells)


def drop_part_counts(rows: list[KeyedRow], schema: TableSchema) -> Iterator[YamlProblem]:
    """Drop, with a warning, adjacent columns that add up to the votes, such as the counts per ballot box."""
    counts = []
    for row in rows:
        counts.append({key: int(cell) for key, cell in row.cells.items() if COUNT.fullmatch(str(cell))})
    votes = schema.name_of("votes") or ""
    keys = [key for key in max(counts, key=len) if key != votes and role_for(key, schema) in (None, "votes")]
    dropped: set[str] = set()
    for run in (keys[first : last + 1] for first, last in combinations(range(len(keys)), 2)):
        if all(sum(count.get(key, 0) for key in run) == count.get(votes) for count in counts):
            dropped.update(run)
    for row, key in product(rows, dropped):
        row.cells.pop(key, None)
    if names := [key for key in keys if key in dropped and key not in schema.unshown]:
        yield YamlProblem("extra-unshown", rows[0].line, {"names": join_list(names)})
