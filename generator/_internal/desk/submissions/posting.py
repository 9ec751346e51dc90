"""Records in publications.csv when and where a table was posted on the notice board.

That file is the village's register: one line for each publication of a table. A submission's ``number`` is
the name of its branch.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from pathlib import Path

from generator._internal.desk.submissions.approve import require_second_person
from generator._internal.desk.submissions.contacts import CONTACTS
from generator._internal.desk.submissions.privacy_check import reject_personal_data, validate_cell
from generator._internal.desk.submissions.publication_lines import POSTING_COLUMNS
from generator._internal.desk.submissions.record_roots import RecordRoots, TableLocation
from generator._internal.desk.submissions.reviewers import Reviewers, require_saved
from generator._internal.desk.submissions.submission import Submission, SubmissionStatus
from generator._internal.desk.submissions.submission_contents import SubmissionContents
from generator._internal.desk.submissions.submission_index import (
    SubmissionRecord,
    Villages,
    newest_first,
    villages_of,
)
from generator._internal.desk.submissions.submission_message import (
    PREPARED,
    REVIEWED,
    csv_line,
    format_message,
    message_subject,
)
from generator._internal.desk.submissions.submission_status import find_submission, finished_by_village
from generator._internal.git.ref_stamp import file_stamp
from generator._internal.git.repository import CommitAuthor, GitRefusedError, busy_error
from generator._internal.messages import _
from generator._internal.model.frozen import frozen
from generator._internal.records.publications_file import kept_register
from generator._internal.records.stored_files import record_key

_POSTED_FROM, _POSTED_TO, _PLACE = POSTING_COLUMNS
_ATTEMPT = "次"


@frozen
class Posting:
    """The days and the place of a posting; None or "" for what is not known yet."""

    first: date
    last: date | None = None
    place: str = ""

    def cells(self) -> dict[str, str]:
        """Return the register's cells for this posting."""
        place = validate_cell(self.place, f"「{_PLACE}」") if self.place.strip() else ""
        return {
            _POSTED_FROM: self.first.isoformat(),
            _POSTED_TO: self.last.isoformat() if self.last else "",
            _PLACE: place,
        }


@dataclass(slots=True)
class _Unposted:
    """The tables of one village's ``records`` that lack a posting, and the stats of the registers read."""

    records: Sequence[SubmissionRecord]
    paths: set[str] = field(default_factory=set)
    registers: dict[Path, tuple[int, ...]] = field(default_factory=dict)

    def is_current(self) -> bool:
        return all(file_stamp(path) == stamp for path, stamp in self.registers.items())


class Postings:
    """Writes postings into a county's registers, with commits that a reviewer signs."""

    def __init__(
        self, record_roots: RecordRoots, contents_store: SubmissionContents, reviewers: Reviewers
    ) -> None:
        self._record_roots, self._contents_store, self._reviewers = record_roots, contents_store, reviewers
        self._unposted: dict[Villages, _Unposted] = {}

    def unposted(self, is_wanted: Callable[[Submission], bool] | None = None) -> frozenset[str]:
        """Return the display paths of recently approved tables that have no posting date yet.

        ``is_wanted`` is asked about one submission of each village.
        """
        paths: set[str] = set()
        for villages, records in finished_by_village(self._record_roots.main_repository).items():
            if is_wanted is None or is_wanted(records[0].submission):
                found = self._unposted.get(villages)
                if found is None or found.records is not records or not found.is_current():
                    found = self._unposted[villages] = self._look(records)
                paths |= found.paths
        return frozenset(paths)

    def _look(self, records: Sequence[SubmissionRecord]) -> _Unposted:
        found = _Unposted(records)
        registers: dict[Path, bytes] = {}
        landed = (record for record in records if record.submission.state is SubmissionStatus.LANDED)
        for path in {path for record in landed for path in record.message.paths}:
            try:
                location = self._record_roots.locate(path)
            except GitRefusedError:
                continue
            register = self._record_roots.register_of(location)
            if register not in registers:
                found.registers[register] = file_stamp(register)
                content = register.read_bytes() if register.is_file() else b""
                registers[register] = kept_register(content, self._record_roots.open().catalogue)
            if _with_posting(registers[register], location, {_POSTED_FROM: "x"}) is not None:
                found.paths.add(path)
        return found

    def superseded_paths(self, number: str) -> set[str]:
        """Return the paths of an approved submission whose newest line in the register is not its own.

        A table that changed without a submission, as by the revert of an earlier month, stays its last one's.
        """
        repository = self._record_roots.main_repository
        stored = find_submission(repository, self._contents_store, number)
        tables = self._contents_store.read([(number, stored.commit, stored.message)]).get(number, ())
        changed = [table for table in tables if (table.now or b"") != table.ours]
        own, newest = villages_of(stored.submission), dict[str, str]()
        groups = (group for villages, group in finished_by_village(repository).items() if villages & own)
        for record in newest_first(record for group in groups for record in group):
            if record.submission.state is SubmissionStatus.LANDED:
                newest = dict.fromkeys(record.message.paths, record.number) | newest
        # 本期无 is also replaced by any one of a period's several tables.
        periods = {record_key(path).rpartition("--")[0] for path in newest}
        replaced = {path for path in stored.submission.nil_paths if path.rpartition(".")[0] in periods}
        return replaced | {
            table.sheet.path
            for table in changed
            if newest.get(table.sheet.path) != number
            or not (table.now and table.ours)
            or table.location.item is CONTACTS
        }

    def add(
        self,
        number: str,
        posting: Posting,
        reviewer: str,
        passphrase: str,
        moment: datetime,
        *,
        again: Collection[str] = (),
    ) -> None:
        """Fill in an approved submission's posting; raises GitRefusedError if it is already there.

        With ``again``, the posting of the tables at those display paths is replaced instead.
        """
        stored = find_submission(self._record_roots.main_repository, self._contents_store, number)
        if stored.submission.state is not SubmissionStatus.LANDED:
            raise GitRefusedError(_("这一份现在没有公开，不能登记张贴"))
        locations = [self._record_roots.locate(path) for path in stored.message.paths]
        changed = self.superseded_paths(number)
        if changed.issuperset(stored.message.paths):
            raise GitRefusedError(_("没有登记：这一份后来又改过。请到更正的那一份里登记张贴。"))
        person = self._reviewers.require(reviewer, [location.folder for location in locations])
        require_second_person(stored.submission.role, person)
        record_root = self._record_roots.of(self._record_roots.register_of(locations[0]))
        repository = record_root.repository
        if repository is None:
            raise GitRefusedError(detail=_("公开登记簿不在 git 仓库里，请管理员直接填写"))
        tip = repository.tip(repository.branch())
        files: dict[str, bytes] = {}
        for path, location in zip(stored.message.paths, locations, strict=True):
            if path in changed or (again and path not in again):
                continue
            name = record_root.name(self._record_roots.register_of(location))
            before = files.get(name) or repository.read([f"{tip}:{name}"])[0] or b""
            before = kept_register(before, self._record_roots.open().catalogue)
            after = _with_posting(before, location, posting.cells(), replaces=bool(again))
            if after is not None and after != before:
                files[name] = after
        if not files:
            raise GitRefusedError(_("和已经登记的一样，不用再登记") if again else _("登记簿里已有张贴日期"))
        require_saved(repository, files)
        trailers = {PREPARED: stored.submission.role, REVIEWED: f"{person.role}（{person.name}）"}
        verb = _("重新登记张贴") if again else _("登记张贴")
        text = format_message(message_subject(verb, stored.message.sheets), (), trailers)
        reject_personal_data(self._record_roots, files, text, moment.date())
        with self._reviewers.opened(reviewer, passphrase, moment) as key:
            author = CommitAuthor(person.role, moment)
            commit = repository.commit(tip, files, text, author, parents=(tip,), key=key)
        if not repository.move([(repository.branch(), commit, tip)], number):
            raise busy_error(_("没有登记上，另一个程序正在写这个仓库，请稍后再按一次"))
        repository.follow(list(files), tip)


def _with_posting(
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
    return row.get("项目") in (location.item.title, location.item.name) and row.get("期间") == location.stem
