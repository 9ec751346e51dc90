"""The SQLite file of accounts, invitations, sessions and their history."""

from __future__ import annotations

import errno
import hashlib
import json
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import datetime
from enum import StrEnum
from pathlib import Path

from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.desk.accounts.account import Account, AccountRole, AccountState

FILE = "accounts.sqlite"
_VERSION = 1


class EventKind(StrEnum):
    """Something that happened to an account."""

    INVITED = "invited"
    ACCEPTED = "accepted"
    RESET = "reset"
    CLOSED = "closed"
    PASSWORD_CHANGED = "password-changed"  # noqa: S105 (the name of an event)
    SIGNED_IN = "signed-in"
    REFUSED = "refused"
    SESSIONS_ENDED = "sessions-ended"


class AccountDatabase:
    """The database in the desk's ``home_folder``; raises SetupError for a file that it cannot use."""

    def __init__(self, home_folder: Path) -> None:
        self._path = home_folder / FILE
        home_folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        if not self._path.exists():
            self._path.touch(mode=0o600)
        try:
            with self.transaction() as connection:
                version = connection.execute("PRAGMA user_version").fetchone()[0]
                if not version:
                    schema = Path(__file__).with_name("schema.sql").read_text(encoding="utf-8")
                    connection.executescript(f"BEGIN; {schema} COMMIT;")
        except sqlite3.DatabaseError:
            raise SetupError(
                _("The accounts file {path} cannot be opened or is damaged; restore it from a backup").format(
                    path=self._path
                )
            ) from None
        if version > _VERSION:
            raise SetupError(
                _("The accounts file {path} was written by a newer version; upgrade the program").format(
                    path=self._path
                )
            )

    @contextmanager
    def transaction(self) -> Iterator[sqlite3.Connection]:
        """Yield a connection whose changes are stored together, or not at all; a full disk is an OSError."""
        try:
            with closing(sqlite3.connect(self._path, timeout=30)) as connection, connection:
                connection.row_factory = sqlite3.Row
                yield connection
        except sqlite3.OperationalError as error:
            if error.sqlite_errorcode == sqlite3.SQLITE_FULL:
                raise OSError(errno.ENOSPC, str(error), str(self._path)) from error
            raise


def account_of(row: sqlite3.Row) -> Account:
    """Return the account in a row of the table of accounts."""
    places = tuple(json.loads(row["places"]))
    role = AccountRole(row["role"])
    state = AccountState(row["state"])
    return Account(row["number"], row["name"], role, places, state, row["signer"])


def token_digest(token: str) -> str:
    """Return the form in which a token is stored."""
    return hashlib.sha256(token.encode("utf-8", "replace")).hexdigest()


def seconds_of(moment: datetime) -> int:
    """Return the form in which a time is stored."""
    return int(moment.timestamp())


def note_event(
    connection: sqlite3.Connection,
    kind: EventKind,
    number: int,
    moment: datetime,
    actor: Account | None = None,
) -> None:
    """Record what happened to the account ``number``; ``actor`` is the administrator who did it."""
    row = (seconds_of(moment), kind, number, actor.number if actor else None)
    connection.execute("INSERT INTO events VALUES (?, ?, ?, ?)", row)
