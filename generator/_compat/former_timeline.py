"""``Timeline.logged`` was a mapping of days in the first release; since the second it is the log's text."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from generator._compat.former_calls import FormerConstructor
from generator._internal.config.county_config import CountyConfig
from generator._internal.history import timeline as today
from generator._internal.model.publication_log import NAME, LogEntry, days_of, read_log


class LoggedDays(str, Mapping[str, date]):
    """The text that today's code parses, and the day on which each path was first logged."""

    days: Mapping[str, date]

    def __new__(cls, text: str, days: Mapping[str, date]) -> LoggedDays:
        logged = super().__new__(cls, text)
        logged.days = days
        return logged

    def __getnewargs__(self) -> tuple[Any, ...]:
        return str(self), self.days

    def __getitem__(self, key: Any) -> Any:
        return self.days[key] if isinstance(key, str) else str(self)[key]

    def __contains__(self, path: object) -> bool:
        return path in self.days

    def __iter__(self) -> Iterator[str]:
        return iter(self.days)

    def __len__(self) -> int:
        return len(self.days)

    def __eq__(self, other: object) -> bool:
        return str(self) == other if type(other) is str else self.days == other

    __hash__ = str.__hash__


class Timeline(today.Timeline, metaclass=FormerConstructor):
    def __init__(self, head: str, is_shallow: bool, by_path: Any, logged: Any = "") -> None:
        logged = logged if isinstance(logged, str) else LoggedDays("", logged)
        today.Timeline.__init__(self, head, is_shallow, by_path, logged)


def first_days(entries: Iterable[LogEntry]) -> dict[str, date]:
    listed = list(entries)
    dated = list(zip(listed, days_of(listed), strict=True))
    return {path: day for entry, day in reversed(dated) for path in entry.changes}


def logged_days(config: CountyConfig) -> dict[str, date]:
    log = config.root / NAME
    return first_days(read_log(log.read_bytes())[0]) if log.is_file() else {}


def with_days(timeline: today.Timeline, days: Mapping[str, date], prefix: str) -> today.Timeline:
    below = {path: day for path, day in days.items() if path.startswith(prefix)}
    return replace(timeline, logged=LoggedDays(timeline.logged, below))
