"""The surface of the package: every public name, with its parameters and its members.

``surface-2.txt`` is what this module printed for release 2 (commit 172c05c).
"""

from __future__ import annotations

import ast
import dataclasses
import inspect
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any


def parameters_of(function: Any) -> list[str]:
    """Return the parameters in order: ``name=`` has a default, ``:name`` is taken by keyword only."""
    marks = {
        inspect.Parameter.KEYWORD_ONLY: ":",
        inspect.Parameter.VAR_POSITIONAL: "*",
        inspect.Parameter.VAR_KEYWORD: "**",
    }
    try:
        parameters = inspect.signature(function).parameters.values()
    except (TypeError, ValueError):
        return []
    return [f"{marks.get(p.kind, '')}{p.name}{'' if p.default is p.empty else '='}" for p in parameters]


def _defined(path: Path) -> Iterator[str]:
    for node in ast.parse(path.read_bytes()).body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            yield node.name
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            yield from (n.id for target in targets for n in ast.walk(target) if isinstance(n, ast.Name))


def _line(place: str, value: Any) -> str:
    is_called = inspect.isfunction(value) or inspect.ismethod(value) or dataclasses.is_dataclass(value)
    has_constructor = inspect.isclass(value) and "__init__" in vars(value)
    return " ".join([place, *(parameters_of(value) if is_called or has_constructor else ())])


def surface(package: Path) -> Iterator[str]:
    """Yield a line for each public name and member: ``module:name.member parameters…``."""
    for path in sorted(package.rglob("*.py")):
        module = ".".join(path.relative_to(package.parent).with_suffix("").parts).removesuffix(".__init__")
        for name in dict.fromkeys(name for name in _defined(path) if not name.startswith("_")):
            value = getattr(import_module(module), name)
            is_own_class = inspect.isclass(value) and value.__module__ == module
            yield _line(f"{module}:{name}", value if is_own_class or inspect.isfunction(value) else None)
            for member in vars(value) if is_own_class else ():
                if not member.startswith("_"):
                    found = getattr(value, member, None)
                    yield _line(f"{module}:{name}.{member}", found if inspect.isroutine(found) else None)


if __name__ == "__main__":
    print("\n".join(surface(Path("generator").resolve())))
