"""Reads the base, submitted and current version of each table of a submission.

A submission's ``number`` is the name of its branch. A record root is a repository or folder with data files.
A list is a list of persons, which is kept out of the public repository.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from generator.core.git.commit_messages import list_notes
from generator.core.git.remote.submission_refs import BRANCH, DONE, WAITING
from generator.core.git.repository import GitRefusedError
from generator.core.language import _
from generator.core.system.atomic_write import flush_folder, write_atomic
from generator.core.system.deletions import Deletions
from generator.desk.submissions.record_roots import RecordRoot, RecordRoots, TableLocation
from generator.desk.submissions.submission import Conflict
from generator.desk.submissions.submission_message import (
    NUMBER,
    SubmissionMessage,
    SubmittedTableEntry,
    number_greps,
    parse_message,
)
from generator.importer.staging.table_csv import (
    NO_DIFFERENCE,
    RowsDiff,
    difference,
    parse_table_rows,
)
from generator.read.folders.find_files import ANSWERS, INVOICES


@dataclass(frozen=True, slots=True)
class SubmittedVersions:
    """The three versions of one submitted table."""

    sheet: SubmittedTableEntry  # its entry in the commit message
    location: TableLocation
    record_root: RecordRoot
    name: str  # its path in the record root
    before: bytes | None  # the version that the submission is based on
    ours: bytes  # the submitted version
    now: bytes | None  # the current version

    @property
    def has_moved(self) -> bool:
        """Return whether another person has changed the table since it was submitted."""
        return self.now not in (self.before, self.ours)

    def clash(self, who: str) -> Conflict:
        """Return the conflict with the current version, whose author has the role ``who``."""
        return Conflict(
            self.sheet.path,
            self.sheet.title,
            who,
            self.now,
            self.ours,
            differing(self.location, self.now, self.ours),
        )


def differing(location: TableLocation, theirs: bytes | None, ours: bytes) -> RowsDiff:
    """Return the diff from their rows to ours; it is empty if either version is not a table."""
    schema = location.item.schema
    after = parse_table_rows(ours, schema, location.path.name, location.mappings)
    before = (
        parse_table_rows(theirs, schema, location.path.name, location.mappings) if theirs is not None else []
    )
    return NO_DIFFERENCE if before is None or after is None else difference(schema, before, after)


# A file to read: the submission's name, the entry, its location and root, its name there, and the commit.
_FileRequest = tuple[str, SubmittedTableEntry, TableLocation, RecordRoot, str, str]


class SubmissionContents:
    """Reads and stores submitted tables; lists for a folder without git are stored below ``home_folder``."""

    def __init__(
        self, record_roots: RecordRoots, home_folder: Path, deletions: Deletions | None = None
    ) -> None:
        self.record_roots, self._home = record_roots, home_folder
        self.deletions: Deletions = deletions or Deletions(home_folder)

    def read(
        self, wanted: Iterable[tuple[str, str, SubmissionMessage]]
    ) -> dict[str, list[SubmittedVersions]]:
        """Return the tables of submissions, by submission name.

        ``wanted`` gives each name with its commit in the main repository and its message. A submission is
        left out if one of its lists is missing on this machine or has an invalid path.
        """
        tables_by_name: dict[str, list[SubmittedVersions]] = {}
        requests_by_root: dict[Path, list[_FileRequest]] = {}
        missing: set[str] = set()
        for number, commit, message in wanted:
            tables_by_name[number] = []
            try:
                for entry in message.sheets:
                    location = self.record_roots.locate(entry.path)
                    record_root = self.record_roots.of(location.path)
                    # A nil report has no file, and so no branch where the lists are.
                    is_absent = entry.is_apart and entry.is_nil
                    tip = "HEAD" if is_absent else self.commit_in(record_root, number, commit)
                    request = (number, entry, location, record_root, record_root.name(location.path), tip)
                    requests_by_root.setdefault(record_root.folder, []).append(request)
            except GitRefusedError:
                missing.add(number)
        for requests in requests_by_root.values():
            for (number, entry, location, record_root, name, _tip), contents in zip(
                requests, self._contents(requests), strict=True
            ):
                before, ours, now = contents
                if entry.is_nil and (entry.is_apart or ours is None):
                    before = None
                    ours = b""
                if ours is None:
                    missing.add(number)
                else:
                    tables_by_name[number].append(
                        SubmittedVersions(
                            sheet=entry,
                            location=location,
                            record_root=record_root,
                            name=name,
                            before=before,
                            ours=ours,
                            now=now,
                        )
                    )
        for number, tables in tables_by_name.items():
            tables.sort(key=lambda table: table.sheet.path)
            if not tables:
                missing.add(number)
        return {number: tables for number, tables in tables_by_name.items() if number not in missing}

    def parties(
        self, number: str, commit: str, tables: Iterable[SubmittedVersions]
    ) -> list[SubmittedVersions]:
        """Return the files of parties that came with ``tables`` and are on this machine.

        Each has the ``sheet`` of its ledger.
        """
        versions = []
        for table in tables:
            location = self.record_roots.parties_beside(table.location) if table.sheet.has_parties else None
            if location is None:
                continue
            root = self.record_roots.of(location.path)
            name = root.name(location.path)
            with suppress(GitRefusedError):
                request = (number, table.sheet, location, root, name, self.commit_in(root, number, commit))
                ((before, ours, now),) = self._contents([request])
                if ours is not None:
                    versions.append(
                        SubmittedVersions(
                            sheet=table.sheet,
                            location=location,
                            record_root=root,
                            name=name,
                            before=before,
                            ours=ours,
                            now=now,
                        )
                    )
        return versions

    def commit_in(self, record_root: RecordRoot, number: str, commit: str) -> str:
        """Return a submission's commit in ``record_root``, given its ``commit`` in the main repository.

        Raises GitRefusedError if there is none.
        """
        if (
            record_root.repository is None
            or record_root.repository.repo_root == self.record_roots.main_repository.repo_root
        ):
            return commit
        for ref in (f"{WAITING}{number}", *(done_ref(kind, number) for kind in ("returned", "withdrawn"))):
            tip = record_root.repository.find(ref)
            if tip is not None:
                return tip
        merge = merge_commit_of(record_root, number)
        if merge is None:
            raise GitRefusedError(
                detail=_(
                    "The lists of names of this submission are not on this computer; "
                    "handle it on the computer where it was submitted, or bring the bundle of the lists too."
                )
            )
        return merge

    def _contents(
        self, requests: Sequence[_FileRequest]
    ) -> Iterator[tuple[bytes | None, bytes | None, bytes | None]]:
        # All requests are for the same record root.
        repository = requests[0][3].repository
        if repository is None:
            for number, _entry, location, _root, name, _tip in requests:
                folder = self.folder_of(number)
                if self.deletions.is_owed(folder):
                    yield None, None, _bytes(location.path)
                else:
                    yield _bytes(folder / "old" / name), _bytes(folder / "new" / name), _bytes(location.path)
            return
        names = []
        for _number, _entry, _location, _root, name, tip in requests:
            names += [f"{tip}^1:{name}", f"{tip}:{name}", f"HEAD:{name}"]
        read = repository.read(names)
        yield from zip(read[::3], read[1::3], read[2::3], strict=True)

    def kept_answers(
        self, number: str, private: RecordRoot, tables: Iterable[SubmittedVersions]
    ) -> dict[str, bytes]:
        """Return the import answers and invoices stored with a submission for a root without git, by name.

        A file that has changed since the submission is left out.
        """
        folder = self.folder_of(number)
        names = {f"{table.location.folder}/{ANSWERS}" for table in tables if private.repository is None}
        invoices = (folder / "new").rglob(f"{INVOICES}/*.csv") if private.repository is None else ()
        names |= {path.relative_to(folder / "new").as_posix() for path in invoices}
        kept = {name: _bytes(folder / "new" / name) for name in names}
        return {
            name: content
            for name, content in kept.items()
            if content and _bytes(folder / "old" / name) == _bytes(private.folder / name)
        }

    def folder_of(self, number: str) -> Path:
        """Return the folder that stores a submission's lists for a root without git."""
        return self._home / "held" / number.removeprefix(BRANCH)

    def held(self) -> list[str]:
        """Return the submissions that have such a folder."""
        return sorted(BRANCH + folder.name for folder in (self._home / "held").glob("*"))

    def keep(self, number: str, name: str, old: bytes | None, new: bytes) -> None:
        """Store a waiting list and its base version."""
        folder = self.folder_of(number)
        for private in (self._home, self._home / "held"):
            private.mkdir(mode=0o700, parents=True, exist_ok=True)
        for subfolder, content in (("old", old), ("new", new)):
            if content is not None:
                path = folder / subfolder / name
                path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                write_atomic(path, content)
                path.chmod(0o600)
                # The folders were made above, so their own names have not been flushed yet.
                for parent in path.relative_to(self._home).parents[1:]:
                    flush_folder(self._home / parent)


def done_ref(kind: str, number: str) -> str:
    """Return the ref under which a returned or withdrawn submission is kept."""
    return f"{DONE}{kind}/{number.removeprefix(BRANCH)}"


def merge_commit_of(record_root: RecordRoot, number: str) -> str | None:
    """Return the merge commit that approved a submission in ``record_root``, or None."""
    assert record_root.repository is not None
    options = ("-F", "--merges", *number_greps(number), "-n", "5")
    for logged in list_notes(record_root.repository.repo_root, *options, "HEAD"):
        if parse_message(logged.text).get(NUMBER) == number:
            return logged.commit
    return None


def _bytes(path: Path) -> bytes | None:
    return path.read_bytes() if path.is_file() else None
