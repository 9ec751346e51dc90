"""Lets two processes call each other's methods over one pipe.

Calls nest: a process that waits for an answer serves the other's calls meanwhile. Only one thread of each
process may use the channel at a time. Nothing is written to a file.
"""

from __future__ import annotations

import io
import pickle
import traceback
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from operator import attrgetter
from types import FunctionType
from typing import Any, NamedTuple, Protocol

# The dotted path of a method, or the number of a closure that was passed as an argument.
_Address = str | int


class ProcessLostError(Exception):
    """The process at the other end has died, or can no longer be understood."""


class Pipe(Protocol):
    """One end of a ``multiprocessing.Pipe``, whose class differs between systems."""

    def send_bytes(self, content: bytes, /) -> None:
        """Send one message."""

    def recv_bytes(self) -> bytes:
        """Wait for one message."""


class _Call(NamedTuple):
    address: _Address
    arguments: tuple[object, ...]
    keywords: Mapping[str, object]


class _Answer(NamedTuple):
    value: object = None
    error: Exception | None = None


class Channel:
    """One end of the pipe. The other process may call any method that can be reached from ``offered``."""

    def __init__(self, pipe: Pipe, offered: object = None) -> None:
        self.offered = offered
        self._pipe = pipe
        self._closures: list[Callable[..., object]] = []

    def call(self, address: _Address, /, *arguments: object, **keywords: object) -> Any:
        """Return what the other process's method returns, or raise what it raises; an iterator is a list.

        Raises ProcessLostError. The other process can call a closure among the arguments until then.
        """
        lent_before = len(self._closures)
        try:
            self._send(self._pickled(_Call(address, arguments, keywords)))
            answer = self._next_answer()
        finally:
            del self._closures[lent_before:]
        if answer.error is not None:
            raise answer.error
        return answer.value

    def serve(self) -> None:
        """Answer calls until the other process is gone, and then raise ProcessLostError."""
        self._next_answer()

    def _next_answer(self) -> _Answer:
        while True:
            message = self._receive()
            if isinstance(message, _Answer):
                return message
            self._send(self._answer_to(message))

    def _answer_to(self, call: _Call) -> bytes:
        try:
            if isinstance(call.address, int):
                method = self._closures[call.address]
            else:
                method = attrgetter(call.address)(self.offered)
            value = method(*call.arguments, **call.keywords)
            if isinstance(value, Iterator):
                value = list(value)
            return self._pickled(_Answer(value))
        except Exception as error:
            return self._pickled_error(error)

    def _pickled_error(self, error: Exception) -> bytes:
        # A traceback cannot be pickled, so the log of a bug gets this process's part as a note.
        details = "".join(traceback.format_exception(error))
        error.add_note(details)
        try:
            return self._pickled(_Answer(error=error))
        except (pickle.PicklingError, TypeError, AttributeError):
            return self._pickled(_Answer(error=RuntimeError(details)))

    def _pickled(self, message: _Call | _Answer) -> bytes:
        stream = io.BytesIO()
        _Pickler(stream, self._closures).dump(message)
        return stream.getvalue()

    def _send(self, content: bytes) -> None:
        try:
            self._pipe.send_bytes(content)
        except OSError:
            raise ProcessLostError from None

    def _receive(self) -> _Call | _Answer:
        try:
            content = self._pipe.recv_bytes()
        except (EOFError, OSError):
            raise ProcessLostError from None
        try:
            message: _Call | _Answer = _Unpickler(io.BytesIO(content), self).load()
        except Exception as error:
            # After an unread message, the two ends no longer agree on which call an answer belongs to.
            raise ProcessLostError(repr(error)) from None
        return message


class RemoteObject:
    """Stands in for the object that the other process offers, or for one of its attributes.

    Methods can be called through it. The value of an attribute cannot be read.
    """

    def __init__(self, channel: Channel, path: str = "") -> None:
        self._channel = channel
        self._path = path

    def __getattr__(self, name: str) -> RemoteObject:
        if name.startswith("_"):
            raise AttributeError(name)
        return RemoteObject(self._channel, f"{self._path}.{name}" if self._path else name)

    def __call__(self, *arguments: object, **keywords: object) -> Any:
        """Call the method in the other process."""
        return self._channel.call(self._path, *arguments, **keywords)


class _Pickler(pickle.Pickler):
    """Sends a closure as its number in ``closures``, and an error without calling its constructor again."""

    def __init__(self, stream: io.BytesIO, closures: list[Callable[..., object]]) -> None:
        super().__init__(stream, pickle.HIGHEST_PROTOCOL)
        self._closures = closures

    def persistent_id(self, value: object) -> int | None:
        # The qualified name of a lambda has "<lambda>", and that of a nested function "<locals>".
        is_local = isinstance(value, FunctionType) and "<" in value.__qualname__
        if not is_local and not isinstance(value, partial):
            return None
        assert callable(value)
        self._closures.append(value)
        return len(self._closures) - 1

    def reducer_override(self, value: object) -> Any:
        # The constructors of our errors take other arguments than their ``args``.
        if isinstance(value, Exception) and type(value).__module__ != "builtins":
            return _new_error, (type(value), value.args), vars(value)
        return NotImplemented


class _Unpickler(pickle.Unpickler):
    def __init__(self, stream: io.BytesIO, channel: Channel) -> None:
        super().__init__(stream)
        self._channel = channel

    def persistent_load(self, number: int) -> Callable[..., object]:
        return partial(self._channel.call, number)


def _new_error(kind: type[Exception], arguments: tuple[object, ...]) -> Exception:
    error = kind.__new__(kind)
    error.args = arguments
    return error
