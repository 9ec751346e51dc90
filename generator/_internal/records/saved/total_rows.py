"""Finds the rows that only add up others: words propose them, and their figures must prove them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import accumulate

from generator._internal.formats.cells.amounts import is_plain_decimal
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.row_words import Role, may_hold_total, proposed_role, total_name
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import TableSchema
from generator._internal.model.table import OF_WHICH, ZERO
from generator._internal.records.saved.headings import is_needed
from generator._internal.records.saved.ledger_rows import Columns, Ledger, figure

# A column, the figure that a total row has in it, and what it should have.
_Difference = tuple[str, str, Decimal | None]
_LONGEST_NAME = 3


def _names_only_a_sum(text: str) -> bool:
    """Return whether a ledger's row is called a month's sum and nothing else, as 本月支出 is."""
    label = normalise_label(text)
    return len(label) > len("支出") and proposed_role(label) is Role.TOTAL and not total_name(label)


class TotalRows:
    """The ``rows`` of a table that are no entries, each with its role."""

    def __init__(self, columns: Columns, schema: TableSchema, ledger: Ledger | None) -> None:
        self._columns, self._schema, self._ledger = columns, schema, ledger
        self._fields = [field for field in schema.fields if field.name in columns]
        self._count = len(columns[self._fields[0].name])
        self._figures = [f for f in self._fields if f.is_numeric and f.name != schema.rows.counter]
        self._needed = [
            field for field in self._fields if is_needed(field, schema) and any(columns[field.name])
        ]
        # These may be entries as well, and stay unless they add up.
        self._doubtful: set[int] = set()
        self.rows: dict[int, Role] = {} if schema.rows.has_totals else dict(sorted(self._proposed()))
        self._sums = self._running_sums() if self.rows else {}

    def _proposed(self) -> Iterator[tuple[int, Role]]:
        ledger, labels = self._ledger, dict(self._labels())
        numbers = self._columns.get(self._schema.rows.counter, ())
        has_numbers = any(numbers)
        for row, label in labels.items():
            # 全村 and 工资总额 may name an entry; 合计 and 本月小计 cannot.
            is_bare = "计" in label and not total_name(label)
            is_unnumbered = has_numbers and not numbers[row] and label.endswith("计")
            role, is_certain = proposed_role(label), is_bare or is_unnumbered or self._is_incomplete(row)
            # No figure in the file can prove 本年累计, so its label must say nothing else.
            is_of_year = role is Role.OTHER and is_bare and ledger and not ledger.category[row]
            if role and (is_of_year or (role is Role.TOTAL and is_certain)):
                yield row, role
            elif role is Role.TOTAL and not ledger and label.endswith("计") and len(label) > _LONGEST_NAME:
                self._doubtful.add(row)
                yield row, role
        words = [self._columns[f.name] for f in self._fields if not f.is_numeric]
        words = [cells for cells in words if cells is not self._columns.get(self._schema.rows.counter)]
        if words and all("" in cells for cells in words):
            for row, cells in enumerate(zip(*words, strict=True)):
                if not any(cells) and row not in labels:
                    self._doubtful.add(row)
                    yield row, Role.TOTAL
        for row in range(1, self._count) if ledger and "" in ledger.category else ():
            if ledger and ledger.role_of(row) in (Role.CLOSING, Role.BALANCE):
                yield row, Role.CLOSING
            elif ledger and not ledger.category[row] and _names_only_a_sum(ledger.lead[row]):
                yield row, Role.TOTAL

    def _labels(self) -> Iterator[tuple[int, str]]:
        """Yield the labels of totals: in the column that names a row, or left of the figures."""
        first = self._fields.index(self._figures[0]) if self._figures else 0
        for index, field in enumerate(self._fields):
            cells = self._columns[field.name]
            for row, text in enumerate(cells) if may_hold_total("".join(cells)) else ():
                if not may_hold_total(text) or text in field.constraints.get("enum", ()):
                    continue
                is_placed = index < first or (first and field.role == "lead") or self._is_incomplete(row)
                if is_placed and proposed_role(label := normalise_label(text)) in (Role.TOTAL, Role.OTHER):
                    yield row, label

    def _is_incomplete(self, row: int) -> bool:
        """Return whether a row lacks a cell that every entry has."""
        return any(not self._columns[field.name][row] for field in self._needed)

    def _running_sums(self) -> dict[str, list[Decimal]]:
        """Return the sum of the entries above each row, for the columns that can be added up."""
        leads = self._columns.get(self._schema.name_of("lead") or "", ())
        skipped = {*self.rows, *(row for row, text in enumerate(leads) if text.startswith(OF_WHICH))}
        sums = {}
        for field in self._figures:
            cells = ["0" if row in skipped else text for row, text in enumerate(self._columns[field.name])]
            is_summed = field.role not in ("standard", "balance") and field.unit != "%"
            # A total may repeat the number of months that all its rows have.
            if field.role == "quantity" and len(set(self._columns[field.name])) == 1:
                continue
            # An unreadable cell has a finding of its own.
            is_known = all(map(is_plain_decimal, set(cells) - (set() if field.is_derived else {""})))
            if is_summed and is_known:
                sums[field.name] = [*accumulate((Decimal(text or 0) for text in cells), initial=ZERO)]
        return sums

    def prove(self, lines: Sequence[int], file: str) -> list[Finding]:
        """Return the error of the first wrong total, and give up the doubtful rows that are entries."""
        doubtful = (section for section in self._sections() if section[0] in self._doubtful)
        if entries := {section[0] for section in doubtful if self._wrong_sum(*section)}:
            self.rows = {row: role for row, role in self.rows.items() if row not in entries}
            self._sums = self._running_sums()
        findings = []
        for row, before, after in self._sections():
            for entry in range(before + 1, row):
                if self._ledger:
                    self._ledger.enter(entry)
            wrong = self._wrong_sum(row, before, after) or self._wrong_balance(row)
            if wrong:
                name, stated, computed = wrong
                place = Place(file, lines[row], name)
                if computed is None or not is_plain_decimal(stated):
                    findings.append(Finding.of("row-unread", place))
                else:
                    findings.append(
                        Finding.of("total-wrong", place, gap=f"{abs(figure(stated) - computed):,f}")
                    )
        return findings[:1]

    def _sections(self) -> Iterator[tuple[int, int, int]]:
        """Yield each of the ``rows``, with the one before it and the one after it."""
        bounds = [-1, *self.rows, self._count]
        return zip(bounds[1:], bounds, bounds[2:], strict=False)

    def _wrong_sum(self, row: int, before: int, after: int) -> _Difference | None:
        """Return a difference unless the row adds up its section, all above it, or the whole table."""
        if self.rows[row] is not Role.TOTAL:
            return None
        spans = [(before + 1, row), (0, row), (0, self._count), (row + 1, after)]
        stated = {name: text for name in self._sums if (text := self._columns[name][row])}
        stated = {name: text for name, text in stated.items() if not may_hold_total(text)}
        is_doubtful = row in self._doubtful
        if is_doubtful and not any(map(figure, stated.values())):
            # A form's spare row has at most a number, zeros and the balance so far.
            is_spare = self._is_incomplete(row) and not any(
                self._columns[f.name][row].strip("0.") for f in self._figures if f.role != "balance"
            )
            return None if is_spare else ("", "", None)
        readings = [
            [*self._differences(stated, start, end)] for start, end in spans if end - start > is_doubtful
        ]
        return next(iter(min(readings, key=len, default=[("", "", None)])), None)

    def _differences(self, stated: dict[str, str], start: int, end: int) -> Iterator[_Difference]:
        for name, text in stated.items():
            computed = self._sums[name][end] - self._sums[name][start]
            is_income = name == self._schema.name_of("income")
            opening = self._ledger.opened_as_income if self._ledger and is_income else ZERO
            if not is_plain_decimal(text) or figure(text) not in (computed, computed + opening):
                yield name, text, computed

    def _wrong_balance(self, row: int) -> _Difference | None:
        """Return a difference unless the balance that a row states is the ledger's at that row."""
        roles = ("balance", "income", "expense") if self.rows[row] is Role.CLOSING else ("balance",)
        for name in filter(None, map(self._schema.name_of, roles)):
            if self._ledger and (text := self._columns[name][row]):
                computed = self._ledger.closing_against(text)
                return None if computed == figure(text) else (name, text, computed)
        return None
