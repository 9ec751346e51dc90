"""Records which account changed which setting. The commit in git names only the role."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime
from typing import NamedTuple

from generator.desk.accounts.account import Account
from generator.desk.accounts.database import AccountDatabase, seconds_of

# The table is created on first use, so that earlier releases can still open the database.
_TABLE = """
CREATE TABLE IF NOT EXISTS setting_changes (
    moment INTEGER NOT NULL,
    account INTEGER NOT NULL REFERENCES accounts,
    setting TEXT NOT NULL,
    removed TEXT NOT NULL,
    added TEXT NOT NULL
)
"""


class SettingChange(NamedTuple):
    """A setting's label, and the values that were removed and added, in words."""

    setting: str
    removed: str
    added: str


class RecordedChange(NamedTuple):
    """A change, with its time and the login of the account that made it."""

    moment: datetime
    login: str
    change: SettingChange


class SettingChanges:
    """The history of the settings, in the database of accounts, with which it is backed up."""

    def __init__(self, database: AccountDatabase) -> None:
        self._database = database

    def record(self, account: Account, changes: Iterable[SettingChange], moment: datetime) -> None:
        """Record the changes of one save."""
        rows = ((seconds_of(moment), account.number, *change) for change in changes)
        with self._database.transaction() as connection:
            connection.execute(_TABLE)
            connection.executemany("INSERT INTO setting_changes VALUES (?, ?, ?, ?, ?)", rows)

    def all(self) -> list[RecordedChange]:
        """Return every change, newest first."""
        query = (
            "SELECT moment, name, setting, removed, added FROM setting_changes "
            "JOIN accounts ON account = number ORDER BY setting_changes.rowid DESC"
        )
        with self._database.transaction() as connection:
            connection.execute(_TABLE)
            return [
                RecordedChange(datetime.fromtimestamp(seconds, UTC), login, SettingChange(*change))
                for seconds, login, *change in connection.execute(query)
            ]
