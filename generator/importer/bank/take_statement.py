"""Turns a verified export into monthly statements, unless it is incomplete or contradicts those on file."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from functools import partial
from itertools import accumulate

from generator.audit.bank.bank_change import BankChange, bank_folder, change_with
from generator.audit.bank.bank_files import (
    ACCOUNTS,
    accounts_content,
    read_bank_files,
    statement_content,
    statement_name,
)
from generator.audit.bank.reconciliation import Reconciliation
from generator.check.bank_marks.bank_ledger import (
    bank_ledger,
    bank_months,
)
from generator.check.bank_marks.lines import (
    AlreadyFiledError,
    BankAccount,
    BankError,
    ColumnsError,
    MoneyLine,
    Override,
    Statement,
)
from generator.check.bank_marks.standing_marks import standing_marks
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.period import Period
from generator.importer.bank.clean_export import CleanExport, clean_export
from generator.importer.bank.find_account import find_account
from generator.importer.bank.prove_export import prove_export
from generator.importer.bank.read_export import headings_of, open_export, read_export
from generator.read.folders.find_files import COUNTY, TOWNSHIP
from generator.read.formats.bank.statement_names import (
    COLUMN_NAMES,
    STATEMENT,
    column_named,
    statement_vocabulary,
)
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.registers.mapping_file import (
    confirmed_path,
    confirmed_text,
    load_confirmed,
    merged,
)

# Ledger entries of a month's last days may not have reached the bank yet. Several unmatched entries before
# those days suggest that the statement stops early.
_TRANSIT_DAYS = 5


@dataclass(frozen=True, slots=True)
class BroughtFile:
    """An uploaded export, with the ``entity``, the confirmations and the mapping that the user gave."""

    name: str
    content: bytes
    entity: str = ""
    overrides: Collection[Override] = ()
    columns: Mapping[str, str] = field(default_factory=dict)


def take_statement(books: Books, file: BroughtFile, today: date) -> BankChange:
    """Return the change that puts an export on file; raises BankError."""
    bank_folder(books)
    grids = open_export(file.content, file.name)
    config = books.config
    # The mapping is saved for the township: its villages use the same banks, and a village must not decide
    # how its own statement is read.
    folder = f"{books.village.township}/{TOWNSHIP}"
    known = known_columns(config, books.village.township)
    shown = _columns(grids, known)
    given = {normalise_label(heading): column_named(name) for heading, name in file.columns.items()}
    new = {heading: name for heading, name in given.items() if shown.get(heading) != name}
    try:
        if not (new.keys() <= shown.keys() and {*new.values()} <= {"", *COLUMN_NAMES}):
            raise ColumnsError(_("A mapped heading is not in this statement, or the column's name is wrong"))
        export = read_clean_export(books, grids, known, new)
        change = file_export(books, export, file.overrides, today, file.entity)
    except BankError as error:
        error.columns = {heading: new.get(heading, name) for heading, name in shown.items()}
        raise
    if not new:
        return change
    saved = load_confirmed(config.root, folder, config.catalogue.versions)
    saved[STATEMENT] = merged(saved.get(STATEMENT, ColumnMapping()), ColumnMapping(new))
    remembered = {confirmed_path(config.root, folder): confirmed_text(saved, config).encode()}
    return change._replace(files={**change.files, **remembered})


def _columns(grids: Sequence[Grid], known: Mapping[str, str]) -> dict[str, str]:
    vocabulary = statement_vocabulary(known)
    fields = {label.text: vocabulary.field_of(label.upper, label.lower) for label in headings_of(grids)}
    return {heading: column.name if column else "" for heading, column in fields.items()}


def known_columns(config: CountyConfig, township: str) -> Mapping[str, str]:
    """Return the banks' headings that somebody has identified for the county or for a township."""
    folders = (COUNTY, f"{township}/{TOWNSHIP}") if township else (COUNTY,)
    saved = (load_confirmed(config.root, folder, config.catalogue.versions) for folder in folders)
    return merged(*(mappings.get(STATEMENT, ColumnMapping()) for mappings in saved)).columns


def _openings(books: Books | None, month: Period) -> list[set[Decimal]]:
    """Return the balances with which a month starts: by the statements on file, and by the ledger."""
    if books is None:
        return [set(), set()]
    statements = read_bank_files(books.package).statements
    booked = set()
    for ledger in books.once(bank_ledger).values():
        if month in ledger:
            booked.add(ledger[month].opening)
        else:
            booked.update(
                ledger_month.closing for earlier, ledger_month in ledger.items() if earlier.following == month
            )
    return [{statement.closing for statement in statements if statement.month.following == month}, booked]


def read_clean_export(
    books: Books | None, grids: Sequence[Grid], known: Mapping[str, str], new: Mapping[str, str]
) -> CleanExport:
    """Read and verify an export, given the ``known`` and the ``new`` headings; raises BankError."""
    try:
        export = read_export(grids, statement_vocabulary({**known, **new}))
        if len({re.sub(r"[^\d*]", "", number)[-4:] for number in export.numbers}) > 1:
            raise BankError(_("This file has several accounts; export one file for each"))
        proved = prove_export(export, partial(_openings, books))
        # These are the amounts negated: a match below means that the balances forced the opposite sign.
        written = {(line.row, -line.amount) for line in export.lines if not line.is_outward}
        maps_sides = not {"收入", "支出"}.isdisjoint(new.values())
        if maps_sides and any((line.row, line.amount) in written for line in proved.lines):
            raise BankError(
                _("Judging by the balances, the income and expense columns are mapped the wrong way round")
            )
    except BankError as error:
        if not new:
            raise error from None
        problem = _("It cannot be read with the columns as mapped: {problem}")
        raise ColumnsError(problem.format(problem=error)) from None
    return clean_export(export, proved, books)


def file_export(
    books: Books, export: CleanExport, overrides: Collection[Override], today: date, entity: str = ""
) -> BankChange:
    """Return the change that files a verified export with the village's ``books``; raises BankError."""
    files = read_bank_files(books.package)
    _require_comparable_months(books, export, today)
    is_vouched = Override.NEW_ACCOUNT in overrides
    account = find_account(books, files, export, given_entity=entity, is_vouched=is_vouched)
    if Override.WHOLE not in overrides:
        _require_no_doubtful_row(export)
    statements = list(_statements(account, export))
    on_file = {filed.month: filed for filed in files.statements if filed.account.number == account.number}
    _require_new(statements, on_file, overrides)
    joins_start, joins_end = _require_joined(books, statements, on_file, overrides)
    accounts = {**files.accounts, account.number: account}
    stored = books.package.bank_files
    language = books.config.settings.language
    private = {ACCOUNTS: accounts_content(accounts.values(), stored, language)}
    for statement in statements:
        private[statement_name(statement)] = statement_content(statement, stored, language)
    change = change_with(books, private, today)
    export_results = []
    for result in change.results:
        has_account = any(compared.account.number == account.number for compared in result.statements)
        if has_account and result.month in export.months:
            export_results.append(result)
    is_confirmed = Override.WHOLE in overrides or Override.NEW_ACCOUNT in overrides
    if export_results and not export.has_page_numbers and not is_confirmed:
        if not joins_start and not export.is_start_proved and not export_results[0].lacking:
            _require_start(export_results[0])
        if not joins_end and not export.is_end_proved and not export_results[-1].lacking:
            _require_end(export_results[-1])
    if export.early_end and not joins_end and Override.WHOLE not in overrides:
        problem = _(
            "The statement gives no range of dates and no closing balance and ends on {day}, "
            "so it may not be the whole month"
        )
        raise BankError(problem.format(day=export.early_end), Override.WHOLE)
    return change._replace(concerned=export_results)


def _require_comparable_months(books: Books, export: CleanExport, today: date) -> None:
    """Raise BankError unless each month is over, and has a published ledger with a bank balance."""
    if today <= export.months[-1].end:
        raise BankError(
            _("{month} is not over yet; export the statement next month").format(
                month=export.months[-1].title
            )
        )
    if month := next((month for month in export.months if month not in books.months), None):
        raise BankError(
            _(
                "The ledger for {month} is not published yet, or is withheld; "
                "import the statement once it is published"
            ).format(month=month.title)
        )
    if month := min(set(export.months) - bank_months(books), default=None):
        raise BankError(
            _(
                "The ledger for {month} has no balance; "
                "complete the earlier ledgers before submitting the statement"
            ).format(month=month.title)
        )


def _statements(account: BankAccount, export: CleanExport) -> Iterator[Statement]:
    balance = export.opening
    for month in export.months:
        lines = [
            MoneyLine(line.day, line.amount, line.text, line.party, more=line.more)
            for line in export.lines
            if month.start <= line.day <= month.end
        ]
        has_open_end = month == export.months[-1] and not export.is_end_proved
        statement = Statement(account, month, balance, tuple(lines), has_open_end)
        balance = statement.closing
        yield statement


def _contents(statement: Statement) -> object:
    """Return a value that is equal for two statements that differ only in the order of their lines."""
    lines = sorted((line.day, line.amount, line.text, line.party, line.more) for line in statement.lines)
    return statement.opening, lines


def _require_new(
    statements: Sequence[Statement], on_file: Mapping[Period, Statement], overrides: Collection[Override]
) -> None:
    again = [statement for statement in statements if statement.month in on_file]
    differing = [
        statement for statement in again if _contents(statement) != _contents(on_file[statement.month])
    ]
    if len(again) == len(statements) and not differing:
        raise AlreadyFiledError(_("This statement has already been imported"))
    if differing and Override.REPLACE not in overrides:
        new, old = differing[0], on_file[differing[0].month]
        problem = _(
            "This account's statement for {month} is on file (lines: {old}), "
            "and this one (lines: {new}) differs"
        )
        raise BankError(
            problem.format(month=new.month.title, old=len(old.lines), new=len(new.lines)), Override.REPLACE
        )


def _require_joined(
    books: Books,
    statements: Sequence[Statement],
    on_file: Mapping[Period, Statement],
    overrides: Collection[Override],
) -> tuple[bool, bool]:
    """Return whether the months before and after are on file; raises BankError if a balance does not join."""
    first, last = statements[0], statements[-1]
    before = next(
        (statement for statement in on_file.values() if statement.month.following == first.month), None
    )
    after = None if Override.REPLACE in overrides else on_file.get(last.month.following)
    if Override.WHOLE not in overrides:
        for previous, other in ((before, first), (last, after)):
            if previous is not None and other is not None and previous.closing != other.opening:
                problem = _(
                    "The statement for {month} ends at {closing} yuan, but the next begins at {opening} "
                    "yuan: one lacks a page or some lines; export both months together"
                )
                marked = {(mark.month, mark.entity) for mark in standing_marks(books)}
                if previous is before and (previous.month.text, previous.account.entity) in marked:
                    problem += _(
                        ". The mark “Reconciled with the bank” of {month} is therefore in doubt; import "
                        "this statement again and confirm that it is complete to remove the mark"
                    )
                raise BankError(
                    problem.format(
                        month=previous.month.title,
                        closing=money(previous.closing),
                        opening=money(other.opening),
                    ),
                    Override.WHOLE,
                )
    return before is not None, after is not None


def _left(result: Reconciliation) -> tuple[list[date], list[MoneyLine]]:
    """Return the days of the bank's lines, and the month's rows that nothing matches."""
    unmatched = {item.line for item in result.outstanding if not item.later}
    days = [line.day for statement in result.statements for line in statement.lines]
    return days, [line for line in result.ledger.lines if line in unmatched]


# Raises BankError if the ledger's first entries suggest that the statement starts late.
def _require_start(result: Reconciliation) -> None:
    days, left = _left(result)
    opening = sum(statement.opening for statement in result.statements)
    ledger = result.ledger
    if not days or opening == ledger.opening:
        return
    early = [line for line in ledger.lines if line.day <= min(days)]
    is_further_on = opening in set(accumulate((line.amount for line in early), initial=ledger.opening))
    if is_further_on or sum(line.day <= min(days) for line in left) > 1:
        problem = _(
            "The statement begins on {day} and does not include the ledger's earlier entries; "
            "it may cover only half the month, or be missing its first page"
        )
        raise BankError(problem.format(day=min(days)), Override.WHOLE)


# Raises BankError if the ledger's last entries suggest that the statement stops early.
def _require_end(result: Reconciliation) -> None:
    days, left = _left(result)
    late = [line for line in left if days and line.day >= max(days)]
    if len(late) > 1 and (result.month.end - late[0].day).days > _TRANSIT_DAYS:
        problem = _(
            "The statement stops on {day}, and the ledger has {count} later rows: "
            "it may cover only half the month, or be missing its last page"
        )
        raise BankError(problem.format(day=max(days), count=len(late)), Override.WHOLE)


def _require_no_doubtful_row(export: CleanExport) -> None:
    """Raise BankError if a date or a figure outside the transactions suggests that some are missing."""
    if export.midmonth_row:
        problem = _(
            "Line {line} has a date that is mid-month or cannot be read. "
            "If that is the statement's start, end or print date, it does not cover the whole month"
        )
        raise BankError(problem.format(line=export.midmonth_row), Override.WHOLE)
    if export.strange_row:
        problem = _(
            "Row {line} has a figure that was not understood and does not fit the lines; "
            "if it is a count, a number of pages or a balance, the statement may be incomplete"
        )
        raise BankError(problem.format(line=export.strange_row), Override.WHOLE)
