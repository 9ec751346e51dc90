"""Gathers the versions of the rows that a person asks for, as plain values without personal data.

This is the result of ``cunwu log``. A "life" is the history of one row (see ``corrections.row_lives``).
``Words`` are a typed name split into words, and ``offices`` are the village's public phone numbers.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date
from itertools import combinations
from typing import TypedDict

from generator.check.check_village import CheckedVillage
from generator.compare.changes.rows.file_diff import compare_versions
from generator.compare.changes.rows.redaction import HIDDEN, redact_text
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.correction_phrases import author_text
from generator.compare.corrections.moved_tables import with_moved_tables
from generator.compare.corrections.published_corrections import read_corrections, read_histories
from generator.compare.corrections.row_lives import RowLife, cells_by_column, follow_records, row_identity
from generator.compare.diff.book_titles import title_with_book
from generator.compare.diff.diff_phrases import refusal_text
from generator.compare.row_history.asked_rows import (
    UnknownRowError,
    Words,
    asked_village,
    longest_named,
    row_names,
    table_names,
    words_of,
)
from generator.compare.row_history.committed_changes import committed_changes
from generator.compare.row_history.record_log import ChangeDict, record_changes
from generator.compare.versions.document_histories import with_document_stems
from generator.compare.versions.kept_histories import KeptHistories
from generator.compare.versions.timeline import Timeline, VillageHistory
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_statements, translate_message
from generator.core.system.cache_database import CacheDatabase
from generator.core.values.resource import Package, without_lists
from generator.core.values.row_references import ReferredRow
from generator.core.values.spoken_references import is_sayable, reference_in
from generator.core.values.village import Village
from generator.privacy.detectors.detect_personal_data import office_lines
from generator.privacy.detectors.masking import without_any_name
from generator.privacy.detectors.named_facts import TITLE, names_and_facts
from generator.privacy.detectors.personal_details import detail_hits
from generator.read.folders.find_files import County
from generator.read.folders.stored_files import canonical_path, record_key
from generator.read.package_reader import PackageReader
from generator.read.record_path import RecordPath, parse_record_path
from generator.read.stems.standing_files import logged_path


class VersionDict(TypedDict):
    """One version of a row; docs/reference/corrections.md explains the keys."""

    kind: str
    cells: dict[str, list[str]]
    day: str
    published: str
    role: str
    reviewed: str
    author: str
    reason: str
    commit: str


class RowDict(TypedDict):
    """One row with its versions, oldest first."""

    file: str
    title: str
    part: str
    row: str
    label: str
    is_deleted: bool
    versions: list[VersionDict]


class RowLog(list[RowDict]):
    """Rows with their versions; ``notes`` explain which parts of the history are missing.

    ``changes`` have the amounts and the changes of meaning, which belong to a record and not to one row.
    """

    changes: tuple[ChangeDict, ...] = ()
    notes: tuple[str, ...] = ()


def asked_row_log(
    text: str, config: CountyConfig, county: County, cache: tuple[CacheDatabase, str] | None
) -> RowLog:
    """Return the row that ``text`` names, or the changed rows of its tables; raises UnknownRowError.

    ``cache`` is a copy of the build's histories and their key.
    """
    village, words = asked_village(text, county, config.display_path(config.settings.content))
    if cache is None:
        history = read_histories(config, [village.folder])[village.folder]
    else:
        history = KeptHistories(*cache).of(
            village.folder, [place.folder for place in county.villages], config
        )
    package = PackageReader(config, reads_tables=False).read_package(village)
    # A history is a pair: each file's last commit, and the timeline of all versions.
    timeline = with_moved_tables(with_document_stems(history[1], config.root), package, config)[0]
    records = _all_records(package, timeline, config)
    asked, row = _asked_records(words, records, package)
    referred = None
    if len(asked) == 1 and (reference := _asked_reference(text, row, asked[0], village)):
        referred = _row_referred_to(reference, asked[0], village, history[1], config)
    if referred is not None:
        asked = [record for record in records if (record.name, record.stem) == referred.page] or asked
        row = words_of(referred.number)
    # The item's other records explain changed opening balances, and may have had the same rows.
    items = {record_path.name for record_path in asked}
    paths = {record_path.path for record_path in asked}
    read = [record for record in records if record.name in items]
    edited = {record.path for record in read if len(timeline.of(record.path)) > 1}
    wanted = edited | (paths if row else _in_shared_periods(read))
    committed = committed_changes(read, CheckedVillage(package, (), date.max, None), timeline, config, wanted)
    changes: dict[str, list[Correction]] = {}
    for correction in committed:
        changes.setdefault(correction.path, []).append(correction)
    lives = [life for life in follow_records(committed) if _record_of(life).path in paths]
    lives.sort(key=lambda life: canonical_path(_record_of(life).path))
    if referred is not None:
        # A deleted row's last number may be another row's number now.
        lives = [life for life in lives if life.is_deleted == bool(referred.deleted)]
    notes = [*_notes(asked, changes, history)]
    lives = _named(lives, row, package) if row else [life for life in lives if _is_changed(life, changes)]
    if row and not lives:
        raise _unknown_row(row, asked, village, notes)
    offices = office_lines([contact.phone for contact in village.contacts])
    cut = _shallow_roots(timeline)
    log = RowLog(row_dict(life, village, offices, cut) for life in lives)
    log.notes = tuple(notes)
    if row:
        paths = {_record_of(life).path for life in lives}
    of_records = record_changes([change for change in committed if change.path in paths], village)
    log.changes = tuple(change for change in of_records if change["meanings"] or not row)
    return log


def _record_of(life: RowLife) -> RecordPath:
    assert life.subject is not None
    return life.subject


def _in_shared_periods(records: Sequence[RecordPath]) -> set[str]:
    """Return the ledger files that may have been added to a period which already had one."""
    ledgers = [record for record in records if record.item is not None and record.item.is_ledger]
    pairs = (pair for pair in combinations(ledgers, 2) if pair[0].period.overlaps(pair[1].period))
    return {record_path.path for pair in pairs for record_path in pair}


def _all_records(package: Package, timeline: Timeline, config: CountyConfig) -> list[RecordPath]:
    """Return the records that a village has now or ever committed, sorted by path."""
    files = (*timeline.by_path, *(resource.path for resource in without_lists(package.resources)))
    kept = {record_key(logged_path(config.root, path)): path for path in files}.values()
    # A deleted book may have had the name in the log that another file has now.
    followed = {id(timeline.of(path)) for path in kept}
    deleted = (
        path
        for path, file_versions in timeline.by_path.items()
        if not file_versions[-1].blob and id(file_versions) not in followed
    )
    paths = sorted((*kept, *deleted), key=canonical_path)
    records = [subject for path in paths if (subject := parse_record_path(path, config)).item is not None]
    contents = {resource.path: resource.committed for resource in package.resources}
    return [record.holding(contents.get(record.path)) for record in records]


def _asked_records(
    words: Words, records: list[RecordPath], package: Package
) -> tuple[list[RecordPath], Words]:
    """Return the records named at the start of ``words`` (all, if none is), and the remaining words."""
    asked, row = longest_named(words, ((name, record) for record in records for name in table_names(record)))
    if words and not asked:
        asked, row = longest_named(words, _document_names(package, records))
    return asked or records, row


def _unknown_row(
    row: Words, asked: Sequence[RecordPath], village: Village, notes: Sequence[str]
) -> UnknownRowError:
    """Return the error that explains why the ``asked`` records have no row of that name."""
    if all(record_path.item is not None and record_path.item.is_private for record_path in asked):
        return UnknownRowError(
            _("Lists of people have no row history; omit the row to see how the count and totals changed")
        )
    where = village.name + " " + asked[0].title if len(asked) == 1 else village.name
    missing = _("The history of {where} has no “{row}”").format(where=where, row=redact_text("".join(row)))
    return UnknownRowError(join_statements((missing, *notes)))


def _shallow_roots(timeline: Timeline) -> set[str]:
    """Return the ids of the oldest commits of a shallow clone, which only seem to have added every row."""
    if not timeline.is_shallow:
        return set()
    first = (versions[0].commit for versions in timeline.by_path.values())
    return {commit.id for commit in first if not commit.parents}


def _document_names(package: Package, records: Iterable[RecordPath]) -> Iterator[tuple[str, RecordPath]]:
    """Yield (title, record) for each document, without the village's name at the start of the title."""
    contents = {resource.path: resource.committed for resource in package.resources}
    for subject in (record for record in records if record.item is not None and record.item.is_document):
        for table in compare_versions(None, contents.get(subject.path), subject).tables[:1]:
            for name, text, *_more in (row.cells for row in table.difference.added):
                if name == subject.schema.name_of("lead"):
                    yield text.removeprefix(package.village.name), subject


def _notes(
    asked: Iterable[RecordPath], changes: dict[str, list[Correction]], history: VillageHistory
) -> Iterator[str]:
    commits, timeline = history
    if timeline.is_shallow:
        yield _("This clone is shallow, so earlier versions are missing; run git fetch --unshallow first")
    for subject in asked:
        if subject.path in commits.changed or not timeline.of(subject.path):
            yield _("{title} has uncommitted content, which is not shown").format(title=subject.title)
        for change in changes.get(subject.path, ()):
            if (refusal := change.changes.refusal) is not None:
                yield _(
                    "The version of {title} in commit {commit} cannot be compared by row "
                    "and was skipped: {reason}"
                ).format(
                    title=subject.title,
                    commit=change.commit,
                    reason=refusal_text(refusal, change.changes.unread),
                )


def _is_changed(life: RowLife, changes: dict[str, list[Correction]]) -> bool:
    """Return whether a row was added, edited or removed after its table was first committed.

    Renumbering does not count.
    """
    first = next(change for change in changes[life.versions[0].made.path] if change.changes.tables)

    def is_first(correction: Correction) -> bool:
        return correction.is_rearranged or (
            correction.origin.commits == first.origin.commits and not correction.file_digest
        )

    return any(version.kind != "renumbered" and not is_first(version.made) for version in life.versions)


def _named(lives: Sequence[RowLife], row: Words, package: Package) -> list[RowLife]:
    """Return the rows whose latest name is ``row``, or else the rows that once had that name.

    If there are none and ``row`` has no number, rows whose name contains it match. Deleted rows come last.
    """
    positions = _positions(lives, package)
    named_lives = [life for life in lives if row in row_names(life, life.last, positions.get(life, ""))]
    if not named_lives:
        for life in lives:
            if life in positions:
                continue
            for version in life.versions:
                former_cells = {cell.column: cell.before or cell.after for cell in version.cells}
                if row in row_names(life, former_cells):
                    named_lives.append(life)
    if not named_lives and not any(word.isdigit() for word in row):
        # Fall back to a substring search, because people often remember one word of a description. Numbers
        # must match exactly.
        typed = "".join(row)
        named_lives = [
            life for life in lives if any(typed in "".join(name) for name in row_names(life, life.last))
        ]
    return sorted(dict.fromkeys(named_lives), key=lambda life: life.is_deleted)


def _positions(lives: Iterable[RowLife], package: Package) -> dict[RowLife, str]:
    """Return each row's position from the top, for tables whose pages number rows instead of using keys."""
    standing: dict[str, list[RowLife]] = {}
    for life in lives:
        subject = _record_of(life)
        if not life.is_deleted and subject.schema is life.schema:
            standing.setdefault(subject.path, []).append(life)
    positions: dict[RowLife, str] = {}
    for resource in package.resources:
        file_lives = standing.get(resource.path, [])
        if not all(len(life.key) == 1 and is_sayable(life.key[0]) for life in file_lives):
            for table in compare_versions(None, resource.committed, _record_of(file_lives[0])).tables:
                places = {
                    row_identity("", table.schema, cells_by_column(table, row)): str(place)
                    for place, row in enumerate(table.difference.added, 1)
                }
                positions |= {
                    life: places.get(row_identity("", life.schema, life.last), "") for life in file_lives
                }
    return positions


def row_dict(life: RowLife, village: Village, offices: frozenset[str], cut: set[str]) -> RowDict:
    """Return a row's versions without personal data; ``cut`` are the oldest commits of a shallow clone."""
    subject = _record_of(life)
    redact = _redactor(life, offices)
    versions: list[VersionDict] = []
    for version, following in zip(life.versions, (*life.versions[1:], None), strict=True):
        correction = version.made
        commit = next(reversed(correction.origin.authored), "")
        is_cut = not cut.isdisjoint(correction.origin.commits)
        # If one publication included several versions of the row, readers saw only the last.
        is_public = correction.after is not None and (
            following is None or following.made.after != correction.after
        )
        reason = version.reason.text
        if subject.item and subject.item.is_private:
            reason = without_any_name(reason)
        cells = {
            cell.column: [redact(cell.before, cell.column), redact(cell.after, cell.column)]
            for cell in version.cells
        }
        fields: VersionDict = {
            "kind": "earliest",
            "cells": cells,
            "day": correction.day.isoformat(),
            "published": "",
            "role": "",
            "reviewed": "",
            "author": "",
            "reason": "",
            "commit": commit,
        }
        # A shallow clone's oldest commit did not write the row, so its details would be misleading.
        if not is_cut:
            fields["kind"] = version.kind
            fields["role"] = redact(correction.role, "")
            fields["reviewed"] = redact(correction.reviewed, "")
            fields["reason"] = redact(reason, "")
            if correction.after and is_public:
                fields["published"] = correction.after.day.isoformat()
                fields["author"] = author_text(correction)
        versions.append(fields)
    lead = life.schema.name_of("lead") or ""
    return {
        "file": subject.path,
        "title": village.name + " " + title_with_book(subject),
        "part": life.part,
        "row": " ".join(map(redact, life.key, life.schema.primary_key)),
        "label": "" if lead in life.schema.primary_key else redact(life.last.get(lead, ""), lead),
        "is_deleted": life.is_deleted,
        "versions": versions,
    }


def _redactor(life: RowLife, offices: frozenset[str]) -> Callable[[str, str], str]:
    """Return a function that hides text which reveals personal data, alone or beside another row version."""
    texts = {("", version.reason.text) for version in life.versions}
    for version in life.versions:
        for cell in version.cells:
            texts |= {(cell.column, cell.before), (cell.column, cell.after)}
    tables = (table for version in life.versions for table in version.made.changes.tables)
    texts |= {(TITLE, title) for table in tables for title in table.titles}
    hidden = names_and_facts(texts)
    cells = list(texts)
    hidden |= {cells[index][1] for index, _hit in detail_hits(cells)}
    return lambda text, column: (
        translate_message(HIDDEN) if text in hidden else redact_text(text, column, offices)
    )


def _asked_reference(text: str, row: Words, subject: RecordPath, village: Village) -> Words:
    """Return the row's reference in a link or an inquiry number; nothing if ``text`` is neither of these.

    A row's "reference" is the number under which it was first published; see
    ``corrections.reference_register``.
    """
    # A link to a row ends in its anchor, such as "#n005b".
    if "#n" in text:
        return words_of(text.rpartition("#n")[2])
    page = reference_in(village.slug, subject.name, subject.stem)
    return row if text.lower().startswith(f"{page}-".lower()) else ()


def _row_referred_to(
    reference: Words, subject: RecordPath, village: Village, timeline: Timeline, config: CountyConfig
) -> ReferredRow | None:
    """Return the row that has a reference; None if the table's references are simply its rows' numbers."""
    package = PackageReader(config).read_package(village)
    history = read_corrections(CheckedVillage(package, (), date.max, None), timeline, config)
    page = history.references.get((subject.name, subject.stem))
    if page is None:
        return None
    return next((row for given, row in page.given.items() if words_of(given) == reference), None)
