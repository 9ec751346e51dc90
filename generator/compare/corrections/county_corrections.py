"""Collects the corrections and the new records of all villages in a date range.

A "record" here is one data file. The "register" is a village's publications.csv. A township's office inherits
the log entries of its deleted villages.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal
from enum import IntEnum
from itertools import chain
from typing import NamedTuple

from generator.check.check_village import CheckedVillage
from generator.check.kept_versions import tables_as_shown
from generator.compare.changes.rows.text_table import ZERO
from generator.compare.corrections.correction_kinds import CorrectionHistory
from generator.compare.corrections.mistakes import without_repeats
from generator.compare.corrections.moved_money import moved_money
from generator.compare.corrections.published_corrections import read_corrections, with_log
from generator.compare.corrections.record_corrections import Correction
from generator.compare.corrections.register_corrections import corrected_lines, with_register
from generator.compare.corrections.regroupings import present_path
from generator.compare.corrections.shown_corrections import with_shown
from generator.compare.corrections.site_changes import listed_changes
from generator.compare.versions.history_index import read_timeline
from generator.compare.versions.log_cache import has_log
from generator.compare.versions.logged_lines import is_held_back, logged_lines, served_versions
from generator.compare.versions.public_versions import public_versions, record_name, record_of
from generator.compare.versions.timeline import Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.system.relative_paths import is_below
from generator.core.values.resource import Package, RegisterKind
from generator.core.values.shown_records import NIL, read_aspects
from generator.core.values.site_change import ChangeOfSite
from generator.core.values.village import Village
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.record_path import shown_subject
from generator.read.stems.standing_files import logged_path


class ReportPart(IntEnum):
    """The parts of the report, in order."""

    DECISIONS = 1
    AMOUNTS = 2
    PROGRESS = 3


class CountyCorrection(NamedTuple):
    """One correction of ``village``; ``money`` is the amount changed in yuan, summed over the rows.

    ``published`` is the date of the record's first publication, or None if that is unknown.
    """

    village: Village
    correction: Correction
    money: Decimal
    published: date | None

    @property
    def section(self) -> ReportPart:
        """Return the part of the report that lists the correction."""
        if self.correction.decision:
            return ReportPart.DECISIONS
        return ReportPart.PROGRESS if self.correction.is_progress else ReportPart.AMOUNTS


class NewRecord(NamedTuple):
    """A record that ``village`` published for the first time."""

    village: Village
    title: str
    path: str
    day: date


class CountyCorrections(NamedTuple):
    """The corrections (by section and amount) and the new records (by date) from ``first`` to ``last``.

    ``is_shallow`` means that the repository is a shallow clone, so older corrections may be missing.
    ``site_changes`` are the county's own changes, newest first. They are not corrections.
    """

    county: str
    first: date
    last: date
    corrections: tuple[CountyCorrection, ...]
    new: tuple[NewRecord, ...]
    is_shallow: bool = False
    site_changes: tuple[ChangeOfSite, ...] = ()

    @property
    def money(self) -> Decimal:
        """Return the total amount changed by the published corrections, in yuan."""
        return sum((entry.money for entry in self.published), ZERO)

    @property
    def published(self) -> list[CountyCorrection]:
        """Return the corrections that have already been published. A plan's progress is not one."""
        published = (entry for entry in self.corrections if not entry.correction.is_waiting)
        return [entry for entry in published if not entry.correction.is_progress]

    def is_new(self, entry: CountyCorrection) -> bool:
        """Return whether the corrected record was also first published within the report's date range."""
        return entry.published is not None and self.first <= entry.published <= self.last


def read_county_corrections(
    config: CountyConfig, span: tuple[date, date], as_of: date, below: Collection[str] = ()
) -> CountyCorrections:
    """Return the corrections and the new records in the inclusive date range ``span``.

    ``below`` limits the report to those paths, unless it is empty; other villages are not read. Uncommitted
    changes are dated ``as_of``.
    """
    first, last = span
    content = config.settings.content
    display_path = config.display_path(content)
    villages = walk_county(config).villages
    timeline = read_timeline(content, display_path)
    timelines = with_log(
        timeline.split_by_folder([village.folder for village in villages], display_path), config
    )
    reader = PackageReader(config, reads_tables=False)
    whole_reader = PackageReader(config)
    corrections: list[CountyCorrection] = []
    new: list[NewRecord] = []
    site_changes: list[ChangeOfSite] = []
    for village in villages:
        village_timeline = _with_inherited_files(timelines[village.folder], timeline)
        if not _may_have_records_below(village, village_timeline, below, config):
            continue
        package = reader.read_package(village)
        unchecked = CheckedVillage(package, (), as_of, None)
        of_files = read_corrections(unchecked, village_timeline, config)
        if of_files.has_undated:
            # A change that has an error will not be published, so it must not be listed as a correction.
            shown = tables_as_shown(whole_reader.read_package(village), config, as_of)
            of_files = read_corrections(unchecked._replace(package=shown), village_timeline, config)
        history = with_shown(of_files, village_timeline.logged, unchecked, config)
        site_changes += (
            change for change in history.site_changes if first <= date.fromisoformat(change.day) <= last
        )
        published = _first_days(package, village_timeline, history, as_of, is_logged=has_log(config))
        entries = with_register(history, corrected_lines(package, config)).entries
        for correction in _without_rolled_back(without_repeats(entries)):
            if first <= correction.since <= last and _is_below(correction.path, below):
                day = published.get(_key(logged_path(config.root, correction.path), village))
                corrections.append(CountyCorrection(village, correction, moved_money(correction), day))
        # A record counts as newly published even if it has been removed from the site since.
        titles = {
            _key(path, village): (shown_subject(path, config).title, path)
            for path in _unread(package, village_timeline, config)
        }
        titles |= {
            _key(logged_path(config.root, entry.path), village): (entry.subject.title, entry.path)
            for entry in entries
        }
        titles |= {
            _key(resource.unique_path, village): (resource.title, resource.path)
            for resource in package.resources
        }
        titles = _without_regrouped(titles, history, village, config)
        new += [
            NewRecord(village, title, path, published[key])
            for key, (title, path) in titles.items()
            if key in published and first <= published[key] <= last and _is_below(path, below)
        ]
    corrections.sort(
        key=lambda entry: (entry.section, -entry.money, entry.correction.since, entry.correction.path)
    )
    new.sort(key=lambda record: (record.day, record.path))
    title = config.settings.county_name
    of_site = tuple(listed_changes(site_changes, config.root))
    return CountyCorrections(
        county=title,
        first=first,
        last=last,
        corrections=tuple(corrections),
        new=tuple(new),
        is_shallow=timeline.is_shallow,
        site_changes=of_site,
    )


def _without_regrouped(
    titles: dict[str, tuple[str, str]], history: CorrectionHistory, village: Village, config: CountyConfig
) -> dict[str, tuple[str, str]]:
    """Return the ``titles`` and paths of the records as they were first published, before any regrouping."""
    first_published = dict(titles)
    # Go back in time, because a file may have been regrouped several times.
    for regrouping in reversed(history.regroupings):
        for path in regrouping.origins:
            first_published.pop(_key(logged_path(config.root, path), village), None)
        for path in regrouping.successors:
            title = shown_subject(path, config).title
            present = present_path(path, regrouping.position, history.regroupings)
            first_published[_key(logged_path(config.root, path), village)] = title, present
    return first_published


def _unread(package: Package, timeline: Timeline, config: CountyConfig) -> Iterator[str]:
    """Yield the published files that still exist but are not valid records under the current schemas."""
    read = {record_name(resource) for resource in package.resources}
    for record, versions in served_versions(timeline.logged).items():
        if record not in read and (config.root / versions[-1].path).is_file():
            yield versions[-1].path


def _with_inherited_files(timeline: Timeline, whole: Timeline) -> Timeline:
    """Return a village's timeline, extended by every file that the publication log assigns to it.

    A township's office inherits the files of deleted villages.
    """
    logged_paths = {
        shown.path for versions in public_versions(timeline.logged).values() for shown in versions
    }
    inherited = {path: whole.of(path) for path in logged_paths if path not in timeline.by_path}
    return timeline._replace(by_path={**timeline.by_path, **inherited})


def _may_have_records_below(
    village: Village, timeline: Timeline, folders: Collection[str], config: CountyConfig
) -> bool:
    """Return whether a village's present or former files may be in ``folders``, or no folder is given."""
    roots = filter(None, (config.settings.content, config.settings.private_content))
    own_folders = [config.display_path(root / village.folder) for root in roots]
    if any(is_below(folder, own_folders) for folder in folders):
        return True
    former_paths = (version.path for versions in timeline.by_path.values() for version in versions)
    return any(_is_below(path, folders) for path in chain(own_folders, timeline.by_path, former_paths))


def _is_below(path: str, folders: Collection[str]) -> bool:
    return not folders or is_below(path, folders)


def _without_rolled_back(entries: Sequence[Correction]) -> Iterator[Correction]:
    """Yield ``entries`` without the pending changes that would only republish what a rollback undid."""
    undone = {
        (entry.path, entry.before.digest)
        for entry in entries
        if entry.before is not None and entry.after is not None and entry.after.is_back
    }
    for correction in entries:
        before, after = correction.before, correction.after
        is_after_rollback = correction.is_waiting and before is not None and before.is_back
        if is_after_rollback and after is not None and (correction.path, after.digest) in undone:
            continue
        yield correction


def _key(path: str, village: Village) -> str:
    """Return a key such as "finance/2026-03", shared by a record, its commitment and its register rows.

    For a record that a township's office inherited from a deleted village, the key starts with that village's
    folder name.
    """
    # The name of the village's folder, as a list of at most one element.
    owner = path.split("/")[-3:-2]
    others = [] if owner == [village.folder.rpartition("/")[2]] else owner
    return "/".join((*others, record_of(path))).partition(".")[0]


def _first_days(
    package: Package, timeline: Timeline, history: CorrectionHistory, as_of: date, *, is_logged: bool
) -> dict[str, date]:
    """Return the date on which each record first became public.

    The date comes from the publication log, or from publications.csv if the record was posted earlier. If the
    county has a log (``is_logged``), a record that the log has never published gets no date.
    """
    first_days: dict[str, date] = {}
    posted: dict[str, date] = {}
    for logged in logged_lines(timeline.logged):
        for record, aspects in logged.shown.items():
            if NIL in read_aspects(aspects) or not aspects or is_held_back(aspects):
                continue
            first_days.setdefault(record.partition(".")[0], logged.day)
            # The log keeps the posting date even after a record and its row in publications.csv are deleted.
            with suppress(ValueError):
                posted[record.partition(".")[0]] = date.fromisoformat(read_aspects(aspects).get("posted", ""))
    days = [
        (name.partition(".")[0], versions[0].day)
        for name, versions in served_versions(timeline.logged).items()
    ]
    # A renamed record keeps the publication date that it had under its first name.
    days += [(_key(path, package.village), day) for path, day in history.logged.items()]
    registered: dict[str, date] = {}
    for line in package.publications:
        key = f"{line.item}/{line.stem}"
        day = line.posted_from
        if line.kind == RegisterKind.PUBLISHED and day is not None:
            registered[key] = min(registered.get(key, day), day)
    for key, day in days:
        first_days[key] = min(first_days.get(key, day), day)
    for key, day in (posted | registered).items():
        if day <= as_of and (key in first_days or not is_logged):
            first_days[key] = min(first_days.get(key, day), day)
    return first_days
