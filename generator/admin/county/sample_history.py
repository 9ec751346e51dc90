"""Gives the sample county its past: a commit for each day of posting, and one for each correction.

A register is a village's publications.csv, whose lines give the day on which each record was posted.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import date
from pathlib import Path

from generator.admin.county.template_files import template_text
from generator.compare.versions.public_versions import REGISTER_FILE
from generator.core.config.config_reader import Section, section_of
from generator.core.git.dated_commits import DatedCommit, import_commits
from generator.core.git.init_repository import init_repository
from generator.core.values.english_names import english_word
from generator.core.values.resource import RegisterKind

_STORY = "sample_history.yaml"
_TITLE = re.compile(rb"^title: (\S+)", re.MULTILINE)
# A commit's day, and the record that it corrects, if any.
_Step = tuple[date, str]
# A line of a register, the record that it names, and the commit that brings it.
_Line = tuple[bytes, str, _Step]


def replay_sample(root: Path, files: Mapping[str, bytes]) -> str:
    """Give ``root``, which contains ``files``, a history that ends in them; return its last commit's id."""
    init_repository(root)
    return import_commits(root, _commits(files))


def sample_story() -> Section:
    """Return the dates, the messages and the corrections of the invented history."""
    return section_of(_STORY, template_text(_STORY))


def _commits(files: Mapping[str, bytes]) -> Iterator[DatedCommit]:
    story = sample_story()
    first, last = (date.fromisoformat(story.text(key)) for key in ("first_day", "last_day"))
    corrections = {entry.text("file"): entry for entry in story.sections("corrections")}
    changes: dict[_Step, dict[str, bytes]] = defaultdict(dict)
    posted: dict[str, _Step] = {}
    for register, lines in _registers(files, first, last):
        for step in {step for _line, _record, step in lines}:
            changes[step][register] = b"".join(
                line for line, _record, line_step in lines if line_step <= step
            )
        for _line, record, step in lines:
            _day, corrected = step
            if not corrected:
                # A record that was posted twice contains facts that were not yet known the first time.
                posted[record] = max(step, posted.get(record, step))
    for name, content in files.items():
        if name.endswith(f"/{REGISTER_FILE}") and content:
            continue
        is_record = name.startswith("content") and not name.endswith(("/village.yaml", "/township.yaml"))
        step = posted.get(_record_of(name), (last if is_record else first, ""))
        changes[step][name] = content
        if entry := corrections.get(name):
            changes[step][name] = _as_first_posted(content, entry)
            changes[max(step, (date.fromisoformat(entry.text("day")), _record_of(name)))][name] = content
    messages = {_record_of(name): entry.text("message") for name, entry in corrections.items()}
    for (day, record), changed in sorted(changes.items()):
        message = messages.get(record) or story.text("founding" if day == first else "posting")
        yield DatedCommit(day, story.text("role"), message.format(day=day), changed)


def _registers(files: Mapping[str, bytes], first: date, last: date) -> Iterator[tuple[str, list[_Line]]]:
    """Yield each register with its lines. A line without a date, such as the header, is dated ``first``."""
    schemas = (name for name in files if name.startswith("schemas/"))
    items = {title: Path(name).stem for name in schemas for title in _TITLE.findall(files[name])}
    items |= {item.encode(): item for item in items.values()}
    for name in (name for name in files if name.endswith(f"/{REGISTER_FILE}")):
        lines: list[_Line] = []
        for line in files[name].splitlines(keepends=True):
            try:
                title, stem, _attempt, kind, _by, _reviewer, _reviewed, posted, *_rest = line.split(b",")
                day = min(max(date.fromisoformat(posted.decode()), first), last)
                record = _record_of(name.replace(REGISTER_FILE, f"{items[title]}/{stem.decode()}"))
                is_correction = english_word(kind.decode()) == english_word(RegisterKind.CORRECTED)
                lines.append((line, record, (day, record if is_correction else "")))
            except (KeyError, ValueError):
                lines.append((line, "", (first, "")))
        yield name, lines


def _record_of(name: str) -> str:
    """Return the part of a path that a list shares with its salt and its commitment."""
    return name.split("/", 1)[-1].partition(".")[0] or name


def _as_first_posted(content: bytes, correction: Section) -> bytes:
    for change in correction.sections("changes"):
        content = content.replace(change.text("now").encode(), change.text("was").encode())
    return content
