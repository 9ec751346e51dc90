"""Lets today's functions take the arguments of their released versions."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import wraps
from inspect import signature
from typing import Any

from generator._compat.table import resolve

Arguments = tuple[Sequence[Any], dict[str, Any]]


@dataclass(frozen=True, slots=True)
class Translation:
    """Today's names of ``renamed`` keywords; the former ``order`` of all, and those that are ``dropped``."""

    renamed: Mapping[str, str]
    order: Sequence[str] = ()
    dropped: frozenset[str] = frozenset()
    added: Mapping[str, str] = field(default_factory=dict)

    def __call__(self, arguments: Sequence[Any], keywords: Mapping[str, Any]) -> Arguments:
        """Return a released call's arguments as today's function takes them."""
        named = dict(**dict(zip(self.order, arguments, strict=False)), **keywords)
        passed = {name: value for name, value in named.items() if name not in self.renamed}
        # Last, because ``dataclasses.replace`` also passes the field under today's name.
        passed |= {self.renamed[name]: value for name, value in named.items() if name in self.renamed}
        passed |= {name: resolve(place) for name, place in self.added.items() if name not in passed}
        return arguments[len(self.order) :], {
            name: passed[name] for name in passed if name not in self.dropped
        }


def accepting(
    function: Callable[..., Any], renamed: Mapping[str, str], order: Sequence[str] = ()
) -> Callable[..., Any]:
    """Return ``function``, taking ``renamed`` keywords and its arguments in the former ``order``."""
    if not renamed and not order:
        return function
    today = signature(function).parameters
    inner = getattr(function, "translation", Translation({})).renamed
    dropped = frozenset(name for name in order if name not in today and name not in {**inner, **renamed})
    return translating(function, Translation(renamed, order, dropped))


def translating(function: Callable[..., Any], translation: Translation) -> Callable[..., Any]:
    """Return ``function`` behind the ``translation`` of its arguments."""

    @wraps(function)
    def call(*arguments: Any, **keywords: Any) -> Any:
        positional, named = translation(arguments, keywords)
        return function(*positional, **named)

    vars(call)["translation"] = translation
    return call


class FormerConstructor(type):
    """For a subclass that only has another ``__init__``: it makes and matches objects of its base.

    So they equal the objects that the package makes. A program's subclass of it is an ordinary class.
    """

    def __call__(cls, *arguments: Any, **keywords: Any) -> Any:
        base: Any = cls.__base__
        instance = object.__new__(cls if isinstance(base, FormerConstructor) else base)
        cls.__init__(instance, *arguments, **keywords)  # type: ignore[misc]
        return instance

    def __instancecheck__(cls, instance: object) -> bool:
        base: Any = cls.__base__
        return issubclass(type(instance), cls if isinstance(base, FormerConstructor) else base)
