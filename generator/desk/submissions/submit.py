"""Commits a clerk's tables on a branch of their own, where they wait for review.

A record root is a repository or folder with data files. The register is a village's publications.csv.
``over`` holds the paths whose conflicts the clerk has chosen to override.

``publication_lines`` explains the register's Chinese column names; 编制 is the role that prepared a table.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from generator.check.succession import outside_text
from generator.core.config.county_language import county_language, in_county_language
from generator.core.git.commit_messages import list_notes
from generator.core.git.init_repository import commit_new_files
from generator.core.git.remote.submission_refs import BRANCH, WAITING
from generator.core.git.repository import CommitAuthor, GitRefusedError, Repository, busy_error
from generator.core.language import _, in_quotes, join_texts, translate_term
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import lazy_messages
from generator.core.values.finding import SetupError
from generator.core.values.period import read_stem
from generator.core.values.village import Village
from generator.desk.submissions.contacts import CONTACTS, STEM, require_only_contacts
from generator.desk.submissions.privacy_check import (
    reason_of,
    reject_listed_names,
    reject_party_names,
    reject_personal_data,
    validate_cell,
    validate_line,
    validate_role,
)
from generator.desk.submissions.publication_lines import POSTING_COLUMNS
from generator.desk.submissions.record_roots import RecordRoot, RecordRoots, TableLocation
from generator.desk.submissions.submission import (
    Conflict,
    NewSubmission,
    Submission,
    SubmissionStatus,
    SubmittedTable,
)
from generator.desk.submissions.submission_contents import (
    SubmissionContents,
    SubmittedVersions,
    differing,
)
from generator.desk.submissions.submission_message import (
    ALSO_PREPARED,
    PREPARED,
    REASON,
    SubmittedTableEntry,
    csv_cells,
    csv_line,
    format_message,
)
from generator.desk.submissions.submission_name import submission_name
from generator.desk.submissions.submission_status import SubmissionRecord, list_waiting
from generator.privacy.purge.purge_record import line_digests, list_records, read_purge_record
from generator.read.record_path import numbered_subject

_FILLED_AT_APPROVAL = ("次", "审核", "审核日")
# English takes about three times as many characters as Chinese.
_LONGEST_NOTE = 2_000


@dataclass(frozen=True, slots=True)
class _IncomingTable:
    """A submitted table with its location and its current content, both committed and on disk."""

    table: SubmittedTable
    location: TableLocation
    record_root: RecordRoot
    entry: SubmittedTableEntry
    committed: bytes | None
    on_disk: bytes | None
    is_dirty: bool

    @property
    def name(self) -> str:
        return self.record_root.name(self.location.path)


Outcome = Submission | tuple[Conflict, ...] | GitRefusedError


def submit(
    record_roots: RecordRoots,
    contents_store: SubmissionContents,
    new_submission: NewSubmission,
    moment: datetime,
    over: Collection[str],
) -> Submission | tuple[Conflict, ...]:
    """Commit a submission on a branch of its own, or return its conflicts."""
    (outcome,) = submit_each(record_roots, contents_store, [new_submission], moment, over)
    if isinstance(outcome, GitRefusedError):
        raise outcome
    return outcome


def submit_each(
    record_roots: RecordRoots,
    contents_store: SubmissionContents,
    parts: Sequence[NewSubmission],
    moment: datetime,
    over: Collection[str],
) -> list[Outcome]:
    """Commit several submissions and return the outcome of each; a refused one does not block the others.

    The current files and the waiting submissions are read once for all of them.
    """
    main_repository = record_roots.main_repository
    main_repository.branch()
    roles = [validate_role(submission.role) for submission in parts]
    if not all(submission.tables for submission in parts):
        raise GitRefusedError(_("There are no tables to submit"))
    tables = [
        (table, role) for submission, role in zip(parts, roles, strict=True) for table in submission.tables
    ]
    for table, _role in tables:
        if table.item == CONTACTS.name and table.stem == STEM:
            commit_new_village(record_roots, table.village)
    incoming = {new.table.path: new for new in _incoming_tables(record_roots, tables)}
    paths = {new.entry.path for new in incoming.values()}
    overlapping = [
        other for other in list_waiting(main_repository, contents_store) if paths & set(other.message.paths)
    ]
    their_tables = contents_store.read((other.number, other.commit, other.message) for other in overlapping)
    waiting = [(other, their_tables.get(other.number, [])) for other in overlapping]
    outcomes: list[str | tuple[Conflict, ...] | GitRefusedError] = []
    for submission, role in zip(parts, roles, strict=True):
        sorted_tables = sorted(
            (incoming[table.path] for table in submission.tables), key=lambda new: new.entry.path
        )
        try:
            outcomes.append(
                _submit(
                    record_roots=record_roots,
                    contents_store=contents_store,
                    new_submission=submission,
                    incoming=sorted_tables,
                    waiting=waiting,
                    author=CommitAuthor(role, moment),
                    over=over,
                )
            )
        except GitRefusedError as refused:
            outcomes.append(refused)
    submissions = {
        record.number: record.submission for record in list_waiting(main_repository, contents_store)
    }
    return [submissions[outcome] if isinstance(outcome, str) else outcome for outcome in outcomes]


def _submit(
    record_roots: RecordRoots,
    contents_store: SubmissionContents,
    new_submission: NewSubmission,
    incoming: Sequence[_IncomingTable],
    waiting: Sequence[tuple[SubmissionRecord, Sequence[SubmittedVersions]]],
    author: CommitAuthor,
    over: Collection[str],
) -> str | tuple[Conflict, ...]:
    """Commit one submission and return its branch name, or return its conflicts."""
    reason = reason_of(new_submission.reason)
    versions = ((new.location, text) for new in incoming for text in (new.table.content, new.on_disk))
    reject_listed_names(reason, versions, record_roots.root)
    notes = "\n".join(text for new in incoming for _kind, text in new.table.notes)
    reject_listed_names(notes, (), record_roots.root)
    paths = {new.entry.path for new in incoming}
    waiting = [(record, tables) for record, tables in waiting if paths & set(record.message.paths)]
    parties = _party_files(record_roots, incoming)
    reject_party_names(reason, record_roots, (new.location for new in incoming), parties.values())
    _refuse_erased(incoming, record_roots, parties)
    refuse_outside(record_roots, [new.location for new in incoming if new.committed is None])
    theirs_too = [
        (tables, contents_store.parties(submission_record.number, submission_record.commit, tables))
        for submission_record, tables in waiting
    ]
    _refuse_duplicate(incoming, parties, theirs_too)
    conflicts = list(_conflicts(incoming))
    replaced = []
    entries = {new.entry.path: new.entry for new in incoming}
    roles = list[str]()
    for record, tables in waiting:
        shared = _shared_tables(incoming, record, tables)
        conflicts += [
            _conflict(new, theirs.ours, record.submission.role)
            for new, theirs in shared
            if theirs.ours not in (new.table.content, new.table.includes)
        ]
        if shared:
            replaced.append(record.number)
        for new, theirs in shared:
            if new.table.includes == theirs.ours:
                roles += [role for role in record.submission.roles if role not in (*roles, author.role)]
                entries[new.entry.path], reason = _continued(
                    record_roots, new.entry, theirs.sheet, roles, reason
                )
    unresolved = tuple(conflict for conflict in conflicts if conflict.path not in over)
    if unresolved:
        return unresolved
    sheets = list(entries.values())
    trailers = {PREPARED: author.role, ALSO_PREPARED: csv_line(roles), REASON: reason}
    text = format_message(record_roots.root, _("Awaiting review"), sheets, trailers, replaced)
    mappings = _mapping_files(record_roots, new_submission.beside) | parties
    name, commit = _scan_and_commit(record_roots, contents_store, incoming, mappings, text, author)
    if new_submission.on_named:
        new_submission.on_named(name, list(entries))
    # The branch of the main repository comes last, because it makes the submission visible.
    _create_branch(record_roots.main_repository, name, commit)
    return name


def _scan_and_commit(
    record_roots: RecordRoots,
    contents_store: SubmissionContents,
    incoming: Sequence[_IncomingTable],
    mappings: Mapping[Path, bytes],
    text: str,
    author: CommitAuthor,
) -> tuple[str, str]:
    """Return a new submission's name and commit, unless a file or its message has personal data."""
    files = {new.entry.path: new.table.content for new in incoming}
    files |= {record_roots.display_path(path): content for path, content in mappings.items()}
    reject_personal_data(record_roots, files, text, author.moment.date())
    for village in {new.location.folder: new.table.village for new in incoming}.values():
        commit_new_village(record_roots, village)
    return _commit_in_roots(record_roots, contents_store, incoming, mappings, text, author)


def _shared_tables(
    incoming: Sequence[_IncomingTable], record: SubmissionRecord, tables: Sequence[SubmittedVersions]
) -> list[tuple[_IncomingTable, SubmittedVersions]]:
    """Pair each incoming table with the table at the same path in the waiting submission ``record``."""
    by_path = {theirs.sheet.path: theirs for theirs in tables}
    shared = [(new, by_path[new.entry.path]) for new in incoming if new.entry.path in by_path]
    if record.submission.state is SubmissionStatus.STALE:
        # A stale submission cannot be approved, so a form neither builds on it nor competes with it.
        shared = [(new, theirs) for new, theirs in shared if new.table.includes is None]
    return shared


def _continued(
    record_roots: RecordRoots,
    ours: SubmittedTableEntry,
    theirs: SubmittedTableEntry,
    roles: Sequence[str],
    reason: str,
) -> tuple[SubmittedTableEntry, str]:
    """Return an entry and its reason with the preparers, posting and reason of the one that it continues."""
    if not ours.register:
        return ours, reason
    columns = [column.name for column in record_roots.open().catalogue.register.schema.columns_of(())]
    cells, earlier = (dict(zip(columns, csv_cells(entry.register), strict=False)) for entry in (ours, theirs))
    with county_language(record_roots.root):
        comma = _(", ")
        semicolon = _("; ")
    cells["编制"] = comma.join((*roles, cells["编制"]))
    # The two dates are taken over together, and the place on its own.
    for names in (POSTING_COLUMNS[:2], POSTING_COLUMNS[2:]):
        if not any(map(cells.get, names)):
            cells |= {name: earlier.get(name, "") for name in names}
    if cells.get("说明"):
        lost = [part for part in earlier.get("说明", "").split(semicolon) if part not in cells["说明"]]
        cells["说明"] = reason = validate_cell(
            semicolon.join((*lost, cells["说明"])), _("The reason, with that of the earlier submission,")
        )
    return replace(ours, register=csv_line([cells[name] for name in columns])), reason


def _incoming_tables(
    record_roots: RecordRoots, tables: Sequence[tuple[SubmittedTable, str]]
) -> list[_IncomingTable]:
    incoming: list[_IncomingTable] = []
    main_repository = record_roots.main_repository
    for table, role in tables:
        path = record_roots.real(table.path)
        location = record_roots.locate(record_roots.display_path(path))
        if (location.folder, location.item.name, location.stem) != (
            table.village.folder,
            table.item,
            table.stem,
        ):
            raise GitRefusedError(
                _("“{path}” is not the place of this village, item and period").format(
                    path=record_roots.display_path(path)
                )
            )
        if any(new.location.path == location.path for new in incoming):
            raise GitRefusedError(
                _("There are two tables of the same period: {path}").format(
                    path=record_roots.display_path(path)
                )
            )
        record_root = record_roots.of(path)
        is_apart = (
            record_root.repository is None or record_root.repository.repo_root != main_repository.repo_root
        )
        title = in_county_language(record_roots.root, _title(table.village, location))
        line = _register_line(record_roots, table, location, role) if table.register else ""
        notes = tuple((kind, _stored_note(record_roots, text)) for kind, text in table.notes)
        entry = SubmittedTableEntry(
            record_roots.display_path(path), title, line, is_apart, notes, table.parties is not None
        )
        on_disk = path.read_bytes() if path.is_file() else None
        if location.item is CONTACTS:
            require_only_contacts(on_disk, table.content)
        if entry.is_nil and on_disk is not None:
            raise GitRefusedError(
                _(
                    "{title} has been published with contents "
                    "and cannot be registered as “nothing this period”"
                ).format(title=title)
            )
        incoming.append(
            _IncomingTable(
                table=table,
                location=location,
                record_root=record_root,
                entry=entry,
                committed=on_disk,
                on_disk=on_disk,
                is_dirty=False,
            )
        )
    return _with_committed(incoming)


def _title(village: Village, location: TableLocation) -> str:
    with lazy_messages():
        if location.item is CONTACTS:
            return join_texts(" ", (village.name, CONTACTS.title))
        period, slug = read_stem(location.stem)
        return join_texts(" ", (village.name, numbered_subject(location.item, slug), period.text))


def _stored_note(record_roots: RecordRoots, note: str) -> str:
    text = in_county_language(record_roots.root, note)
    return validate_line(text, _("A note for the reviewer"), longest=_LONGEST_NOTE)


def _with_committed(incoming: list[_IncomingTable]) -> list[_IncomingTable]:
    by_path = {new.entry.path: new for new in incoming}
    for record_root in {new.record_root.folder: new.record_root for new in incoming}.values():
        if record_root.repository is None:
            continue
        record_root.repository.branch()
        in_root = [new for new in incoming if new.record_root.folder == record_root.folder]
        contents = record_root.repository.read([f"HEAD:{new.name}" for new in in_root])
        dirty_paths = set(record_root.repository.dirty_paths([new.name for new in in_root]))
        for new, content in zip(in_root, contents, strict=True):
            by_path[new.entry.path] = replace(new, committed=content, is_dirty=new.name in dirty_paths)
    return sorted(by_path.values(), key=lambda new: new.entry.path)


def _field_label(column: str) -> str:
    """Return what the form for submitting calls a column of the register."""
    if column == "说明":
        return _("Reason")
    return in_quotes(translate_term(column))


def _register_line(
    record_roots: RecordRoots, table: SubmittedTable, location: TableLocation, role: str
) -> str:
    """Return the register line, leaving empty the cells that approval fills."""
    columns = [column.name for column in record_roots.open().catalogue.register.schema.columns_of(())]
    unknown = [name for name in table.register if name not in columns]
    if unknown:
        raise GitRefusedError(_("The disclosure register has no column “{name}”").format(name=unknown[0]))
    cells: dict[str, str] = {"项目": location.item.title, "期间": location.stem, "编制": role}
    cells |= {
        name: validate_cell(text, _field_label(name)) for name, text in table.register.items() if text.strip()
    }
    cells |= dict.fromkeys(_FILLED_AT_APPROVAL, "")
    if record_roots.open().settings.language == ENGLISH:
        cells["项目"] = location.item.name
    return csv_line([cells.get(name, "") for name in columns])


def _party_files(record_roots: RecordRoots, incoming: Sequence[_IncomingTable]) -> dict[Path, bytes]:
    files = {}
    for new in incoming:
        if new.table.parties is not None:
            location = record_roots.parties_beside(new.location)
            if location is None:
                raise GitRefusedError(
                    _("“{path}” cannot be submitted with a table").format(
                        path=_("Payee, handler and approver")
                    )
                )
            files[location.path] = new.table.parties
    return files


def _refuse_erased(
    incoming: Sequence[_IncomingTable], record_roots: RecordRoots, parties: Mapping[Path, bytes]
) -> None:
    """Raise GitRefusedError for a table, or its parties, with a line that a purge took out."""

    def is_erased(path: Path, content: bytes) -> bool:
        root = record_roots.of(path)
        return any(
            record.names(root.name(path)) and not set(record.lines).isdisjoint(line_digests(content))
            for record in map(read_purge_record, list_records(root.folder))
        )

    for new in incoming:
        if is_erased(new.location.path, new.table.content):
            text = _(
                "{title} has a line with personal data that the county has erased, and was not taken. "
                "Write that line as it is published now, and submit it again."
            )
            raise GitRefusedError(text.format(title=new.entry.title))
    if any(is_erased(path, content) for path, content in parties.items()):
        raise GitRefusedError(
            _(
                "A payee, handler or approver holds personal data that the county has purged, "
                "so this was refused. Empty that cell and submit again."
            )
        )


def refuse_outside(record_roots: RecordRoots, new: Sequence[TableLocation]) -> None:
    """Raise GitRefusedError for a new record of a period before its village began or after it ended."""
    locations = [location for location in new if location.item is not CONTACTS]
    if not locations:
        return
    county = record_roots.counties()
    villages = {village.folder: village for village in county.villages}
    for location in locations:
        village = villages.get(location.folder)
        if village and (text := outside_text(village, read_stem(location.stem)[0], county)):
            raise GitRefusedError(text)


def _refuse_duplicate(
    incoming: Sequence[_IncomingTable],
    parties: Mapping[Path, bytes],
    waiting: Sequence[tuple[Sequence[SubmittedVersions], Sequence[SubmittedVersions]]],
) -> None:
    ours = {new.entry.path: (new.table.content, new.entry.register) for new in incoming}
    for tables, their_parties in waiting:
        their_files = {file.location.path: file.ours for file in their_parties}
        has_parties = parties.items() <= their_files.items()
        theirs = {table.sheet.path: (table.ours, table.sheet.register) for table in tables}
        if has_parties and all(theirs.get(path) == submitted for path, submitted in ours.items()):
            raise GitRefusedError(
                _("The same content is already submitted and awaiting review; no need to submit it again")
            )
    if parties:
        return
    if all(new.committed == new.table.content and not new.entry.register for new in incoming):
        raise GitRefusedError(_("Exactly the same as what is already published; there is nothing to submit"))


def _conflicts(incoming: Sequence[_IncomingTable]) -> Iterator[Conflict]:
    for new in incoming:
        ours, seen = new.table.content, new.table.seen
        current = new.on_disk if new.is_dirty else new.committed
        # An unchanged file may have other line ends on disk than in git.
        digests = {_sha(new.committed)} | (set() if new.is_dirty else {_sha(new.on_disk)})
        if new.is_dirty and current != ours:
            yield _conflict(new, current, _("Changes on this computer not yet committed"))
        elif seen not in digests and new.committed != ours:
            yield _conflict(new, new.committed, last_role(new.record_root, new.name))


def _conflict(new: _IncomingTable, theirs: bytes | None, who: str) -> Conflict:
    ours = new.table.content
    return Conflict(new.entry.path, new.entry.title, who, theirs, ours, differing(new.location, theirs, ours))


def last_role(record_root: RecordRoot, name: str) -> str:
    """Return the role that last changed a file; "" outside the web app, where authors are real names."""
    if record_root.repository is None:
        return ""
    for logged in list_notes(
        record_root.repository.repo_root, "-n", "1", "HEAD", "--", f":(top,literal){name}"
    ):
        return logged.author if logged.email.endswith("@desk.invalid") else ""
    return ""


def _sha(content: bytes | None) -> str:
    return "" if content is None else hashlib.sha256(content).hexdigest()


def _mapping_files(record_roots: RecordRoots, files: Mapping[Path, bytes]) -> dict[Path, bytes]:
    mappings = {}
    for unresolved, content in files.items():
        path = record_roots.real(unresolved)
        if not record_roots.is_mapping(path):
            raise GitRefusedError(_("“{path}” cannot be submitted with a table").format(path=path.name))
        mappings[path] = content
    return mappings


def _commit_in_roots(
    record_roots: RecordRoots,
    contents_store: SubmissionContents,
    incoming: Sequence[_IncomingTable],
    mappings: Mapping[Path, bytes],
    text: str,
    author: CommitAuthor,
) -> tuple[str, str]:
    """Commit in every affected record root; return the branch name, and the main repository's commit."""
    main_repository = record_roots.main_repository
    files: dict[Path, dict[str, bytes]] = {}
    for new in incoming:
        if not new.entry.is_nil:
            files.setdefault(new.record_root.folder, {})[new.name] = new.table.content
    for path, content in mappings.items():
        record_root = record_roots.of(path)
        files.setdefault(record_root.folder, {})[record_root.name(path)] = content
    commit = _commit(main_repository, files.get(main_repository.repo_root, {}), text, author)
    first = incoming[0].table
    number = submission_name(f"{BRANCH}{first.village.slug}-{first.item}-{author.moment:%Y-%m-%d}", commit)
    for record_root in record_roots.all():
        if record_root.folder == main_repository.repo_root or record_root.folder not in files:
            continue
        if record_root.repository is None:
            for new in incoming:
                if new.record_root.folder == record_root.folder:
                    contents_store.keep(number, new.name, new.on_disk, new.table.content)
            for path, content in mappings.items():
                if record_roots.of(path).folder == record_root.folder:
                    on_disk = path.read_bytes() if path.is_file() else None
                    contents_store.keep(number, record_root.name(path), on_disk, content)
            continue
        root_commit = _commit(record_root.repository, files[record_root.folder], text, author)
        _create_branch(record_root.repository, number, root_commit)
    return number, commit


def _commit(repository: Repository, files: Mapping[str, bytes], text: str, author: CommitAuthor) -> str:
    tip = repository.tip("HEAD")
    return repository.commit(tip, files, text, author, parents=(tip,))


def _create_branch(repository: Repository, number: str, commit: str) -> None:
    ref = f"{WAITING}{number}"
    if not repository.move([(ref, commit, "")], number) and repository.find(ref) != commit:
        raise busy_error(
            _("Not submitted: another program is writing to this repository; press again in a moment")
        )


def commit_new_village(record_roots: RecordRoots, village: Village) -> None:
    """Commit the first files of ``village`` that the history lacks; raises GitRefusedError.

    A register that has lines is left alone: nobody has reviewed them.
    """
    repository = record_roots.main_repository
    folder = record_roots.open().settings.content.resolve() / village.folder
    register = folder / "publications.csv"
    paths = [folder.parent / "township.yaml", folder / "village.yaml"]
    if register.is_file() and len(register.read_bytes().strip().splitlines()) == 1:
        paths.append(register)
    paths = [path for path in paths if path.is_file() and path.is_relative_to(repository.repo_root)]
    blobs = repository.blobs([f"HEAD:{path.relative_to(repository.repo_root).as_posix()}" for path in paths])
    if new := [path for path, blob in zip(paths, blobs, strict=True) if not blob]:
        with county_language(record_roots.root):
            subject = _("Create {villages}").format(villages=village.name)
        try:
            commit_new_files(repository.repo_root, new, subject)
        except SetupError as error:
            text = _(
                "{village} has never been committed, and could not be committed now. "
                "Ask the administrator to look: {problem}"
            )
            raise GitRefusedError(detail=text.format(village=village.name, problem=error.problem)) from None
