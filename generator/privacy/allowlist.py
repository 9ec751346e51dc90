"""The allowlist: personal data that a county has approved for publication, with reasons."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

from generator import PACKAGE_FOLDER
from generator.core.language import _
from generator.core.language.findings.privacy_findings import KINDS
from generator.core.system.program_files import files_digest
from generator.core.values.finding import Severity
from generator.privacy.leaks import PARTY_COLUMN, PERSON_LIST, UNREAD_FILE, UNUSED, Leak
from generator.read.formats.csv_layout import labels_of
from generator.read.formats.text_piece import OVER_LIMIT

FILE = "site_config/privacy_allow.yaml"
# The kinds of leak that concern a whole file or column, and not one value.
_ABOUT_FILES = (PERSON_LIST, PARTY_COLUMN, UNREAD_FILE)
# A pattern without such a character, like **/*.*, would cover all files.
_LITERAL_CHAR = re.compile(r"[^*?/.]")
# The scan's own folder, and every folder that the layers in pyproject.toml let it import.
_SCAN_FOLDERS = ("privacy", "subjects", "ocr", "editing", "read", "core")


class AllowlistEntry(NamedTuple):
    """Allows one kind of leak in some files, with reason, responsible role and last day.

    ``file`` is a pattern (``*`` within a folder, ``**`` across folders); it never holds the value itself.
    """

    file: str
    kind: str
    reason: str
    role: str
    column: str | None = None
    until: date | None = None

    def covers(self, leak: Leak, file: str, day: date) -> bool:
        """Return whether this entry allows ``leak`` on ``day``; ``file`` is its path in the county."""
        # An allowance for unreadable files must not let a readable table into the history unscanned.
        if leak.where == OVER_LIMIT:
            return False
        # Whether a file is called a list depends on how much of it we can read. An allowance for its people
        # applies under either name, and also lets the file stay where it is.
        kinds = (leak.kind, PERSON_LIST, PARTY_COLUMN) if leak.kind in _ABOUT_FILES else (leak.kind,)
        if self.kind not in kinds:
            return False
        if self.column is not None and leak.column not in (self.column, *labels_of([self.column])):
            return False
        if self.until is not None and day > self.until:
            return False
        return self.matches(file)

    def matches(self, file: str) -> bool:
        """Return whether the entry's pattern matches ``file``, a path in the county."""
        return _pattern(self.file).fullmatch(file) is not None


@dataclass(slots=True)
class Allowlist:
    """A county's allowlist; records which entries were used."""

    entries: tuple[AllowlistEntry, ...] = ()
    _used: set[int] = field(default_factory=set)

    def keep(self, leaks: Iterable[Leak], day: date, *, named: Callable[[str], str] = str) -> Iterator[Leak]:
        """Yield the leaks that no entry allows; ``named`` maps a leak's file to its path in the county."""
        for leak in leaks:
            file = named(leak.file) if leak.file else ""
            covering = [number for number, entry in enumerate(self.entries) if entry.covers(leak, file, day)]
            self._used.update(covering)
            if not covering:
                yield leak

    def of_file(self, file: str, day: date) -> Callable[[str, str], bool]:
        """Return a test of whether a column of ``file`` may hold a kind of leak on ``day``."""

        def is_allowed(column: str, kind: str) -> bool:
            leak = Leak(file, kind, Severity.WARNING, column=column or None)
            return not any(self.keep([leak], day))

        return is_allowed

    def in_force(self, day: date) -> list[AllowlistEntry]:
        """Return the entries that have not expired by ``day``."""
        return [entry for entry in self.entries if entry.until is None or day <= entry.until]

    def unused(self) -> Iterator[Leak]:
        """Yield a warning for each unused entry, which could let a future leak through."""
        for number in range(len(self.entries)):
            if number not in self._used:
                yield Leak(FILE, UNUSED, Severity.WARNING, where=f"entry:{number + 1}")


def load_allowances(root: Path) -> Allowlist:
    """Return the allowlist of the county at ``root``; raises SetupError at the first mistake."""
    path = root / FILE
    if not path.is_file():
        return Allowlist()
    # Most counties have no such file, and every commit would wait for the YAML reader to load.
    from generator.core.config.config_reader import load_section

    section = load_section(path, root)
    entries = []
    for entry in section.sections("allow"):
        file = entry.text("file")
        if not _LITERAL_CHAR.search(file):
            entry.fail(_("An exception cannot cover all files; specify a folder or file"), "file")
        entries.append(
            AllowlistEntry(
                file=file,
                kind=entry.choice("kind", tuple(KINDS)),
                reason=entry.text("reason"),
                role=entry.text("role"),
                column=entry.text("column", "") or None,
                until=entry.day("until"),
            )
        )
        entry.close()
    section.close()
    return Allowlist(tuple(entries))


@lru_cache(maxsize=1_024)
def _pattern(file: str) -> re.Pattern[str]:
    """Return the expression for a pattern of paths."""
    parts = re.split(r"(\*\*/?|\*|\?)", file)
    wildcards = {"**/": "(?:.*/)?", "**": ".*", "*": "[^/]*", "?": "[^/]"}
    return re.compile("".join(wildcards.get(part, re.escape(part)) for part in parts), re.DOTALL)


def ruleset_hash(phones: Iterable[str], allowlist: Allowlist, day: date) -> str:
    """Return the SHA-256 of the scan's source, the office ``phones`` and the allowlist on ``day``."""
    digest = hashlib.sha256(_source_digest(PACKAGE_FOLDER))
    allowed = allowlist.in_force(day)
    digest.update(f"{sorted(phones)!r}\0{allowed!r}".encode())
    return digest.hexdigest()


@cache
def _source_digest(package: Path) -> bytes:
    return files_digest(package, _SCAN_FOLDERS)
