"""Gives today's classes the members and keywords that they had when they were released.

A program meets most objects as results, without importing their classes. So every class is completed as its
module is loaded, from the moment that a program uses the API or a former module.
"""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from functools import cache
from importlib.machinery import ModuleSpec, PathFinder
from inspect import getattr_static
from operator import attrgetter
from types import FunctionType, ModuleType
from typing import Any

from generator._compat.former_calls import FormerConstructor, Translation, accepting, translating
from generator._compat.table import ClassChanges, former_names, resolve


class _Adapter:
    """A member whose work a function or property of this folder does; that is imported when it is used."""

    def __init__(self, place: str) -> None:
        self._place = place

    def __get__(self, instance: object, owner: type) -> Any:
        return resolve(self._place).__get__(instance, owner)


class _CompletingFinder:
    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None = None, target: object = None) -> ModuleSpec | None:
        """Return how to load a module of today so that its classes are completed afterwards."""
        if not name.startswith("generator.") or name.removeprefix("generator.") not in former_names().classes:
            return None
        spec = PathFinder.find_spec(name, path)
        if spec is None or spec.loader is None:
            return None
        run = spec.loader.exec_module

        def run_and_complete(module: ModuleType) -> None:
            run(module)
            _complete_module(module)

        vars(spec.loader)["exec_module"] = run_and_complete
        return spec


@cache
def add_former_members() -> None:
    """Complete the classes that are loaded, and from now on each that will be."""
    for name in list(former_names().classes):
        if (module := sys.modules.get(f"generator.{name}")) is not None:
            _complete_module(module)
    sys.meta_path.insert(0, _CompletingFinder)


def _complete_module(module: ModuleType) -> None:
    for name, changes in former_names().classes[module.__name__.removeprefix("generator.")].items():
        owner: Any = getattr(module, name)
        _complete_class(owner.__mro__[1] if isinstance(owner, FormerConstructor) else owner, changes)


def _complete_class(owner: Any, changes: ClassChanges) -> None:
    if changes.added:
        owner.__init__ = translating(owner.__init__, Translation({}, added=changes.added))
    for name, renamed in changes.keywords.items():
        today = changes.members.get(name, name)
        if ":" not in today:
            # A frozen class compiles its constructor only when the constructor is looked up.
            method = owner.__init__ if today == "__init__" else getattr_static(owner, today)
            if isinstance(method, classmethod | staticmethod):
                setattr(owner, today, type(method)(accepting(method.__func__, renamed)))
            else:
                setattr(owner, today, accepting(method, renamed))
    for name, today in changes.members.items():
        member = _Adapter(today) if ":" in today else getattr_static(owner, today, None)
        setattr(owner, name, member if hasattr(member, "__get__") else _alias(today))
    methods = {name: today for name, today in changes.members.items() if _is_method(owner, today)}
    if methods:
        _follow_overrides(owner, methods)


def _is_method(owner: type, name: str) -> bool:
    return isinstance(getattr_static(owner, name, None), FunctionType | property | classmethod | staticmethod)


def _follow_overrides(owner: Any, methods: Mapping[str, str]) -> None:
    """Let a subclass that overrides one of ``methods`` under its former name override today's too."""

    def init_subclass(cls: type, /, **keywords: Any) -> None:
        super(owner, cls).__init_subclass__(**keywords)
        for name, today in methods.items():
            if name in vars(cls) and today not in vars(cls):
                setattr(cls, today, vars(cls)[name])

    owner.__init_subclass__ = classmethod(init_subclass)


def _alias(name: str) -> property:
    return property(attrgetter(name), lambda instance, value: setattr(instance, name, value))
