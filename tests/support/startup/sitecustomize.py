"""Lets the processes that tests start share what Python compiles anew at each start and keeps in no .pyc.

The methods of dataclasses and regular expressions are half of the time that a verb takes to load. Their code
depends only on their text, so it is kept by that text. Python finds this file by PYTHONPATH.
"""

from __future__ import annotations

import _sre
import dataclasses
import marshal
import os
import sys
from collections.abc import Callable
from contextlib import suppress
from importlib.util import source_hash
from re import _compiler, _parser
from typing import Any

_FOLDER = f"{__file__.rpartition(os.sep)[0]}/__pycache__"


def _kept(key: object, make: Callable[[], object]) -> Any:
    """Return what ``make`` returns, which is called only if no process has done so for ``key``."""
    name = source_hash(ascii((sys.version, key)).encode()).hex()
    path = f"{_FOLDER}/{name}"
    with suppress(OSError, EOFError, ValueError), open(path, "rb", buffering=0) as file:  # noqa: PTH123
        return marshal.loads(file.read())
    value = make()
    # Only the first process writes, and not every user may; a half-written file does not load.
    with suppress(OSError), open(path, "xb") as file:  # noqa: PTH123
        marshal.dump(value, file)
    return value


def _exec(source: str, *namespaces: Any) -> None:
    exec(_kept(source, lambda: compile(source, "<string>", "exec", dont_inherit=True)), *namespaces)


def _regex_parts(pattern: str | bytes, flags: int) -> tuple[object, ...]:
    parsed = _parser.parse(pattern, flags)
    code, state = [int(word) for word in _compiler._code(parsed, flags)], parsed.state
    names = {number: name for name, number in state.groupdict.items()}
    by_number = tuple(names.get(number) for number in range(state.groups))
    return int(flags | state.flags), code, state.groups - 1, state.groupdict, by_number


def _compile_regex(pattern: Any, flags: int = 0, original: Any = _compiler.compile) -> Any:
    if type(pattern) not in (str, bytes):
        return original(pattern, flags)
    return _sre.compile(pattern, *_kept((pattern, int(flags)), lambda: _regex_parts(pattern, flags)))


dataclasses.exec = _exec
_compiler.compile = _compile_regex
