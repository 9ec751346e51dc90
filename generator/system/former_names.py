"""Lets programs that were written for an earlier version import and call things by their former names.

``former_names.tsv`` is the only list, and is read only when an import asks for a module that does not exist.
A line has two cells, separated by a tab; a name that is in no line is unchanged.

- ``history.git``: a module, then its name today.
- ``history.git:run_git``: a name in a module, then its place today.
- ``checks.judgement:Judgement.duties``: a member of a class, then its place today or a function that does
  the former method's work.
- ``=promises``: a parameter of any function, constructor or method, then its name today.
- ``publish.staging:stage()``: a function or constructor, then its former parameters in order. An argument for
  one that it no longer has is accepted and ignored.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cache, wraps
from importlib import import_module
from importlib.machinery import ModuleSpec
from inspect import signature
from operator import attrgetter
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any

_TABLE = Path(__file__).with_name("former_names.tsv")


class _FormerModule(ModuleType):
    """Stands under a module's former name and hands out the contents of its successor."""

    def __getattr__(self, name: str) -> Any:
        table, module = _former_names(), self.__name__.removeprefix("generator.")
        if name == "__all__":
            return _public_names(module)
        if name.startswith("__"):
            raise AttributeError(name)
        _add_former_members(module)
        successor = _successor(module, name)
        parameters = table.get(f"{module}:{name}()", "").split()
        if isinstance(successor, FunctionType):
            return _accept_former_arguments(successor, parameters)
        if isinstance(successor, type) and successor.__module__.startswith("generator."):
            _adapt_methods(successor)
            if parameters:
                return _with_former_constructor(successor, self.__name__, name, tuple(parameters))
        return successor


class _Loader:
    @staticmethod
    def create_module(spec: ModuleSpec) -> ModuleType:
        return _FormerModule(spec.name)

    @staticmethod
    def exec_module(module: ModuleType) -> None:
        """Run nothing: the successor is imported when a name is first looked up."""


def find_module(name: str) -> ModuleSpec | None:
    """Return how to load the module once called ``name``; None where no version had one."""
    if name.removeprefix("generator.") not in _former_names():
        return None
    return ModuleSpec(name, _Loader(), is_package=True)  # type: ignore[arg-type]


@cache
def _former_names() -> dict[str, str]:
    lines = _TABLE.read_text(encoding="utf-8").splitlines()
    return {former: today for former, _, today in (line.partition("\t") for line in lines)}


@cache
def _renamed_parameters() -> dict[str, str]:
    return {former[1:]: today for former, today in _former_names().items() if former.startswith("=")}


def _successor(module: str, name: str) -> Any:
    table = _former_names()
    return _resolve(table.get(f"{module}:{name}", f"{table[module]}:{name}"))


def _public_names(module: str) -> list[str]:
    """Return the names that ``import *`` takes from a former module."""
    table = _former_names()
    moved = [former.partition(":")[2] for former in table if former.startswith(f"{module}:")]
    names = [*vars(import_module(f"generator.{table[module]}")), *moved]
    return [name for name in names if name.isidentifier() and not name.startswith("_")]


def _resolve(place: str) -> Any:
    module, _, name = place.partition(":")
    return getattr(import_module(f"generator.{module}"), name)


@cache
def _add_former_members(module: str) -> None:
    """Let the classes that were in ``module`` answer to the former names of their members, too."""
    for former, today in _former_names().items():
        if former.startswith(f"{module}:") and "." in former.partition(":")[2]:
            owner, _, name = former.partition(":")[2].partition(".")
            member = today.partition(":")[2].partition(".")[2]
            setattr(
                _successor(module, owner), name, property(attrgetter(member)) if member else _resolve(today)
            )


@cache
def _adapt_methods(owner: type) -> None:
    """Let the constructor and the public methods of ``owner`` take renamed keywords, too."""
    for name, member in list(vars(owner).items()):
        if name.startswith("_") and name != "__init__":
            continue
        if isinstance(member, FunctionType):
            setattr(owner, name, _accept_former_arguments(member))
        elif isinstance(member, classmethod | staticmethod):
            setattr(owner, name, type(member)(_accept_former_arguments(member.__func__)))


@cache
def _with_former_constructor(base: Any, module: str, name: str, parameters: tuple[str, ...]) -> type:
    """Return a subclass: the package itself still calls ``base`` with arguments in today's order."""
    constructor = _accept_former_arguments(base.__init__, ("self", *parameters))
    return type(name, (base,), {"__init__": constructor, "__module__": module, "__slots__": ()})


def _accept_former_arguments(function: Callable[..., Any], former: Sequence[str] = ()) -> Callable[..., Any]:
    """Return ``function``, wrapped where it has a renamed parameter or ``former`` lists its old ones."""
    today = signature(function).parameters
    renamed = {old: new for old, new in _renamed_parameters().items() if new in today and old not in today}
    if not renamed and not former:
        return function
    dropped = {name for name in former if name not in today and name not in renamed}

    @wraps(function)
    def call(*arguments: Any, **keywords: Any) -> Any:
        keywords = dict(**dict(zip(former, arguments, strict=False)), **keywords)
        passed = {renamed.get(name, name): value for name, value in keywords.items() if name not in dropped}
        return function(*arguments[len(former) :], **passed)

    return call
