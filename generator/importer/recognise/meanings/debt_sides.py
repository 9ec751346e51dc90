"""Reads who owes whom from a sheet's titles, sections and headings, which a record does not keep.

A claim (债权) is a receivable, a debt (债务) a payable: the two sides. A kind is a row's category.
``check.debt_doubts`` judges what the row itself says.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from generator.check.debt_doubts import DEBT_SIDE, IS_CLAIM, OTHER_CLAIM, lists_debts, side_facts
from generator.core.language import _
from generator.core.values.item import Field
from generator.importer.recognise.item_reading import ItemReading
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.debt_columns import DEBT_CATEGORIES
from generator.read.grids.row_data.row_records import Record

_LOAN = "借款"
_KIND = "种类"
_SIDE = re.compile("(债权|债务)([人方户]|单位)?")
_OTHER_SIDE = {"债权": "债务", "债务": "债权"}
_DIRECTION_HEADING = re.compile("方向|借.?贷|债权.?债务|应收.?应付|性质")
_PARTY = re.compile("(?:欠款|借款|债务|债权|出借|贷款)[人户方]")
_DEBTOR = re.compile("^(?:欠款|借款|债务)[人户方]$")
_CREDITOR = re.compile("^(?:债权|借出|出借)")
_OWING = re.compile("^(?:债务|借入|欠款|借款)[人户方单]")
# The words of a column of directions; True means a claim.
_DIRECTIONS = {
    **dict.fromkeys(("借", "借方", "借出", "应收", "债权"), True),
    **dict.fromkeys(("贷", "贷方", "借入", "应付", "债务"), False),
}


def settle_debt_sides(reading: ItemReading) -> Iterator[CellFinding]:
    """Make a loan in the section of claims a claim; ask about any other kind that the sheet contradicts."""
    schema = reading.item.schema
    village = reading.answers.village.name if reading.answers.village else ""
    kind = schema.name_of("category")
    if kind is None or not lists_debts(schema):
        return
    for record in reading.records:
        word = record.cells.get(kind, "")
        if word not in IS_CLAIM or record.row in reading.answered:
            continue
        row_key = (record.row, reading.plan.blocks[record.block].first)
        section = reading.plan.label_values.get(row_key, {}).get(kind, "")
        if word == _LOAN and IS_CLAIM.get(section):
            # 借款 is the word for money lent as well as borrowed.
            word = record.cells[kind] = OTHER_CLAIM
            yield reading.ask("sheet-loan-is-claim", record, kind)
        sides = (
            *_side_evidence(reading, record, section),
            *_sides_from_village_name(reading, record, village),
        )
        if source := next((text for text, is_claim in sides if is_claim != IS_CLAIM[word]), ""):
            yield reading.ask(DEBT_SIDE, record, kind, **side_facts(word, source))


def side_of_debt(kind: str) -> str:
    """Return whether a kind is a claim or a debt of the village, in a word; "" for any other kind."""
    if kind not in IS_CLAIM:
        return ""
    return _("Claims") if IS_CLAIM[kind] else _("Debts")


def kind_by_side(column: Field, titles: Sequence[str]) -> str:
    """Return the general kind of claim or debt where the titles name only one side: 债务明细表."""
    named = [DEBT_CATEGORIES[side] for side in _sides_named(titles)]
    return named[0] if len(named) == 1 and named[0] in column.constraints.get("enum", ()) else ""


def _sides_named(titles: Sequence[str]) -> list[str]:
    """Return 债权, 债务 or both, as the titles have them: a list of 债权人 is one of the village's debts."""
    matches = (match for title in titles for match in _SIDE.finditer(title))
    return sorted({match[1] if not match[2] else _OTHER_SIDE[match[1]] for match in matches})


def leaves_side_open(kind: str, titles: Sequence[str]) -> bool:
    """Return whether titles that name a kind do not say who owes: 农户借款明细表."""
    return kind == _LOAN and not any(word in title for title in titles for word in ("贷款", "银行", "债务"))


def _sides_from_village_name(
    reading: ItemReading, record: Record, village: str
) -> Iterator[tuple[str, bool]]:
    """Yield each heading under which the village itself stands, and whether that makes it the creditor."""
    for heading, is_claim in ((_CREDITOR, True), (_OWING, False)):
        for label, text in reading.texts(record, heading).items():
            if village and text.startswith((village, "本村")):
                yield _("“{word}” in this row").format(word=label.text), is_claim


def _side_evidence(reading: ItemReading, record: Record, section: str) -> Iterator[tuple[str, bool]]:
    """Yield each part of the sheet that says who owes, and whether it makes the row a claim."""
    for text in reading.texts(record, _DIRECTION_HEADING).values():
        if text in _DIRECTIONS:
            yield _("“{word}” in this row").format(word=text), _DIRECTIONS[text]
    debtors = {
        bool(_DEBTOR.search(label.text)) for label, text in reading.texts(record, _PARTY).items() if text
    }
    if debtors == {True}:
        yield _("heading"), True
    named = _sides_named(reading.titles)
    if section in IS_CLAIM:
        yield _("the section label above"), IS_CLAIM[section]
    elif len(named) == 1:
        yield _("Title"), _DIRECTIONS[named[0]]
    elif record.block and _KIND in record.added.values():
        # One answer for the whole sheet cannot say what appears on either side of it.
        yield from (
            (_("if one half of the sheet is receivables and the other debts, this half"), is_claim)
            for is_claim in (True, False)
        )
