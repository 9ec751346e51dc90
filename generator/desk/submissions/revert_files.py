"""Works out the files of a revert: the tables as they were, and the later balances that follow.

A table "follows" when its balances or totals are derived from a changed table and are recomputed with it. The
register is a village's publications.csv.

``publication_lines`` explains the register's Chinese column names.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from pathlib import Path

from generator.core.config.county_language import county_language
from generator.core.git.repository import GitRefusedError
from generator.core.language import _
from generator.core.values.fixed_reasons import following_note
from generator.core.values.period import read_stem
from generator.core.values.resource import Package, RegisterKind
from generator.desk.submissions.contacts import CONTACTS
from generator.desk.submissions.publication_lines import without_lines
from generator.desk.submissions.record_roots import RecordRoot, RecordRoots
from generator.desk.submissions.submission import Submission
from generator.desk.submissions.submission_contents import SubmissionContents, merge_commit_of
from generator.desk.submissions.submission_message import csv_line
from generator.desk.submissions.submission_status import LapsedError, SubmissionRecord
from generator.editing.register_file import edited_register
from generator.importer.staging.preview_checks import StagedTable
from generator.importer.staging.register_entry import with_line
from generator.importer.write.later_tables import CarriedTable, Consequences, consequences_of
from generator.read.folders.stored_files import SALT_SUFFIX
from generator.read.package_reader import PackageReader
from generator.read.registers.publications_file import kept_register


def _changed_since() -> LapsedError:
    return LapsedError(
        _(
            "This was changed after its approval, so it cannot be withdrawn as a whole. "
            "If something is wrong, submit a correction."
        )
    )


def restored_files(contents: SubmissionContents, stored: SubmissionRecord) -> dict[Path, bytes | None]:
    """Return the files as they were before an approval; raises LapsedError if one has changed since."""
    files = dict(_restored_lists(contents, stored))
    for root in contents.record_roots.all():
        files.update(_restored_in(contents.record_roots, root, stored))
    return files


def _restored_in(
    roots: RecordRoots, root: RecordRoot, stored: SubmissionRecord
) -> Iterator[tuple[Path, bytes | None]]:
    if (repository := root.repository) is None:
        return
    merge = stored.commit if repository is roots.main_repository else merge_commit_of(root, stored.number)
    if merge is None:
        return
    for name in repository.changes(f"{merge}^1", merge):
        if roots.is_mapping(root.folder / name):
            continue
        before, after, now = repository.read([f"{commit}:{name}" for commit in (f"{merge}^1", merge, "HEAD")])
        if name.endswith("/publications.csv") and now is not None and after is not None:
            versions = (now, before or after.splitlines(keepends=True)[0], after)
            catalogue = roots.open().catalogue
            rest = without_lines(*(kept_register(version, catalogue) for version in versions))
            if rest is None:
                raise _changed_since()
            before = edited_register(now, rest, catalogue)
        elif now != after:
            raise _changed_since()
        yield root.folder / name, before


def _restored_lists(
    contents: SubmissionContents, stored: SubmissionRecord
) -> Iterator[tuple[Path, bytes | None]]:
    """Yield the files in roots without git; a new list goes together with its salt."""
    if not any(entry.is_apart or entry.has_parties for entry in stored.message.sheets):
        return
    tables = contents.read([(stored.number, stored.commit, stored.message)]).get(stored.number)
    if tables is None:
        raise GitRefusedError(
            detail=_(
                "The lists of names of this publication are not on this computer; "
                "withdraw it on the computer where it was reviewed"
            )
        )
    # If the approval was made on another machine, its parties were never written here and need no restoring.
    submitted_parties = contents.parties(stored.number, stored.commit, tables)
    parties = [file for file in submitted_parties if file.now != file.before]
    for table in (*tables, *parties):
        if table.record_root.repository is not None or table.sheet.is_nil:
            continue
        if table.now != table.ours:
            raise _changed_since()
        yield table.location.path, table.before
        if table.before is None:
            yield table.location.path.with_name(f"{table.location.stem}{SALT_SUFFIX}"), None


def following_files(
    record_roots: RecordRoots, request: Submission, restored: Mapping[Path, bytes | None]
) -> tuple[dict[Path, bytes], list[str]]:
    """Return the recomputed tables with their registers, and a sentence on each other table affected.

    Raises GitRefusedError if a later period would become invalid.
    """
    config = record_roots.open()
    day = record_roots.day_of(request.moment)
    locations = [
        location
        for location in map(record_roots.locate, request.paths)
        if location.path in restored and location.item is not CONTACTS
    ]
    files: dict[Path, bytes] = {}
    notices: list[str] = []
    for village in record_roots.counties().villages:
        in_village = [location for location in locations if location.folder == village.folder]
        if not in_village:
            continue
        changes = [
            StagedTable(
                location.item,
                *read_stem(location.stem),
                record_roots.display_path(location.path),
                restored[location.path] or b"",
            )
            for location in in_village
        ]
        package = PackageReader(config).read_package(village)
        consequences = consequences_of(package, changes, config, day)
        notices += _notices(consequences)
        register = record_roots.register_of(in_village[0])
        with county_language(config.root):
            note = following_note(changes[0].period, changes[0].item.title)
        for table in consequences.carried:
            files[record_roots.locate(table.resource.path).path] = table.content
            cells = _register_cells(table, package, request, note, day)
            if cells:
                now = files.get(register) or restored.get(register) or register.read_bytes()
                files[register] = _with_cells(record_roots, register, now, cells)
    return files, notices


def _notices(consequences: Consequences) -> Iterator[str]:
    for broken in consequences.broken:
        placeholders = {"title": broken.resource.title, "problem": broken.finding.message}
        if broken.is_same_item:
            text = _(
                "After withdrawing, “{title}” would be wrong: {problem}. "
                "Withdraw that period first, or submit a correction."
            )
            raise GitRefusedError(text.format(**placeholders))
        yield _("“{title}” will no longer agree, and its page will say so: {problem}").format(**placeholders)
    for change in consequences.later:
        yield change.notice


def _register_cells(
    table: CarriedTable, package: Package, request: Submission, note: str, day: date
) -> dict[str, str]:
    """Return the register line of a recomputed table; {} for one that was never registered."""
    item, file_stem = table.resource.item, table.resource.stem
    attempts = [
        line.attempt for line in package.publications if (line.item, line.stem) == (item.name, file_stem)
    ]
    if not attempts:
        return {}
    return {
        "项目": item.title,
        "期间": file_stem,
        "次": str(max(attempts) + 1),
        "类型": RegisterKind.CORRECTED,
        "编制": request.role,
        "审核": request.reviewer,
        "审核日": day.isoformat(),
        "说明": note,
    }


def _with_cells(record_roots: RecordRoots, path: Path, register: bytes, cells: Mapping[str, str]) -> bytes:
    catalogue = record_roots.open().catalogue
    schema = catalogue.register.schema
    line = csv_line([cells.get(column.name, "") for column in schema.columns_of(())])
    content = with_line(kept_register(register, catalogue), line, schema)
    if content is None:
        text = _(
            "The heading of {path} is not as required, so this row cannot be added; "
            "ask the administrator to correct it first"
        )
        raise GitRefusedError(text.format(path=record_roots.display_path(path)))
    return edited_register(register, content, catalogue)
