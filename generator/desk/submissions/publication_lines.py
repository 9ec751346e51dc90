"""Generates the lines of publications.csv and the list hashes that an approval commits.

publications.csv is the village's register of what was published when. A commitment is the salted hash of a
list of persons, which proves the list after it is deleted.

The register's columns are 项目 (item), 期间 (period), 次 (the number of the publication, from 1), 类型
(kind), 审核 and 审核日 (reviewer and date of review), and 说明 (note).
"""

from __future__ import annotations

import csv
import io
import secrets
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from hashlib import sha256
from pathlib import Path

from generator.check.new_commitment import new_commitment
from generator.core.config.folder_names import item_file
from generator.core.git.repository import GitRefusedError
from generator.core.language import _
from generator.core.values.finding import Finding
from generator.core.values.period import read_stem
from generator.core.values.resource import RegisterKind, Resource
from generator.core.values.table import Table
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.submission_contents import SubmittedVersions
from generator.desk.submissions.submission_message import REASON, csv_cells, csv_line
from generator.desk.submissions.submission_status import SubmissionRecord
from generator.editing.register_file import edited_register
from generator.importer.staging.register_entry import with_line
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, SALT_SUFFIX, format_of
from generator.read.registers.commitment_file import (
    commitment_text,
    read_commitment,
    read_salt,
    with_schema_names,
)
from generator.read.registers.publications_file import empty_register, kept_register
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

_SALT_BYTES = 32
# The columns of a posting: its first day, its last day and its place.
POSTING_COLUMNS = ("张贴起", "张贴止", "地点")


def with_publication_lines(
    record_roots: RecordRoots,
    record: SubmissionRecord,
    tables: Sequence[SubmittedVersions],
    reviewer: str,
    day: date,
    committed: Callable[[Path], bytes | None],
) -> dict[Path, bytes]:
    """Return the registers with the lines of ``tables``, signed off by the role ``reviewer`` on ``day``."""
    config = record_roots.open()
    catalogue = config.catalogue
    schema = catalogue.register.schema
    names = [column.name for column in schema.columns_of(())]
    registers: dict[Path, bytes] = {}
    for table in tables:
        if not table.sheet.register:
            continue
        path = record_roots.register_of(table.location)
        original = registers.get(path) or committed(path) or empty_register(schema, config.settings.language)
        before = kept_register(original, catalogue)
        cells = dict(zip(names, csv_cells(table.sheet.register), strict=False))
        if len(cells) != len(names):
            raise GitRefusedError(
                _("This row of {path} is incomplete; it was not taken in").format(
                    path=record_roots.display_path(path)
                )
            )
        item_names = (table.location.item.title, table.location.item.name)
        kind = cells.get("类型", "")
        # A nil report is registered under the period alone. For example, the table 2026-03--2 corrects the
        # nil report of 2026-03.
        nil = (table.location.stem.partition("--")[0], RegisterKind.NOTHING_TO_REPORT)
        attempts = []
        for line in _lines(before):
            is_same_table = line.get("期间") == table.location.stem
            corrects_nil = kind == RegisterKind.CORRECTED and (line.get("期间"), line.get("类型")) == nil
            attempt = line.get("次") or ""
            if line.get("项目") in item_names and (is_same_table or corrects_nil) and attempt.isdecimal():
                attempts.append(int(attempt))
        cells["次"] = str(max(attempts, default=0) + 1)
        if kind in ("", RegisterKind.PUBLISHED, RegisterKind.CORRECTED):
            cells["类型"] = RegisterKind.CORRECTED if attempts else RegisterKind.PUBLISHED
        cells["审核"] = reviewer
        cells["审核日"] = day.isoformat()
        if attempts and not cells.get("说明"):
            cells["说明"] = record.message.get(REASON)
        content = with_line(before, csv_line([cells[name] for name in names]), schema)
        if content is None:
            display_path = record_roots.display_path(path)
            raise GitRefusedError(
                _(
                    "The heading of {path} is not as required, so this row cannot be added; "
                    "ask the administrator to correct it first"
                ).format(path=display_path)
            )
        registers[path] = edited_register(original, content, catalogue)
    return registers


def _lines(content: bytes | None) -> Iterator[dict[str, str]]:
    text = (content or b"").decode("utf-8-sig", "replace")
    yield from csv.DictReader(io.StringIO(text.replace("\0", ""), newline=""))


def without_lines(now: bytes, before: bytes, after: bytes) -> bytes | None:
    """Return a register without the lines by which ``after`` differs from ``before``.

    Returns None if one of those lines has since been removed, changed other than in its posting, or
    corrected by a later line.
    """
    lines = now.splitlines(keepends=True)
    old_lines = before.splitlines()
    added = [line for line in after.splitlines() if line not in old_lines]
    for line in added:
        index = next((i for i, current in enumerate(lines) if _is_line(current, line, lines[0])), None)
        if index is None:
            return None
        del lines[index]
    rest = b"".join(lines)
    approved = _lines(b"\n".join((*after.splitlines()[:1], *added)))
    return None if any(_corrects(later, line) for line in approved for later in _lines(rest)) else rest


def _corrects(later: dict[str, str], line: dict[str, str]) -> bool:
    """Return whether a line of the register is a later publication of what ``line`` published."""
    attempts = [cells.get("次") or "" for cells in (later, line)]
    if not all(map(str.isdecimal, attempts)) or int(attempts[0]) <= int(attempts[1]):
        return False
    stem = later.get("期间") or ""
    stems = (stem, stem.partition("--")[0]) if line.get("类型") == RegisterKind.NOTHING_TO_REPORT else (stem,)
    return later.get("项目") == line.get("项目") and line.get("期间") in stems


def _is_line(current: bytes, approved: bytes, header: bytes) -> bool:
    """Return whether a line is the ``approved`` one, but for its posting."""
    texts = (line.decode("utf-8-sig", "replace").rstrip("\r\n") for line in (header, approved, current))
    names, old, new = (next(csv.reader([text.replace("\0", "")]), []) for text in texts)
    if old == new:
        return True
    if not len(names) == len(old) == len(new):
        return False
    return all(
        was == cell or name in POSTING_COLUMNS for name, was, cell in zip(names, old, new, strict=True)
    )


def commitments_of(
    record_roots: RecordRoots, tables: Sequence[SubmittedVersions], committed: Callable[[Path], bytes | None]
) -> dict[Path, bytes]:
    """Return the commitment file of each list of persons in ``tables``, and a salt where it has none.

    An unreadable list gets no commitment: it is held back, and ``cunwu check`` reports it.
    """
    files: dict[Path, bytes] = {}
    content = record_roots.content_roots()[0]
    for submitted in tables:
        location = submitted.location
        if not location.item.is_private or format_of(location.path.name) != "csv" or submitted.sheet.is_nil:
            continue
        reader = TableReader(location.item.schema, hides_values=True)
        table, findings = read_csv(submitted.ours, submitted.sheet.path, reader)
        if any(finding.is_error for finding in findings):
            continue
        salt_path = location.path.with_name(f"{location.stem}{SALT_SUFFIX}")
        before = committed(salt_path)
        salt = (
            read_salt(before, submitted.sheet.path) if before is not None else secrets.token_hex(_SALT_BYTES)
        )
        if isinstance(salt, Finding):
            continue
        if before is None:
            files[salt_path] = f"{salt}\n".encode("ascii")
        commitment_path = item_file(
            content / location.folder / location.item.name / f"{location.stem}{COMMITMENT_SUFFIX}"
        )
        commitment = new_commitment(_as_record(record_roots, submitted, table), salt)
        stored = committed(commitment_path) or b""
        # Other bytes for the same rows would be logged as a correction.
        former = read_commitment(stored, submitted.sheet.path)
        if not isinstance(former, Finding):
            former = with_schema_names(former, table.schema)
        is_unchanged = not isinstance(former, Finding) and former == commitment and former.binds(table, salt)
        language = record_roots.open().settings.language
        text = commitment_text(commitment, language, table.schema)
        files[commitment_path] = stored if is_unchanged else text.encode()
    return files


def _as_record(record_roots: RecordRoots, submitted: SubmittedVersions, table: Table) -> Resource:
    location = submitted.location
    village = next(place for place in record_roots.counties().villages if place.folder == location.folder)
    period, slug = read_stem(location.stem)
    digest = sha256(submitted.ours).hexdigest()
    return Resource(
        village=village,
        item=location.item,
        period=period,
        slug=slug,
        path=submitted.sheet.path,
        sha256=digest,
        table=table,
    )
