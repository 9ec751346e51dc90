"""Gathers what a merge request changes and adds, one village at a time.

A "reading" is a short summary of a new record (see ``quoted_readings``).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date

from generator.check.reports.brought_findings import ProposedMerge
from generator.compare.changes.computed_periods import computed_periods
from generator.compare.changes.later_changes import LaterChange
from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.village_state import VillageState
from generator.compare.diff.book_titles import named_book, title_with_book
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.language import _
from generator.core.system.relative_paths import is_below
from generator.core.values.publication_log import SET_UP_PATHS
from generator.core.values.reading import Reading
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.privacy.detectors.masking import without_any_name
from generator.publish.review.carried_changes import CarriedFigures
from generator.publish.review.change_lines import ChangeLines, removes_text, row_lines
from generator.publish.review.quoted_meanings import quoted_title
from generator.publish.review.quoted_readings import quoted_reading
from generator.publish.review.registered_reasons import REGISTER, RegisteredReasons
from generator.publish.review.request_comment import CommentedFile, Review
from generator.publish.review.request_reasons import RequestReasons
from generator.publish.review.staged_changes import StagedChanges
from generator.publish.review.staged_snapshots import StagedSnapshots
from generator.read.folders.find_files import walk_county
from generator.read.record_path import RecordPath, has_other_schema, parse_record_path
from generator.render.readings.record_readings import Readings

# The changed records share this many rows, so that one long table leaves room for the others.
_ROWS_IN_ALL = 300
_FEWEST_ROWS = 3
_MOST_ROWS = 50
_ROWS_OF_NEW_TABLE = 5
# A comment has no room for more readings, so no more are computed.
_MOST_NEW = 500
_LONGEST_REASON = 200


class RequestReview:
    """Reviews a ``proposal`` whose commits have passed the privacy scan.

    Pass ``readings.of_village`` to the check, which reads the villages anyway, and the result to ``finish``.
    """

    def __init__(self, proposal: ProposedMerge, base: str, config: CountyConfig, day: date) -> None:
        self._proposal = proposal
        self._base = base
        self._config = config
        self._villages = {village.folder: village for village in walk_county(config).villages}
        # The reader is closed while the check runs, and starts again when it is needed.
        with BlobReader(config.root) as self._reader:
            self._snapshots = StagedSnapshots(config, base, self._reader)
            self._staged = StagedChanges(self._snapshots, config, self._villages.values(), day)
        new = [path for path in self._staged.new_paths if parse_record_path(path, config).item]
        self._new = set(new)
        self._unread = set(new[_MOST_NEW:])
        self.readings = Readings(new[:_MOST_NEW], config, quoted_reading)
        existing = len(proposal.changed) - len(new)
        self._most_rows = max(_FEWEST_ROWS, min(_MOST_ROWS, _ROWS_IN_ALL // max(existing, 1)))

    def finish(self, readings: Iterable[Reading]) -> Review:
        """Return the entries of the comment."""
        by_record = {self.readings.identity(reading.path): reading for reading in readings}
        changed: list[CommentedFile] = []
        new: list[CommentedFile] = []
        has_removed_text = False
        if any(is_below(path, SET_UP_PATHS) for path in self._proposal.changed):
            changed.append(CommentedFile(_("Site settings"), (_("Changed; see the file's diff"),)))
        with self._reader:
            reasons = RequestReasons(self._config, self._base, self._proposal.head, self._reader)
            for changes, before, after in self._staged.by_village():
                listed = list(self._listed(changes))
                compared = (*changes, *(change for change, _note in listed))
                has_removed_text = has_removed_text or any(map(removes_text, compared))
                changed += self._changed_records(listed, changes, after, reasons)
                changed += map(_computed_period, computed_periods(changes, before, after))
                changed += (entry for change in changes for entry in self._other_file(change))
                new += (self._new_record(change, by_record) for change in changes if self._is_new(change))
        for path in sorted(self._new.intersection(self._staged.duplicates) - self._unread):
            new.append(self._unchecked(parse_record_path(path, self._config)))
        return Review(changed, new, len(self._unread), has_removed_text)

    def _is_new(self, change: RecordChange) -> bool:
        """Return whether a file has rows that did not just come from another file."""
        has_reading = change.key in self._new and change.key not in self._unread
        return has_reading and (change.kind is ChangeKind.ADDED or bool(change.first_rows))

    def _new_record(
        self, change: RecordChange, readings: Mapping[tuple[str, str, str], Reading]
    ) -> CommentedFile:
        """Return a new record's reading, or the figures of a few rows if that cannot be quoted."""
        subject = change.subject
        reading = readings.get(self.readings.identity(change.key))
        if reading and reading.figures:
            lines = (reading.sentence, *reading.earnings, reading.encoding_note)
            return CommentedFile(self._title(subject), tuple(filter(None, lines)))
        if reading is None and not (subject.item and subject.item.is_private):
            return self._unchecked(subject)
        rows = change.first_rows or change.rows
        return CommentedFile(self._title(subject), list(row_lines(rows, subject.item, _ROWS_OF_NEW_TABLE)))

    def _unchecked(self, subject: RecordPath) -> CommentedFile:
        return CommentedFile(self._title(subject), (_("Not shown, because it did not pass the check"),))

    def _listed(self, changes: Iterable[RecordChange]) -> Iterator[tuple[RecordChange, str]]:
        """Yield each change to an existing record, since publication if possible, with a note on its base."""
        yielded: set[str] = set()
        for change in changes:
            if change.subject.item is None or change.kind is ChangeKind.FORMATTING:
                continue
            if change.kind is ChangeKind.ADDED:
                yield change, ""
                continue
            published = self._staged.since_publication(change)
            for listed in [change] if published is None else published:
                # Several files may have taken over the rows of one published file.
                if listed.key not in yielded:
                    yielded.add(listed.key)
                    yield listed, self._note(change, listed)

    def _note(self, requested: RecordChange, listed: RecordChange) -> str:
        if requested.before is not None and requested.before.path in self._snapshots.lacking:
            return _("This clone lacks the published version, so the comparison is with the main branch")
        requested_base = requested.before and requested.before.content
        listed_base = listed.before and listed.before.content
        is_redefined = (
            requested.before
            and listed.before
            and has_other_schema(requested.before.subject, listed.before.subject)
        )
        if requested_base == listed_base and not is_redefined:
            return ""
        return _(
            "The comparison is with the published version, "
            "and includes unpublished changes on the main branch"
        )

    def _changed_records(
        self,
        listed: Sequence[tuple[RecordChange, str]],
        changes: Sequence[RecordChange],
        after: VillageState,
        reasons: RequestReasons,
    ) -> Iterator[CommentedFile]:
        """Yield the entries for ``listed``. ``changes`` are all that the request makes in their village."""
        village = after.reader.village if after.reader else None
        register = RegisteredReasons(changes, village, self._config) if village else None
        carried = CarriedFigures(village, self._config) if village else None
        wording = ChangeLines([change for change, _note in listed], after, self._most_rows)
        for change, note in listed:
            if lines := list(wording.of(change)):
                reason, is_unexplained = reasons.of(change, register)
                lacks_reason = (
                    is_unexplained and change.needs_reason and not (carried and carried.explain(change))
                )
                if note:
                    lines.append(note)
                yield CommentedFile(
                    self._title(change.subject), lines, _masked(reason), lacks_reason, change.amount
                )

    def _other_file(self, change: RecordChange) -> Iterator[CommentedFile]:
        """Yield an entry if a file that is not a record may alter published pages."""
        name = change.key.rpartition("/")[2]
        title = f"{self._village_name(change.subject)} {name}"
        if name == REGISTER and change.before:
            # Ignore added rows, because every publication adds some.
            differences = (table.difference for table in change.rows.tables)
            has_edits = any(difference.changed or difference.removed for difference in differences)
            if change.rows.refusal or has_edits:
                yield CommentedFile(title, list(row_lines(change.rows, None, self._most_rows)))
            return
        changes_reading = name in (WORDS, MAPPING_FILE) and change.rows
        changes_village = name == "village.yaml" and change.before
        if changes_reading or changes_village:
            yield CommentedFile(title, (_("Changed; see the file's diff"),))

    def _village_name(self, subject: RecordPath) -> str:
        village = self._villages.get(subject.village)
        return village.name if village else subject.village

    def _title(self, subject: RecordPath) -> str:
        assert subject.item is not None
        has_book = bool(named_book(subject.path))
        title = title_with_book(subject) if has_book else quoted_title(subject.item, subject.stem)
        return self._village_name(subject) + " " + title


def _computed_period(later: LaterChange) -> CommentedFile:
    """Return the entry of an untouched file whose balances change. It quotes no name of an account."""
    resource = later.resource
    title = resource.village.name + " " + quoted_title(resource.item, resource.stem)
    return CommentedFile(title, (_("No direct changes, only those carried over from earlier periods"),))


def _masked(reason: str) -> str:
    masked = redact_text(without_any_name(reason))
    return masked if len(masked) <= _LONGEST_REASON else f"{masked[:_LONGEST_REASON]}…"
