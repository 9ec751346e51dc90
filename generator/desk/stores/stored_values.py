"""Converts the dataclasses that the desk stores to and from JSON, with pydantic."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache
from typing import Annotated, Any, TypeVar, cast

from pydantic import BeforeValidator, PlainSerializer, TypeAdapter

_Key = TypeVar("_Key")
_Value = TypeVar("_Value")
# What reading a missing or damaged file raises.
UNREADABLE = (OSError, ValueError, LookupError, TypeError)
# An adapter is slow to build, so each type gets only one.
_adapter: Callable[[Any], TypeAdapter[Any]] = cache(TypeAdapter)


def _to_rows(mapping: Mapping[tuple[str, ...], object]) -> list[list[object]]:
    return [[*key, value] for key, value in mapping.items()]


def _from_rows(rows: Any) -> dict[tuple[str, ...], object]:
    return {tuple(key): value for *key, value in rows}


# A mapping whose keys are tuples. JSON has no such keys, so each entry is stored as a row that contains the
# parts of the key and then the value.
TupleMapping = Annotated[Mapping[_Key, _Value], BeforeValidator(_from_rows), PlainSerializer(_to_rows)]


def encoded(value: object) -> bytes:
    """Return a value as JSON."""
    return _adapter(type(value)).dump_json(value)


def decoded(kind: type[_Value], stored: object) -> _Value:
    """Return a value of the type ``kind`` from parsed JSON; raises ValueError if the JSON does not fit."""
    return cast("_Value", _adapter(kind).validate_python(stored))
