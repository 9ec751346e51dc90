"""Verifies the OCR result of a table against its own balances and totals; a person checks the rest.

Nothing is corrected here: a figure that the balances contradict is reported with the value that would fit.

A *draft* is a parsed table that is not written yet. A figure is *proved* once a balance or total confirms it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.core.values.finding import Finding, Place
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.grid import Grid, SeenCell, cell_name
from generator.read.formats.cells.header_names import is_serial
from generator.read.grids.cell_findings import CellFinding, SkippedCells

Sheets = Mapping[tuple[str, str], Grid]
_ZERO = Decimal(0)
# The least confidence accepted for cells with digits (dates, voucher numbers) and for words.
_MIN_DIGIT_CONFIDENCE = 0.8
_MIN_WORD_CONFIDENCE = 0.5


def with_doubts(
    draft: ParsedTable, sheets: Sheets, left_out: Iterable[tuple[str, SkippedCells]]
) -> ParsedTable:
    """Return ``draft`` with a finding at each cell that a person must compare with the picture.

    ``sheets`` are those that were read in pictures, by file and name; ``left_out`` holds their totals.
    """
    proof = _OcrProof(draft, sheets)
    if not proof.seen:
        return draft
    doubts = list(proof.follow_balances())
    for file, total in left_out:
        proof.add_up(file, total)
    return replace(draft, findings=(*draft.findings, *doubts, *proof.unproved()))


@dataclass(frozen=True, slots=True)
class _Suspect:
    """A figure that may have been misread: its record and column, and the value that would fit."""

    index: int
    name: str
    fits: Decimal


class _OcrProof:
    """The figures of one table, and which of them are proved."""

    def __init__(self, draft: ParsedTable, sheets: Sheets) -> None:
        self._draft = draft
        self._schema = draft.item.schema
        self._proved: set[tuple[int, str]] = set()
        # The cells that OCR read, by record index and column name.
        self.seen: dict[tuple[int, str], SeenCell] = {}
        # The cells that are blank in the picture, but have a value in the record.
        self._filled: list[tuple[int, str]] = []
        for index, record in enumerate(draft.records):
            sheet = sheets.get((record.file, record.sheet))
            if sheet is None:
                continue
            for name, column in draft.columns[record.block].items():
                location = sheet.seen.get((record.row, column))
                if location is not None:
                    self.seen[index, name] = location
                elif column < sheet.width and record.cells[name] and sheet.rows[record.row][column].is_blank:
                    self._filled.append((index, name))

    def follow_balances(self) -> Iterator[CellFinding]:
        """Prove amounts by the balances before and after them; yield the figure that does not fit."""
        names = [self._schema.name_of(role) for role in ("income", "expense", "balance")]
        if not self._draft.item.has_check(RunningBalance) or None in names:
            return
        income, expense, balance = map(str, names)
        accounts: dict[tuple[str, ...], list[int]] = {}
        for index, record in enumerate(self._draft.records):
            if self._amount(index, balance) is not None:
                accounts.setdefault(record.book, []).append(index)
        for rows in accounts.values():
            yield from self._follow(rows, income, expense, balance)

    def _follow(self, rows: Sequence[int], income: str, expense: str, balance: str) -> Iterator[CellFinding]:
        flows = []
        for row in rows:
            money_in = self._amount(row, income) or _ZERO
            money_out = self._amount(row, expense) or _ZERO
            flows.append(money_in - money_out)
        stated = [self._amount(row, balance) or _ZERO for row in rows]
        for index in range(1, len(rows)):
            before, current = rows[index - 1], rows[index]
            if stated[index - 1] + flows[index] == stated[index]:
                self._proved |= {(before, balance), (current, income), (current, expense), (current, balance)}
                continue
            fits = stated[index - 1] + flows[index]
            # The next row shows which balance is right: the computed one, or the one that was read.
            has_next = index + 1 < len(rows)
            next_follows_computed = has_next and fits + flows[index + 1] == stated[index + 1]
            next_follows_stated = has_next and stated[index] + flows[index + 1] == stated[index + 1]
            change = stated[index] - stated[index - 1]
            suspects = [] if next_follows_stated else [_Suspect(current, balance, fits)]
            if not next_follows_computed:
                if self._amount(current, income):
                    side = income
                elif self._amount(current, expense):
                    side = expense
                else:
                    side = income if change > 0 else expense
                suspects.append(_Suspect(current, side, change if side == income else -change))
                if index == 1:
                    suspects.append(_Suspect(before, balance, stated[index] - flows[index]))
            suspect = min(suspects, key=self._distance)
            if suspect.name == balance and suspect.index == current:
                stated[index] = fits
            self._proved.add((suspect.index, suspect.name))
            yield self._finding("picture-figure", suspect.index, suspect.name, fits=f"{suspect.fits:.2f}")

    def _distance(self, suspect: _Suspect) -> tuple[bool, int]:
        """Return how many characters differ from the value that would fit; a misread figure has few."""
        read = f"{self._amount(suspect.index, suspect.name) or _ZERO:.2f}"
        fits = f"{suspect.fits:.2f}"
        differing = sum(digit != other for digit, other in zip(read.rjust(20), fits.rjust(20), strict=True))
        return suspect.fits < 0, differing

    def add_up(self, file: str, total: SkippedCells) -> None:
        """Prove the columns that add up to what a row of totals states."""
        total_line = total.row or 0
        rows = [
            index
            for index, record in enumerate(self._draft.records)
            if (record.file, record.sheet) == (file, total.sheet) and record.row + 1 < total_line
        ]
        if not rows:
            return
        for name, stated in total.amounts.items():
            counted = sum((self._amount(row, name) or _ZERO for row in rows), _ZERO)
            if counted == Decimal(stated):
                self._proved |= {(row, name) for row in rows}

    def unproved(self) -> Iterator[CellFinding]:
        """Yield the figures that nothing proves, column by column, and each other cell that is faint."""
        numbers = {
            column.name for column in self._schema.fields if column.is_numeric and not is_serial(column)
        }
        unproved: dict[str, list[int]] = {}
        for (index, name), location in self.seen.items():
            text = self._draft.records[index].cells[name]
            if name in numbers:
                if text and (index, name) not in self._proved:
                    unproved.setdefault(name, []).append(index)
            elif location.sureness < (
                _MIN_DIGIT_CONFIDENCE if any(map(str.isdigit, text)) else _MIN_WORD_CONFIDENCE
            ):
                yield self._finding("picture-faint", index, name)
        # A blank cell means "as above", but in a picture its text may only be too faint to detect.
        for index, name in self._filled:
            if name not in numbers:
                yield self._finding("picture-faint", index, name)
        for name, rows in unproved.items():
            yield self._finding("picture-unproved", rows[0], name, count=len(rows))

    def _amount(self, index: int, name: str) -> Decimal | None:
        """Return the number in the sheet itself, never a computed one."""
        record = self._draft.records[index]
        if name not in self._draft.columns[record.block] or not record.cells[name]:
            return None
        return Decimal(record.cells[name])

    def _finding(self, code: str, index: int, name: str, **message_args: object) -> CellFinding:
        record = self._draft.records[index]
        location = Place(record.file, record.row + 1, name)
        column = self._draft.columns[record.block].get(name)
        all_args = {"column": name, "read": record.cells[name] or "—", **message_args}
        finding = Finding.of(code, location, **all_args)
        return CellFinding(finding, record.sheet, cell_name(record.row, column), record.file)
