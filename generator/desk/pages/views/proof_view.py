"""Shows whether a table's amounts reconcile, its totals, and any figure to be confirmed.

A table is "proved" when its sums agree with a witness: the sheet's own total or balance, or a figure that the
clerk types in from the bank passbook or payment slip (``given``). ``tallies`` are its sums, one for each bank
or cash account, or one for a list of payments.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from generator.check.cross_checks.stated_balances import DISAGREEMENTS
from generator.check.figures import money
from generator.core.language import N_, _, join_texts, translate_term
from generator.core.language.translate import ngettext
from generator.desk.stores.import_cache import FIGURE_DIFFERS, IGNORED_CODES, OUTSIDE, ImportedUpload
from generator.desk.stores.uploads import Upload
from generator.importer.import_results import ImportedTable
from generator.importer.prove.given_figures import names_of
from generator.importer.recognise.last_balances import series_columns
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.verdict import TableSums
from generator.read.formats.cells.grid import BLANK, Grid
from generator.read.grids.row_data.row_records import Record


@dataclass(frozen=True, slots=True)
class SumsView:
    """The sums of one account or list; ``key`` names it in a form, and ``title`` on the page.

    While the clerk ``is_asked`` for a figure, the sums are hidden, so that they cannot be copied.
    """

    key: str
    sums: TableSums
    is_asked: bool
    title: str = ""

    @property
    def difference(self) -> str:
        """Return how far the clerk's figure is from the table's; "" where it is not."""
        figure = self.sums.given
        return money(abs(figure.amount - self.sums.result)) if figure and self.sums.differs else ""

    @property
    def is_unexplained(self) -> bool:
        """Return whether there is a difference without a stated reason, which blocks the submission."""
        return self.sums.differs and not self.sums.outstanding()


@dataclass(frozen=True, slots=True)
class ProofView:
    """Whether a table is proved, and its accounts; none while an error in the sheet makes them unsure."""

    is_proved: bool
    status: str
    accounts: tuple[SumsView, ...]
    categories: str = ""
    changes_only_receipts: bool = False


def proof_of(table: ImportedTable, upload: Upload) -> ProofView:
    """Return what is proved of a table."""
    errors = {finding.finding.code for finding in table.findings if finding.finding.is_error}
    if table.state == ImportState.HELD and errors != {FIGURE_DIFFERS}:
        return ProofView(False, _("Not checked: answer the questions and correct the errors first"), ())
    accounts = tuple(
        SumsView(
            figure_key(names_of(table, sums)),
            sums,
            _needs_figure(table, sums, upload),
            join_texts(
                " ", (translate_term(name) for name in names_of(table, sums) if name not in sums.defaults)
            ),
        )
        for sums in table.verdict.tallies
    )
    categories = "" if any(account.is_asked for account in accounts) else table.verdict.categories_note()
    return ProofView(
        table.is_proved, status_of(table, upload), accounts, categories, changes_only_receipts(table)
    )


def changes_only_receipts(table: ImportedTable) -> bool:
    """Return whether a table differs from the published one in nothing but its receipts."""
    return bool(table.receipt_changes) and not any(sums.differs for sums in table.verdict.tallies)


def awaits_correction(table: ImportedTable) -> bool:
    """Return whether a table is as published, and has an error or differs from the ledger."""
    findings = (cell_finding.finding for cell_finding in table.findings)
    is_wrong = any(
        finding.code in DISAGREEMENTS or (finding.is_error and finding.code not in IGNORED_CODES)
        for finding in findings
    )
    return is_wrong and table.state == ImportState.SAME


def status_of(table: ImportedTable, upload: Upload) -> str:
    """Return what the sums were checked against, or why they were not, for the clerk and the reviewer."""
    if table.is_proved or any(sums.differs for sums in table.verdict.tallies):
        return table.verdict.status(N_("the figure in the passbook or payment order"))
    if changes_only_receipts(table):
        return _("No figure changed, only receipts")
    if upload.is_taken_up and table.verdict.tallies:
        return _(
            "Not checked: taken from a submitted record, and not compared with the original sheet this time"
        )
    return table.verdict.status()


def figure_key(names: Iterable[str]) -> str:
    """Return how a form names an account."""
    return " ".join(names)


def _needs_figure(table: ImportedTable, sums: TableSums, upload: Upload) -> bool:
    is_to_submit = table.target.state != ImportState.SAME and table.target.display_path not in upload.given_up
    is_unreconciled = not sums.witnesses and names_of(table, sums) not in upload.figures
    return (
        table.verdict.wants_figure and is_to_submit and is_unreconciled and not changes_only_receipts(table)
    )


def headline(imported: ImportedUpload, doubt: str = "") -> str:
    """Return what the clerk must do next.

    It is "Everything matches" only if every table is proved, and there is no ``doubt``.
    """
    if any(cell_finding.finding.code == OUTSIDE for _file, cell_finding in imported.findings):
        return _("Another village's table cannot be submitted")
    if imported.questions:
        text = ngettext(
            "{count} question to answer", "{count} questions to answer", imported.questions
        ).format(count=imported.questions)
        if len(imported.report.placed) > 1 and not imported.row_questions:
            text += _(", each once for all these sheets")
        return text + (
            _("; {count} more to fix").format(count=imported.errors_to_fix) if imported.errors_to_fix else ""
        )
    proofs = [proof_of(table, imported.upload) for table in imported.report.placed]
    accounts = [account for proof in proofs for account in proof.accounts]
    differences = [account.difference for account in accounts if account.is_unexplained]
    if imported.errors == len(differences) == 1:
        return _("A difference of {difference}: it cannot be submitted yet").format(difference=differences[0])
    if imported.errors:
        return ngettext("{count} thing to fix", "{count} things to fix", imported.errors).format(
            count=imported.errors
        )
    if not imported.tables and any(map(awaits_correction, imported.report.placed)):
        return _("Awaiting correction")
    if not imported.tables:
        return _("Nothing to submit") if imported.report.placed else _("No table could be read yet")
    if any(account.is_asked for account in accounts):
        return _("Not checked yet: first compare with the passbook or payment order")
    if doubt:
        return doubt
    if all(map(changes_only_receipts, imported.tables)):
        return _("No figure changed, only receipts")
    if unproved := sum(not table.is_proved for table in imported.tables):
        return _("You can go on; tables not checked: {count}").format(count=unproved)
    return _("Everything matches; you can continue")


def withheld_balances(imported: ImportedUpload, file: str, sheet: str) -> set[tuple[int, int]]:
    """Return the cells of computed balances to hide, which the clerk could copy instead of the passbook."""
    upload = imported.upload
    positions = set()
    for table, record, position in _computed_balances(imported, file, sheet):
        series = tuple(record.cells[name] for name in series_columns(table.draft.item))
        sums = next((sums for sums in table.verdict.tallies if sums.names == series), None)
        # A table with errors has no sums yet, and may be asked about once it is fixed.
        if _needs_figure(table, sums, upload) if sums else table.state == ImportState.HELD:
            positions.add(position)
    return positions


def _computed_balances(
    imported: ImportedUpload, file: str, sheet: str
) -> Iterator[tuple[ImportedTable, Record, tuple[int, int]]]:
    for table in imported.report.placed:
        balance = table.draft.item.schema.name_of("balance")
        for record in table.draft.records:
            if (record.file, record.sheet) == (file, sheet) and not record.has_balance:
                for column, name in record.added.items():
                    if name == balance and record.cells[name]:
                        yield table, record, (record.row, column)


def without_cells(grid: Grid, positions: Iterable[tuple[int, int]]) -> Grid:
    """Return ``grid`` with these cells empty."""
    rows = list(grid.rows)
    for row, column in positions:
        if row < len(rows) and column < len(rows[row]):
            rows[row] = [*rows[row][:column], BLANK, *rows[row][column + 1 :]]
    return replace(grid, rows=rows)
