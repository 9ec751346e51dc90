"""Finds the headers of a tally, and maps their columns with the table reader."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from generator.read.documents.document_keys import in_schema_script
from generator.read.documents.elections.count_rows import is_total_label
from generator.read.documents.elections.stations import is_station_heading
from generator.read.documents.elections.tally_cells import counted_post
from generator.read.documents.list_entries import caption_cell
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import listed_word, normalise_label
from generator.read.formats.cells.quoting import is_long_number
from generator.read.formats.cells.text_file import TextProblem
from generator.read.formats.csv_layout import labels_of
from generator.read.grids.answers import Answers
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.columns.column_plan import BlockDraft, ColumnPlan
from generator.read.grids.columns.map_columns import plan_columns
from generator.read.grids.heading.header_rows import (
    Heading,
    HeadingLabel,
    TableBlock,
    heading_at,
    is_serial_heading,
)
from generator.read.grids.heading.row_kinds import is_total
from generator.read.grids.heading.split_tables import SheetTable, row_texts
from generator.read.tables.posts import ELECTED, leading_post

_KINDS_OF_VOTES = {"votes", "against", "abstained"}
# A list of winners has a post and a name, and perhaps a number and a remark.
_MOST_IN_NOTICE = 4
# A heading may state the total of its column, as in "Votes (Total 24)".
_STATED_TOTAL = re.compile(r"(?i)\s*[(（](?:total|[共合总總]计?)[:：\s]*[\d,]+\s*票?[)）]$")


class TallyBlock(NamedTuple):
    """One list of candidates. A tally may have several, side by side or one below the other.

    ``keys`` gives each column's field name, or else its heading, by index. ``given`` holds the cells that a
    heading such as 主任候选人 (candidates for director) states for every row.
    """

    table: SheetTable
    columns: TableBlock
    keys: dict[int, str]
    given: dict[str, str]


class _TallyAdviser:
    """The column ``Adviser`` for tallies. Unmapped columns are judged later, like the keys of a YAML file."""

    def choose(self, draft: BlockDraft) -> Collection[int]:
        """Release the columns that map to the same field, since their cells decide what they mean."""
        for name, count in Counter(column.field.name for column in draft.columns).items():
            if count > 1:
                for label in draft.labels_of(name):
                    draft.release(label)
        return ()

    def finish(self, draft: BlockDraft, villages: int | None) -> int | None:
        """Return None, because a tally belongs to one village."""
        return None

    def constants(self, plan: ColumnPlan) -> Mapping[str, str]:
        """Return no fixed values."""
        return {}


def tally_blocks(grid: Grid, vocabulary: Vocabulary) -> Iterator[TallyBlock]:
    """Yield the lists of candidates in a grid, in reading order; raises TextProblem."""
    reporter = FindingFactory("", "", is_long_number, False)
    for table in _tables(grid, vocabulary):
        labels, given = _known_labels(grid, table, vocabulary)
        known = replace(table, heading=table.heading._replace(labels=tuple(labels)))
        plan = plan_columns(
            grid=grid,
            table=known,
            vocabulary=vocabulary,
            span=None,
            answers=Answers(),
            reporter=reporter,
            adviser=_TallyAdviser(),
        )
        for block in plan.blocks:
            written = tuple(column for column in block.columns if column.index not in plan.added)
            if len(written) == 1 and len(plan.blocks) > 1:
                raise TextProblem("header-duplicate", table.heading.row + 1, {"column": written[0].heading})
            columns = block._replace(columns=written)
            keys = _with_unheaded_results(grid, table, _keys(grid, table.heading, columns), vocabulary)
            cells = {name: cell for index in keys for name, cell in given.get(index, {}).items()}
            yield TallyBlock(table, columns, keys, cells)


def _tables(grid: Grid, vocabulary: Vocabulary) -> Iterator[SheetTable]:
    """Yield each header with the rows below it. The headers of a tally need not resemble each other."""
    height = len(grid.rows)
    roles = [_roles(row_texts(grid, row), vocabulary) for row in range(height)]
    starts = [row for row in range(height) if _is_header(roles[row], row_texts(grid, row), vocabulary)]
    for start, end in zip(starts, [*starts[1:], height], strict=False):
        is_deep = start + 1 < height and _is_subheading(roles[start + 1])
        heading = heading_at(grid, start, 2) if is_deep else None
        if heading := heading or heading_at(grid, start, 1):
            yield SheetTable(heading, [], [], list(range(start + heading.depth, end)))


def _roles(texts: Sequence[str], vocabulary: Vocabulary) -> list[str | None]:
    """Return the role that each text would have as a heading; [] for a row with numbers."""
    if any(map(read_amount, texts)):
        return []
    fields = (vocabulary.field_of("", split_heading(text, vocabulary)[0]) for text in texts)
    return [field.role if field else None for field in fields]


def _is_header(roles: Sequence[str | None], texts: Sequence[str], vocabulary: Vocabulary) -> bool:
    if "candidate" in roles and any(counted_post(text, vocabulary.schema) for text in texts):
        return True
    if "candidate" in roles and sum(map(is_station_heading, texts)) > 1:
        return True
    if "candidate" in roles and any(map(_is_total_heading, texts)):
        return True
    if {"post", "outcome"} <= set(roles) and "candidate" not in roles and len(texts) <= _MOST_IN_NOTICE:
        # A notice may head its names "Winner".
        return True
    if len(set(roles) - {None}) < 2:
        return False
    return "candidate" in roles or ("votes" in roles and not _is_subheading(roles))


def _is_total_heading(text: str) -> bool:
    return is_total_label(text.strip()) if text.isascii() else is_total(text)


def _is_subheading(roles: Sequence[str | None]) -> bool:
    """Return whether a row only divides the votes into kinds, such as for, against and abstained."""
    return len(roles) > 1 and _KINDS_OF_VOTES.issuperset(roles)


def split_heading(text: str, vocabulary: Vocabulary) -> tuple[str, dict[str, str]]:
    """Return the words of a heading that name a field, and the post or result that the other words state."""
    schema = vocabulary.schema
    text = _STATED_TOTAL.sub("", text)
    if not vocabulary.field_of("", text):
        text = in_schema_script(text, schema)
    if vocabulary.field_of("", text):
        return text, {}
    name = schema.name_of("candidate") or ""
    words = normalise_label(text)
    post = leading_post(words)
    field = vocabulary.field_of("", words.removeprefix(post))
    if post and field and field.name == name:
        return name, {schema.name_of("post") or "": post}
    body, _suffix, rest = words.partition("会")
    field = vocabulary.field_of("", rest) if body and rest else None
    if field and field.name == name and "候选" in rest:
        # The candidates for a body, as in 董事会候选人 (candidates for the board), run for a seat on it.
        return name, {schema.name_of("post") or "": f"{body}会"}
    if words.endswith(name):
        caption = caption_cell(words.removesuffix(name), schema)
        if ELECTED in caption.values():
            return name, caption
    # The verb 得 (received) may precede any kind of votes.
    return text.removeprefix("得"), {}


def _known_labels(
    grid: Grid, table: SheetTable, vocabulary: Vocabulary
) -> tuple[list[HeadingLabel], dict[int, dict[str, str]]]:
    """Return the headings that name a field, and by column the cells that they state for every row."""
    schema = vocabulary.schema
    roles = _roles([label.lower for label in table.heading.labels], vocabulary)
    labels = []
    given = {}
    for label in table.heading.labels:
        words, given[label.column] = split_heading(label.lower, vocabulary)
        if _is_total_heading(words) and _KINDS_OF_VOTES.isdisjoint(roles):
            # If no other column counts votes, the column headed "total" holds each candidate's votes.
            words = schema.name_of("votes") or ""
        elif "candidate" not in roles and _lists_winners(grid, table, label, vocabulary):
            given[label.column] = caption_cell(words, schema)
            words = schema.name_of("candidate") or ""
        elif "round" not in roles and _lists_rounds(grid, table, label, vocabulary):
            words = schema.name_of("round") or ""
        if vocabulary.field_of("", words):
            labels.append(label._replace(upper="", lower=words))
    return labels or list(table.heading.labels), given


def _lists_winners(grid: Grid, table: SheetTable, label: HeadingLabel, vocabulary: Vocabulary) -> bool:
    """Return whether a column is headed "elected" and holds names, rather than marks such as yes and no."""
    field = vocabulary.field_of("", label.lower)
    if field is None or ELECTED not in caption_cell(label.lower, vocabulary.schema).values():
        return False
    return not any(listed_word(grid.rows[row][label.column].text, field) for row in table.rows)


def _lists_rounds(grid: Grid, table: SheetTable, label: HeadingLabel, vocabulary: Vocabulary) -> bool:
    """Return whether a column with an unknown heading names two rounds of voting in words."""
    name = vocabulary.schema.name_of("round")
    if name is None or vocabulary.field_of("", label.lower):
        return False
    field = vocabulary.schema.field_named(name)
    texts = {grid.rows[row][label.column].text.strip() for row in table.rows}
    rounds = {listed_word(text, field) for text in texts if not text.isnumeric()}
    return len(rounds - {""}) > 1


def _with_unheaded_results(
    grid: Grid, table: SheetTable, keys: dict[int, str], vocabulary: Vocabulary
) -> dict[int, str]:
    """Return ``keys`` with the results' name for a column without a heading that says only "elected"."""
    name = vocabulary.schema.name_of("outcome")
    if name is None or name in keys.values():
        return keys
    for index, key in keys.items():
        words = {grid.rows[row][index].text.strip().lower() for row in table.rows} - {""}
        if key.startswith("#") and words in ({"elected"}, {ELECTED}):
            return keys | {index: name}
    return keys


def _keys(grid: Grid, heading: Heading, block: TableBlock) -> dict[int, str]:
    """Return each column's field name, its heading, or a name such as "#3"; raises TextProblem."""
    width = max(grid.widths[heading.row : heading.row + heading.depth], default=grid.width)
    keys = {index: f"#{index + 1}" for index in range(block.first, min(block.last + 1, width))}
    for label in heading.labels:
        if label.column == block.last < width - 1 and is_serial_heading(label):
            # These are the row numbers of the next list to the right.
            del keys[label.column]
        elif label.column in keys:
            keys[label.column] = label.lower
    keys = dict(zip(keys, labels_of(list(keys.values())), strict=True))
    # A remark keeps its heading, which decides whether the cell may also hold a result.
    keys |= {column.index: column.field.name for column in block.columns if column.field.role}
    key, occurrences = Counter(keys.values()).most_common(1)[0]
    if occurrences > 1:
        raise TextProblem("header-duplicate", heading.row + 1, {"column": key})
    return keys
