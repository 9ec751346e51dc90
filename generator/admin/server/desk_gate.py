"""The gate, through which the desk has the server's user do a few permitted things.

It may fetch and push as the pusher "desk", store the copy of its accounts and have it backed up, read the red
flags that the server has made, and keep a standby running for the hooks of its pushes. A desk with a user of
its own hands its request and its standard streams over a Unix socket, which ``serve`` answers.

    python -m generator.cli --gate serve REPOSITORY LISTS ACCOUNTS SOCKET
    python -m generator.cli --gate ask SOCKET REQUEST...
    python -m generator.cli --gate run REPOSITORY LISTS ACCOUNTS REQUEST...

Git starts the gate for every fetch, so this module imports only the standard library.
"""

from __future__ import annotations

import os
import shutil
import socket
import subprocess
import sys
import threading
from collections.abc import Sequence
from contextlib import closing, suppress
from pathlib import Path

COMMAND = (sys.executable, "-P", "-m", "generator.cli", "--gate")
BACK_UP = "back-up"
FLAGS = "flags"
IS_READY = "is-ready"
LOAD = "load"
SAVE = "save"
STAND_BY = "stand-by"
NOT_YET = 1
_REFUSED = 2
_UNREACHABLE = 3
_GIT_VARIABLES = {"CUNWU_USER": "desk", "GIT_PROTOCOL": "version=2"}
# Publishing and the desk's pool have one priority, below that of pages, so that neither starves the other.
NICENESS = 5
_POLITELY = ("nice", "-n", str(NICENESS))
_RESTORING = "cunwu-restoring"
_FLAG_CACHE = "build/flags/cache.sqlite"
_LONGEST_REQUEST = 8192


def _run(places: Sequence[str], request: Sequence[str], streams: Sequence[int]) -> int:
    """Do one request with the asker's standard streams, and return the exit code."""
    repository, lists, accounts = places
    is_restoring = Path(repository, _RESTORING).exists()
    match request:
        case ["upload-pack" | "receive-pack" as verb, folder] if folder in (repository, lists):
            return _git(streams, repository, verb, folder)
        case [verb] if verb == STAND_BY:
            # The standby exits when the desk closes its input, and prints nothing to the desk.
            quiet = (streams[0], subprocess.DEVNULL, subprocess.DEVNULL)
            standby = (sys.executable, "-P", "-m", "generator.cli", "--stand-by")
            return _call(quiet, repository, *standby)
        case [verb] if verb == IS_READY:
            has_records = ("--git-dir", repository, "rev-parse", "--verify", "--quiet", "HEAD")
            return NOT_YET if is_restoring else _git(streams, repository, *has_records)
        case [verb, *_rest] if verb in (LOAD, SAVE, BACK_UP) and is_restoring:
            return NOT_YET
        case [verb] if verb == LOAD:
            with suppress(FileNotFoundError), Path(accounts).open("rb") as file:
                with os.fdopen(streams[1], "wb", closefd=False) as output:
                    shutil.copyfileobj(file, output)
                # For the doctor: the desk has just compared the copy with its accounts.
                os.utime(accounts)
            return 0
        case [verb, *slugs] if verb == FLAGS:
            return _send_flags(repository, slugs, streams[1])
        case [verb, size] if verb == SAVE:
            return _save(Path(accounts), streams[0], size)
        case [verb] if verb == BACK_UP:
            return _back_up(repository, streams[2])
    return _REFUSED


def _back_up(repository: str, errors: int) -> int:
    """Make the usual backup now, unless the server has no place for backups."""
    quiet = (subprocess.DEVNULL, subprocess.DEVNULL, errors)
    if _git(quiet, repository, "--git-dir", repository, "config", "cunwu.backup"):
        return 0
    return _call(quiet, repository, sys.executable, "-P", "-m", "generator.cli", "backup", repository)


def _git(streams: Sequence[int], repository: str, *words: str) -> int:
    return _call(streams, repository, "git", "-C", "/", *words)


def _call(streams: Sequence[int], repository: str, *command: str) -> int:
    source, output, errors = streams
    variables = os.environ | _GIT_VARIABLES
    if sys.platform == "linux":
        with suppress(OSError):
            status = Path(repository).stat()
            variables["CUNWU_STANDBY"] = f"cunwu-{status.st_dev}-{status.st_ino}"
    # A push publishes, which occupies both cores for seconds, so it runs below the priority of web requests.
    return subprocess.call([*_POLITELY, *command], stdin=source, stdout=output, stderr=errors, env=variables)


def _send_flags(repository: str, slugs: Sequence[str], target: int) -> int:
    """Write a copy of the build's cache of flags that has only the entries of the villages ``slugs``."""
    import sqlite3  # imported late, so that it does not slow down every fetch

    setting = ("git", "-C", "/", "--git-dir", repository, "config", "cunwu.work")
    work = os.fsdecode(subprocess.run(setting, capture_output=True, check=False).stdout).rstrip("\n")
    if not work:
        return NOT_YET
    address = f"{Path(repository, work, _FLAG_CACHE).absolute().as_uri()}?mode=ro"
    try:
        with closing(sqlite3.connect(":memory:", uri=True, isolation_level=None)) as copy:
            copy.execute("ATTACH ? AS built", (address,))
            copy.execute("CREATE TABLE wanted (name)")
            copy.executemany("INSERT INTO wanted VALUES (?)", ((os.fsencode(slug),) for slug in slugs))
            copy.execute("CREATE TABLE entries AS SELECT * FROM built.entries WHERE name IN wanted")
            content = copy.serialize()
    except sqlite3.Error:
        return NOT_YET
    with os.fdopen(target, "wb", closefd=False) as output:
        output.write(content)
    return 0


def _save(path: Path, source: int, size: str) -> int:
    """Replace the copy, unless it arrives cut short."""
    draft = path.with_name(f".{path.name}.{threading.get_native_id()}")
    try:
        draft.touch(mode=0o600)
        with draft.open("wb") as file, os.fdopen(source, "rb", closefd=False) as content:
            shutil.copyfileobj(content, file)
        if str(draft.stat().st_size) != size:
            return _REFUSED
        draft.replace(path)
        return 0
    finally:
        draft.unlink(missing_ok=True)


def _serve(places: Sequence[str], path: Path) -> None:
    """Answer requests for ever; the socket's folder decides who may ask."""
    # A socket's path has about a hundred bytes at most.
    os.chdir(path.parent)
    path.unlink(missing_ok=True)
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
        listener.bind(path.name)
        path.chmod(0o666)
        listener.listen()
        while True:
            threading.Thread(target=_answer, args=(places, listener.accept()[0]), daemon=True).start()


def _answer(places: Sequence[str], connection: socket.socket) -> None:
    with connection, suppress(OSError):
        request, streams, _flags, _address = socket.recv_fds(connection, _LONGEST_REQUEST, 3)
        try:
            code = _run(places, os.fsdecode(request).split("\0"), streams) if len(streams) == 3 else _REFUSED
        finally:
            for stream in streams:
                os.close(stream)
        connection.send(bytes([code & 0xFF]))


def _ask(path: Path, request: Sequence[str]) -> int:
    try:
        os.chdir(path.parent)
        with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as connection:
            connection.connect(path.name)
            socket.send_fds(connection, [os.fsencode("\0".join(request))], [0, 1, 2])
            # The answer is one byte, the exit code. No byte arrives if the gate has died.
            return (connection.recv(1) or [_UNREACHABLE])[0]
    except OSError as error:
        print(f"{path}: {error.strerror}", file=sys.stderr)
        return _UNREACHABLE


def run_gate(mode: str, *words: str) -> int:
    """Run one of the three command lines above, and return its exit code."""
    if mode == "ask":
        return _ask(Path(words[0]), words[1:])
    if mode == "run":
        return _run(words[:3], words[3:], (0, 1, 2))
    _serve(words[:3], Path(words[3]))
    return 0
