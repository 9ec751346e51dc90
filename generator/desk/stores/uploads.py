"""Stores the uploads that are not submitted yet, one folder each, outside the repository.

The desk's pages call an upload a "draft", and its URLs a "work". A "held" picture is one that is kept only
until the clerk has redacted it.
"""

from __future__ import annotations

import hashlib
import json
import re
import secrets
import shutil
import threading
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import StrEnum
from pathlib import Path

from generator.core.config.people import EVERYWHERE
from generator.core.system.atomic_write import write_atomic
from generator.core.system.deletions import Deletions
from generator.desk.stores.legacy_forms import current_invoice, current_removal, current_upload
from generator.desk.stores.stored_values import UNREADABLE, TupleMapping, decoded, encoded
from generator.importer.receipts.receipt_changes import ReceiptChange
from generator.importer.staging.verdict import GivenFigure
from generator.read.formats.invoices.invoice import Invoice

KEPT_DAYS = 30
_KEY = re.compile(r"[0-9a-f]{16}")
_PICTURE = re.compile(r"[0-9a-f]{64}")
_STATE = "work.json"
_KEPT_VERSIONS = 20


@dataclass(frozen=True, slots=True)
class TableHints:
    """What the clerk says a sheet is about: a village's slug, an item, a period and the file's slug."""

    village: str = ""
    item: str = ""
    period: str = ""
    slug: str = ""


@dataclass(frozen=True, slots=True)
class ImportSummary:
    """What an upload's last import found: the display paths of its tables, and its first error or ""."""

    paths: tuple[str, ...] = ()
    problem: str = ""
    # Every table equals the one on record.
    is_published: bool = False
    # Stored for every draft with a problem, whichever language its clerk reads.
    english_problem: str = ""


@dataclass(frozen=True, slots=True)
class Upload:
    """One upload: its stored files, and all the clerk's edits and answers."""

    key: str
    begun: datetime
    # The names of the stored files, by display name.
    files: Mapping[str, str]
    # Grows by one with every change.
    version: int = 1
    hints: TableHints = field(default_factory=TableHints)
    # Hints for single sheets, by file and sheet.
    sheets: TupleMapping[tuple[str, str], TableHints] = field(default_factory=dict)
    # What the clerk typed into cells, by file, sheet and cell.
    edits: TupleMapping[tuple[str, str, str], str] = field(default_factory=dict)
    # The column that each heading stands for.
    columns: Mapping[str, str] = field(default_factory=dict)
    # Replacements for the values of cells.
    values: TupleMapping[tuple[str, str], str] = field(default_factory=dict)
    # The values of columns that the sheet lacks.
    constants: Mapping[str, str] = field(default_factory=dict)
    # The SHA-256 of each target file when it was first read.
    seen: Mapping[str, str] = field(default_factory=dict)
    # The target files that are not to be submitted.
    given_up: tuple[str, ...] = ()
    # The receipts that were attached to rows, or removed from them.
    receipts: tuple[ReceiptChange, ...] = ()
    # The fields of the submission form.
    form: Mapping[str, str] = field(default_factory=dict)
    # The fields of a YAML document; None for an upload of sheets.
    document: Mapping[str, str] | None = None
    # Whether the clerk has compared the OCR result with the pictures.
    has_compared: bool = False
    # The numbers of the lines of a document's source that are not to be published.
    left_out: tuple[int, ...] = ()
    # The answers about what a row is, by file, sheet and cell.
    rows: TupleMapping[tuple[str, str, str], str] = field(default_factory=dict)
    # The amounts to reconcile with, by bank account or list; None where the clerk has no amount.
    figures: TupleMapping[tuple[str, ...], GivenFigure | None] = field(default_factory=dict)
    # Whether it was begun from files that were submitted earlier, instead of from the clerk's spreadsheet.
    is_taken_up: bool = False
    # Whether sensitive names are masked before submission.
    masks_names: bool = False
    # The places of the account that began it. It holds no table of another village, and opens only for
    # accounts that have all these places.
    places: tuple[str, ...] = (EVERYWHERE,)
    # The result of the last import, so that the month board need not import the upload again.
    found: ImportSummary = field(default_factory=ImportSummary, compare=False)
    # Whether an entry belongs to the project or contract that it names.
    links: TupleMapping[tuple[str, str, str], bool] = field(default_factory=dict)
    # The digests of the proposed mappings that the clerk accepted.
    accepted: tuple[str, ...] = ()

    def hints_of(self, file: str, sheet: str) -> TableHints:
        """Return a sheet's hints; its own override those for the whole upload."""
        of_sheet = self.sheets.get((file, sheet), TableHints())
        names = ("village", "item", "period", "slug")
        return TableHints(*(getattr(of_sheet, name) or getattr(self.hints, name) for name in names))


class UploadNotFoundError(Exception):
    """There is no such upload: it was submitted or discarded, or has expired."""


class RemovalReason(StrEnum):
    """Why the desk deleted an upload by itself."""

    AGE = "age"
    DISPLAY_ENDED = "display-ended"  # of a list of persons in it
    PURGE = "purge"
    RECEIPT = "receipt"  # one was erased


@dataclass(frozen=True, slots=True)
class Removal:
    """What stays of an upload that the desk deleted at ``moment``: nothing of its contents or names."""

    begun: datetime
    places: tuple[str, ...]
    reason: RemovalReason
    moment: datetime


class UploadRemovedError(UploadNotFoundError):
    """The desk has deleted this upload by itself."""

    def __init__(self, key: str, removal: Removal) -> None:
        super().__init__(key)
        self.removal = removal


class EditConflictError(Exception):
    """Another person changed the upload meanwhile; ``current`` is its present state."""

    def __init__(self, current: Upload) -> None:
        super().__init__(current.key)
        self.current = current


class UploadStore:
    """The uploads below a folder; a change is written atomically, and only onto its base version."""

    def __init__(self, folder: Path, deletions: Deletions | None = None) -> None:
        self._folder = folder
        self._deletions = deletions or Deletions(folder.parent)
        self._removals = folder.with_name(f"{folder.name}-removed")
        self._lock = threading.Lock()
        # What ``listed`` has read, until it is written again.
        self._known: dict[str, Upload] = {}

    def begin(
        self,
        files: Sequence[tuple[str, bytes]],
        hints: TableHints,
        moment: datetime,
        document: Mapping[str, str] | None = None,
        *,
        is_taken_up: bool = False,
        places: tuple[str, ...] = (EVERYWHERE,),
    ) -> Upload:
        """Store uploaded files under generated names, and return the new upload."""
        key = secrets.token_hex(8)
        folder = self._folder / key
        folder.mkdir(parents=True, mode=0o700)
        names: dict[str, str] = {}
        for number, (name, _content) in enumerate(files):
            names[_unused_name(name, names)] = f"{number}.bin"
        upload = Upload(
            key, moment, names, hints=hints, document=document, is_taken_up=is_taken_up, places=places
        )
        try:
            for stored, (_name, content) in zip(names.values(), files, strict=True):
                (folder / stored).write_bytes(content)
            self._write(upload)
        except OSError:
            self.drop(key)  # half a file would keep a full disk full
            raise
        return upload

    def copy(self, upload: Upload, contents: Sequence[tuple[str, bytes]], moment: datetime) -> Upload:
        """Store a copy of another store's upload, with its edits and answers, as begun at ``moment``."""
        copy = replace(upload, key=secrets.token_hex(8), begun=moment)
        (self._folder / copy.key).mkdir(parents=True, mode=0o700)
        for name, content in contents:
            (self._folder / copy.key / upload.files[name]).write_bytes(content)
        self._write(copy)
        return copy

    def load(self, key: str) -> Upload:
        """Return an upload; raises UploadNotFoundError."""
        if not _KEY.fullmatch(key):
            raise UploadNotFoundError(key)
        if not self._deletions.is_owed(self._folder / key):
            with suppress(*UNREADABLE):
                return _read_upload(self._folder / key / _STATE)
        removal = _read_removal(self._removals / key)
        raise UploadRemovedError(key, removal) if removal else UploadNotFoundError(key)

    def contents(self, upload: Upload) -> list[tuple[str, bytes]]:
        """Return the original files of an upload; raises UploadNotFoundError."""
        folder = self._folder / upload.key
        try:
            return [(name, (folder / stored).read_bytes()) for name, stored in upload.files.items()]
        except OSError:
            raise UploadNotFoundError(upload.key) from None

    def size_of(self, upload: Upload) -> int:
        """Return the bytes that an upload takes on the disk."""
        try:
            return sum(path.stat().st_size for path in (self._folder / upload.key).iterdir())
        except FileNotFoundError:
            return 0

    def save(self, upload: Upload) -> Upload:
        """Store an upload as its next version; raises EditConflictError if it changed meanwhile."""
        with self._lock:
            current = self.load(upload.key)
            if current.version != upload.version:
                raise EditConflictError(current)
            # Only put_receipts changes receipts, and only put_text a document's source, so a concurrent edit
            # of the sheet cannot undo either.
            files = upload.files if upload.document is None else current.files
            changed = replace(
                upload,
                version=upload.version + 1,
                receipts=current.receipts,
                files=files,
                found=current.found,
            )
            # The old version only serves to show a second editor what has changed, so a failed copy is
            # ignored.
            with suppress(OSError):
                shutil.copyfile(
                    self._folder / upload.key / _STATE, self._version_file(upload.key, current.version)
                )
            self._write(changed)
            return changed

    def earlier(self, upload: Upload, version: str) -> Upload | None:
        """Return one of the last versions of an upload, or None."""
        try:
            stored = _read_upload(self._version_file(upload.key, int(version)))
        except UNREADABLE:
            return None
        return stored if str(stored.version) == version else None

    def _version_file(self, key: str, version: int) -> Path:
        return self._folder / key / f"version-{version % _KEPT_VERSIONS}.json"

    def note_seen(self, upload: Upload, seen: Mapping[str, str]) -> Upload:
        """Record the digests of newly seen targets. This is not an edit, so the version stays."""
        with self._lock:
            current = self.load(upload.key)
            noted = replace(current, seen={**seen, **current.seen})
            self._write(noted)
        return replace(upload, seen=noted.seen)

    def note_found(self, upload: Upload, summary: ImportSummary) -> None:
        """Record what the import of ``upload`` found, unless it has changed since; the version stays."""
        with self._lock:
            current = self.load(upload.key)
            if current.version == upload.version and current.found != summary:
                self._write(replace(current, found=summary))

    def put_receipts(self, key: str, changes: Sequence[ReceiptChange]) -> Upload:
        """Store receipt changes, the latest for each receipt and row; raises UploadNotFoundError.

        The version stays the same, so that no open page becomes stale.
        """
        replaced = {
            (change.display_path, change.key, change.origin, change.receipt.sha256) for change in changes
        }
        with self._lock:
            current = self.load(key)
            others = [
                old
                for old in current.receipts
                if (old.display_path, old.key, old.origin, old.receipt.sha256) not in replaced
            ]
            changed = replace(current, receipts=(*others, *changes))
            self._write(changed)
            return changed

    def put_text(self, key: str, name: str, content: bytes) -> None:
        """Store the source file or text of a document, replacing an earlier one."""
        with self._lock:
            current = self.load(key)
            stored = f"{secrets.token_hex(4)}.bin"
            (self._folder / key / stored).write_bytes(content)
            self._write(replace(current, files={name: stored}, sheets={}, left_out=()))
            for earlier in current.files.values():
                self._deletions.delete(self._folder / key / earlier)

    def hold_picture(self, key: str, content: bytes, invoices: tuple[Invoice, ...] = ()) -> str:
        """Store a picture and its invoices until the clerk has redacted it, and return its name."""
        self.load(key)
        name = hashlib.sha256(content).hexdigest()
        write_atomic(self._folder / key / f"{name}.jpg", content)
        self._deletions.cancel(self._folder / key / f"{name}.jpg")
        if invoices:
            write_atomic(self._folder / key / f"{name}.jpg.json", encoded(invoices))
            self._deletions.cancel(self._folder / key / f"{name}.jpg.json")
        return name

    def held_invoices(self, key: str, name: str) -> tuple[Invoice, ...]:
        """Return the invoices of a picture that awaits redaction."""
        path = self._folder / key / f"{name}.jpg.json"
        is_there = _KEY.fullmatch(key) and _PICTURE.fullmatch(name) and path.is_file()
        if not is_there:
            return ()
        return tuple(decoded(Invoice, current_invoice(stored)) for stored in json.loads(path.read_bytes()))

    def held_picture(self, key: str, name: str) -> bytes:
        """Return a picture that awaits redaction; raises UploadNotFoundError."""
        path = self._folder / key / f"{name}.jpg"
        is_there = _KEY.fullmatch(key) and _PICTURE.fullmatch(name) and path.is_file()
        if not is_there or self._deletions.is_owed(path):
            raise UploadNotFoundError(key)
        return path.read_bytes()

    def let_go_of_pictures(self, key: str) -> None:
        """Delete an upload's unredacted pictures: the blacked-out parts must not survive anywhere."""
        for path in (self._folder / key).glob("*.jpg*"):
            self._deletions.delete(path)

    def drop(self, key: str) -> None:
        """Delete an upload and its files."""
        if _KEY.fullmatch(key):
            # Delete the state first, so that files which a kill leaves behind no longer count as an upload.
            with suppress(OSError):
                (self._folder / key / _STATE).unlink()
            self._deletions.delete(self._folder / key)
            self._known.pop(key, None)

    def remove(self, upload: Upload, reason: RemovalReason, moment: datetime) -> None:
        """Delete an upload that nobody asked to delete, and keep the reason for its owner."""
        with self._lock:
            self.drop(upload.key)
            removal = Removal(upload.begun, upload.places, reason, moment)
            # A full disk must not stop the deletions.
            with suppress(OSError):
                write_atomic(self._removals / upload.key, encoded(removal))

    def removals(self) -> list[Removal]:
        """Return the uploads that were deleted by ``remove``, in the order in which they were begun."""
        readable = filter(None, map(_read_removal, self._removals.glob("*")))
        return sorted(readable, key=lambda removal: removal.begun)

    def forget_removals(self, moment: datetime) -> None:
        """Delete the reasons that are older than KEPT_DAYS."""
        for path in self._removals.glob("*"):
            removal = _read_removal(path)
            if removal is not None and moment - removal.moment > timedelta(days=KEPT_DAYS):
                path.unlink(missing_ok=True)

    def incomplete(self) -> list[Path]:
        """Return the folders of the uploads that are being stored, or whose storing was cut short."""
        return [folder for folder in self._folder.glob("*") if not (folder / _STATE).is_file()]

    def unreadable(self) -> list[Path]:
        """Return the folders that ``listed`` passes over, whatever the cause."""
        broken = []
        for folder in self._folder.glob("*"):
            try:
                self.load(folder.name)
            except UploadNotFoundError:
                broken.append(folder)
        return broken

    def listed(self, moment: datetime) -> Iterator[Upload]:
        """Yield the open uploads, newest first; delete those older than KEPT_DAYS."""
        keys = sorted(folder.name for folder in self._folder.iterdir()) if self._folder.is_dir() else []
        uploads = []
        for key in keys:
            try:
                with self._lock:
                    uploads.append(self._known.get(key) or self._known.setdefault(key, self.load(key)))
            except UploadNotFoundError:
                continue
        for upload in sorted(uploads, key=lambda upload: upload.begun, reverse=True):
            if moment - upload.begun > timedelta(days=KEPT_DAYS):
                self.remove(upload, RemovalReason.AGE, moment)
            else:
                yield upload

    def _write(self, upload: Upload) -> None:
        write_atomic(self._folder / upload.key / _STATE, encoded(upload))
        self._known.pop(upload.key, None)


def _read_removal(path: Path) -> Removal | None:
    try:
        return decoded(Removal, current_removal(json.loads(path.read_bytes())))
    except UNREADABLE:
        return None


def _unused_name(name: str, taken: Mapping[str, str]) -> str:
    """Return a name that no other file of the upload has: findings identify files by name."""
    file_stem, dot, suffix = name.rpartition(".")
    number = 1
    free = name
    while free in taken:
        number += 1
        free = f"{file_stem}({number}){dot}{suffix}" if dot else f"{name}({number})"
    return free


def _read_upload(path: Path) -> Upload:
    stored = current_upload(json.loads(path.read_bytes()))
    return decoded(Upload, stored | {"key": path.parent.name})
