"""The build's cache: checksummed values in one SQLite file, which anybody may delete between builds.

A value is valid only for the program that wrote it, because another version may give it another form, or
pickle classes that no longer exist. No kind of entry needs a version number of its own.
"""

from __future__ import annotations

import json
import os
import sqlite3
import zlib
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any, NoReturn

from generator.core.system.cache_file import remove_file
from generator.core.system.disk_errors import build_disk_errors, raise_if_database_is_full
from generator.core.system.loaded_program import ProgramState, engine_state

_WRITER = (
    # A cache need not survive a power cut: checksums reveal the damage.
    "PRAGMA synchronous = OFF",
    # Replaced entries may quote a value that was purged from the records since.
    "PRAGMA secure_delete = ON",
    "CREATE TABLE IF NOT EXISTS entries (kind, name, checksum, value, PRIMARY KEY (kind, name))",
    "CREATE TABLE IF NOT EXISTS writer (stats, program)",
)
_READER = ("PRAGMA query_only = ON", "SELECT 1 FROM entries LIMIT 1")
_IN_MEMORY = Path(":memory:")
# The beginnings of the names of SQLite's errors that the file system causes.
_DISK_FAULTS = (
    "SQLITE_BUSY",
    "SQLITE_CANTOPEN",
    "SQLITE_CORRUPT",
    "SQLITE_IOERR",
    "SQLITE_NOTADB",
    "SQLITE_PERM",
    "SQLITE_READONLY",
)


class DamagedCacheError(Exception):
    """The cache cannot be used: the caller deletes it and starts again."""

    @property
    def is_disk_fault(self) -> bool:
        """Return whether SQLite could not open, lock, read or write the file."""
        return getattr(self.__cause__, "sqlite_errorname", "").startswith(_DISK_FAULTS)


class CacheDatabase:
    """Values by kind and name. Only the process that holds the build lock writes them.

    ``program`` is the running program's content digest. Every checksum covers it, so a value that another
    program wrote counts as damaged, even in a copy that does not name its writer.
    """

    def __init__(self, connection: sqlite3.Connection, program: str, path: Path = _IN_MEMORY) -> None:
        self.program = program
        self._connection = connection
        self._path = path
        self._seed = zlib.crc32(program.encode())

    def get(self, kind: str, name: str = "") -> bytes | None:
        """Return one value, None where there is none; raises DamagedCacheError."""
        query = "SELECT checksum, value FROM entries WHERE kind = ? AND name = ?"
        row = self._execute(query, (kind, os.fsencode(name)))
        return None if row is None else self._verified(os.fsencode(name), *row)

    def require(self, kind: str, name: str) -> bytes:
        """Return a value that another entry refers to; raises DamagedCacheError where it is missing."""
        value = self.get(kind, name)
        if value is None:
            raise DamagedCacheError(kind)
        return value

    def items(self, kind: str) -> Iterator[tuple[str, bytes]]:
        """Yield name and value of every entry of one kind; raises DamagedCacheError."""
        query = "SELECT name, checksum, value FROM entries WHERE kind = ?"
        try:
            for name, checksum, value in self._connection.execute(query, (kind,)):
                content = self._verified(name, checksum, value)
                yield os.fsdecode(name), content
        except sqlite3.Error as error:
            _fail(error, self._path)

    def put(self, kind: str, name: str, value: bytes) -> None:
        """Store a value; it lasts once ``commit`` was called."""
        encoded = os.fsencode(name)
        row = (kind, encoded, self._checksum(encoded, value), value)
        self._execute("REPLACE INTO entries VALUES (?, ?, ?, ?)", row)

    def delete(self, kind: str, name: str | None = None) -> None:
        """Delete one entry, or without a ``name`` all entries of the kind."""
        if name is None:
            self._execute("DELETE FROM entries WHERE kind = ?", (kind,))
        else:
            query = "DELETE FROM entries WHERE kind = ? AND name = ?"
            self._execute(query, (kind, os.fsencode(name)))

    def replace_all(self, kind: str, name: str, value: bytes) -> None:
        """Store the only entry of a kind; its ``name`` is the digest of what the value was made from."""
        self.delete(kind)
        self.put(kind, name, value)

    def get_json(self, kind: str, name: str) -> Any:
        """Return what ``replace_json`` stored under ``name``, or None."""
        return json.loads(self.get(kind, name) or b"null")

    def replace_json(self, kind: str, name: str, value: object) -> None:
        """Store ``value`` as the only entry of a kind. JSON's escapes preserve non-UTF-8 file names."""
        self.replace_all(kind, name, json.dumps(value).encode("ascii"))

    def commit(self) -> None:
        """Make all changes last, even if the process is killed afterwards."""
        try:
            self._connection.commit()
        except sqlite3.Error as error:
            _fail(error, self._path)

    def _execute(self, statement: str, parameters: tuple[object, ...]) -> Any:
        return _first_row(self._connection, statement, parameters, self._path)

    def _checksum(self, name: bytes, value: bytes) -> int:
        return zlib.crc32(value, zlib.crc32(name, self._seed))

    def _verified(self, name: object, checksum: object, value: object) -> bytes:
        if isinstance(name, bytes) and isinstance(value, bytes) and self._checksum(name, value) == checksum:
            return value
        raise DamagedCacheError("checksum")


@contextmanager
def open_database(
    path: Path, program: ProgramState | None = None, *, read_only: bool = False
) -> Iterator[CacheDatabase]:
    """Open the cache at ``path`` and commit at the end of the block.

    A cache that another program wrote is emptied, or with ``read_only`` counts as damaged. A caller that has
    the ``engine_state`` already passes it as ``program``.

    Raises HaltError where the disk is full, DamagedCacheError for any other failure of this database. The
    errors of another database that the block uses pass unchanged.
    """
    try:
        connection = sqlite3.connect(path, timeout=0 if read_only else 60)
    except sqlite3.Error as error:
        _fail(error, path)
    with closing(connection):
        _prepare(connection, _READER if read_only else _WRITER, path)
        program_digest = _claim(connection, program or engine_state(), path, read_only=read_only)
        cache = CacheDatabase(connection, program_digest, path)
        yield cache
        cache.commit()


def memory_database() -> CacheDatabase:
    """Return a cache that lasts as long as its object; threads must take turns with it."""
    connection = sqlite3.connect(":memory:", check_same_thread=False, isolation_level=None)
    _prepare(connection, _WRITER)
    return CacheDatabase(connection, program="")


@contextmanager
def open_copy(content: bytes, program: str) -> Iterator[CacheDatabase]:
    """Open a cache from the bytes of its file, for ``program`` to read; raises DamagedCacheError."""
    with closing(sqlite3.connect(":memory:")) as connection:
        try:
            connection.deserialize(content)
        except sqlite3.Error as error:
            _fail(error, _IN_MEMORY)
        _prepare(connection, _READER)
        yield CacheDatabase(connection, program)


def delete_database(path: Path) -> None:
    """Delete the cache and SQLite's journal beside it; raises HaltError."""
    remove_file(path)
    remove_file(path.with_name(f"{path.name}-journal"))


def _claim(connection: sqlite3.Connection, program: ProgramState, path: Path, *, read_only: bool) -> str:
    """Return the content digest of ``program``, after dropping the entries of any other program."""
    stats, writer = _first_row(connection, "SELECT stats, program FROM writer", (), path) or ("", "")
    # Unchanged file stats spare reading all files of the program.
    if program.stats and stats == program.stats:
        return str(writer)
    running = program.content_digest()
    if read_only:
        if writer != running:
            raise DamagedCacheError("writer")
        return running
    try:
        with connection:
            if writer != running:
                connection.execute("DELETE FROM entries")
            connection.execute("DELETE FROM writer")
            connection.execute("INSERT INTO writer VALUES (?, ?)", (program.stats, running))
    except sqlite3.Error as error:
        _fail(error, path)
    return running


def _first_row(
    connection: sqlite3.Connection, statement: str, parameters: tuple[object, ...], path: Path
) -> Any:
    """Run a statement, and return its first row or None."""
    try:
        return connection.execute(statement, parameters).fetchone()
    except sqlite3.Error as error:
        _fail(error, path)


def _prepare(connection: sqlite3.Connection, statements: tuple[str, ...], path: Path = _IN_MEMORY) -> None:
    try:
        for statement in statements:
            connection.execute(statement).fetchall()
    except UnicodeDecodeError as error:
        # SQLite's error quotes the damaged table definition, which need not be UTF-8.
        raise DamagedCacheError("schema") from error
    except sqlite3.Error as error:
        _fail(error, path)


def _fail(error: sqlite3.Error, path: Path) -> NoReturn:
    """Raise HaltError if the disk is full, and otherwise DamagedCacheError."""
    with build_disk_errors(str(path)):
        raise_if_database_is_full(error, path)
    raise DamagedCacheError(str(error)) from error
