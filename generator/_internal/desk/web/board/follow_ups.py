"""Stores what a clerk entered about a finished submission and that is in no record yet.

On the county's desk a supervisor signs in her own session, so a posting or a revert waits here for her.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from functools import cached_property
from pathlib import Path

from generator._internal.system.atomic_write import write_atomic


class FollowUpKind(StrEnum):
    """What the clerk wants."""

    POSTING = "posting"  # the days of posting are to be signed
    REVERT = "revert"  # a revert is to be signed
    DISMISSAL = "dismissal"  # a returned submission leaves the board; its fields name earlier roles


@dataclass(frozen=True, slots=True)
class FollowUp:
    """The ``fields`` of a clerk's form, and her ``role``; a supervisor may have declined to sign."""

    role: str
    fields: Mapping[str, str] = field(default_factory=dict)
    is_declined: bool = False

    @property
    def is_again(self) -> bool:
        """Return whether it asks to replace a posting that is on record."""
        return bool(self.fields.get("again"))


class FollowUps:
    """The follow-ups below the desk's home folder, by a submission's short name and their kind.

    One object serves one request: it lists the folder once.
    """

    def __init__(self, home_folder: Path) -> None:
        self._folder = home_folder / "follow-ups"

    def get(self, name: str, kind: FollowUpKind) -> FollowUp | None:
        """Return a follow-up, or None."""
        if f"{name}.{kind}" not in self._stored:
            return None
        try:
            return FollowUp(*json.loads(self._path(name, kind).read_bytes()))
        except (OSError, ValueError, TypeError):
            return None

    def put(self, name: str, kind: FollowUpKind, follow_up: FollowUp) -> None:
        """Store a follow-up in place of an earlier one."""
        self._folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        values = [follow_up.role, dict(follow_up.fields), follow_up.is_declined]
        write_atomic(self._path(name, kind), json.dumps(values, ensure_ascii=False).encode())

    def drop(self, name: str, kind: FollowUpKind) -> None:
        """Delete a follow-up, if there is one."""
        self._path(name, kind).unlink(missing_ok=True)

    @cached_property
    def _stored(self) -> frozenset[str]:
        return frozenset(path.stem for path in self._folder.glob("*.json"))

    def _path(self, name: str, kind: FollowUpKind) -> Path:
        return self._folder / f"{name}.{kind}.json"
