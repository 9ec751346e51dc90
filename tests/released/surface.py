"""The surface of a package: every module and public name, with its parameters and its members.

``surface-1.txt`` to ``surface-7.txt`` are what this module prints in a checkout of each release (commits
e191634, 172c05c, 88cd3edd, ca2d3983, 0f269dcc, 1522c920f and 359aa3a77). Packages whose names begin with an
underscore were never offered.
"""

from __future__ import annotations

import ast
import dataclasses
import inspect
import re
from collections.abc import Iterator
from enum import Enum
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

# The special methods that programs call without naming them.
_PROTOCOLS = ("__call__", "__iter__", "__len__", "__getitem__", "__contains__", "__enter__", "__bool__")


def parameters_of(function: Any) -> list[str]:
    """Return the parameters in order: ``name=`` has a default, ``:name`` is by keyword, ``/name`` never."""
    marks = {
        inspect.Parameter.POSITIONAL_ONLY: "/",
        inspect.Parameter.KEYWORD_ONLY: ":",
        inspect.Parameter.VAR_POSITIONAL: "*",
        inspect.Parameter.VAR_KEYWORD: "**",
    }
    parameters = inspect.signature(function).parameters.values()
    return [f"{marks.get(p.kind, '')}{p.name}{'' if p.default is p.empty else '='}" for p in parameters]


def defined_names(path: Path) -> Iterator[str]:
    """Yield the names that a module defines at its top level."""
    for node in ast.parse(path.read_bytes()).body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            yield node.name
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            yield from (n.id for target in targets for n in ast.walk(target) if isinstance(n, ast.Name))


def members_of(owner: type) -> list[str]:
    """Return the public members that a class and its instances have from this package."""
    names: list[str] = []
    for base in owner.__mro__:
        if base.__module__.startswith("generator."):
            names += [*vars(base), *vars(base).get("__annotations__", ())]
            names += _assigned(base.__module__).get(base.__name__, ())
    return sorted({name for name in names if not name.startswith("_") or name in _PROTOCOLS})


@cache
def _assigned(module: str) -> dict[str, list[str]]:
    """Return, by class, the attributes that its methods give to ``self``."""
    file = vars(import_module(module)).get("__file__")
    classes = ast.parse(Path(file).read_bytes()).body if file else ()
    return {
        owner.name: [
            node.attr
            for node in ast.walk(owner)
            if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store)
            if ast.unparse(node.value) == "self"
        ]
        for owner in classes
        if isinstance(owner, ast.ClassDef)
    }


def _called(place: str, function: Any) -> str:
    return " ".join([f"{place}()", *parameters_of(function)])


def surface(package: Path) -> Iterator[str]:
    """Yield a line for each module, public name and member: ``module:name.member() parameters…``."""
    for path in sorted(package.rglob("*.py")):
        module = ".".join(path.relative_to(package.parent).with_suffix("").parts).removesuffix(".__init__")
        if module.startswith(("generator._internal", "generator._compat")):
            continue
        yield module
        if "__file__" not in vars(import_module(module)):
            # A former module, whose names an earlier surface has.
            continue
        names = [name for name in defined_names(path) if not name.startswith("_")]
        for name in dict.fromkeys([*names, *getattr(import_module(module), "__all__", ())]):
            yield from _lines(f"{module}:{name}", getattr(import_module(module), name), module)


def _is_offered_by(owner: type, module: str) -> bool:
    return owner.__module__ == module or owner.__module__.startswith("generator._internal")


def _lines(place: str, value: Any, module: str) -> Iterator[str]:
    if not inspect.isclass(value) or not _is_offered_by(value, module):
        yield _called(place, value) if inspect.isfunction(inspect.unwrap(value)) else place
        return
    # A class that defines no constructor is called too: without arguments.
    is_plain = value.__init__ is object.__init__ and value.__new__ is object.__new__
    has_constructor = is_plain or any(map(inspect.isfunction, (value.__init__, value.__new__)))
    is_abstract = getattr(value, "_is_protocol", False) or issubclass(value, Enum)
    yield _called(place, value) if has_constructor and not is_abstract else place
    for member in members_of(value):
        found = getattr(value, member, None)
        is_method = inspect.isfunction(found) or inspect.ismethod(found)
        yield _called(f"{place}.{member}", found) if is_method else f"{place}.{member}"


@dataclasses.dataclass(frozen=True)
class Released:
    """One line of a recorded surface; ``parameters`` is None for what is not called."""

    module: str
    name: str
    member: str
    parameters: tuple[str, ...] | None

    @property
    def place(self) -> str:
        """Return what the table of former names calls it."""
        return f"{self.module}:{self.name}.{self.member}".rstrip(".:")


def released(number: int) -> list[Released]:
    """Return the recorded surface of a release, counted from 1; modules are below ``generator``."""
    found = []
    for line in Path(__file__).with_name(f"surface-{number}.txt").read_text("utf-8").splitlines():
        place, *parameters = line.split()
        module, name, member, called = re.fullmatch(
            r"generator\.?([\w.]*):?(\w*)\.?(\w*)(\(\))?", place
        ).groups()
        if module:
            found.append(Released(module, name, member, tuple(parameters) if called else None))
    return found


if __name__ == "__main__":
    print("\n".join(surface(Path("generator").resolve())))
