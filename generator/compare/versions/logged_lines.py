"""Parses one village's entries of the publication log: what was published, and by whom.

A "record" here is one data file; its "aspects" are the logged properties of its page (state, totals,
digests). The "register" is the village's publications.csv. ``public_versions.log_by_folder`` shows the format
of the text that is parsed here.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date

from generator.compare.versions.public_versions import (
    ABSENT,
    BY_PREFIX,
    FIRST,
    HEAD_PREFIX,
    REGISTER_FILE,
    REGISTERED_PREFIX,
    SHOWN_PREFIX,
    PublicVersion,
    public_versions,
)
from generator.core.values.publication_log import LogKind
from generator.core.values.shown_records import UNSEALED, ShownState


@dataclass(frozen=True, slots=True)
class LoggedLine:
    """The part of one log entry that concerns one village."""

    # Entry 0 is the next publication.
    number: int
    day: date
    as_of: date
    # Whether the entry is a rollback.
    is_back: bool = False
    # The new aspects of each changed page; "" for a removed one.
    shown: dict[str, str] = field(default_factory=dict)
    # The authors of each file.
    by: dict[str, str] = field(default_factory=dict)
    # The SHA-256 of publications.csv if that file changed; "" if it was deleted.
    register: str | None = None
    # The files that changed.
    files: set[str] = field(default_factory=set)
    # The version of the program that built the site.
    engine: str = ""


def logged_lines(log_text: str) -> list[LoggedLine]:
    """Parse one village's log text into its entries, oldest first."""
    by_number: dict[int, LoggedLine] = {}
    current = LoggedLine(0, date.min, date.min)
    for line in log_text.split("\n")[:-1]:
        if line.startswith(HEAD_PREFIX):
            number, day, as_of, kind, engine, _folder = line.removeprefix(HEAD_PREFIX).split(" ", 5)
            days = date.fromisoformat(day), date.fromisoformat(as_of)
            entry = LoggedLine(int(number), *days, kind == LogKind.ROLLBACK, engine=engine)
            # When a village moves, the same entry appears under its old and its new folder. Merge the two
            # parts.
            current = by_number.setdefault(entry.number, entry)
        elif line.startswith(SHOWN_PREFIX):
            aspects, record = line[1:].split(" ", 1)
            current.shown[record] = "" if aspects == ABSENT else aspects
        elif line.startswith(BY_PREFIX):
            authors, name = line[1:].split(" ", 1)
            current.by[name] = authors
        elif line.startswith(REGISTERED_PREFIX) and line.endswith(f" {REGISTER_FILE}"):
            register = line[1:].partition(" ")[0] or current.register or ""
            current = by_number[current.number] = replace(current, register=register)
            current.files.add(REGISTER_FILE)
        else:
            current.files.add(line.partition(" ")[2])
    return sorted(by_number.values(), key=lambda line: line.number)


def served_versions(log_text: str) -> dict[str, tuple[PublicVersion, ...]]:
    """Return ``public_versions`` without the versions that an error held back, which no reader saw.

    A list of persons that only lost its commitment (is "unsealed") does not count as removed.
    """
    by_record = public_versions(log_text)
    lines = logged_lines(log_text) if _is_held_back_or_unsealed(log_text) else []
    irregular = {
        name for line in lines for name, text in line.shown.items() if _is_held_back_or_unsealed(text)
    }
    for record in by_record.keys() & irregular:
        logged = {version.line: version for version in by_record.pop(record)}
        served: list[PublicVersion] = []
        pending = None
        aspects = ""
        for line in lines:
            pending = logged.get(line.number, pending)
            aspects = line.shown.get(record, aspects)
            if pending is not None and not _is_held_back_or_unsealed(aspects) and (served or pending.digest):
                served.append(
                    pending._replace(line=line.number, day=line.day, as_of=line.as_of, is_back=line.is_back)
                )
                pending = None
        if served:
            by_record[record] = tuple(served)
    return by_record


def _is_held_back_or_unsealed(aspects: str) -> bool:
    return is_held_back(aspects) or f"{UNSEALED}=" in aspects


def is_held_back(aspects: str) -> bool:
    """Return whether the aspects of a record say that its content is held back."""
    return f"state={ShownState.HELD}" in aspects


def first_day_of_log(logged: str) -> date | None:
    """Return the date of the county's first publication if it included this village, otherwise None."""
    if not logged.startswith(HEAD_PREFIX):
        return None
    number, day, _as_of, kind, _rest = logged[: logged.index("\n")].removeprefix(HEAD_PREFIX).split(" ", 4)
    return date.fromisoformat(day) if number == "1" or kind == FIRST else None
