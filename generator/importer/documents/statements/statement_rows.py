"""Reads the labelled amounts of a financial statement, left half first.

A *side* is the left or right half of a statement, with its own label and amount columns. A line that is
marked OPEN blocks the import until the clerk resolves it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from decimal import ROUND_HALF_UP, Decimal

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.importer.dispositions.source_lines import OPEN, UNDERSTOOD
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.read.documents.prose.days import is_signers
from generator.read.formats.cells.amounts import is_nothing, read_amount
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.cells.units import money_factor, unit_of_heading
from generator.read.formats.office.text_blocks import row_text

# The kinds of amount column: end of period, start of year, start of period, year to date, this period, and
# an earlier year or period.
CLOSING = "closing"
OPENING = "opening"
BEGINNING = "beginning"
YEAR = "year"
PERIOD = "period"
EARLIER = "earlier"
_LABEL = "label"
_SERIAL = "serial"
_REMARK = "remark"
_AMOUNTS = (CLOSING, OPENING, BEGINNING, YEAR, PERIOD, EARLIER)
_HEADINGS = {
    _SERIAL: "行次|行号|序号|栏次|编号|(?:科目)?(?:代码|编码)",
    _REMARK: "备注|说明",
    _LABEL: "资产|负债|负债[和及与](?:所有者|成员)权益|所有者权益|项目|项目名称|科目|科目名称|指标名称",
    OPENING: "(?:本?年初|上年年?末)(?:余额|数|金额)?",
    BEGINNING: "期初(?:余额|数|金额)?",
    CLOSING: "本?(?:期|年|季|季度|月)末(?:余额|数|金额)?",
    EARLIER: "(?:上|去)(?:年|期|季|月)度?(?:同期)?(?:累计)?(?:金额|数|发生额)?",
    YEAR: "(?:本年度?(?:累计|实际)?|累计)(?:金额|数|发生额)?",
    PERIOD: "本(?:期|季|季度|月)(?:金额|数|发生额)?|金额",
}
# Splits a label such as 二、减：管理费用 into its prefix ("plus", "less" or "of which") and its name.
_PREFIX = lazy_regex(
    r"(?:[一二三四五六七八九十]+[、.]|\d+[、.)]|\([一二三四五六七八九十\d]+\))?(?:(加|减|其中):?)?(.*)"
)
_FEN = Decimal("0.01")
ZERO = Decimal("0.00")


@dataclass(frozen=True, slots=True)
class StatementRow:
    """One side of a row: block index, label without the ``prefix`` 加, 减 or 其中, and amounts."""

    place: int
    label: str
    prefix: str
    amounts: Mapping[str, Decimal]
    remark: str = ""

    def amount(self, column: str) -> Decimal:
        """Return the amount in a column; an empty cell is 0."""
        return self.amounts.get(column, ZERO)


@dataclass(slots=True)
class StatementSide:
    """The columns of one side: what each holds, and how many 元 its figures count."""

    kinds: dict[int, str] = field(default_factory=dict)
    factors: dict[int, Decimal | None] = field(default_factory=dict)

    @property
    def has_units(self) -> bool:
        """Return whether each column of amounts names its own unit."""
        return all(self.factors[column] for column, kind in self.kinds.items() if kind in _AMOUNTS)


def doubt(reading: DocumentReading, index: int, why: str) -> None:
    """Mark a line OPEN with a reason; an earlier reason is kept."""
    if reading.dispositions.get(index, ("", ""))[0] != OPEN:
        reading.dispositions[index] = (OPEN, why)


def understand(reading: DocumentReading, index: int, what: str) -> None:
    """Mark a line as recognised but not data, unless it is marked already."""
    reading.dispositions.setdefault(index, (UNDERSTOOD, what))


def doubt_sum(reading: DocumentReading, row: StatementRow, stated: Decimal, computed: Decimal) -> None:
    """Mark a line OPEN because its total differs from the computed sum."""
    why = _("“{label}” says {stated}, but the rows give {computed}")
    doubt(reading, row.place, why.format(label=row.label, stated=stated, computed=computed))


def sides_of(headings: Sequence[str]) -> list[StatementSide]:
    """Return the sides that a row heads, or [] if the row is not a statement's heading."""
    sides: list[StatementSide] = []
    for index, heading in enumerate(headings):
        words = without_brackets(heading)[0]
        kind = next((kind for kind, pattern in _HEADINGS.items() if re.fullmatch(pattern, words)), "")
        if kind == _LABEL or (kind == _SERIAL and not sides):
            sides.append(StatementSide())
        if sides and kind and (kind == _SERIAL or kind not in sides[-1].kinds.values()):
            sides[-1].kinds[index] = kind
            sides[-1].factors[index] = money_factor(unit_of_heading(heading))
    return sides if any(kind in _AMOUNTS for side in sides for kind in side.kinds.values()) else []


def statement_rows(
    reading: DocumentReading, rows: Mapping[int, Sequence[str]], sides: list[StatementSide], factor: Decimal
) -> list[StatementRow]:
    """Return the rows below a heading; one with a figure that no heading explains is marked OPEN."""
    by_side: list[list[StatementRow]] = [[] for _side in sides]
    for index, cells in rows.items():
        if again := sides_of(cells):
            sides = again
            by_side += [[] for _side in sides]
            understand(reading, index, _("heading"))
            continue
        if is_signers(row_text(cells)) or _is_note(cells):
            continue
        known = {column for side in sides for column in side.kinds}
        if any(text for column, text in enumerate(cells) if column not in known):
            doubt(reading, index, _("Some cells are not under a known heading"))
        for side, listed in zip(sides, by_side[-len(sides) :], strict=True):
            if row := _row(reading, index, cells, side, factor):
                listed.append(row)
        if not any(listed and listed[-1].place == index for listed in by_side):
            understand(reading, index, _("row without figures"))
    return [row for listed in by_side for row in listed]


def _is_note(cells: Sequence[str]) -> bool:
    """Return whether a row is a sentence, a signature or a date rather than a line of the statement."""
    filled = [normalise_label(text) for text in cells if text]
    has_figure = any(read_amount(text) for text in filled)
    return not has_figure and any(
        re.search(r"^(?!加|减|其中).*:.|[,。]|\d[年-]\d|委员会$|合作社", text) for text in filled
    )


def _row(
    reading: DocumentReading, index: int, cells: Sequence[str], side: StatementSide, factor: Decimal
) -> StatementRow | None:
    texts = {kind: "".join(cells[column : column + 1]) for column, kind in side.kinds.items()}
    match = _PREFIX.fullmatch(normalise_label(texts.get(_LABEL, "")))
    prefix, label = (match[1] or "", without_brackets(match[2])[0]) if match else ("", "")
    amounts = {}
    for column, kind in side.kinds.items():
        if kind not in _AMOUNTS or not texts[kind] or is_nothing(texts[kind]):
            continue
        amount = read_amount(texts[kind])
        if amount is None or not label:
            doubt(reading, index, _("One cell has no readable label or amount"))
            continue
        yuan = amount.number * (1 if amount.has_unit else side.factors[column] or factor)
        # Adding 0 turns -0.00 into 0.00.
        amounts[kind] = yuan.quantize(_FEN, ROUND_HALF_UP) + 0
    return StatementRow(index, label, prefix, amounts, texts.get(_REMARK, "")) if label else None
