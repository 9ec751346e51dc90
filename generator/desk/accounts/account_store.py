"""Creates accounts by invitation, checks their passwords, and resets and closes them."""

from __future__ import annotations

import json
import secrets
import sqlite3
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta, tzinfo

from generator.core.language import _
from generator.desk.accounts.account import Account, AccountError, AccountRole, AccountState
from generator.desk.accounts.database import (
    AccountDatabase,
    EventKind,
    account_of,
    note_event,
    seconds_of,
    token_digest,
)
from generator.desk.accounts.passwords import hash_password, is_password
from generator.desk.accounts.second_factor import new_secret, step_of

INVITATION_DAYS = 3
LONGEST_NAME = 32
_SHORTEST_NAME = 2
_LISTED_EVENTS = 30
# Made at first use: an older copy of the accounts may replace the database while the desk runs.
_SUBMISSIONS = """
CREATE TABLE IF NOT EXISTS submissions (name TEXT NOT NULL, account INTEGER NOT NULL REFERENCES accounts);
CREATE INDEX IF NOT EXISTS submissions_by_name ON submissions (name);
"""


@dataclass(frozen=True, slots=True)
class Invitation:
    """An open invitation; ``code_secret`` is for the authenticator app, "" if the account needs none."""

    token: str
    account: Account
    expires: datetime
    code_secret: str


@dataclass(frozen=True, slots=True)
class AccountEvent:
    """Something that happened to an account; ``actor`` names the administrator who did it, or is ""."""

    moment: datetime
    kind: EventKind
    actor: str


def plain_name(name: str) -> str:
    """Return a name in the form in which it is compared, which ignores width, case and spaces."""
    return "".join(unicodedata.normalize("NFKC", name).casefold().split())


class AccountStore:
    """The accounts of one county. Methods raise AccountError with a sentence for the user."""

    def __init__(self, database: AccountDatabase) -> None:
        self._database = database

    def all(self) -> list[Account]:
        """Return every account, by place."""
        with self._database.transaction() as connection:
            rows = connection.execute("SELECT * FROM accounts ORDER BY places, role, number").fetchall()
        return [account_of(row) for row in rows]

    def numbered(self, number: int) -> Account | None:
        """Return the account with this number."""
        with self._database.transaction() as connection:
            row = connection.execute("SELECT * FROM accounts WHERE number = ?", (number,)).fetchone()
        return account_of(row) if row else None

    def named(self, name: str) -> Account | None:
        """Return the account with this name."""
        row = self._row_named(name)
        return account_of(row) if row else None

    def invite(
        self,
        name: str,
        role: AccountRole,
        places: Sequence[str],
        moment: datetime,
        actor: Account | None = None,
    ) -> Invitation:
        """Create an account without a password, and return the invitation that sets one."""
        if not _SHORTEST_NAME <= len(plain_name(name)) <= LONGEST_NAME or not name.isprintable():
            text = _(
                "A login name has {shortest} to {longest} characters: Chinese characters, letters or digits."
            )
            raise AccountError(text.format(shortest=_SHORTEST_NAME, longest=LONGEST_NAME))
        values = (name.strip(), plain_name(name), role, json.dumps(list(places)), AccountState.INVITED)
        insert = (
            "INSERT INTO accounts (name, plain_name, role, places, state) VALUES (?, ?, ?, ?, ?) RETURNING *"
        )
        with self._database.transaction() as connection:
            try:
                account = account_of(connection.execute(insert, values).fetchone())
            except sqlite3.IntegrityError:
                raise AccountError(
                    _("This login name is taken, if only by a disabled account. Choose another.")
                ) from None
            note_event(connection, EventKind.INVITED, account.number, moment, actor)
            return _new_invitation(connection, account, moment)

    def reset(self, account: Account, moment: datetime, actor: Account | None = None) -> Invitation:
        """Take away an account's password, sessions and invitations, and return a new invitation."""
        with self._database.transaction() as connection:
            locked = _lock_out(connection, account, AccountState.INVITED)
            note_event(connection, EventKind.RESET, account.number, moment, actor)
            return _new_invitation(connection, locked, moment)

    def close(self, account: Account, moment: datetime, actor: Account) -> None:
        """Close the account of a person who leaves office."""
        with self._database.transaction() as connection:
            _lock_out(connection, account, AccountState.CLOSED)
            note_event(connection, EventKind.CLOSED, account.number, moment, actor)

    def invitation(self, token: str, moment: datetime) -> Invitation:
        """Return an open invitation; the refusal says whether it is unknown, used or late."""
        query = "SELECT * FROM invitations JOIN accounts ON account = number WHERE digest = ?"
        with self._database.transaction() as connection:
            row = connection.execute(query, (token_digest(token),)).fetchone()
        if row is None:
            raise AccountError(
                _(
                    "There is no such invitation: the link is incomplete or void. "
                    "Ask the county's administrator for another."
                )
            )
        if row["is_used"]:
            raise AccountError(
                _(
                    "This invitation has been used. If you used it, just sign in; "
                    "if not, tell the county's administrator at once."
                )
            )
        if row["expires"] <= seconds_of(moment):
            text = _(
                "This invitation has expired: it is valid for {days} days only. "
                "Ask the county's administrator for another."
            )
            raise AccountError(text.format(days=INVITATION_DAYS))
        return Invitation(token, account_of(row), _moment(row["expires"], moment.tzinfo), row["code_secret"])

    def accept(
        self, invitation: Invitation, password: str, moment: datetime, *, signer: str = "", code_step: int = 0
    ) -> Account:
        """Use up an invitation, and give its account a password and the name of its key."""
        password_hash = hash_password(password)
        number = invitation.account.number
        with self._database.transaction() as connection:
            use = "UPDATE invitations SET is_used = 1 WHERE digest = ? AND NOT is_used"
            if not connection.execute(use, (token_digest(invitation.token),)).rowcount:
                raise AccountError(
                    _(
                        "This invitation was just used or made void. Try to sign in; "
                        "if you cannot, tell the county's administrator."
                    )
                )
            row = connection.execute(
                "UPDATE accounts SET state = ?, password_hash = ?, signer = ?, last_code_step = ? "
                "WHERE number = ? RETURNING *",
                (AccountState.ACTIVE, password_hash, signer, code_step, number),
            ).fetchone()
            note_event(connection, EventKind.ACCEPTED, number, moment)
        return account_of(row)

    def authenticate(self, name: str, password: str, code: str, moment: datetime) -> Account | None:
        """Return the account that name, password and code all belong to; a one-time code works only once."""
        row = self._row_named(name)
        is_right = is_password(password, row["password_hash"] if row else "")
        if row is None:
            return None
        account = account_of(row)
        with self._database.transaction() as connection:
            if is_right and account.needs_second_factor:
                # A step is the number of a code's half minute. The update succeeds only for a step later than
                # the last one used, so a repeated code fails, and so does a wrong one (step 0).
                step = step_of(code, row["code_secret"], moment) or 0
                use = "UPDATE accounts SET last_code_step = ? WHERE number = ? AND last_code_step < ?"
                is_right = bool(connection.execute(use, (step, account.number, step)).rowcount)
            if not is_right:
                note_event(connection, EventKind.REFUSED, account.number, moment)
        return account if is_right and account.state is AccountState.ACTIVE else None

    def has_password(self, account: Account, password: str) -> bool:
        """Return whether this is the account's password."""
        row = self._row_named(account.name)
        return is_password(password, row["password_hash"] if row else "")

    def change_password(self, account: Account, password: str, moment: datetime, *, signer: str = "") -> None:
        """Set an active account's password and the name of its new key, and end its sessions."""
        values = (hash_password(password), signer, account.number, AccountState.ACTIVE)
        with self._database.transaction() as connection:
            update = "UPDATE accounts SET password_hash = ?, signer = ? WHERE number = ? AND state = ?"
            if not connection.execute(update, values).rowcount:
                raise AccountError(
                    _("This account was just reset or disabled. Ask the county's administrator.")
                )
            connection.execute("DELETE FROM sessions WHERE account = ?", (account.number,))
            note_event(connection, EventKind.PASSWORD_CHANGED, account.number, moment)

    def events(self, account: Account, zone: tzinfo | None) -> list[AccountEvent]:
        """Return what last happened to an account, newest first."""
        query = (
            "SELECT moment, kind, name FROM events LEFT JOIN accounts ON actor = number "
            "WHERE account = ? ORDER BY events.rowid DESC LIMIT ?"
        )
        with self._database.transaction() as connection:
            rows = connection.execute(query, (account.number, _LISTED_EVENTS)).fetchall()
        return [AccountEvent(_moment(when, zone), EventKind(kind), actor or "") for when, kind, actor in rows]

    def revision(self, account: Account) -> int:
        """Return how often an account's password has been set or taken away."""
        kinds = (EventKind.ACCEPTED, EventKind.PASSWORD_CHANGED, EventKind.RESET, EventKind.CLOSED)
        query = "SELECT count(*) FROM events WHERE account = ? AND kind IN (?, ?, ?, ?)"
        with self._database.transaction() as connection:
            return int(connection.execute(query, (account.number, *kinds)).fetchone()[0])

    def note_submission(self, name: str, account: Account) -> None:
        """Record that an account handed in the submission ``name``, or, as a supervisor, approved it."""
        with self._database.transaction() as connection:
            connection.executescript(_SUBMISSIONS)
            connection.execute("INSERT INTO submissions VALUES (?, ?)", (name, account.number))

    def of_submissions(self, names: Iterable[str]) -> list[Account]:
        """Return the accounts that were recorded for these submissions, oldest first."""
        query = (
            "SELECT accounts.* FROM submissions JOIN accounts ON account = number "
            "WHERE submissions.name = ? ORDER BY submissions.rowid"
        )
        with self._database.transaction() as connection:
            connection.executescript(_SUBMISSIONS)
            return [account_of(row) for name in names for row in connection.execute(query, (name,))]

    def _row_named(self, name: str) -> sqlite3.Row | None:
        with self._database.transaction() as connection:
            query = "SELECT * FROM accounts WHERE plain_name = ?"
            row: sqlite3.Row | None = connection.execute(query, (plain_name(name),)).fetchone()
        return row


def _lock_out(connection: sqlite3.Connection, account: Account, state: AccountState) -> Account:
    connection.execute("DELETE FROM sessions WHERE account = ?", (account.number,))
    connection.execute("DELETE FROM invitations WHERE account = ?", (account.number,))
    update = (
        "UPDATE accounts SET state = ?, password_hash = '', code_secret = '' WHERE number = ? RETURNING *"
    )
    return account_of(connection.execute(update, (state, account.number)).fetchone())


def _new_invitation(connection: sqlite3.Connection, account: Account, moment: datetime) -> Invitation:
    token = secrets.token_urlsafe(24)
    expires = moment + timedelta(days=INVITATION_DAYS)
    code_secret = new_secret() if account.needs_second_factor else ""
    connection.execute("UPDATE accounts SET code_secret = ? WHERE number = ?", (code_secret, account.number))
    row = (token_digest(token), account.number, seconds_of(expires))
    connection.execute("INSERT INTO invitations (digest, account, expires) VALUES (?, ?, ?)", row)
    return Invitation(token, account, expires, code_secret)


def _moment(seconds: int, zone: tzinfo | None) -> datetime:
    return datetime.fromtimestamp(seconds, zone)
