"""Remembers what clerks have done about a submission that was sent back."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from functools import cached_property
from pathlib import Path

from generator.core.system.atomic_write import write_atomic
from generator.core.system.deletions import Deletions


class FollowUpKind(StrEnum):
    """What the clerk did."""

    DISMISSAL = "dismissal"  # a returned submission leaves the board; its fields name earlier roles
    TAKE_UP = "take-up"  # its typed rows or events are drafts again; the fields are their keys


@dataclass(frozen=True, slots=True)
class FollowUp:
    """A clerk's ``role``, and the ``fields`` that its kind describes."""

    role: str
    fields: Mapping[str, str] = field(default_factory=dict)


class FollowUps:
    """The follow-ups below the desk's home folder, by a submission's short name and their kind.

    One object serves one request: it lists the folder once.
    """

    def __init__(self, home_folder: Path, deletions: Deletions) -> None:
        self._folder = home_folder / "follow-ups"
        self._deletions = deletions

    def get(self, name: str, kind: FollowUpKind) -> FollowUp | None:
        """Return a follow-up, or None."""
        if f"{name}.{kind}" not in self._stored or self._deletions.is_owed(self._path(name, kind)):
            return None
        try:
            return FollowUp(*json.loads(self._path(name, kind).read_bytes())[:2])
        except (OSError, ValueError, TypeError):
            return None

    def put(self, name: str, kind: FollowUpKind, follow_up: FollowUp) -> None:
        """Store a follow-up in place of an earlier one."""
        self._folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        values = [follow_up.role, dict(follow_up.fields)]
        write_atomic(self._path(name, kind), json.dumps(values, ensure_ascii=False).encode())
        self._deletions.cancel(self._path(name, kind))

    def drop(self, name: str, kind: FollowUpKind) -> None:
        """Delete a follow-up, if there is one."""
        self._deletions.delete(self._path(name, kind))

    @cached_property
    def _stored(self) -> frozenset[str]:
        return frozenset(path.stem for path in self._folder.glob("*.json"))

    def _path(self, name: str, kind: FollowUpKind) -> Path:
        return self._folder / f"{name}.{kind}.json"
