"""Picks the bank statements out of a drop, and cleans them. The bank's own file is never stored."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.check.bank_marks.lines import BankError
from generator.core.language import _
from generator.core.values.village import Village
from generator.desk.accounts.rights import Action
from generator.desk.pages.bank.waiting_statements import books_with
from generator.desk.pages.clerk.documents.document_source import index_of
from generator.desk.pages.township.packet.village_month import village_months
from generator.desk.stores.packet_store import WaitingStatement
from generator.desk.stores.preview_site import DraftChange
from generator.desk.web.app_context import AppContext
from generator.importer.bank.clean_export import CleanExport
from generator.importer.bank.read_export import open_export
from generator.importer.bank.recognise_export import recognise_export
from generator.importer.bank.take_statement import known_columns, read_clean_export
from generator.importer.recognise.table_identity import foreign_namesake, villages_in
from generator.read.folders.find_files import LEDGER
from generator.read.formats.bank.statement_names import statement_vocabulary
from generator.read.grids.columns.bank_exports import is_bank_export


def statement_in(
    context: AppContext, name: str, content: bytes, row: Village | None
) -> WaitingStatement | None:
    """Return a file as a waiting statement, or None if it is not a bank's export.

    ``row`` is the village on whose row the file was chosen. It applies only if the file names no village.
    """
    snapshot = context.snapshot()
    config = snapshot.config
    try:
        grids = open_export(content, name)
    except BankError as error:
        if not is_bank_export([name]):
            return None
        return replace(_unread(context, name, _village_in(context, [name], row)), problem=str(error))

    known: dict[str, str] = {}
    for township in sorted({village.township for village in snapshot.county.villages}):
        known |= known_columns(config, township)
    recognised = recognise_export(
        name, grids, statement_vocabulary(known), config.catalogue.versions[LEDGER][-1]
    )
    if recognised is None:
        return None
    village = _village_in(context, recognised.names, row)
    statement = _unread(context, name, village)
    if recognised.has_other_tables:
        return replace(
            statement,
            problem=_(
                "This file contains both a bank statement and another table, so neither was accepted. "
                "Save them as two files and add them again"
            ),
        )
    books = None
    if village is not None:
        books = books_with(context, DraftChange(village, ()))
        known |= known_columns(config, village.township)
    try:
        export = read_clean_export(books, grids, known, {})
    except BankError as error:
        return replace(statement, problem=str(error))
    if village is not None and _may_be_corrected_ledger(context, village, export):
        problem = _(
            "The ledger for this month is already submitted, and the file has no account number or holder, "
            "so it could be either a statement or a corrected ledger"
        )
        return replace(statement, problem=problem)
    return replace(statement, export=export)


def _may_be_corrected_ledger(context: AppContext, village: Village, export: CleanExport) -> bool:
    """Return whether a file without any account would be filed as evidence without a further question."""
    # ``tail`` is the end of the account number.
    if export.tail or export.holder:
        return False
    source = next(village_months(context, [village], export.months[-1]))
    return source.is_on_record or source.submission is not None


def _unread(context: AppContext, name: str, village: Village | None) -> WaitingStatement:
    account = context.require_account()
    folder = village.folder if village else ""
    return WaitingStatement(name, folder, account.number, account.places, context.clock(), context.purges)


def _village_in(context: AppContext, texts: Sequence[str], default: Village | None) -> Village | None:
    """Return the village in the first text that names any; None if it is not clearly one of the account's."""
    index = index_of(context.whole_county())
    for text in texts:
        named = [village for village in villages_in(index, text) if village.kind in ("village", "community")]
        if named:
            permitted = [village for village in named if context.may(Action.RECONCILE, [village.folder])]
            is_clear = len(permitted) == 1 and not foreign_namesake(index, text, permitted)
            return permitted[0] if is_clear else None
    return default
