"""Calls over a pipe, whose other end is served by a thread here."""

from __future__ import annotations

import errno
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from multiprocessing import Pipe

import pytest

from generator.desk.pool.channel import Channel, ProcessLostError, RemoteObject
from generator.desk.stores.uploads import EditConflictError, Upload
from tests.support.desk.clerks import NOW

UPLOAD = Upload("0123456789abcdef", NOW, {"账.csv": "0.bin"}, version=7)


class Offered:
    def __init__(self, close: Callable[[], None]) -> None:
        self.close = close

    def names(self) -> Iterator[str]:
        yield from ("甲", "乙")

    def call_back(self, closure: Callable[[str], str]) -> str:
        return closure("甲") + "丙"

    def conflict(self) -> None:
        raise EditConflictError(UPLOAD)

    def fill_disk(self) -> None:
        raise OSError(errno.ENOSPC, "full")


@pytest.fixture
def remote() -> Iterator[RemoteObject]:
    ours, theirs = Pipe()

    def serve() -> None:
        with suppress(ProcessLostError):
            Channel(theirs, Offered(theirs.close)).serve()

    threading.Thread(target=serve, daemon=True).start()
    with ours:
        yield RemoteObject(Channel(ours))


def test_a_closure_runs_where_it_was_made_and_may_call_again(remote: RemoteObject):
    assert remote.call_back(lambda name: name + remote.names()[1]) == "甲乙丙"


def test_an_error_arrives_with_its_facts(remote: RemoteObject):
    with pytest.raises(EditConflictError) as conflict:
        remote.conflict()
    with pytest.raises(OSError, match="full") as full:
        remote.fill_disk()

    assert (conflict.value.current, full.value.errno) == (UPLOAD, errno.ENOSPC)


def test_a_call_whose_other_end_goes_away_does_not_wait_for_ever(remote: RemoteObject):
    with pytest.raises(ProcessLostError):
        remote.close()
