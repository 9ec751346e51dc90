"""Writes changed balances into a file as its clerk saved it: equal numbers propose, the reader proves."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import combinations, islice

from generator._internal.checks.arithmetic.balances import RunningBalance, flows_of
from generator._internal.checks.arithmetic.derived_amounts import derivable_columns
from generator._internal.config.yaml_reader import read_spans
from generator._internal.formats.csv_text import rows_as_written, split_table
from generator._internal.formats.decode_text import decode_or_none, encoded_like
from generator._internal.formats.yaml_table import YamlTable, yaml_table
from generator._internal.model.frozen import frozen
from generator._internal.model.resource import Resource
from generator._internal.model.table import known_sum
from generator._internal.records.csv_file import read_csv
from generator._internal.records.table_reader import TableReader

# A number that is no part of a date.
_NUMBER = re.compile(r"(?<![\d./-])-?\d++(?:,\d{3})*+(?:\.\d+)?+(?![年月日./-])")
_READINGS = 256


@frozen
class _Edit:
    line: int
    start: int
    end: int
    text: str


def in_own_layout(table: Resource, canonical: bytes) -> bytes | None:
    """Return the table's bytes with only numbers changed, so that they read as ``canonical``; or None."""
    reader = TableReader(table.item.schema, mappings=table.mappings)
    saved = table.committed or b""
    wanted = read_csv(canonical, table.path, reader)[0]
    if len(wanted) != len(table.table):
        return None
    text = decode_or_none(saved) or ""
    edits = list(_edits(text, table, replace(table, table=wanted)))
    # An amount or a total may equal a balance by chance, but hardly the only match in a run of balances.
    counts = Counter(edit.line for edit in edits if edit.line in table.table.lines[1:-1])
    doubtful = [edit for edit in edits if counts[edit.line] != 1]
    choices = (spared for size in range(len(doubtful) + 1) for spared in combinations(doubtful, size))
    for spared in islice(choices, _READINGS):
        content = encoded_like(_edited(text, [edit for edit in edits if edit not in spared]), saved)
        read, findings = read_csv(content, table.path, reader)
        # Empty cells count as zero: an opening of 0 under 收入 is also read as an income of 0.
        is_same = all(read.amounts(name) == wanted.amounts(name) for name in wanted.values)
        if is_same and {one.code for one in findings} <= {one.code for one in table.findings}:
            return content
    return None


def _edits(text: str, old: Resource, new: Resource) -> Iterator[_Edit]:
    """Yield an edit for each number that equals a changed figure: of its row, or outside the rows of any."""
    in_rows: dict[int, dict[Decimal | None, Decimal | None]] = {line: {} for line in old.table.lines}
    for name in sorted(derivable_columns(old.item)):
        for line, was, now in zip(
            old.table.lines, old.table.column(name), new.table.column(name), strict=True
        ):
            in_rows[line] |= {was: now} if was != now else {}
    beside = {was: now for was, now in zip(_repeatable(old), _repeatable(new), strict=True) if was != now}
    for line, start, number in _numbers(text):
        amount = in_rows.get(line, beside).get(Decimal(number.replace(",", "")))
        if amount is not None:
            places = max(len(one.partition(".")[2]) for one in (number, f"{amount.normalize():f}"))
            grouping = "," if "," in number else ""
            yield _Edit(line, start, start + len(number), f"{amount:{grouping}.{places}f}")


def _repeatable(table: Resource) -> Iterator[Decimal | None]:
    """Yield the figures that a title, a total or a closing row may state."""
    flows = flows_of(table)
    for accounts in (flows, *([flow] for flow in flows)):
        yield known_sum(one for flow in accounts for one in (flow.opening, flow.income))
        yield known_sum(flow.opening for flow in accounts)
        yield known_sum(flow.closing for flow in accounts)
    if check := table.item.check(RunningBalance):
        yield from check.series(table.table).balance


def _numbers(text: str) -> Iterator[tuple[int, int, str]]:
    """Yield each number in the cells of ``text``, after its row and its offset."""
    if table := yaml_table(text):
        yield from _yaml_numbers(text, table)
        return
    split = split_table(text)
    start = 0
    for line, (cells, _source) in enumerate(rows_as_written(text, split[0]) if split else (), 1):
        # The file doubles a quotation mark within a cell.
        for piece in (piece for cell in cells for piece in cell.split('"')):
            start = text.index(piece, start)
            yield from ((line, start + match.start(), match[0]) for match in _NUMBER.finditer(piece))
            start += len(piece)


def _yaml_numbers(text: str, table: YamlTable) -> Iterator[tuple[int, int, str]]:
    """Yield each number in the values of a YAML table, after the line of its entry and its offset."""
    spans, _comments = read_spans(text)
    for index, entry in enumerate(table.entries):
        for key in table.as_written(index, entry):
            if span := spans.get((*table.entry_path(index), key)):
                numbers = _NUMBER.finditer(text, span.start + len(key), span.end)
                yield from ((table.entry_line(index), number.start(), number[0]) for number in numbers)


def _edited(text: str, edits: Sequence[_Edit]) -> str:
    for edit in reversed(edits):
        text = text[: edit.start] + edit.text + text[edit.end :]
    return text
