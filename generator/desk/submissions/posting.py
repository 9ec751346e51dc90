"""Records in publications.csv when and where a table was posted on the notice board.

That file is the village's register: one line for each publication of a table. A submission's ``number`` is
the name of its branch.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from generator.core.language import _, in_quotes, translate_term
from generator.core.values.fixed_reasons import FixedReason
from generator.desk.submissions.contacts import CONTACTS
from generator.desk.submissions.privacy_check import validate_cell
from generator.desk.submissions.publication_lines import POSTING_COLUMNS
from generator.desk.submissions.record_roots import TableLocation
from generator.desk.submissions.submission import Submission, SubmissionStatus
from generator.desk.submissions.submission_contents import SubmissionContents
from generator.desk.submissions.submission_message import (
    csv_line,
)
from generator.desk.submissions.submission_status import LapsedError, find_submission, list_beside
from generator.editing.register_file import edited_register
from generator.read.folders.stored_files import record_key
from generator.read.registers.publications_file import kept_register

_POSTED_FROM, _POSTED_TO, _PLACE = POSTING_COLUMNS
# The column that counts the publications of one table, from 1.
_ATTEMPT = "次"


@dataclass(frozen=True, slots=True)
class Posting:
    """The days and the place of a posting; None or "" for what is not known yet."""

    first: date
    last: date | None = None
    place: str = ""

    @classmethod
    def read(cls, *cells: str) -> Posting:
        """Return the posting that has these cells; raises LapsedError if its days cannot be read."""
        try:
            first, last, place = cells
            return cls(date.fromisoformat(first), date.fromisoformat(last) if last else None, place)
        except ValueError:
            raise LapsedError(_("Enter the first day of posting.")) from None

    def cells(self) -> dict[str, str]:
        """Return the register's cells for this posting."""
        label = in_quotes(translate_term(_PLACE))
        place = validate_cell(self.place, label) if self.place.strip() else ""
        return {
            _POSTED_FROM: self.first.isoformat(),
            _POSTED_TO: self.last.isoformat() if self.last else "",
            _PLACE: place,
        }


def superseded_paths(contents: SubmissionContents, number: str) -> set[str]:
    """Return the paths of an approved submission whose newest line in the register belongs to another one.

    A table that changed without a submission, for example through the revert of an earlier month, still
    belongs to its last submission.
    """
    stored = find_submission(contents.record_roots.main_repository, contents, number)
    tables = contents.read([(number, stored.commit, stored.message)]).get(number, ())
    changed = [table for table in tables if (table.now or b"") != table.ours]
    newest: dict[str, str] = {}
    for other in list_beside(contents, stored.submission):
        if other.state is SubmissionStatus.LANDED:
            newest = dict.fromkeys(other.paths, other.name) | newest
    # A nil report is also replaced by any one of a period's several tables.
    periods = {record_key(path).rpartition("--")[0] for path in newest}
    replaced = {path for path in stored.submission.nil_paths if path.rpartition(".")[0] in periods}
    for table in changed:
        is_newest = newest.get(table.sheet.path) == number
        has_both_versions = bool(table.now and table.ours)
        if not is_newest or not has_both_versions or table.location.item is CONTACTS:
            replaced.add(table.sheet.path)
    return replaced


def posted_registers(
    contents: SubmissionContents, request: Submission
) -> tuple[dict[Path, bytes], set[tuple[str, str]]]:
    """Return the registers with a posting filled in, and path and submission of each table that gets it.

    A table that has been corrected or reverted since gets none. Raises LapsedError if no table is left.
    """
    roots = contents.record_roots
    cells = Posting.read(*request.posting).cells()
    standing: set[tuple[str, str]] = set()
    for name in set(request.about):
        approved = find_submission(roots.main_repository, contents, name).submission
        if approved.state is SubmissionStatus.LANDED:
            standing |= {(path, name) for path in set(approved.paths) - superseded_paths(contents, name)}
    standing.intersection_update(zip(request.paths, request.about, strict=True))
    if not standing:
        raise LapsedError(FixedReason.CHANGED_SINCE.text)
    registers: dict[Path, bytes] = {}
    posted = set()
    for path, name in sorted(standing):
        location = roots.locate(path)
        register = roots.register_of(location)
        original = registers.get(register) or roots.committed(register) or b""
        catalogue = roots.open().catalogue
        before = kept_register(original, catalogue)
        after = with_posting(before, location, cells, replaces=request.is_again)
        if after is not None and after != before:
            registers[register] = edited_register(original, after, catalogue)
            posted.add((path, name))
    if not posted:
        reason = FixedReason.ALREADY_REGISTERED if request.is_again else FixedReason.ALREADY_POSTED
        raise LapsedError(reason.text)
    return registers, posted


def with_posting(
    register: bytes, location: TableLocation, cells: dict[str, str], *, replaces: bool = False
) -> bytes | None:
    """Return the register with the table's latest line filled in; None if its posting date is to stay."""
    try:
        lines = register.decode("utf-8").splitlines(keepends=True)
    except UnicodeDecodeError:
        return None
    header = next(csv.reader([lines[0].lstrip("\ufeff")]), []) if lines else []
    table_rows = [(number, row) for number, row in _rows(lines, header) if _is_about(row, location)]
    if not table_rows or _POSTED_FROM not in header:
        return None
    number, row = max(
        table_rows, key=lambda pair: int(pair[1][_ATTEMPT]) if pair[1][_ATTEMPT].isdecimal() else 0
    )
    if row[_POSTED_FROM] and not replaces:
        return None
    end = lines[number][len(lines[number].rstrip("\r\n")) :]
    filled = row | {name: text for name, text in cells.items() if replaces or not row.get(name)}
    lines[number] = csv_line([filled[name] for name in header]) + end
    return "".join(lines).encode("utf-8")


def _rows(lines: list[str], header: list[str]) -> Iterator[tuple[int, dict[str, str]]]:
    for number, line in enumerate(lines[1:], start=1):
        cells = next(csv.reader(io.StringIO(line, newline="")), [])
        if len(cells) == len(header):
            yield number, dict(zip(header, cells, strict=True))


def _is_about(row: dict[str, str], location: TableLocation) -> bool:
    # The register's columns for the item and the period.
    return row.get("项目") in (location.item.title, location.item.name) and row.get("期间") == location.stem
