"""Finds the headings of a sheet, up to four rows deep, and splits tables that stand side by side.

A ``vocabulary`` matches heading texts to schema fields. A ledger's two sides are income and expense.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.amounts import is_nothing, read_amount
from generator.read.formats.cells.grid import Cell, Grid, Kind
from generator.read.formats.cells.header_names import SERIAL, VILLAGE, Vocabulary, side_in
from generator.read.formats.cells.normalise_label import (
    normalise_label,
    readable_label,
    without_brackets,
)
from generator.read.formats.cells.units import unit_of_heading

# The values of ``TableBlock.sides`` that are not column indexes.
BY_SIGN = -1
BY_CAPTION = -2
_MIN_MATCHES = 2
_MIN_SIMILARITY = 0.6
_SEARCHED_ROWS = 60
# A cell before the numbers in a row that numbers the columns: 栏次 (column), or a letter such as 甲 or A.
_LETTER = lazy_regex(r"栏[次号目]?|列[次号]|\(?[甲乙丙丁戊己庚辛壬癸A-Za-z]\)?(?:=.+)?")
# A column number in the row below the header. A minus is accepted because spreadsheets turn (1) into -1.
_NUMBER = lazy_regex(r"[-(]?([0-9]{1,2})\)?栏?(?:\(?[=≥≤].+)?")
_MIN_COLUMN_NUMBERS = 3


class HeadingLabel(NamedTuple):
    """The heading of one column, which may span several header rows.

    ``lower`` is the bottom text, which is ``down`` rows below the first header row. ``upper`` joins the texts
    above it. If ``lower`` was translated into Chinese, ``original`` is the text on the sheet.
    """

    column: int
    upper: str
    lower: str
    down: int = 0
    original: str = ""

    @property
    def text(self) -> str:
        """Return the upper and lower texts, joined and normalised."""
        return normalise_label(self.upper + self.lower)

    @property
    def unit(self) -> str:
        """Return the unit that the heading states, as in 面积（亩）; "" if it states none."""
        return unit_of_heading(self.lower) or unit_of_heading(self.upper)

    @property
    def written(self) -> str:
        """Return the heading with the spaces between its words, in a form that --map accepts."""
        if self.upper:
            # A mapping of a joined heading is looked up after its lower text has been translated.
            return readable_label(f"{self.upper} {self.lower}")
        return readable_label(self.original or self.lower)


class Heading(NamedTuple):
    """A table's header: its first row, its number of rows, and the heading of each column that has one."""

    row: int
    depth: int
    labels: tuple[HeadingLabel, ...]

    @property
    def texts(self) -> tuple[str, ...]:
        """Return the normalised labels, by which a repeated heading is recognised."""
        return tuple(label.text for label in self.labels)


@dataclass(frozen=True, slots=True)
class MappedColumn:
    """A sheet column that is mapped to a schema field. ``factor`` converts its amounts to yuan.

    If several fields share the column, ``shared`` names this field's part of the cell. For example, a
    contract term holds both a start date and an end date.
    """

    index: int
    heading: str
    field: Field
    factor: Decimal | None = None
    shared: str = ""


class SplitDate(NamedTuple):
    """A date split over two columns. ``month`` and ``day`` are column indexes; ``year`` is a value."""

    month: int
    day: int
    field: Field
    year: int | None


class GroupStart(NamedTuple):
    """The ``row`` from which a list's persons belong to a villagers' ``group``; "" if it is not stated.

    A row that ``is_caption`` says nothing else that matters.
    """

    row: int
    group: str
    is_caption: bool = False


class TableBlock(NamedTuple):
    """One of the tables that are side by side on a sheet, from column ``first`` to column ``last``."""

    first: int
    last: int
    columns: tuple[MappedColumn, ...]
    village_column: int | None = None
    split_date: SplitDate | None = None
    # The columns of row numbers, whether they are imported or not.
    serials: tuple[int, ...] = ()
    # Set if income and expense share one amount column. It is the index of the column that distinguishes
    # them, BY_SIGN if the sign does, or BY_CAPTION if headings such as 一、收入 (1. Income) do.
    sides: int | None = None
    # The rows that only label a section.
    captions: frozenset[int] = frozenset()
    # The rows at which the villagers' group changes.
    groups: tuple[GroupStart, ...] = ()

    def column_of(self, name: str) -> MappedColumn | None:
        """Return the sheet column that is mapped to the field ``name``, or None."""
        return next((column for column in self.columns if column.field.name == name), None)


def spread_texts(grid: Grid, row: int) -> dict[tuple[int, int], str]:
    """Return the text of each horizontally merged cell in ``row``, for every position that it covers."""
    texts: dict[tuple[int, int], str] = {}
    for merge in grid.merges:
        if merge.top == row and merge.left < merge.right and merge.left < grid.width:
            text = grid.rows[row][merge.left].text
            texts |= {(row, column): text for column in range(merge.left, min(merge.right + 1, grid.width))}
    return texts


def best_heading(
    grid: Grid, vocabulary: Vocabulary, *, within: int = _SEARCHED_ROWS
) -> tuple[Heading | None, int]:
    """Return the header near the top that matches the most fields, with its score, or (None, 0).

    The score is roughly the number of matched fields, and must be at least 2.
    """
    best: Heading | None = None
    best_score = 0
    # A two-row heading wins only where it matches more fields than a single row.
    for depth in (1, 2):
        for row in range(min(len(grid.rows), within)):
            if (
                best
                and row != best.row
                and not _may_beat(best_score, grid.rows[row : row + depth], vocabulary)
            ):
                continue
            heading = heading_at(grid, row, depth)
            if best and best_score >= grid.width and not _is_deeper(grid, heading, best):
                continue
            score = _score(heading, vocabulary)
            # Accept a merged two-row header even if it scores one less. With "contract term" above "from" and
            # "to", the second row must not be read as data.
            if score > best_score or (score >= best_score - 1 > 0 and _is_deeper(grid, heading, best)):
                best, best_score = heading, score
    for depth in (3, 4):
        for row in range(min(len(grid.rows), within)):
            if best and row > best.row and best_score >= len(grid.rows[row]):
                break
            heading = heading_at(grid, row, depth) if _is_multirow_heading(grid, row, depth) else None
            score = _score(heading, vocabulary)
            contains_best = best is not None and row <= best.row < best.row + best.depth <= row + depth
            if score > best_score or (contains_best and score >= max(best_score - bool(grid.merges), 1)):
                best, best_score = heading, score
    return (best, best_score) if best_score >= _MIN_MATCHES else (None, 0)


def _may_beat(score: int, rows: Sequence[Sequence[Cell]], vocabulary: Vocabulary) -> bool:
    """Return whether ``rows`` have more than ``score`` columns that could be headings.

    A column that holds only dates or amounts cannot be one, and so most rows of data need not be scored.
    """
    columns = len(rows[0])
    if columns <= score:
        return False
    for top, bottom in zip(rows[0], rows[-1], strict=True):
        # An empty cell in an upper row may take the heading on its left.
        is_filled = bool(top.text) or len(rows) == 1
        if is_filled and not (vocabulary.may_name_field(top.text) or vocabulary.may_name_field(bottom.text)):
            columns -= 1
    return columns > score


def find_headings(grid: Grid, vocabulary: Vocabulary) -> list[Heading]:
    """Return the best heading among the first rows, then every later heading that resembles it.

    If no row matches enough fields, a row of texts above numbers is used. Failing that, the list is empty.
    """
    best, best_score = best_heading(grid, vocabulary)
    best = best or _unknown_heading(grid, vocabulary)
    if best is None:
        return []
    headings = [_with_numbering_row(grid, best)]
    if vocabulary.schema.rows.statement and vocabulary.schema.name_of("kind") not in best.texts:
        # A financial statement repeats its header above the expenses, which starts a section and not a new
        # table.
        return headings
    row = best.row + headings[0].depth
    while row < len(grid.rows):
        repeated = _repeated_heading(grid, row, best, best_score, vocabulary)
        if repeated is not None:
            headings.append(_with_numbering_row(grid, repeated))
            row += headings[-1].depth
        else:
            row += 1
    return headings


def _unknown_heading(grid: Grid, vocabulary: Vocabulary) -> Heading | None:
    """Fall back to a row of texts above a row with numbers as the header, for the clerk to map.

    A row with at least one known heading is preferred.
    """
    min_headings = _MIN_MATCHES + bool(vocabulary.sides)
    unknown = None
    names = [field.name for field in vocabulary.schema.fields if vocabulary.of_persons and field.role]
    for row in range(min(len(grid.rows) - 1, _SEARCHED_ROWS)):
        heading = heading_at(grid, row, 1)
        if heading is None or len(set(heading.texts)) < min_headings or any(map(read_amount, heading.texts)):
            continue
        is_known = any(
            is_serial_heading(label)
            or vocabulary.field_of("", label.lower)
            or vocabulary.likely(label.lower, names)
            for label in heading.labels
        )
        if any(read_amount(cell.text) for cell in grid.rows[row + 1]):
            if is_known:
                return heading
            # In a list of persons, a row of unknown words may be people's names, so it cannot be the header.
            unknown = unknown or (None if vocabulary.of_persons else heading)
    return unknown


def _with_numbering_row(grid: Grid, heading: Heading) -> Heading:
    """Return a header that is one row deeper if the next row only numbers the columns, else ``heading``."""
    below = heading.row + heading.depth
    is_numbered = below < len(grid.rows) and numbers_columns(grid.rows[below], len(heading.labels))
    return heading._replace(depth=heading.depth + 1) if is_numbered else heading


def _is_multirow_heading(grid: Grid, row: int, depth: int) -> bool:
    """Return whether the ``depth`` rows that start at ``row`` look like one header.

    Each row needs two filled cells (one is enough below the first, if the sheet has merged cells), and only
    the first may contain a number. One heading must also span all the rows: as a merged cell or, if the sheet
    has no vertical merges, as a top cell with only empty cells below it.
    """
    rows = grid.rows[row : row + depth]
    filled = [sum(not cell.is_blank for cell in cells) for cells in rows]
    if len(rows) < depth or filled[0] < 2 or min(filled) < (1 if grid.merges else 2):
        return False
    if any(read_amount(cell.text) is not None for cells in rows[1:] for cell in cells):
        return False
    if any(merge.top < merge.bottom for merge in grid.merges):
        return any(merge.top == row and merge.bottom >= row + depth - 1 for merge in grid.merges)
    below_headings = (below for top, *below in zip(*rows, strict=True) if not top.is_blank)
    return any(all(cell.is_blank for cell in below) for below in below_headings)


def _is_deeper(grid: Grid, heading: Heading | None, best: Heading | None) -> bool:
    """Return whether ``heading`` extends ``best`` by a second row of headings.

    Cells are merged into that row. A CSV file has no merges, but the row heads columns that have no heading.
    """
    if heading is None or best is None or heading.depth == 1 or heading.row != best.row:
        return False
    if not grid.merges:
        return _completes_heading(grid, heading, best)
    return any(merge.top == best.row and merge.bottom == best.row + 1 for merge in grid.merges)


def _completes_heading(grid: Grid, heading: Heading, best: Heading) -> bool:
    """Return whether the second row of ``heading`` only subdivides some of the headings of ``best``."""
    if best.depth > 1 or not _is_multirow_heading(grid, heading.row, heading.depth):
        return False
    headed = {label.column for label in best.labels}
    filled = {column for column, cell in enumerate(grid.rows[heading.row + 1]) if not cell.is_blank}
    subdivided = (column + 1 in filled - headed for column in filled & headed)
    return min(filled) in headed and all(subdivided)


def heading_at(grid: Grid, row: int, depth: int) -> Heading | None:
    """Return the candidate heading that starts at ``row``, or None where the rows cannot be one."""
    if row + depth > len(grid.rows):
        return None
    # The upper rows may hold a year as a number; any other number or date marks a data row.
    if any(cell.kind not in (Kind.TEXT, Kind.BLANK) for cell in grid.rows[row + depth - 1]):
        return None
    labels = []
    for column, texts in enumerate(zip(*_tiers(grid, row, depth), strict=True)):
        filled = [down for down, text in enumerate(texts) if text]
        if filled:
            # The last filled cell is the lower text, and those above it are joined into the upper text.
            labels.append(HeadingLabel(column, "".join(texts[: filled[-1]]), texts[filled[-1]], filled[-1]))
    if depth > 1 and not any(label.upper for label in labels):
        return None
    # A cell merged across columns, with no labels below it, is one heading and not several.
    distinct: list[HeadingLabel] = []
    for label in labels:
        is_duplicate = (
            distinct and depth > 1 and not label.upper and _is_inside_merge(grid, row, label.column)
        )
        if not is_duplicate:
            distinct.append(label)
    return Heading(row, depth, tuple(distinct)) if distinct else None


def _tiers(grid: Grid, row: int, depth: int) -> list[list[str]]:
    """Return the texts of a heading's rows, an upper text repeated over all the columns that it spans."""
    tiers = [[cell.text for cell in cells] for cells in grid.rows[row : row + depth]]
    for down, texts in enumerate(tiers[:-1]):
        for (_row, column), text in spread_texts(grid, row + down).items():
            texts[column] = text
        # A CSV file has no merged cells, so extend an upper heading over the empty cells to its right that
        # have a lower heading.
        if not grid.merges:
            for column in range(1, grid.width):
                pair = (column - 1, column)
                is_above_both = all(any(lower[index] for lower in tiers[down + 1 :]) for index in pair)
                is_below_same = all(upper[column] == upper[column - 1] for upper in tiers[:down])
                if not texts[column] and is_above_both and is_below_same:
                    texts[column] = texts[column - 1]
    return tiers


def _is_inside_merge(grid: Grid, row: int, column: int) -> bool:
    return any(
        merge.top <= row <= merge.bottom and merge.left < column <= merge.right for merge in grid.merges
    )


def _score(heading: Heading | None, vocabulary: Vocabulary) -> int:
    if heading is None:
        return 0
    fields = [vocabulary.field_of(label.upper, label.lower) for label in heading.labels]
    matched_names = {field.name for field in fields if field is not None}
    matches = len(matched_names)
    named = [label for label in heading.labels if not is_village(label) and not is_serial_heading(label)]
    # Count 金额 (amount) as a match: a table of only income uses it in place of the schema's income column.
    sides = {column.name for column in vocabulary.sides.values()}
    if matches >= _MIN_MATCHES and sides and sides.isdisjoint(matched_names):
        matches += any(
            vocabulary.is_amount(label.lower) or vocabulary.is_signed_amount(label.text)
            for label in heading.labels
        )
    # Two matches may be chance if the row has unknown texts and the schema has many columns.
    is_weak_match = matches < len(named) and 4 * matches < len(vocabulary.schema.columns_of(()))
    if matches <= _MIN_MATCHES and is_weak_match and not _is_all_answered(named, vocabulary):
        return 0
    # Columns for the month (月) and the day (日) together count as one more match, for the date.
    return matches + ({"月", "日"} <= {normalise_label(label.lower) for label in heading.labels})


def _is_all_answered(labels: Sequence[HeadingLabel], vocabulary: Vocabulary) -> bool:
    return all(vocabulary.is_confirmed(label.upper, label.lower) for label in labels)


def _repeated_heading(
    grid: Grid, row: int, first: Heading, best_score: int, vocabulary: Vocabulary
) -> Heading | None:
    if first.depth > 2 and not _is_multirow_heading(grid, row, first.depth):
        return None
    if first.depth == 1 and not _may_repeat(grid.rows[row], first, vocabulary):
        return None
    heading = heading_at(grid, row, first.depth)
    if heading is None:
        return None
    if heading.texts == first.texts:
        return heading
    if _score(heading, vocabulary) < max(_MIN_MATCHES, _MIN_SIMILARITY * best_score):
        return None
    # The last row of a page plus the first row of the next header can look like a header. Reject that pair.
    below = heading_at(grid, row + 1, first.depth) if first.depth > 1 else None
    return None if below and below.texts == first.texts else heading


def _may_repeat(cells: Sequence[Cell], first: Heading, vocabulary: Vocabulary) -> bool:
    """Return whether a row has the first heading's text, or several words of which one names a field.

    This rules out most data rows.
    """
    texts = [cell.text for cell in cells]
    if first.labels[0].lower in texts:
        return True
    words = list(filter(vocabulary.may_name_field, texts))
    return len(words) >= _MIN_MATCHES and any(map(vocabulary.field_called, words))


def split_blocks(
    heading: Heading, vocabulary: Vocabulary, width: int
) -> list[tuple[int, int, list[HeadingLabel]]]:
    """Return the first column, last column and headings of each of the side-by-side tables.

    A new table starts wherever the first heading of the row is repeated, provided that it matches a field.
    "Expense item" counts as a repetition of "income item".
    """
    labels = [label for label in heading.labels if label.text]
    starts = [0]
    first_field = vocabulary.field_of(labels[0].upper, labels[0].lower)
    for index, label in enumerate(labels[1:], start=1):
        field = vocabulary.field_of(label.upper, label.lower)
        if field is None:
            continue
        is_same = normalise_label(label.lower) == normalise_label(labels[0].lower)
        # In "income item, amount, expense item, amount" the headings differ, but the first field repeats.
        is_other_side = field is first_field and side_in(label.text) not in ("", side_in(labels[0].text))
        if is_same or is_other_side:
            starts.append(index)
    ends = [*starts[1:], len(labels)]
    blocks = []
    for number, (start, end) in enumerate(zip(starts, ends, strict=True)):
        first = labels[start].column if number else 0
        last = labels[end].column - 1 if end < len(labels) else width - 1
        blocks.append((first, last, labels[start:end]))
    return blocks


def is_serial_heading(label: HeadingLabel) -> bool:
    """Return whether a heading is that of row numbers (序号)."""
    return without_brackets(label.lower)[0] in SERIAL


def is_village(label: HeadingLabel) -> bool:
    """Return whether a heading is one of the usual headings for a column of village names."""
    return normalise_label(label.lower) in VILLAGE


def numbers_columns(row: Sequence[Cell], headed: int) -> bool:
    """Return whether a row only numbers the columns, as in A, B, 1, 2, 3.

    ``headed`` is the number of columns that have a heading.
    """
    texts = [normalise_label(cell.text) for cell in row if not cell.is_blank and not is_nothing(cell.text)]
    letters = next((index for index, text in enumerate(texts) if not _LETTER.fullmatch(text)), len(texts))
    matches = [_NUMBER.fullmatch(text) for text in texts[letters:]]
    numbers = [int(match[1]) for match in matches if match]
    if len(numbers) < len(matches) or len(texts) < 2 or 2 * len(texts) < headed:
        return False
    # The numbers may restart at 1, because side-by-side tables are numbered separately.
    steps = zip([0, *numbers], numbers, strict=False)
    if any(number not in (before + 1, 1) for before, number in steps) or numbers[:2] == [1, 1]:
        return False
    return bool(letters) or len(numbers) >= _MIN_COLUMN_NUMBERS or not all(map(str.isdigit, texts))
