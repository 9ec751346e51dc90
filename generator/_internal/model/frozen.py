"""Frozen dataclasses that are quick to define."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import FrozenInstanceError, dataclass, field, fields, is_dataclass
from functools import cache
from operator import attrgetter
from typing import Any, TypeVar, cast, dataclass_transform

from generator._internal.model.frozen_constructor import LazyConstructor

_Value = TypeVar("_Value")


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def frozen(declared: type[_Value]) -> type[_Value]:
    """Return a dataclass with slots that compares, hashes and prints by its fields.

    ``dataclass(frozen=True)`` compiles six methods for each class, which costs a quarter of a build after one
    changed row. Here only the constructor is compiled, and only when it is first used.
    A subclass with further fields is a ``dataclass(frozen=True)``.
    """
    made = _frozen_dataclass(declared)
    compared = _values_of([each.name for each in fields(made) if each.compare])
    hashed = _values_of([each.name for each in fields(made) if each.compare and each.hash is not False])

    def equals(self: object, other: object) -> Any:
        return compared(self) == compared(other) if other.__class__ is self.__class__ else NotImplemented

    methods = {"__eq__": equals, "__hash__": lambda self: hash(hashed(self)), "__repr__": _printed}
    for name, method in methods.items():
        if vars(declared).get(name) is None:
            setattr(made, name, method)
    return cast("type[_Value]", made)


def _frozen_dataclass(declared: type) -> Any:
    """Return ``declared`` as a dataclass with slots, whose fields cannot be assigned."""
    if is_dataclass(declared) or "__init__" in vars(declared):
        # These few classes extend another dataclass or have their own constructor.
        return dataclass(frozen=True, slots=True, eq=False, repr=False)(declared)
    # Without a docstring, dataclass would write one from the signature of the constructor.
    declared.__doc__ = declared.__doc__ or declared.__name__
    made: Any = dataclass(slots=True, init=False, eq=False, repr=False)(declared)
    # dataclass reads this flag when it is applied to a subclass.
    made.__dataclass_params__.frozen = True
    made.__init__ = LazyConstructor(made)
    names = made.__dataclass_fields__

    def set_attribute(self: Any, name: str, value: object) -> None:
        if type(self) is made or name in names:
            raise FrozenInstanceError(f"cannot assign to field {name!r}")
        super(made, self).__setattr__(name, value)

    made.__setattr__ = set_attribute
    made.__delattr__ = _refuse_deletion
    for name, method in {"__getstate__": _get_state, "__setstate__": _set_state}.items():
        if name not in vars(declared):
            setattr(made, name, method)
    return made


def _refuse_deletion(_self: object, name: str) -> None:
    raise FrozenInstanceError(f"cannot delete field {name!r}")


@cache
def _field_names(kind: type) -> tuple[str, ...]:
    return tuple(each.name for each in fields(kind))


def _get_state(self: Any) -> list[object]:
    return [getattr(self, name) for name in _field_names(self.__class__)]


def _set_state(self: Any, state: list[object]) -> None:
    for name, value in zip(_field_names(self.__class__), state, strict=False):
        object.__setattr__(self, name, value)


def _values_of(names: list[str]) -> Callable[[object], tuple[object, ...]]:
    # With one name, attrgetter gives no tuple.
    return attrgetter(*names) if len(names) > 1 else lambda self: tuple(getattr(self, name) for name in names)


def _printed(self: Any) -> str:
    shown = (f"{each.name}={getattr(self, each.name)!r}" for each in fields(self) if each.repr)
    return f"{type(self).__qualname__}({', '.join(shown)})"
