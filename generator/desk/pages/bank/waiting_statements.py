"""Compares waiting bank statements with a village's books, and files them once their months are approved.

A statement "waits" in the township's packet (its batch of uploads) until the ledger of its last month is
approved. To "file" it is to commit it to the village's private folder.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path

from generator.audit.bank.bank_change import bank_folder
from generator.check.bank_marks.lines import (
    AlreadyFiledError,
    BankError,
    UndividedError,
    WhichBookError,
)
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.values.finding import SetupError
from generator.core.values.village import Village
from generator.desk.accounts.account import AccountRole
from generator.desk.stores.month_checks import Refusal
from generator.desk.stores.packet_store import WaitingStatement
from generator.desk.stores.preview_site import DraftChange
from generator.desk.submission_service import GitRefusedError
from generator.desk.submissions.plain_words import log_problem
from generator.desk.web.app_context import AppContext
from generator.importer.bank.take_statement import file_export


@dataclass(slots=True)
class Filing:
    """The ``books`` as they would be with the ``accepted`` statements, and the ``files`` to write."""

    books: Books
    files: dict[Path, bytes | None] = field(default_factory=dict)
    accepted: list[WaitingStatement] = field(default_factory=list)
    refusals: dict[int, Refusal] = field(default_factory=dict)
    # The numbers of the statements that are refused only because the ledger mixes cash with the bank's money.
    undivided: set[int] = field(default_factory=set)


def books_with(context: AppContext, change: DraftChange) -> Books:
    """Return a village's books as they would be after an unpublished change."""
    snapshot = context.whole_county()
    return Books(context.checked_with(change).package, snapshot.config, context.day(snapshot))


def plan_filing(books: Books, statements: Iterable[WaitingStatement]) -> Filing:
    """Add the statements to a copy of ``books``, earliest month first. Nothing is written."""
    filing = Filing(books)
    by_start = sorted(statements, key=lambda waiting: waiting.export.start if waiting.export else date.min)
    for statement in by_start:
        if statement.export is None:
            continue
        try:
            files = file_export(
                filing.books, statement.export, statement.overrides, books.as_of, statement.book
            ).files
        except AlreadyFiledError:
            filing.accepted.append(statement)
        except WhichBookError as error:
            filing.refusals[statement.number] = Refusal(str(error), None, error.choices)
        except BankError as error:
            if isinstance(error, UndividedError):
                filing.undivided.add(statement.number)
            filing.refusals[statement.number] = Refusal(str(error), error.override)
        else:
            filing.accepted.append(statement)
            filing.files.update(files)
            filing.books = _with_files(filing.books, files)
    return filing


def _with_files(books: Books, files: Mapping[Path, bytes | None]) -> Books:
    """Return ``books`` with new private bank files, and with the public marks that result."""
    package = books.package
    for path, content in files.items():
        if path.parent == bank_folder(books):
            package = replace(package, bank_files={**package.bank_files, path.name: content or b""})
        else:
            package = replace(package, marks=content or b"")
    return Books(package, books.config, books.as_of)


def file_approved(context: AppContext, folders: Iterable[str] | None = None) -> None:
    """File the statements whose months are on record, in the villages of ``folders`` or in all.

    A statement is deleted only after its commit. If the commit fails or the desk is killed, the statement
    keeps waiting, and the desk's periodic clean-up calls this again.
    """
    if context.county_desk is None:
        return
    waiting = set(context.county_desk.packets.villages())
    if folders is not None:
        waiting &= set(folders)
    for village in context.whole_county().county.villages:
        if village.folder in waiting:
            try:
                _file_village(context, village)
            except (GitRefusedError, SetupError, OSError) as problem:
                log_problem(problem)


def _file_village(context: AppContext, village: Village) -> None:
    accepted: list[WaitingStatement] = []

    def plan_under_lock() -> Mapping[Path, bytes | None]:
        books = books_with(context, DraftChange(village, ()))
        filing = plan_filing(books, _due_statements(context, village))
        accepted.extend(filing.accepted)
        return filing.files

    if _due_statements(context, village):
        # Only township accounts have a packet. The reviewer whose request triggers this is not the author.
        context.office.write_evidence(
            plan_under_lock, context.stored_role(AccountRole.TOWNSHIP), context.clock()
        )
    for statement in accepted:
        context.require_county_desk().packets.delete(statement)


def _due_statements(context: AppContext, village: Village) -> Sequence[WaitingStatement]:
    snapshot = context.whole_county()
    records = context.statuses.of(village, snapshot, context.day(snapshot)).values()
    ends = {record.period.end for record in records if record.item.name == LEDGER and record.name}
    return [
        statement
        for statement in context.require_county_desk().packets.statements(village.folder)
        if statement.export and statement.export.end in ends and statement.purges == context.purges
    ]
