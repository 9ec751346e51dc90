"""Remembers what was computed from a village's tables and records, until the village is done."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

from generator.core.language.translate import current_wording

_Function = TypeVar("_Function", bound=Callable[..., Any])
# The further arguments of each call on one subject, with the call's result.
_Calls = list[tuple[tuple[object, ...], object]]
# This is enough for one village. It also bounds a process that never calls ``forget_village``.
_MOST_SUBJECTS = 256
# Each function's calls, by the ``id`` of their subject. An entry keeps its subject alive, so that no other
# object gets the same id.
_remembered: list[dict[int, tuple[object, _Calls]]] = []


def per_village(function: _Function) -> _Function:
    """Make ``function`` run once for each subject, which is its first argument, and equal further arguments.

    The subject is a frozen value that is slow to hash, such as a table, and is recognised by its identity.
    All arguments are positional. Callers share the result, so they must not change it, and it must not
    depend on the current language.
    """
    by_subject: dict[int, tuple[object, _Calls]] = {}
    _remembered.append(by_subject)

    @wraps(function)
    def remembering(subject: object, /, *further: object) -> object:
        entry = by_subject.get(id(subject))
        if entry is None:
            if len(by_subject) >= _MOST_SUBJECTS:
                by_subject.clear()
            entry = (subject, [])
            by_subject[id(subject)] = entry
        calls = entry[1]
        for arguments, result in calls:
            if arguments == further:
                return result
        result = function(subject, *further)
        calls.append((further, result))
        return result

    return cast("_Function", remembering)


def per_village_and_language(function: _Function) -> _Function:
    """Do what ``per_village`` does, for a function whose result has messages in the current language.

    The result must have no translated terms, because a community has its own words for some of them.
    """

    @per_village
    def in_wording(subject: object, _wording: object, /, *further: object) -> object:
        return function(subject, *further)

    @wraps(function)
    def remembering(subject: object, /, *further: object) -> object:
        return in_wording(subject, current_wording(), *further)

    return cast("_Function", remembering)


def forget_village() -> None:
    """Drop all remembered results, so that the village's tables can be freed."""
    for by_subject in _remembered:
        by_subject.clear()
