"""Stores the originals of submissions outside the repository, one folder each.

An original is the part of a clerk's upload that one submission was made from.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from generator.core.system.atomic_write import write_atomic
from generator.core.system.deletions import Deletions
from generator.desk.stores.legacy_forms import current_sheet
from generator.desk.stores.stored_values import UNREADABLE, decoded, encoded
from generator.desk.stores.uploads import Upload, UploadNotFoundError, UploadStore

_STATE = "original.json"
_SHEETS = "sheets.json"
_DRAFT = "draft"


@dataclass(frozen=True, slots=True)
class OriginalCell:
    """A cell as uploaded; ``heading`` is the field that it filled, ``edit`` what the clerk typed over it."""

    text: str
    heading: str = ""
    edit: str | None = None
    # Those of ``Grid.looks_of``, "hid" in a hidden row or column, and "negated" if it was read as negative.
    looks: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class OriginalRow:
    """A row by its number in the sheet, or a paragraph; ``remark`` says why it is not a record."""

    number: int
    cells: tuple[OriginalCell, ...]
    remark: str = ""


@dataclass(frozen=True, slots=True)
class OriginalSheet:
    """A sheet or a text; of one that ``is_excerpt``, rows that may be another village's are missing."""

    title: str
    rows: tuple[OriginalRow, ...]
    is_excerpt: bool = False


@dataclass(frozen=True, slots=True)
class Original:
    """What is kept of a submission's upload."""

    submission: str
    begun: datetime  # when the upload was begun
    paths: tuple[str, ...]  # the display paths of the upload's tables
    posted_to: str = ""  # the last date of display that the upload gave them, if any
    files: tuple[str, ...] = ()  # the names of the uploaded files that may be downloaded whole
    draft: str = ""  # the key of the upload's copy; "" if the upload held more than this submission
    is_for_audit: bool = False  # true if it holds no list of persons
    # When the original was stored; None if an earlier release stored it.
    stored: datetime | None = None


class OriginalStore:
    """The originals below a folder, by the name of their submission."""

    def __init__(self, folder: Path, deletions: Deletions) -> None:
        self._folder, self._deletions = folder, deletions

    def _folder_of(self, submission: str) -> Path:
        return self._folder / hashlib.sha256(submission.encode()).hexdigest()[:32]

    def drafts_of(self, submission: str) -> UploadStore:
        """Return the store that holds the copy of a submission's upload."""
        return UploadStore(self._folder_of(submission) / _DRAFT, self._deletions)

    def begin(self, submission: str) -> None:
        """Make the folder of an original, which only the desk's user can read."""
        for folder in (self._folder, self._folder_of(submission)):
            folder.mkdir(parents=True, exist_ok=True, mode=0o700)

    def keep(self, original: Original, sheets: Sequence[OriginalSheet], contents: Sequence[bytes]) -> None:
        """Complete an original with its sheets and the ``contents`` of its files."""
        folder = self._folder_of(original.submission)
        for number, content in enumerate(contents):
            write_atomic(folder / f"{number}.bin", content)
        write_atomic(folder / _SHEETS, encoded(sheets))
        write_atomic(folder / _STATE, encoded(original))

    def find(self, submission: str) -> Original | None:
        """Return the original of a submission, or None."""
        return self._read(self._folder_of(submission))

    def sheets(self, original: Original) -> list[OriginalSheet]:
        """Return the sheets of an original; raises UploadNotFoundError."""
        stored = json.loads(self._content(original, _SHEETS))
        return [decoded(OriginalSheet, current_sheet(sheet)) for sheet in stored]

    def file(self, original: Original, number: int) -> bytes:
        """Return one of the files of an original; raises UploadNotFoundError."""
        return self._content(original, f"{number}.bin")

    def _content(self, original: Original, name: str) -> bytes:
        try:
            return (self._folder_of(original.submission) / name).read_bytes()
        except OSError:
            raise UploadNotFoundError(original.submission) from None

    def draft(self, original: Original) -> Upload | None:
        """Return the upload as it was when it was submitted, or None."""
        try:
            return self.drafts_of(original.submission).load(original.draft)
        except UploadNotFoundError:
            return None

    def drop(self, submission: str) -> None:
        """Delete the original of a submission, if it has one."""
        self._deletions.delete(self._folder_of(submission))

    def drop_draft(self, submission: str) -> None:
        """Delete the copy of a submission's upload, from which nothing personal was taken out."""
        self._deletions.delete(self._folder_of(submission) / _DRAFT)

    def listed(self) -> Iterator[Original]:
        """Yield the complete originals."""
        yield from filter(None, map(self._read, sorted(self._folder.glob("*"))))

    def incomplete(self) -> list[Path]:
        """Return the folders of the originals that are being written, or whose writing was cut short."""
        return [folder for folder in self._folder.glob("*") if self._read(folder) is None]

    def _read(self, folder: Path) -> Original | None:
        try:
            original = decoded(Original, json.loads((folder / _STATE).read_bytes()))
        except UNREADABLE:
            return None
        return None if self._deletions.is_owed(folder) else original
