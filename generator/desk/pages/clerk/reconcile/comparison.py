"""Sets the figures that a sheet states beside those computed from its rows, each with its source.

``hers`` is a figure that the clerk's sheet states, and ``ours`` is the computed one. ``skipped`` are the
cells that are not entries, such as the sheet's totals. A "witness" is a figure that confirms the sums.

A line gets a tick or a cross only if it has both. Which figure of the sheet is meant is never guessed: it is
one that equals ours or follows from the sheet's totals, or one that the import reported as wrong.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from generator.check.figures import money
from generator.core.language import _, join_texts, npgettext, translate_term
from generator.core.values.book_kinds import AccountKind, account_kind
from generator.desk.pages.views.proof_view import SumsView, proof_of
from generator.desk.pages.views.row_choices import row_of
from generator.desk.stores.import_cache import ImportedUpload
from generator.importer.import_results import ImportedTable
from generator.importer.recognise.last_balances import series_columns
from generator.importer.staging.verdict import TableSums, Witness
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import SkippedCells
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import ledger_sides

# Errors which leave every row read, so that the sums can be shown.
_OF_ARITHMETIC = frozenset({"sheet-total", "sheet-total-balance", "continuity", "running-balance"})
_ZERO = Decimal(0)
_Skipped = Sequence[tuple[str, SkippedCells]]


@dataclass(frozen=True, slots=True)
class SourcedFigure:
    """An amount and where it comes from."""

    amount: Decimal
    source: str


@dataclass(frozen=True, slots=True)
class ComparedLine:
    """One line of the comparison: the clerk's figure (``hers``) beside the computed one (``ours``).

    ``sign`` joins it to the line above, and ``count`` says how many entries it adds up.
    """

    sign: str
    title: str
    hers: SourcedFigure | None
    ours: SourcedFigure | None
    count: str = ""

    @property
    def agrees(self) -> bool | None:
        """Return whether both figures are equal; None unless there are two."""
        return None if self.hers is None or self.ours is None else not self.difference

    @property
    def difference(self) -> Decimal:
        """Return how far apart the figures are; 0 unless there are two."""
        return abs(self.hers.amount - self.ours.amount) if self.hers and self.ours else _ZERO


@dataclass(frozen=True, slots=True)
class AccountComparison:
    """The lines of one account or list; none while the clerk is asked for the passbook.

    ``proof`` is None for a table that an error holds back.
    """

    names: tuple[str, ...]
    lines: tuple[ComparedLine, ...]
    proof: SumsView | None


def comparisons_of(table: ImportedTable, imported: ImportedUpload) -> list[AccountComparison]:
    """Return the comparison of each account of a table; none while its rows are not all read."""
    upload, skipped = imported.upload, imported.report.skipped
    accounts = proof_of(table, upload).accounts
    if not accounts:
        return [] if upload.is_taken_up else list(_of_wrong_ledger(table, skipped))
    last = (
        _("Last ledger, awaiting review")
        if table.draft.village in imported.report.waiting
        else _("last period's closing")
    )
    comparisons = []
    for account in accounts:
        sums = account.sums
        lines = (
            _list_lines(table, sums, skipped)
            if sums.opening is None
            else _Ledger(table, sums, skipped).lines(last)
        )
        if upload.is_taken_up:
            # The upload was made from a stored record, whose balances may be computed ones, so none of them
            # is shown as the clerk's.
            lines = [replace(line, hers=None, ours=line.ours or line.hers) for line in lines]
        if sums.given is not None:
            hers = SourcedFigure(sums.given.amount, _("your figure"))
            if sums.opening is None:
                title = _("On the payment order")
            elif AccountKind.CASH in map(account_kind, sums.names):
                title = _("Cash")
            else:
                title = _("In the passbook")
            lines.append(ComparedLine("", title, hers, SourcedFigure(sums.result, _("from the sheet"))))
        comparisons.append(
            AccountComparison(sums.stated_names, () if account.is_asked else tuple(lines), account)
        )
    return comparisons


def opening_gaps(table: ImportedTable, imported: ImportedUpload) -> Iterator[tuple[Decimal, str]]:
    """Yield how far each account opens from its last known closing, and a sentence with both figures."""
    for account in proof_of(table, imported.upload).accounts:
        sums = account.sums
        last = table.last_closings.get(account.sums.names)
        if not account.is_asked and sums.opening is not None and last not in (None, sums.opening):
            assert last is not None
            text = _(
                "{title}: the opening is {opening}, and the latest ledger before it closes with {closing}. "
                "They can differ only if a ledger between them is unpublished. Please check; "
                "the reviewer sees both figures too."
            )
            yield (
                abs(last - sums.opening),
                text.format(
                    title=join_texts(
                        " ", (table.draft.period.title, *map(translate_term, sums.stated_names))
                    ),
                    opening=money(sums.opening),
                    closing=money(last),
                ),
            )


def _of_wrong_ledger(table: ImportedTable, skipped: _Skipped) -> Iterator[AccountComparison]:
    draft = table.draft
    sides = ledger_sides(table.draft.item.schema)
    balance = draft.item.schema.name_of("balance")
    errors = {finding.finding.code for finding in table.findings if finding.finding.is_error}
    if sides is None or balance is None or not errors or not errors <= _OF_ARITHMETIC:
        return
    for names in dict.fromkeys(_account_of(table, record) for record in draft.records):
        records = _records_of(table, names)
        if not records[0].cells[balance]:
            continue
        income = [amount for record in records if (amount := _amount(record, sides[0]))]
        expense = [amount for record in records if (amount := _amount(record, sides[1]))]
        first = records[0]
        opening = _amount(first, balance) - _amount(first, sides[0]) + _amount(first, sides[1])
        received = sum(income, _ZERO)
        paid = sum(expense, _ZERO)
        sums = TableSums(
            names=names,
            result=opening + received - paid,
            opening=opening,
            income=received,
            incomes=len(income),
            expense=paid,
            expenses=len(expense),
        )
        *lines, closing = _Ledger(table, sums, skipped).lines(_("last period's closing"))
        stated = tuple(name for name in names if name not in draft.item.schema.unnamed_book)
        # Omit a closing balance that only we computed: the clerk may yet be asked for the passbook's, and
        # must not copy ours.
        yield AccountComparison(stated, (*lines, closing) if closing.hers else tuple(lines), None)


def _list_lines(table: ImportedTable, sums: TableSums, skipped: _Skipped) -> list[ComparedLine]:
    stated = (
        figure for _name, figure in _stated_totals(skipped, table.sheets) if figure.amount == sums.result
    )
    hers = next(stated, None) if Witness.TOTALS in sums.witnesses else None
    ours = SourcedFigure(sums.result, _("sum of the rows"))
    return [ComparedLine("", _("Total"), hers, ours, f"{sums.incomes} " + translate_term(sums.counts))]


class _Ledger:
    """One account of a ledger, and what its sheets state about it."""

    def __init__(self, table: ImportedTable, sums: TableSums, skipped: _Skipped) -> None:
        self._table = table
        self._sums = sums
        self._skipped = skipped
        self._records = _records_of(table, sums.names)
        self._balance = table.draft.item.schema.name_of("balance") or ""
        sheets = {(record.file, record.sheet) for record in self._records}
        if not sums.witnesses:
            # A figure on a sheet with several accounts may be another's.
            others = (record for record in table.draft.records if _account_of(table, record) != sums.names)
            sheets -= {(record.file, record.sheet) for record in others}
        self._sheets = sheets

    def lines(self, source: str) -> list[ComparedLine]:
        """Return opening, income, expense and closing; ``source`` names where the last closing is from."""
        sums = self._sums
        opening = self._opening(source)
        sides = ledger_sides(self._table.draft.item.schema)
        assert sides is not None
        # A column's total includes loans, so it is not called income or expense.
        income = self._side(_("+"), _("Money in"), sides[0], sums.income, sums.incomes)
        expense = self._side(_("−"), _("Money out"), sides[1], sums.expense, sums.expenses)
        received = income.hers.amount if income.hers else sums.income
        paid = expense.hers.amount if expense.hers else sums.expense
        # An opening that was worked out from the sheet's balances cannot prove one of them.
        is_independent = opening.hers or sums.names in self._table.last_closings or sums.witnesses
        closing = self._closing((sums.opening or _ZERO) + received - paid) if is_independent else None
        return [
            opening,
            income,
            expense,
            ComparedLine(
                _("="),
                _("This month's balance"),
                closing,
                SourcedFigure(sums.result, _("from the three above")),
            ),
        ]

    def _opening(self, source: str) -> ComparedLine:
        amount = self._sums.opening or _ZERO
        first = self._records[0]
        hers = next(self._claimed(Role.OPENING, amount), None)
        if hers is None and first.is_opening and first.has_balance:
            hers = _in_row(amount, first.row + 1)
        last = self._table.last_closings.get(self._sums.names)
        ours = None if last is None else SourcedFigure(last, source)
        if hers is None and last != amount:
            ours = SourcedFigure(amount, _("inferred from the sheet"))
        return ComparedLine("", _("Last month's balance"), hers, ours)

    def _side(self, sign: str, title: str, column: str, amount: Decimal, count: int) -> ComparedLine:
        totals = _stated_totals(self._skipped, self._sheets)
        equal = (figure for name, figure in totals if name == column and figure.amount == amount)
        hers = self._reported("sheet-total", column, amount) or next(equal, None)
        ours = SourcedFigure(amount, _("sum of the entries"))
        return ComparedLine(
            sign,
            title,
            hers,
            ours,
            npgettext("in a ledger", "{count} entry", "{count} entries", count).format(count=count),
        )

    def _closing(self, by_her_totals: Decimal) -> SourcedFigure | None:
        amount, last = self._sums.result, self._records[-1]
        stated = self._reported("sheet-total-balance", self._balance, amount)
        stated = stated or next(self._claimed(Role.CLOSING, amount), None)
        stated = stated or next(self._claimed(Role.CLOSING, by_her_totals), None)
        if stated is None and last.has_balance and not last.is_opening:
            return _in_row(_amount(last, self._balance), last.row + 1)
        return stated

    def _claimed(self, role: Role, amount: Decimal) -> Iterator[SourcedFigure]:
        for claim in self._table.draft.claims:
            if (claim.role, claim.amount) == (role, amount) and (claim.file, claim.sheet) in self._sheets:
                yield _in_row(amount, claim.row + 1)

    def _reported(self, code: str, column: str, counted: Decimal) -> SourcedFigure | None:
        """Return the figure that the import found to differ from ``counted``."""
        for reported in self._table.findings:
            finding = reported.finding
            sheet = (reported.file or self._table.file, reported.sheet)
            is_meant = (finding.code, finding.place.column) == (code, column) and sheet in self._sheets
            if is_meant and Decimal(str(finding.facts["counted"])) == counted:
                return _in_row(Decimal(str(finding.facts["stated"])), row_of(reported.cell))
        return None


def _stated_totals(
    skipped: _Skipped, sheets: Collection[tuple[str, str]]
) -> Iterator[tuple[str, SourcedFigure]]:
    """Yield column and figure of each total in ``sheets``, from the bottom of the sheet upwards."""
    for file, entry in reversed(skipped):
        if entry.role is Role.TOTAL and entry.is_understood and entry.row and (file, entry.sheet) in sheets:
            yield from ((name, _in_row(Decimal(text), entry.row)) for name, text in entry.amounts.items())


def _in_row(amount: Decimal, row: int) -> SourcedFigure:
    return SourcedFigure(amount, _("Row {row}").format(row=row))


def _account_of(table: ImportedTable, record: Record) -> tuple[str, ...]:
    return tuple(record.cells[name] for name in series_columns(table.draft.item))


def _records_of(table: ImportedTable, names: tuple[str, ...]) -> Sequence[Record]:
    return [record for record in table.draft.records if _account_of(table, record) == names]


def _amount(record: Record, name: str) -> Decimal:
    return Decimal(record.cells[name] or 0)
