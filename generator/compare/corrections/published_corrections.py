"""Reads a village's history and corrections from git and the publication log.

A "record" here is one data file, named like "finance/2026-03.csv". The "register" is the village's
publications.csv, which says when each file was posted.

``present`` has the records that exist now, and ``public`` the published versions of each record. The version
with the log entry number 0 is the ``upcoming`` one, which the next publication would have.
"""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from datetime import date, timedelta
from functools import cache, partial
from itertools import pairwise
from typing import NamedTuple

from generator.check.check_village import CheckedVillage
from generator.compare.corrections.erasures import (
    erased_versions,
    erasure_corrections,
    read_erasures,
    with_erasure,
)
from generator.compare.corrections.followed_sums import with_followed_sums
from generator.compare.corrections.former_titles import with_former_titles
from generator.compare.corrections.masked_corrections import without_masked
from generator.compare.corrections.moved_corrections import with_present_paths
from generator.compare.corrections.moved_tables import with_moved_tables
from generator.compare.corrections.past_before_log import last_edit, last_posting
from generator.compare.corrections.published_states import PublishedStates
from generator.compare.corrections.record_corrections import (
    CorrectionHistory,
    PublishedFile,
    corrections_of,
)
from generator.compare.corrections.reference_register import ReferenceRegister
from generator.compare.corrections.register_versions import RegisterVersions
from generator.compare.corrections.shown_amounts import ShownAmounts
from generator.compare.corrections.withdrawals import Withdrawals
from generator.compare.versions.document_histories import with_document_stems
from generator.compare.versions.first_line import NO_HARMLESS_LINE, HarmlessLine, expected_first_line
from generator.compare.versions.log_cache import has_log, with_vanished_folders
from generator.compare.versions.logged_lines import (
    first_day_of_log,
    is_held_back,
    logged_lines,
)
from generator.compare.versions.public_versions import (
    REGISTER_FILE,
    PublicVersion,
    is_record,
    is_same_record,
    log_by_folder,
    public_versions,
    record_name,
    record_of,
    with_renamed,
)
from generator.compare.versions.published_bytes import PublishedBytes
from generator.compare.versions.timeline import NO_TIMELINE, FileVersion, Timeline, VillageHistory
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_file
from generator.core.git.cat_file import BlobReader
from generator.core.git.queries import (
    NO_VERSIONS,
    LastCommits,
    list_uncommitted,
    read_head_state,
)
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.core.values.resource import RegisterKind, Resource
from generator.core.values.shown_records import ShownVillage
from generator.read.folders.stored_files import (
    COMMITMENT_SUFFIX,
    book_path,
    canonical_path,
    format_of,
    name_rank,
    record_key,
    short_book_path,
)
from generator.read.record_path import parse_record_path, shown_subject
from generator.read.stems.standing_files import spellings_of

# The published versions of each record, by record name such as "finance/2026-03.csv".
_VersionsByRecord = dict[str, tuple[PublicVersion, ...]]


def read_histories(config: CountyConfig, folders: Sequence[str]) -> dict[str, VillageHistory]:
    """Return the history of each of the villages' ``folders``, from git and the log; raises SetupError."""
    # Imported here because a build gets histories from its cache and need not load these modules.
    from generator.compare.versions.history_index import HistoryIndex
    from generator.core.git.git_log import stream_commits

    content = config.settings.content
    timelines = with_log(dict.fromkeys(folders, NO_TIMELINE), config)
    state = read_head_state(content)
    if state is None:
        return {folder: (NO_VERSIONS, timeline) for folder, timeline in timelines.items()}
    display_path = config.display_path(content)
    length = state.short_length
    index = HistoryIndex(
        stream_commits(content, state.head, last_day=config.settings.last_day),
        folders,
        prefix=state.prefix,
        display_path=display_path,
        length=length,
    )
    changed = list_uncommitted(content, display_path, state.prefix, ["."])
    histories = {}
    for folder, last in LastCommits(state.head, {}, changed).split_by_folder(folders, display_path).items():
        commits, chains = index.of(folder)
        timeline = Timeline(state.head, state.is_shallow, chains, timelines[folder].logged)
        histories[folder] = last._replace(by_path=commits), timeline
    return histories


def with_log(parts: Mapping[str, Timeline], config: CountyConfig) -> dict[str, Timeline]:
    """Return the villages' timelines, by folder, each with its part of the publication log.

    Broken log entries are skipped. A deleted village's part goes to its township's office.
    """
    try:
        content = (config.root / LOG).read_bytes()
    except OSError:
        return dict(parts)
    base = config.display_path(config.settings.content)
    village_paths = {f"{base}/{folder}": folder for folder in parts}
    texts = log_by_folder(read_log(content)[0], config.settings.last_day)
    by_folder = with_vanished_folders(texts, village_paths, config)
    return {
        folder: parts[folder]._replace(logged=by_folder.get(village_path, ""))
        for village_path, folder in village_paths.items()
    }


class _CurrentFile(NamedTuple):
    """An existing record with its ``path`` in the public content folder and its SHA-256 (``digest``)."""

    resource: Resource
    path: str
    digest: str
    content: bytes | None


def read_corrections(
    checked_village: CheckedVillage, timeline: Timeline, config: CountyConfig
) -> CorrectionHistory:
    """Return the changes made to a village's files after their publication.

    Old versions are read from git only for files that have changed.
    """
    timeline = with_document_stems(timeline, config.root)
    timeline, logged = with_moved_tables(timeline, checked_village.package, config)
    if not timeline.head and not logged and not is_held_back(timeline.logged):
        return CorrectionHistory()
    present = {
        record_of(current.path): current for current in _current_files(checked_village, config, logged)
    }
    digests = {record: current.digest for record, current in present.items()}
    public = with_renamed(logged, digests, _former_names(logged, present, timeline))
    published = [
        *_existing_files(checked_village, timeline, config, public, present),
        *_deleted_files(checked_village, timeline, config, public, present),
    ]
    erasures = read_erasures(config.root)
    erased = erased_versions(erasures)
    package = checked_village.package
    path = f"{config.display_path(config.settings.content)}/{package.village.folder}/{REGISTER_FILE}"
    with BlobReader(config.settings.content) as reader:
        purges = [erasure.line for erasure in erasures]
        amounts = ShownAmounts(package, timeline, config, reader.read, erased)
        contents = PublishedBytes(config.root, package, timeline, reader.read, erased)
        file_of = partial(
            _file_of,
            checked_village=checked_village,
            timeline=timeline,
            config=config,
            public=public,
            present=present,
            changed=_by_record(published),
        )
        resources = {record: current.resource for record, current in present.items()}
        states = PublishedStates(checked_village, config, contents, public, file_of, resources)
        files = (states.with_sources(file._replace(amounts=amounts)) for file in published)
        withdrawals = Withdrawals(package, config, timeline.logged, public, contents.read, states.schemas)
        row_register = ReferenceRegister(timeline.logged)
        corrections = corrections_of(files, reader.read, erased, purges, states, row_register)
        of_files = [
            withdrawals.completed(correction) for correction in corrections if not correction.only_carries
        ]
        masked = with_former_titles(without_masked([*of_files, *withdrawals.withheld()]), timeline)
        entries = tuple(correction for correction in masked[: len(of_files)] if not correction.is_reread)
        withheld = masked[len(of_files) :]
        entries = tuple(with_erasure(entry, erasures) for entry in with_followed_sums(entries, amounts))
        register = RegisterVersions(
            content=package.register,
            path=path,
            timeline=timeline,
            as_of=checked_village.as_of,
            read=reader.read,
            erased=erased,
            schema=config.catalogue.register.schema,
        )
        arrivals = dict(register.arrivals(package.publications))
        purged = dict(register.changed_beside_purge())
        taken_back = Counter(register.taken_back(config.catalogue.versions))
    if erasures:
        for record, versions in public.items():
            path = present[record].resource.path if record in present else versions[-1].path
            subject = shown_subject(versions[-1].path, config)
            if subject.item is not None:
                entries = (
                    *erasure_corrections(erasures, path, subject, versions, checked_village.as_of),
                    *entries,
                )
    first_days = {file.path: file.public[0].day for file in published if file.public}
    if entries and not config.settings.requires_register:
        # Without publications.csv, only the log shows whether a later period was public before a correction.
        first_days |= {
            file.resource.path: public[name][0].day for name, file in present.items() if public.get(name)
        }
    # ``verify`` expects every version that the log names, also one that was held back.
    all_logged = public_versions(timeline.logged) if is_held_back(timeline.logged) else logged
    moves = {}
    for file in published:
        for before, after in pairwise(file.public):
            # The second-last part of a path is the item's folder, such as "finance".
            has_other_item = after.digest and before.path.split("/")[-2] != after.path.split("/")[-2]
            if has_other_item:
                moves[after.line, record_of(after.path)] = record_of(before.path)
    history = CorrectionHistory(
        entries,
        has_history=bool(timeline.head),
        is_shallow=timeline.is_shallow,
        logged=first_days,
        replaced=tuple(_replaced_versions(all_logged, present)),
        arrivals=arrivals,
        purged=purged,
        taken_back=taken_back,
        withheld=withheld,
        followers=tuple(correction for correction in corrections if correction.only_carries),
        references=row_register.references(),
        regroupings=tuple(row_register.regroupings),
        rereads=tuple(correction for correction in masked if correction.is_reread),
        moves=moves,
    )
    return with_present_paths(
        history, {resource.path for resource in package.resources if not resource.is_withheld}
    )


def harmless_first_line(
    checked_village: CheckedVillage,
    timeline: Timeline,
    config: CountyConfig,
    shown: ShownVillage | None,
    *,
    has_corrections: bool,
) -> HarmlessLine:
    """Return the first log entry that would leave a village's pages as they are, and log exactly ``shown``.

    There is no such entry if the village is already in the log, ``shown`` is None, there was a purge, or the
    log would change how the village's past is reported. ``has_corrections`` says whether a page shows any.
    """
    if shown is None or timeline.logged or read_erasures(config.root):
        return NO_HARMLESS_LINE
    package = checked_village.package
    folder = f"{config.display_path(config.settings.content)}/{package.village.folder}"
    names = {record_name(resource) for resource in package.resources}
    files = list(_current_files(checked_village, config, names))
    records = {
        record_of(file.path): file.digest
        for file in files
        if file.digest and is_record(canonical_path(file.path))
    }
    digest = expected_first_line(folder, records, shown.records)
    edited = {
        path: versions
        for path, versions in timeline.by_path.items()
        if len(versions) > 1 and path.rpartition("/")[0] != folder
    }
    if not edited and not has_corrections:
        return HarmlessLine(digest)
    # The records to which ``read_corrections`` gives a first date from the log. Only corrections cite it.
    dated = [file.resource for file in files if file.path in edited or not config.settings.requires_register]
    posted = last_posting(checked_village, dated if has_corrections else ())
    committed = last_edit(edited, {file.path: file.resource for file in files})
    if posted is None or committed is None:
        return NO_HARMLESS_LINE
    return HarmlessLine(digest, past_until=max(posted, committed))


def _current_files(
    checked_village: CheckedVillage, config: CountyConfig, logged: Container[str]
) -> Iterator[_CurrentFile]:
    """Yield the existing records; a list of persons is represented by its public commitment file."""
    content = config.settings.content
    display_path = config.display_path(content)
    for resource in checked_village.package.resources:
        if not resource.item.is_private or resource.private_list.is_forgotten:
            yield _CurrentFile(resource, resource.unique_path, resource.sha256, resource.committed)
            continue
        below = f"{resource.village.folder}/{resource.item.name}/{resource.stem}{COMMITMENT_SUFFIX}"
        file = item_file(content / below)
        path = f"{display_path}/{file.relative_to(content).as_posix()}"
        # Only a published list commitment needs to be compared.
        is_compared = record_of(path) in logged and file.is_file()
        commitment = file.read_bytes() if is_compared else None
        digest = hashlib.sha256(commitment).hexdigest() if commitment is not None else ""
        yield _CurrentFile(resource, path, digest, commitment)


def _former_names(
    logged: _VersionsByRecord, present: Mapping[str, _CurrentFile], timeline: Timeline
) -> Iterator[tuple[str, str]]:
    """Yield (old name, new name) for each published record that was renamed or changed its format."""
    gone = {record for record in logged if record not in present}
    if not gone:
        return

    names = {record_key(record): record for record in present}
    # Keys leave out the format, because a book's file may have been converted since it was published.
    known_keys = {*names, *map(record_key, logged)}

    def record_name_of(path: str) -> str:
        books = (record_of(book_path(path)), record_of(short_book_path(path)))
        known = (book for book in books if record_key(book) in known_keys)
        return next(known, record_of(path))

    for versions in timeline.by_path.values():
        path = versions[-1].path
        name = names.get(record_key(record_name_of(path)))
        # A deleted file may have the same canonical name as a record, without being that record's file.
        if name is None or timeline.of(present[name].path) is not versions:
            continue
        for version in versions:
            former = record_name_of(version.path)
            # Older logs also list a duplicate file for the same period, which never had a page. Do not join
            # its versions to those of a record that is logged itself.
            if former in gone and (name == record_name_of(path) or name not in logged):
                yield former, name
    # Git shows no renaming if the file in the new format was committed before the old one was deleted.
    for former in sorted(gone):
        name = names.get(record_key(former))
        if name and (name not in logged or logged[former][-1].line <= logged[name][0].line):
            yield former, name


def _existing_files(
    checked_village: CheckedVillage,
    timeline: Timeline,
    config: CountyConfig,
    public: _VersionsByRecord,
    present: Mapping[str, _CurrentFile],
) -> Iterator[PublishedFile]:
    """Yield the existing records that were published or posted, and that have more than one version."""
    posted = _posting_days(checked_village)
    last = _last_day(checked_village, timeline, config)
    for record, current in present.items():
        resource = current.resource
        day = posted.get((resource.item.name, resource.stem))
        published = public.get(record, ())
        versions = timeline.of(current.path)
        if published:
            # Assume that the last published version still applies if a list's commitment file is missing, or
            # if an error holds the current file back.
            digest = current.digest if current.digest and not resource.is_held_back else published[-1].digest
            if resource.is_held_back and not is_same_record(published[-1].path, canonical_path(current.path)):
                # The record has left its old name, and nothing is published under the new one.
                digest = ""
            is_same = (record_of(published[-1].path), published[-1].digest) == (record, digest)
            if len(versions) > 1 or len(published) > 1 or not is_same:
                upcoming = PublicVersion(
                    0, date.max, checked_village.as_of, digest, canonical_path(current.path)
                )
                subject = parse_record_path(current.path, config)
                yield PublishedFile(
                    path=resource.path,
                    subject=subject,
                    versions=versions,
                    posted=day,
                    last=last,
                    public=(*published, upcoming),
                    content=current.content,
                    is_shallow=timeline.is_shallow,
                    departures=_departures(published, record, timeline),
                )
        elif day is not None and len(versions) > 1:
            yield PublishedFile(resource.path, parse_record_path(current.path, config), versions, day, last)


def _by_record(published: Sequence[PublishedFile]) -> dict[str, PublishedFile]:
    """Return the files that the log has, by each name under which they were published."""
    former = {record_of(version.path): file for file in published for version in file.public}
    return former | {record_of(file.public[-1].path): file for file in published if file.public}


def _file_of(
    record: str,
    *,
    checked_village: CheckedVillage,
    timeline: Timeline,
    config: CountyConfig,
    public: _VersionsByRecord,
    present: Mapping[str, _CurrentFile],
    changed: Mapping[str, PublishedFile],
) -> PublishedFile | None:
    """Return the file of any record, including one that never changed or is not published yet."""
    current = present.get(record)
    if current is None or (record in changed and changed[record].path == current.resource.path):
        return changed.get(record)
    content = current.content
    if content is None and (commitment := config.root / current.path).is_file():
        content = commitment.read_bytes()
    digest = current.digest or hashlib.sha256(content or b"").hexdigest()
    upcoming = PublicVersion(0, date.max, checked_village.as_of, digest, canonical_path(current.path))
    return PublishedFile(
        current.resource.path,
        parse_record_path(current.path, config),
        timeline.of(current.path),
        None,
        public=(*public.get(record, ()), upcoming),
        content=content,
        is_shallow=timeline.is_shallow,
    )


def _departures(published: Sequence[PublicVersion], record: str, timeline: Timeline) -> list[FileVersion]:
    """Return the versions that deleted the other names under which ``record`` was published."""
    former = dict.fromkeys(version.path for version in published if record_of(version.path) != record)
    return [last for path in former for last in timeline.of(path)[-1:] if not last.blob]


def _deleted_files(
    checked_village: CheckedVillage,
    timeline: Timeline,
    config: CountyConfig,
    public: _VersionsByRecord,
    present: Mapping[str, _CurrentFile],
) -> Iterator[PublishedFile]:
    """Yield the records that were published and have been deleted."""
    posted = _posting_days(checked_village)
    last = _last_day(checked_village, timeline, config)
    folder = f"{config.display_path(config.settings.content)}/{checked_village.package.village.folder}"
    had_pages = cache(lambda: {record for line in logged_lines(timeline.logged) for record in line.shown})
    for record, published in public.items():
        # A township's office lists a deleted village's record under its former path.
        path = f"{folder}/{record}" if record == record_of(record) else published[-1].path
        if record in present:
            continue
        subject = shown_subject(path, config) if record in had_pages() else parse_record_path(path, config)
        # Before the log listed pages, only CSV and YAML files could be published.
        if (subject.item is not None and format_of(record) in ("csv", "yaml")) or record in had_pages():
            day = posted.get((subject.name, subject.stem))
            # A file that still exists but no longer fits a schema was not deleted. Treat it as unchanged
            # here: the log's page properties show whether its page disappeared.
            is_unread = record in had_pages() and bool(spellings_of(config.root, path))
            upcoming = PublicVersion(
                0, date.max, checked_village.as_of, published[-1].digest if is_unread else "", path
            )
            versions = timeline.of(path) or _before_renaming(timeline, record)
            is_shallow = timeline.is_shallow
            yield PublishedFile(
                path, subject, versions, day, last, (*published, upcoming), is_shallow=is_shallow
            )
    for path, versions in timeline.by_path.items():
        if len(versions) < 2 or versions[-1].blob:
            continue
        # A deleted file was a further record of its period only if today's main file sorts before it.
        # Otherwise the deleted file was the main one, and another has inherited the period's name.
        main = present.get(record_of(path))
        was_further = main is not None and name_rank(main.resource.path) < name_rank(path)
        unique_path = book_path(path) if was_further else path
        if record_of(unique_path) in public or (was_further and record_of(unique_path) in present):
            continue
        if path.endswith(COMMITMENT_SUFFIX) or versions[-1].since > last or not path.startswith(f"{folder}/"):
            continue
        subject = parse_record_path(unique_path, config)
        day = posted.get((subject.name, subject.stem))
        if day is not None and subject.item is not None:
            yield PublishedFile(path, subject, versions, day)


def _before_renaming(timeline: Timeline, record: str) -> tuple[FileVersion, ...]:
    """Return the versions that a record had until its file was renamed to something that is not a record."""
    for versions in timeline.by_path.values():
        positions = [index for index, version in enumerate(versions) if record_of(version.path) == record]
        if positions:
            return versions[: positions[-1] + 1]
    return ()


def _last_day(checked_village: CheckedVillage, timeline: Timeline, config: CountyConfig) -> date:
    """Return the last date on which corrections are detected by commit date; later ones come from the log."""
    # A demonstration is built as of a fixed date, so commits after that date are ignored.
    last = checked_village.as_of if config.settings.as_of is not None else date.max
    if (begun := first_day_of_log(timeline.logged)) is not None:
        return min(last, begun - timedelta(days=1))
    return date.min if has_log(config) else last


def _replaced_versions(
    logged: _VersionsByRecord, present: Mapping[str, _CurrentFile]
) -> Iterator[PublicVersion]:
    """Yield each version that was public and has been replaced, once."""
    for record, versions in logged.items():
        current = present.get(record)
        seen = {(canonical_path(current.path), current.digest)} if current is not None else set()
        for version in versions:
            if version.digest and (version.path, version.digest) not in seen:
                seen.add((version.path, version.digest))
                yield version


def _posting_days(checked_village: CheckedVillage) -> dict[tuple[str, str], date]:
    """Return the earliest posting date in publications.csv, by item and file stem.

    Only first publications count, not corrections, and dates after the date of the build are ignored.
    """
    posted: dict[tuple[str, str], date] = {}
    for line in checked_village.package.publications:
        day = line.posted_from
        if line.kind == RegisterKind.PUBLISHED and day is not None and day <= checked_village.as_of:
            first = posted.get((line.item, line.stem), day)
            posted[line.item, line.stem] = min(first, day)
    return posted
