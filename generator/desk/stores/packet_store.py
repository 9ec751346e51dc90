"""Stores what a township's packet holds besides drafts: cleaned bank statements, and pending nil reports.

The packet is the township accountant's list of one month's ledgers. A nil report (本期无) declares that a
month had nothing to publish; it is pending from the press of its button until it is submitted.

Both are tables in the accounts' database, so the server backs them up with the accounts. They are never part
of a draft, a submission or its originals, which village accounts can open.
"""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from generator.check.bank_marks.lines import Override
from generator.core.language import _
from generator.core.values.period import Period
from generator.desk.accounts.database import AccountDatabase
from generator.desk.stores.stored_values import decoded, encoded
from generator.desk.stores.uploads import KEPT_DAYS
from generator.importer.bank.clean_export import CleanExport

# Without secure_delete, a deleted statement would stay in the file's free pages.
_TABLES = """
PRAGMA secure_delete = ON;
CREATE TABLE IF NOT EXISTS waiting_statements (
    number INTEGER PRIMARY KEY AUTOINCREMENT, village TEXT NOT NULL, content BLOB NOT NULL
);
CREATE TABLE IF NOT EXISTS nil_months (village TEXT, month TEXT, PRIMARY KEY (village, month));
"""


@dataclass(frozen=True, slots=True)
class WaitingStatement:
    """A bank statement that is not filed yet. One without an ``export`` has only a ``problem`` to report."""

    file: str
    # The village's folder, or "" if the statement names none of its uploader's villages.
    village: str
    # The number and the places of the account that brought the statement.
    account: int
    places: tuple[str, ...]
    brought: datetime
    # A digest of the purges that the desk knew of at that time.
    purges: str
    export: CleanExport | None = None
    problem: str = ""
    overrides: tuple[Override, ...] = ()
    # The digest of the ledger that the accountant chose to submit despite a question about the statement.
    deferred_for: str = ""
    number: int = 0
    # The ledger's book that the accountant chose for the statement, if she was asked.
    book: str = ""

    @property
    def folders(self) -> tuple[str, ...]:
        """Return the folders for which an account needs the right to see the statement."""
        return (self.village,) if self.village else self.places

    @property
    def months(self) -> list[Period]:
        """Return the months that the statement covers; none if it could not be read."""
        return self.export.months if self.export else []


class PacketStore:
    """The waiting statements and the 本期无 marks of a whole county."""

    def __init__(self, database: AccountDatabase) -> None:
        self._database = database

    @contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        with self._database.transaction() as connection:
            # A backup from an earlier release may replace the database at any time.
            connection.executescript(_TABLES)
            yield connection

    def villages(self) -> list[str]:
        """Return the folders of the villages that have waiting statements, and "" for unplaced ones."""
        with self._transaction() as connection:
            return [row[0] for row in connection.execute("SELECT DISTINCT village FROM waiting_statements")]

    def statements(self, village: str) -> list[WaitingStatement]:
        """Return a village's statements in the order in which they were brought."""
        query = "SELECT * FROM waiting_statements WHERE village = ? ORDER BY number"
        with self._transaction() as connection:
            return [_statement(row) for row in connection.execute(query, (village,))]

    def numbered(self, number: int) -> WaitingStatement | None:
        """Return a statement, or None if it has been filed or discarded."""
        query = "SELECT * FROM waiting_statements WHERE number = ?"
        with self._transaction() as connection:
            row = connection.execute(query, (str(number),)).fetchone()
        return _statement(row) if row else None

    def add(self, statement: WaitingStatement) -> None:
        """Store a statement, unless it already waits. It replaces an unreadable file of the same name."""
        for other in self.statements(statement.village):
            if other.folders != statement.folders:
                continue
            if other.export is None and other.file in (statement.file, ""):
                self.delete(other)
            elif other.export is not None and other.export == statement.export:
                return
        with self._transaction() as connection:
            query = "INSERT INTO waiting_statements (village, content) VALUES (?, ?)"
            connection.execute(query, (statement.village, encoded(statement)))

    def update(self, statement: WaitingStatement) -> None:
        """Store an answer about a statement."""
        with self._transaction() as connection:
            query = "UPDATE waiting_statements SET village = ?, content = ? WHERE number = ?"
            connection.execute(query, (statement.village, encoded(statement), statement.number))

    def delete(self, statement: WaitingStatement) -> None:
        """Delete a statement."""
        with self._transaction() as connection:
            connection.execute("DELETE FROM waiting_statements WHERE number = ?", (statement.number,))

    def erase_outdated(self, purges: str, moment: datetime) -> None:
        """Replace each statement that is too old, or older than a purge, by a note that says so.

        Comparing ``purges`` also catches a statement that was restored from a backup made before the purge.
        """
        for statement in (
            waiting_statement for village in self.villages() for waiting_statement in self.statements(village)
        ):
            is_old = moment - statement.brought > timedelta(days=KEPT_DAYS)
            note = replace(statement, file="", export=None, brought=moment, purges=purges, deferred_for="")
            if statement.purges != purges:
                self.update(
                    replace(
                        note,
                        problem=_(
                            "The county erased some personal data, so all unfiled statements were deleted. "
                            "Please add this one again"
                        ),
                    )
                )
            elif is_old and statement.export:
                self.update(
                    replace(
                        note,
                        problem=_(
                            "A statement waited too long without being filed and was deleted. "
                            "Please add it again"
                        ),
                    )
                )
            elif is_old:
                self.delete(statement)

    def nil_villages(self, month: Period) -> set[str]:
        """Return the folders of the villages for which 本期无 was pressed, but is not submitted yet."""
        with self._transaction() as connection:
            rows = connection.execute("SELECT village FROM nil_months WHERE month = ?", (month.text,))
            return {row[0] for row in rows}

    def mark_nil(self, village: str, month: Period) -> None:
        """Remember that 本期无 was pressed."""
        with self._transaction() as connection:
            connection.execute("INSERT OR IGNORE INTO nil_months VALUES (?, ?)", (village, month.text))

    def unmark_nil(self, village: str, month: Period) -> None:
        """Forget that 本期无 was pressed."""
        with self._transaction() as connection:
            connection.execute(
                "DELETE FROM nil_months WHERE village = ? AND month = ?", (village, month.text)
            )


def _statement(row: sqlite3.Row) -> WaitingStatement:
    return replace(decoded(WaitingStatement, json.loads(row["content"])), number=row["number"])
