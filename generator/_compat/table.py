"""Reads ``former_names.tsv``, which says where each released name is today.

``python -m tests.released.table`` writes it. A line has two cells, separated by a tab; former names are
below ``generator``, today's too. A name that is in no line is unchanged in its module's successor.

- ``history.git``: a module, then its successor.
- ``history.git:run_git``: a name in a module, then its place today.
- ``checks.judgement:Judgement.duties``: a member of a class, then its name today, or the place of a function
  or property that does its work.
- ``pages.book:open_book(promises)``: a parameter of a function, constructor or method, then its name today.
- ``publish.staging:stage()``: a function whose parameters changed places, then its former ones in order.
  An argument for one that it no longer has is accepted and ignored.

A former module has the names that it defined or listed in ``__all__``, not those that it only imported.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

FILE = Path(__file__).with_name("former_names.tsv")
# Released classes that have since gained a required ``audit_step``.
_AUDITED = (
    ("builder.jobs", "BuildContext"),
    ("builder.build_portal", "PortalContext"),
    ("builder.dask_batches", "WorkerConfig"),
)


@dataclass(slots=True)
class ClassChanges:
    """Today's ``members`` of a class by their former names, and the renamed ``keywords`` of its methods."""

    members: dict[str, str] = field(default_factory=dict)
    keywords: defaultdict[str, dict[str, str]] = field(default_factory=lambda: defaultdict(dict))
    # New keywords of the constructor, each with the place of the value that a released call means.
    added: dict[str, str] = field(default_factory=dict)


class FormerNames:
    """The lines of the table, sorted by what they are about."""

    def __init__(self, lines: Iterable[str]) -> None:
        self.rows = {former: today for former, _tab, today in (line.partition("\t") for line in lines)}
        self.keywords: defaultdict[str, dict[str, str]] = defaultdict(dict)
        # By today's module and name.
        self.classes: defaultdict[str, defaultdict[str, ClassChanges]] = defaultdict(
            lambda: defaultdict(ClassChanges)
        )
        for former, today in self.rows.items():
            path, _bracket, parameter = former.removesuffix(")").partition("(")
            module, _colon, name = path.partition(":")
            owner, _dot, member = name.partition(".")
            if member:
                home, _colon, successor = self.place_of(module, owner).partition(":")
                changes = self.classes[home][successor]
                if parameter:
                    changes.keywords[member][parameter] = today
                else:
                    changes.members[member] = today
            elif parameter:
                self.keywords[path][parameter] = today
        for module, name in _AUDITED:
            home, _colon, successor = self.place_of(module, name).partition(":")
            self.classes[home][successor].added["audit_step"] = (
                "_internal.audit.builder.county_audit:AUDIT_STEP"
            )

    def place_of(self, module: str, name: str) -> str:
        """Return where a name of a former module is today, as ``module:name``."""
        return self.rows.get(f"{module}:{name}") or f"{self.rows.get(module, module)}:{name}"


@cache
def former_names() -> FormerNames:
    """Return the table that ships with the package."""
    return FormerNames(FILE.read_text(encoding="utf-8").splitlines())


def resolve(place: str) -> Any:
    """Return the object at ``module:name``."""
    module, _colon, name = place.partition(":")
    return getattr(import_module(f"generator.{module}"), name)
