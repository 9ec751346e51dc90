"""A standby: a process that has loaded the program, and forks itself to run the commands of others.

The purpose is speed: the server's git hooks run several cunwu commands for each push, and each of them would
otherwise import the whole program again.

A command (the client) that finds a standby's name in its environment sends the standby its arguments,
environment, working folder and streams, and exits with the fork's exit code. If no standby accepts the
command, the client runs it. Each side accepts only a process of the same user. This module is loaded before
anything else, so it imports only the standard library.
"""

from __future__ import annotations

import gc
import marshal
import os
import select
import signal
import socket
import sys
import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import NoReturn

_STDIN = 0
_STREAMS = (_STDIN, 1, 2)
_TAKEN = b"+"
# More than the system lets one message hold.
_LONGEST_REQUEST = 1 << 20
# As in a shell, the exit code of a killed process is this plus the number of the signal.
_SIGNALLED = 128


def hand_over(name: str) -> None:
    """Let the standby ``name`` run this process's command, and exit as it did; return if none takes it."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as connection:
        try:
            connection.connect(f"\0{name}")
            if not _is_own_user(connection):
                return
            folder = os.open(".", os.O_RDONLY)
            request = marshal.dumps((_program(), sys.argv[1:], dict(os.environ), _current_umask()))
            socket.send_fds(connection, [request], [*_STREAMS, folder])
            if connection.recv(1) != _TAKEN:
                return
        except OSError:
            return
        # The standby may already have run a part of the command, so the client must not run it again.
        reply = connection.recv(1)
        if not reply:
            # The connection closed without an exit code, so the fork was killed.
            raise SystemExit(_SIGNALLED + signal.SIGKILL)
        raise SystemExit(reply[0])


def _current_umask() -> int:
    """Return the umask, which can only be read by setting it."""
    mask = os.umask(0)
    os.umask(mask)
    return mask


def stand_by(name: str, load: Callable[[], None], is_current: Callable[[], bool]) -> None:
    """Call ``load``, then return in a new fork for each command, as if the client had started that fork.

    The standby itself exits when its input ends, when the program no longer ``is_current``, or if the name is
    taken. Commands that are running continue.
    """
    listener = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    try:
        listener.bind(f"\0{name}")
    except OSError:
        raise SystemExit(1) from None
    before = dict(os.environ)
    load()
    set_by_modules = dict(os.environ.items() - before.items())
    gc.freeze()
    # Ignoring this signal makes the system reap the forks that have ended.
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    listener.listen()
    while _wait_for_client(listener) and is_current():
        with listener.accept()[0] as connection:
            if _is_own_user(connection) and not os.fork():
                listener.close()
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                _take(connection, set_by_modules)
                return
    raise SystemExit(0)


def _wait_for_client(listener: socket.socket) -> bool:
    """Block until a client connects and return True, or until standard input ends and return False."""
    readable, _writable, _failed = select.select([_STDIN, listener.fileno()], [], [])
    return _STDIN not in readable


def _take(connection: socket.socket, set_by_modules: Mapping[str, str]) -> None:
    """Return in the process that will run the client's command; its parent stays to watch it."""
    request, descriptors, _flags, _address = socket.recv_fds(connection, _LONGEST_REQUEST, len(_STREAMS) + 1)
    if not request:
        os._exit(0)
    # Unpack the rest only after the comparison, since another installation may send other fields.
    program, *call = marshal.loads(request)  # noqa: S302 (own user)
    if program != _program():
        os._exit(0)
    connection.send(_TAKEN)
    if command := os.fork():
        _watch(command, connection)
    _use_streams_and_folder(descriptors)
    arguments, variables, mask = call
    os.umask(mask)
    os.environ.clear()
    os.environ.update(variables | set_by_modules)
    sys.argv[1:] = arguments


def _watch(command: int, connection: socket.socket) -> NoReturn:
    """Send the command's exit code to the client. If the client is killed, kill the command too.

    The client's locks are free by then, so the command must not continue.
    """

    def kill_with_client() -> None:
        with suppress(OSError):
            connection.recv(1)
        with suppress(OSError):
            os.kill(command, signal.SIGKILL)

    threading.Thread(target=kill_with_client, daemon=True).start()
    code = os.waitstatus_to_exitcode(os.waitpid(command, 0)[1])
    with suppress(OSError):
        connection.send(bytes([code if code >= 0 else _SIGNALLED - code]))
    os._exit(0)


def _use_streams_and_folder(descriptors: Sequence[int]) -> None:
    *streams, folder = descriptors
    os.fchdir(folder)
    for number, stream in zip(_STREAMS, streams, strict=True):
        os.dup2(stream, number)
    for descriptor in descriptors:
        os.close(descriptor)
    # The old stream objects cache facts about their former files, such as whether they can seek.
    sys.stdin, sys.stdout, sys.stderr = (
        os.fdopen(number, "w" if number else "r", 1, old.encoding, old.errors, closefd=False)
        for number, old in zip(_STREAMS, (sys.stdin, sys.stdout, sys.stderr), strict=True)
    )


def _program() -> tuple[str, str, int, str]:
    """Return what both sides must share. In another mount namespace, the same path may be another file."""
    return sys.prefix, __file__, os.getegid(), os.readlink("/proc/self/ns/mnt")  # noqa: PTH115


def _is_own_user(connection: socket.socket) -> bool:
    """Return whether the peer runs as this user. An abstract socket has no file permissions to ensure it."""
    process_user_group = memoryview(connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
    return process_user_group.cast("I")[1] == os.geteuid()
