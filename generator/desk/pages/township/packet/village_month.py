"""Gathers what the desk holds for one village's month: drafts, statements, and what is already submitted.

本期无 is a nil report: the declaration that a month had nothing to publish. A draft's ``given_up`` paths are
its tables that are not to be submitted.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.desk.pages.clerk.submitting.build_submission import NOTHING, changes_of, open_line
from generator.desk.pages.clerk.submitting.previews import changes_of_submission
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.packet_store import WaitingStatement
from generator.desk.stores.preview_site import DraftChange
from generator.desk.stores.table_location import TablePath, parse_table_path
from generator.desk.stores.uploads import Upload
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.web.app_context import AppContext
from generator.importer.import_results import ImportedTable
from generator.importer.staging.import_target import ImportState
from generator.read.folders.find_files import LEDGER


@dataclass(frozen=True, slots=True)
class DraftLedger:
    """One ledger in a draft. A township's workbook may hold other villages' tables as well."""

    imported: ImportedUpload
    table: ImportedTable

    @property
    def upload(self) -> Upload:
        """Return the draft."""
        return self.imported.upload

    @property
    def path(self) -> str:
        """Return the display path of the record that the ledger would become."""
        return self.table.target.display_path

    @property
    def alone(self) -> ImportedUpload:
        """Return the draft with all its other tables excluded from submission."""
        others = (path for path in self.imported.summary.paths if path != self.path)
        return replace(self.imported, upload=replace(self.upload, given_up=(*self.upload.given_up, *others)))


@dataclass(frozen=True, slots=True)
class VillageMonth:
    """The inputs of one row of the packet."""

    village: Village
    month: Period
    # The drafts of this month, newest first, and those of other months.
    drafts: Sequence[DraftLedger]
    other_drafts: Sequence[DraftLedger]
    # All of the village's waiting statements, of any month.
    statements: Sequence[WaitingStatement]
    # The village's ledgers that wait for review, by month.
    submitted: dict[Period, Submission]
    is_on_record: bool
    is_marked_nil: bool
    # A month before the county began to disclose may have a ledger, but cannot be declared 本期无.
    is_before_start: bool

    @property
    def draft(self) -> DraftLedger | None:
        """Return the month's draft, if there is exactly one."""
        return self.drafts[0] if len(self.drafts) == 1 else None

    @property
    def submission(self) -> Submission | None:
        """Return the month's submission that waits for review."""
        return self.submitted.get(self.month)

    @property
    def has_ledger(self) -> bool:
        """Return whether the month has a draft, a submission or a record."""
        return bool(self.drafts or self.submission or self.is_on_record)

    @property
    def is_nil(self) -> bool:
        """Return whether the packet would submit the month as 本期无."""
        return self.is_marked_nil and not self.has_ledger

    @property
    def own_statements(self) -> list[WaitingStatement]:
        """Return the statements that cover the month."""
        return [statement for statement in self.statements if self.month in statement.months]

    @property
    def digest(self) -> str:
        """Return a digest of what would be submitted, so that nobody submits a version she has not seen."""
        contents = [draft.table.target.content for draft in self.drafts]
        inputs = repr((self.village.folder, self.month.text, contents))
        return hashlib.sha256(inputs.encode()).hexdigest()[:16]

    def change(self, context: AppContext) -> DraftChange:
        """Return the month's unpublished ledger or 本期无, with the earlier months that wait for review."""
        if self.draft and self.draft.table.is_sound:
            return changes_of(self.draft.alone, {})[0]
        months = (month for month in sorted(self.submitted) if month <= self.month)
        submissions = dict.fromkeys(self.submitted[month] for month in months)
        changes = [
            change for submission in submissions for change in changes_of_submission(context, submission)
        ]
        village_changes = [change for change in changes if change.village == self.village]
        lines = [line for change in village_changes for line in change.lines]
        if self.is_nil:
            lines.append(open_line(LEDGER, self.month.text, NOTHING))
        return DraftChange(
            self.village,
            (),
            tuple(lines),
            tuple(table for change in village_changes for table in change.tables),
        )


def own_drafts(context: AppContext) -> list[Upload]:
    """Return the township's drafts of tables. A village clerk's unfinished draft is not hers to send off."""
    places = context.require_account().places
    return [upload for upload in context.drafts() if upload.places == places and upload.document is None]


def identify_drafts(context: AppContext) -> None:
    """Read the drafts without known tables again, because an answer on the board may have identified them."""
    for upload in own_drafts(context):
        if not upload.found.paths:
            context.read(upload)


def village_months(context: AppContext, villages: Sequence[Village], month: Period) -> Iterator[VillageMonth]:
    """Yield the month of each village."""
    snapshot = context.snapshot()
    store = context.require_county_desk().packets
    with_statements = store.villages()
    marked_nil = store.nil_villages(month)
    drafts = list(_draft_ledgers(context, villages))
    submitted = [
        (location, submission)
        for submission in context.handed_in()[0]
        if submission.state is SubmissionStatus.WAITING
        for location in _ledgers_among(context, submission.paths)
    ]
    for village in villages:
        village_drafts = [draft for draft in drafts if draft.table.draft.village == village]
        records = context.statuses.of(village, snapshot, context.day(snapshot)).values()
        filed = (record.period for record in records if record.item.name == LEDGER and record.name)
        is_on_record = any(period.start <= month.start <= period.end for period in filed)
        of_month = [draft for draft in village_drafts if draft.table.draft.period == month]
        of_other_months = [draft for draft in village_drafts if draft.table.draft.period != month]
        by_month = {place.period: submission for place, submission in submitted if place.village == village}
        yield VillageMonth(
            village,
            month,
            drafts=of_month,
            other_drafts=of_other_months,
            statements=store.statements(village.folder) if village.folder in with_statements else [],
            submitted=by_month,
            is_on_record=is_on_record,
            is_marked_nil=village.folder in marked_nil,
            is_before_start=month.end < snapshot.config.settings.disclosure_start,
        )


def _ledgers_among(context: AppContext, paths: Sequence[str]) -> list[TablePath]:
    locations = (parse_table_path(path, context.whole_county()) for path in paths)
    return [location for location in locations if location and location.item.name == LEDGER]


def _draft_ledgers(context: AppContext, villages: Sequence[Village]) -> Iterator[DraftLedger]:
    for upload in own_drafts(context):
        paths = [path for path in upload.found.paths if path not in upload.given_up]
        if not any(table_path.village in villages for table_path in _ledgers_among(context, paths)):
            continue
        imported = context.read(upload)
        for table in imported.report.placed:
            is_open = table.state != ImportState.SAME and table.target.display_path not in upload.given_up
            if table.draft.item.name == LEDGER and is_open:
                yield DraftLedger(imported, table)
