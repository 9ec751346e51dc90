"""Applies a pipeline's decisions about lists (``display_holds``) to the rows of publications.csv.

A hold lasts only while the run's note has it. A moved last day is permanent, so it is also read from the log.

Use a row's ``online_until``, and not its ``posted_to``, to decide whether names may be online.

A *posting* is one display period of a list. A *hold* keeps its names offline although the period has begun.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from functools import lru_cache
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.system.atomic_write import write_atomic
from generator.core.values.display_holds import (
    HOLD,
    HOLDS_NOTE,
    Decision,
    Hold,
    posting_key,
    read_decision,
    read_hold_aspect,
)
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import LogEntry, read_log
from generator.core.values.resource import Publication
from generator.core.values.shown_records import ShownChanges, ShownState, is_displayed, read_aspects
from generator.read.folders.stored_files import COMMITMENT_SUFFIX

_MARK = f",{HOLD}=".encode()


def list_record(folder: str, line: Publication) -> str:
    """Return the path under which the log has the list of ``line``; ``folder`` is from the county's root."""
    return f"{folder}/{line.item}/{line.stem}{COMMITMENT_SUFFIX}"


def key_of(folder: str, line: Publication) -> str:
    """Return the name of the posting that ``line`` registers."""
    return posting_key(list_record(folder, line), line.posted_from, line.posted_to)


def with_holds(lines: tuple[Publication, ...], folder: str, config: CountyConfig) -> tuple[Publication, ...]:
    """Return the rows of the publications.csv in ``folder``, with their holds and moved last days."""
    private = {item.name for item in config.catalogue.private_items()}
    if not any(line.item in private for line in lines):
        return lines
    logged = _moved_days(config.root / LOG)
    noted = noted_decisions(config.root)
    if not logged and not noted:
        return lines
    held = []
    for line in lines:
        key = key_of(folder, line)
        decision = noted.get(key)
        moved_to = decision if isinstance(decision, date) else logged.get(key)
        held.append(replace(line, hold=decision if isinstance(decision, Hold) else None, moved_to=moved_to))
    return tuple(held)


def noted_decisions(root: Path) -> dict[str, Decision]:
    """Return the decisions of the current run, by posting."""
    note = root / HOLDS_NOTE
    if not note.is_file():
        return {}
    written = json.loads(note.read_bytes())
    return {key: decision for key, text in written.items() if (decision := read_decision(text))}


def note_decisions(root: Path, decisions: Mapping[str, Decision]) -> None:
    """Replace the decisions that the builds below ``root`` follow."""
    note = root / HOLDS_NOTE
    if not decisions:
        note.unlink(missing_ok=True)
        return
    texts = {key: str(decision) for key, decision in decisions.items()}
    write_atomic(note, json.dumps(texts, sort_keys=True).encode())


def logged_lists(shown: ShownChanges) -> Iterator[tuple[str, str]]:
    """Yield the path and the aspects of each list in ``shown``; a removed list has the aspects ""."""
    for folder, records in shown.items():
        for name, aspects in records.items():
            if name.endswith(COMMITMENT_SUFFIX):
                yield f"{folder}/{name}", aspects or ""


def logged_decisions(lists: Iterable[tuple[str, str]]) -> Iterator[tuple[str, Decision]]:
    """Yield the posting and the decision for each of ``lists`` (paths and aspects) that has a decision."""
    for record, aspects in lists:
        key, decision = read_hold_aspect(record, read_aspects(aspects).get(HOLD, ""))
        if decision is not None:
            yield key, decision


def waiting_postings(root: Path) -> set[str]:
    """Return the postings that have waited for a nightly run, and whose days have not begun yet."""
    content = (root / LOG).read_bytes() if (root / LOG).is_file() else b""
    entries: list[LogEntry] = read_log(content)[0] if _MARK in content else []
    waiting: dict[str, str] = {}
    for entry in entries:
        for record, text in logged_lists(entry.shown):
            aspects = read_aspects(text)
            key, decision = read_hold_aspect(record, aspects.get(HOLD, ""))
            if decision is Hold.WAITING:
                waiting[record] = key
            elif aspects.get("state") not in (ShownState.HELD, ShownState.MISSING):
                # A list that has an error, or could not be fetched, has still not had a day online.
                waiting.pop(record, None)
    return set(waiting.values())


def _moved_days(log: Path) -> Mapping[str, date]:
    if not log.is_file():
        return {}
    stat = log.stat()
    return _read_moved_days(log, stat.st_size, stat.st_mtime_ns)


@lru_cache(maxsize=1)
def _read_moved_days(log: Path, *_version: int) -> Mapping[str, date]:
    """Return the last day of each posting that went online after waiting."""
    content = log.read_bytes()
    if _MARK not in content:
        return {}
    # Every command that reads a list comes here, so only the few entries with a decision are parsed.
    marked = b"".join(line + b"\n" for line in content.split(b"\n") if _MARK in line)
    lists = (pair for entry in read_log(marked)[0] for pair in logged_lists(entry.shown))
    displayed = ((record, aspects) for record, aspects in lists if is_displayed(aspects))
    return {key: decision for key, decision in logged_decisions(displayed) if isinstance(decision, date)}
