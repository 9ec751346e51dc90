"""Sessions, which are kept on the server so that they can be ended."""

from __future__ import annotations

import secrets
from contextlib import suppress
from datetime import datetime, timedelta

from generator.desk.accounts.account import Account, AccountState
from generator.desk.accounts.database import (
    AccountDatabase,
    EventKind,
    account_of,
    note_event,
    seconds_of,
    token_digest,
)

IDLE = timedelta(hours=2)
LONGEST = timedelta(hours=12)
_NOTED_SECONDS = 60  # a request within this time of the last one writes nothing
_IS_OPEN = "begun > :earliest_start AND last_seen > :earliest_use"


class Sessions:
    """The sessions of all accounts."""

    def __init__(self, database: AccountDatabase) -> None:
        self._database = database

    def begin(self, account: Account, moment: datetime) -> str:
        """Begin a session, and return the token for its cookie."""
        token = secrets.token_urlsafe(32)
        now = seconds_of(moment)
        with self._database.transaction() as connection:
            connection.execute(f"DELETE FROM sessions WHERE NOT ({_IS_OPEN})", _limits(moment))  # noqa: S608
            row = (token_digest(token), account.number, now, now)
            connection.execute("INSERT INTO sessions VALUES (?, ?, ?, ?)", row)
            note_event(connection, EventKind.SIGNED_IN, account.number, moment)
        return token

    def account_of(self, token: str, moment: datetime) -> Account | None:
        """Return the account of an open session, which thereby stays open; None for any other token."""
        values = {**_limits(moment), "digest": token_digest(token), "now": seconds_of(moment)}
        query = (
            f"SELECT * FROM sessions JOIN accounts ON account = number WHERE digest = :digest AND {_IS_OPEN}"  # noqa: S608
        )
        with self._database.transaction() as connection:
            row = connection.execute(query, values).fetchone()
        if row is None or row["state"] != AccountState.ACTIVE:
            return None
        if seconds_of(moment) - row["last_seen"] >= _NOTED_SECONDS:
            # With a full disk, pages can still be read.
            with suppress(OSError), self._database.transaction() as connection:
                connection.execute("UPDATE sessions SET last_seen = :now WHERE digest = :digest", values)
        return account_of(row)

    def count(self, account: Account, moment: datetime) -> int:
        """Return how many sessions an account has open."""
        query = f"SELECT count(*) FROM sessions WHERE account = :account AND {_IS_OPEN}"  # noqa: S608
        with self._database.transaction() as connection:
            return int(
                connection.execute(query, {**_limits(moment), "account": account.number}).fetchone()[0]
            )

    def end(self, token: str) -> None:
        """End one session."""
        with self._database.transaction() as connection:
            connection.execute("DELETE FROM sessions WHERE digest = ?", (token_digest(token),))

    def end_all(self, account: Account, moment: datetime, actor: Account | None = None) -> None:
        """End every session of an account."""
        with self._database.transaction() as connection:
            connection.execute("DELETE FROM sessions WHERE account = ?", (account.number,))
            note_event(connection, EventKind.SESSIONS_ENDED, account.number, moment, actor)


def _limits(moment: datetime) -> dict[str, int]:
    return {"earliest_start": seconds_of(moment - LONGEST), "earliest_use": seconds_of(moment - IDLE)}
