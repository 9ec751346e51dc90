"""Compiles the constructor of a frozen class when it is first needed."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import MISSING, Field, fields
from typing import Any

# The default of a parameter whose field has a default factory.
_NOT_GIVEN = object()
# With fewer fields, changing a value's class twice takes longer than it saves.
_MANY_FIELDS = 7


class LazyConstructor:
    """Stands in for the ``__init__`` of a dataclass, and replaces itself when it is looked up.

    A command imports hundreds of classes and creates values of few, and compiling is the slow part of both.
    """

    def __init__(self, owner: Any) -> None:
        self._owner = owner

    def __get__(self, instance: object, kind: type | None = None) -> Any:
        constructor = _compile_constructor(self._owner)
        self._owner.__init__ = constructor
        return constructor.__get__(instance, kind)


def _compile_constructor(owner: Any) -> Callable[..., None]:
    """Return the ``__init__`` that ``dataclass(frozen=True, slots=True)`` would give ``owner``."""
    scope: dict[str, Any] = {"__name__": owner.__module__, "_NOT_GIVEN": _NOT_GIVEN}
    values = {}
    for each in fields(owner):
        scope[f"_factory_{each.name}"] = each.default_factory
        scope[f"_default_{each.name}"] = each.default if each.default_factory is MISSING else _NOT_GIVEN
        if each.init or _has_default(each):
            values[each.name] = _value(each)
    body = _assignments(owner, values, scope)
    if hasattr(owner, "__post_init__"):
        body.append("self.__post_init__()")
    given = [each for each in fields(owner) if each.init]
    parameters = ["self", *(_parameter(each) for each in given if not each.kw_only)]
    if keywords := [_parameter(each) for each in given if each.kw_only]:
        parameters += ["*", *keywords]
    # The source contains only the names of fields, which our own classes declare.
    lines = [f"def __init__({', '.join(parameters)}):", *(body or ["pass"])]
    exec("\n    ".join(lines), scope)  # noqa: S102
    constructor: Callable[..., None] = scope["__init__"]
    constructor.__qualname__ = f"{owner.__qualname__}.__init__"
    constructor.__annotations__ = {each.name: each.type for each in given} | {"return": None}
    return constructor


def _assignments(owner: Any, values: dict[str, str], scope: dict[str, Any]) -> list[str]:
    """Return the statements that fill the fields of a new value, and add the names they use to ``scope``."""
    # A slot's own setter bypasses the __setattr__ that keeps the class frozen.
    scope |= {f"_set_{name}": getattr(owner, name).__set__ for name in values}
    by_setters = [f"_set_{name}(self, {value})" for name, value in values.items()]
    if len(values) < _MANY_FIELDS:
        return by_setters
    # A plain assignment is many times faster than a setter. So the value belongs to an unfrozen subclass
    # while it is filled, and gets its own class back before anybody sees it.
    unfrozen = {"__slots__": (), "__setattr__": object.__setattr__, "__delattr__": object.__delattr__}
    scope["_Unfrozen"] = type(owner.__name__, (owner,), unfrozen)
    scope["_Frozen"] = owner
    scope["_set_class"] = vars(object)["__class__"].__set__
    return [
        "if self.__class__ is _Frozen:",
        "    _set_class(self, _Unfrozen)",
        *(f"    self.{name} = {value}" for name, value in values.items()),
        "    self.__class__ = _Frozen",
        "else:",
        *(f"    {statement}" for statement in by_setters),
    ]


def _has_default(each: Field[Any]) -> bool:
    return each.default is not MISSING or each.default_factory is not MISSING


def _parameter(each: Field[Any]) -> str:
    return f"{each.name}=_default_{each.name}" if _has_default(each) else each.name


def _value(each: Field[Any]) -> str:
    """Return the expression for a field's first value."""
    name = each.name
    if each.default_factory is MISSING:
        return name if each.init else f"_default_{name}"
    if each.init:
        return f"_factory_{name}() if {name} is _NOT_GIVEN else {name}"
    return f"_factory_{name}()"
