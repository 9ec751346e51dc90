"""Reads a tally that has a column for each polling station, and checks its sums across and down."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import accumulate, combinations

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow, field_for, main_list, outer_field
from generator.read.documents.document_values import canonical_value
from generator.read.documents.elections.count_rows import (
    cell_of,
    count_label,
    is_total_label,
    wrong_column_totals,
)
from generator.read.documents.elections.stations import ends_with_wrong_total, is_station_heading
from generator.read.documents.list_entries import COUNT
from generator.read.formats.cells.amounts import is_nothing

_Parts = Mapping[str, TableSchema]
# The readable counts of one row, by heading.
_Counts = dict[str, int]
# Each further column that may be a station doubles the number of possible sums.
_MOST_UNKNOWN = 4


def add_station_columns(rows: Sequence[KeyedRow], head: TableSchema, parts: _Parts) -> Iterator[YamlProblem]:
    """Replace the stations' columns by their sum, and yield a problem for each figure that disagrees."""
    schema = parts[main_list(parts)]
    votes = schema.name_of("votes") or ""
    keys = list(dict.fromkeys(key for row in rows for key in row.cells))
    if sum(map(is_station_heading, keys)) < 2:
        return
    counts = [_counts(row, schema) for row in rows]
    figures = [key for key in keys if any(str(row.cells.get(key))[:1].isdigit() for row in rows)]
    named = list(filter(is_station_heading, figures if votes in keys else keys))
    stations = _without_subtotals(named, counts)
    other_figures = (key for key in figures if key not in named)
    unknown = [
        key for key in other_figures if not field_for(key, schema) and key.lower() not in schema.unshown
    ]
    if len(stations) < 2:
        return
    if votes in keys:
        with_total = [
            row_counts for row_counts in counts if votes in row_counts and row_counts.keys() & stations
        ]
        stations = _best_fit(stations, unknown, with_total, votes)
        if _are_voters(named, rows, head, parts) or _are_incomplete(stations, with_total, votes):
            return
    elif unknown:
        # Another column of figures may be one more station, or the sum.
        return
    else:
        yield from _wrong_last_column(rows, counts, stations)
    yield from _problems(rows, counts, stations, head, parts)
    for row, row_counts in zip(rows, counts, strict=True):
        if row_counts.keys() >= set(stations):
            row.cells.setdefault(votes, str(_sum(row_counts, stations)))
        for key in (*named, *stations):
            row.cells.pop(key, None)


def _counts(row: KeyedRow, schema: TableSchema) -> _Counts:
    votes = schema.field_named(schema.name_of("votes") or "")
    texts = {key: canonical_value(str(cell), votes) for key, cell in row.cells.items() if cell}
    return {key: int(text) for key, text in texts.items() if COUNT.fullmatch(text)}


def _sum(counts: _Counts, keys: Sequence[str]) -> int:
    return sum(counts.get(key, 0) for key in keys)


def _without_subtotals(keys: Sequence[str], counts: Sequence[_Counts]) -> list[str]:
    """Return ``keys`` without any column that adds up the columns before it, as "All stations" does."""
    kept: list[str] = []
    for key in keys:
        filled = [row_counts for row_counts in counts if key in row_counts]
        # The numbers of preceding columns that this column may add up. Each row rules some of them out.
        widths = set(range(2, len(kept) + 1))
        for row_counts in filled:
            sums = accumulate(row_counts.get(earlier, 0) for earlier in reversed(kept))
            widths &= {width for width, total in enumerate(sums, 1) if total == row_counts[key]}
        # One equation can hold by chance.
        if not widths or len({row_counts[key] for row_counts in filled} - {0}) < 2:
            kept.append(key)
    return kept


def _best_fit(stations: list[str], unknown: list[str], counts: Sequence[_Counts], votes: str) -> list[str]:
    """Return the stations, and the other columns that the totals include, such as postal votes."""
    sizes = range(_MOST_UNKNOWN + 1)
    choices = ([*stations, *more] for size in sizes for more in combinations(unknown[:_MOST_UNKNOWN], size))
    return max(
        choices, key=lambda keys: sum(_sum(row_counts, keys) == row_counts[votes] for row_counts in counts)
    )


def _wrong_last_column(
    rows: Sequence[KeyedRow], counts: Sequence[_Counts], stations: Sequence[str]
) -> Iterator[YamlProblem]:
    """Yield the wrong sums in a last column such as "All stations", which would otherwise be added."""
    *others, last = stations
    by_station = [[row_counts.get(key, 0) for row_counts in counts] for key in stations]
    if not ends_with_wrong_total(last, by_station):
        return
    for row, row_counts in zip(rows, counts, strict=True):
        computed = _sum(row_counts, others)
        if row_counts.get(last, computed) != computed:
            yield YamlProblem(
                "station-sum", row.line, {"stated": str(row_counts[last]), "computed": str(computed)}
            )


def _are_voters(keys: Sequence[str], rows: Sequence[KeyedRow], head: TableSchema, parts: _Parts) -> bool:
    """Return whether the columns repeat how many people voted at each place in a round."""
    schema = parts[main_list(parts)]
    seen: dict[tuple[str, str], object] = {}
    for row in rows:
        for key in row.cells.keys() & keys:
            if seen.setdefault((cell_of(row, "round", schema), key), row.cells[key]) != row.cells[key]:
                return False
    return all(outer_field(key, head, parts) for key in keys)


def _are_incomplete(stations: Sequence[str], counts: Sequence[_Counts], votes: str) -> bool:
    """Return whether every total exceeds its stations, as when a tally lists only the mobile boxes."""
    return len(counts) > 1 and all(_sum(row_counts, stations) < row_counts[votes] for row_counts in counts)


def _problems(
    rows: Sequence[KeyedRow],
    counts: Sequence[_Counts],
    stations: Sequence[str],
    head: TableSchema,
    parts: _Parts,
) -> Iterator[YamlProblem]:
    """Yield the unreadable counts, and the totals of candidates and of stations that are wrong."""
    votes = parts[main_list(parts)].name_of("votes") or ""
    unreadable: set[str] = set()
    for row, row_counts in zip(rows, counts, strict=True):
        label = count_label(row, head, parts)
        if label and not is_total_label(label):
            continue
        filled = {key for key in stations if row.cells.get(key) and not is_nothing(str(row.cells[key]))}
        computed = _sum(row_counts, stations)
        if filled - row_counts.keys():
            unreadable |= filled - row_counts.keys()
            yield YamlProblem("station-count", row.line)
        elif filled and not label and row_counts.get(votes, computed) != computed:
            yield YamlProblem(
                "station-sum", row.line, {"stated": str(row_counts[votes]), "computed": str(computed)}
            )
    columns = ([row_counts.get(key) for row_counts in counts] for key in stations if key not in unreadable)
    yield from wrong_column_totals(rows, columns, head, parts)
