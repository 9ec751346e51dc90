"""Keeps a copy of the accounts and the locked keys with the server, which backs it up.

The copy is the database without sessions and invitations, with the keys as one more table. Its application id
tells one desk's accounts from another's: a desk that finds a foreign copy is a new one, and takes it over.

``gate`` is the command through which the desk sends requests to the server. A "locked" key is a reviewer's
signing key, encrypted with a passphrase.
"""

from __future__ import annotations

import secrets
import sqlite3
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from generator.admin.server.desk_gate import BACK_UP, LOAD, SAVE
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.system.run_program import run_program
from generator.core.values.finding import SetupError
from generator.desk.accounts.account import AccountState
from generator.desk.accounts.database import FILE, AccountDatabase, EventKind

_KEYS = "keys"
# After these events, a password that used to work must never work again.
_REVOCATIONS = (EventKind.CLOSED, EventKind.RESET, EventKind.PASSWORD_CHANGED)


def copy_of(home_folder: Path) -> bytes:
    """Return the copy of the accounts in ``home_folder``, as they were at one moment."""
    with AccountDatabase(home_folder).transaction() as live, closing(sqlite3.connect(":memory:")) as copy:
        # SQLite's application id is 0 until it is set, and is a signed 32-bit number.
        if not _identity(live):
            live.execute(f"PRAGMA application_id = {secrets.randbelow(2**31 - 1) + 1}")
        live.backup(copy)
        with copy:
            copy.execute("DELETE FROM sessions")
            copy.execute("DELETE FROM invitations")
            copy.execute("UPDATE accounts SET code_secret = '' WHERE state != ?", (AccountState.ACTIVE,))
            copy.execute("CREATE TABLE key_files (name TEXT NOT NULL, content BLOB NOT NULL)")
            files = (path for path in sorted((home_folder / _KEYS).glob("[!.]*")) if path.is_file())
            copy.executemany(
                "INSERT INTO key_files VALUES (?, ?)", ((path.name, path.read_bytes()) for path in files)
            )
        # Deleted rows would stay in free pages.
        copy.execute("VACUUM")
        return copy.serialize()


def exchange_accounts(gate: Sequence[str], home_folder: Path) -> bool:
    """Bring the server's copy up to date, or take a foreign one over and return True; raises SetupError."""
    stored = _ask(gate, LOAD)
    our_copy = copy_of(home_folder)
    if stored and _take_over(stored, home_folder, our_copy):
        return True
    if our_copy != stored:
        _ask(gate, SAVE, str(len(our_copy)), content=our_copy)
    # A restore from last night's backup would undo a revocation, so the server backs up at once.
    if _count_revocations(our_copy) > _count_revocations(stored):
        _ask(gate, BACK_UP)
    return False


def _count_revocations(copy: bytes) -> int:
    """Return how many passwords have been revoked in a copy; 0 if the copy is missing or damaged."""
    if not copy:
        return 0
    query = "SELECT count(*) FROM events WHERE kind IN (?, ?, ?)"
    with closing(sqlite3.connect(":memory:")) as database:
        try:
            database.deserialize(copy)
            return int(database.execute(query, _REVOCATIONS).fetchone()[0])
        except sqlite3.DatabaseError:
            return 0


def _ask(gate: Sequence[str], *request: str, content: bytes = b"") -> bytes:
    answer = run_program([*gate, *request], content=content)
    if answer.returncode:
        problem = answer.stderr.decode("utf-8", "replace").strip()[-200:] or str(answer.returncode)
        raise SetupError(
            _("The accounts could not be handed to the server for backup: {problem}").format(problem=problem)
        )
    return answer.stdout


def _take_over(stored: bytes, home_folder: Path, our_copy: bytes) -> bool:
    with AccountDatabase(home_folder).transaction() as live, closing(sqlite3.connect(":memory:")) as copy:
        try:
            copy.deserialize(stored)
            if _identity(copy) == _identity(live):
                return False
            files = copy.execute("SELECT name, content FROM key_files").fetchall()
            copy.execute("DROP TABLE key_files")
        except sqlite3.DatabaseError:
            return False  # a damaged copy is replaced
        write_atomic(home_folder / f"{FILE}.replaced", our_copy, mode=0o600)
        (home_folder / _KEYS).mkdir(mode=0o700, exist_ok=True)
        for name, content in files:
            write_atomic(home_folder / _KEYS / Path(name).name, content, mode=0o600)
        copy.backup(live)
    return True


def _identity(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA application_id").fetchone()[0])
