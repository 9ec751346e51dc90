"""Describes each table of a submission for its reviewer, with what it changes and the clerk's notes.

"Parties" are the payees, handlers and approvers of a ledger's entries, which are kept private. A village's
"words" are its custom categories, each with the standard one that it counts as. A table's "base" is the
version that the submission was made from.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from generator.compare.changes.rows.row_updates import only_adds_receipts
from generator.core.git.queries import NO_VERSIONS
from generator.core.language import _, translate_message
from generator.core.language.stored_notes import translatable_note
from generator.core.values.resource import MAPPING_FILE, WORDS, Publication, Resource
from generator.core.values.village import Village
from generator.desk.pages.clerk.rows.asked_rows import asked_text
from generator.desk.pages.clerk.submitting.clerk_answers import answers_in
from generator.desk.pages.clerk.submitting.clerk_reminders import by_rule_in
from generator.desk.pages.clerk.submitting.earlier_submissions import returned_before
from generator.desk.pages.clerk.submitting.previews import changes_of_submission
from generator.desk.pages.reviewer.bank_result import with_bank_result
from generator.desk.pages.reviewer.opening_balance import FigureNotes
from generator.desk.pages.reviewer.table_review import (
    EarlierReturn,
    Notes,
    TableReview,
    checked_data,
    review_of,
)
from generator.desk.pages.views.compared_tables import ComparedTables, changes_between
from generator.desk.pages.views.contacts_view import contact_changes, village_of
from generator.desk.pages.views.diff_view import TableChanges
from generator.desk.pages.views.submission_view import changed_paths
from generator.desk.pages.views.table_rows import rows_with_parties
from generator.desk.stores.preview_site import DraftChange
from generator.desk.stores.table_location import TablePath, parse_table_path
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.submissions.submission_contents import SubmittedVersions
from generator.desk.submissions.submission_message import (
    OUTSTANDING,
    PROVED,
    TYPED,
    UNCOMPARED,
    UNPROVED,
)
from generator.desk.web.app_context import AppContext
from generator.importer.staging.preview_checks import with_staged
from generator.read.grids.cell_findings import HIDDEN
from generator.render.data.village_data import VillageData, village_data
from generator.render.parts.html_tables import heading
from generator.render.village.period.sign_off_lines import posting_text


def table_reviews(context: AppContext, submission: Submission) -> list[TableReview]:
    """Return each table of a submission; the persons of a list appear only while it waits."""
    return _SubmissionReview(context, submission).tables()


@dataclass(frozen=True, slots=True)
class _ReviewedTable:
    """A submitted table, and the version that it replaces. Empty content means "nothing to report"."""

    path: str
    location: TablePath
    published: bytes | None
    submitted: bytes


class _SubmissionReview:
    """Reads once what all tables of a submission share, and describes each table from that."""

    def __init__(self, context: AppContext, submission: Submission) -> None:
        self._context = context
        self._submission = submission
        self._snapshot = context.snapshot()
        self._notes = context.office.details.notes_of(submission.name)
        self._versions = context.office.details.tables_of(submission.name)
        self._bases = context.office.details.bases_of(submission.name)
        if submission.state is SubmissionStatus.STALE:
            self._drop_untrue_notes()
        is_approved = submission.state is SubmissionStatus.LANDED
        self._outdated = changed_paths(context, submission) if is_approved else set()
        self._villages: dict[str, VillageData] = {}
        self._register_lines: dict[tuple[str, str, str], Publication] = {}
        self._changes = {
            draft_change.village.slug: draft_change
            for draft_change in changes_of_submission(context, submission)
        }
        for slug, change in self._changes.items():
            self._villages[slug] = self._village_with(change)
            self._register_lines |= {(slug, line.item, line.stem): line for line in change.lines}
        self._compared: dict[str, ComparedTables] = {}
        self._parties = context.office.details.parties_of(submission.name) if submission.is_open else {}

    def tables(self) -> list[TableReview]:
        """Return the review of each file of the submission."""
        return [self._review(path, current, submitted) for path, current, submitted in self._versions]

    def _comparison(self, village: Village) -> ComparedTables:
        """Return what the submitted tables, words and mappings change in a village."""
        if village.slug not in self._compared:
            config, submission = self._snapshot.config, self._submission
            versions: dict[str, tuple[bytes | None, bytes | None]] = {}
            for path, current, submitted in self._versions:
                location = parse_table_path(path, self._snapshot)
                if location is not None and location.village == village:
                    versions[path] = (current if submission.is_open else self._bases[path], submitted)
            for name in (WORDS, MAPPING_FILE):
                file = f"{village.folder}/{name}"
                before, after = self._context.office.details.village_file(submission.name, file)
                if before or after:
                    versions[config.display_path(config.settings.content / file)] = (before, after)
            day = self._context.day(self._snapshot)
            self._compared[village.slug] = ComparedTables(config, village, versions, day, submission.commit)
        return self._compared[village.slug]

    def _elsewhere(self, village: Village) -> Iterator[TableChanges]:
        """Yield the changes of the village's records that are not submitted, but are read differently."""
        compared = self._comparison(village)
        for path, change in compared.changes.items():
            location = parse_table_path(path, self._snapshot)
            if location is not None and path not in self._bases and change.needs_reason:
                yield compared.of(location)

    def _drop_untrue_notes(self) -> None:
        """Drop the note "only receipts changed" from tables that have changed since they were submitted.

        The note was true of the submission's base, but the page compares with the current table.
        """
        untrue = _("No figure changed, only receipts")
        for path, current, _submitted in self._versions:
            if current != self._bases[path]:
                self._notes[path] = tuple(note for note in self._notes.get(path, ()) if note[1] != untrue)

    def _village_with(self, change: DraftChange) -> VillageData:
        """Return the data of a village's pages with the submitted tables in place."""
        context, config = self._context, self._snapshot.config
        if not self._outdated:
            return village_data(context.checked_with(change), config, NO_VERSIONS)
        package = with_staged(context.package_of(change.village), change.tables, change.lines)
        # Leave out the other periods of these items: they match the newer versions of the tables.
        paths = {table.display_path for table in change.tables}
        items = {table.item.name for table in change.tables}
        kept = (
            resource
            for resource in package.resources
            if resource.path in paths or resource.item.name not in items
        )
        return checked_data(replace(package, resources=tuple(kept)), config, context.day(self._snapshot))

    def _review(self, path: str, current: bytes | None, submitted: bytes) -> TableReview:
        location = parse_table_path(path, self._snapshot)
        if village := village_of(path, self._snapshot):
            numbers = contact_changes(village, path, current, submitted)
            return TableReview(numbers.title, text=numbers, advice=numbers.summary)
        if location is None:
            return TableReview(
                path, errors=(_("Its village and item are unknown, so it cannot be shown here"),)
            )
        published = current if self._submission.is_open else self._bases[path]
        table = _ReviewedTable(path, location, published, submitted)
        review = self._contents_of(table)
        review = self._with_changes(review, table)
        if submitted:
            review = _with_subjects(review, location, self._villages[location.village.slug])
        if path in self._parties:
            resources = self._villages[location.village.slug].items[location.item.name]
            ledger = next(resource for resource in resources if resource.path == path)
            review = _with_parties(review, ledger, self._parties[path])
        review = _with_notes(review, self._notes.get(path, ()))
        if self._submission.is_open:
            review = with_bank_result(self._context, review, self._changes[location.village.slug], location)
        return self._with_register_line(review, table)

    def _contents_of(self, table: _ReviewedTable) -> TableReview:
        """Return the figures and rows of a table, or the statement that there is nothing to report."""
        location = table.location
        if table.submitted:
            review = review_of(
                self._villages[location.village.slug],
                location,
                table.submitted,
                self._notes.get(table.path, ()),
                shows_persons=self._submission.is_open,
                is_alone=bool(self._outdated),
            )
        else:
            review = TableReview(
                location.title, (_("Nothing this period: there is nothing to publish"),), is_nil=True
            )
        if self._submission.is_open:
            return review
        return replace(review, names="", is_outdated=table.path in self._outdated)

    def _with_changes(self, review: TableReview, table: _ReviewedTable) -> TableReview:
        """Add the differences from the published version, and from the version that was last returned."""
        context, submission = self._context, self._submission
        location, submitted = table.location, table.submitted
        is_first_of_village = location.village.slug not in self._compared
        compared = self._comparison(location.village)
        if is_first_of_village and submission.is_open:
            review = replace(review, elsewhere=tuple(self._elsewhere(location.village)))
        change = compared.changes.get(table.path)
        alters_others = change is not None and bool(change.meanings or change.sources)
        is_edit = table.published is not None and not self._changes_only_parties(table)
        if submitted and (is_edit or alters_others):
            review = replace(review, changes=_for_reviewer(context, submission, compared.of(location)))
        if returned := returned_before(context, submission, location, submitted):
            reason, earlier = returned
            fixes = None
            if submitted and earlier:
                edits = changes_between(self._snapshot.config, location, earlier, submitted)
                fixes = _for_reviewer(context, submission, edits)
            review = replace(review, returned=EarlierReturn(reason=reason, fixes=fixes))
        return review

    def _with_register_line(self, review: TableReview, table: _ReviewedTable) -> TableReview:
        """Add what the table's line in publications.csv says. A correction has a line; an update has none."""
        location = table.location
        line = self._register_lines.get((location.village.slug, location.item.name, location.stem))
        if line is None:
            review = replace(review, is_update=self._is_update(table))
        else:
            review = replace(review, posting=_posting(line), is_update=self._only_adds_receipts(table))
        # Only the tables that the clerk uploaded have notes. The others had a balance carried into them.
        is_carried = bool(self._notes) and table.path not in self._notes
        if is_carried and table.published and not location.item.is_document:
            note = line.note if line else ""
            return replace(review, follows=note or _("Follows"))
        return review

    def _is_update(self, table: _ReviewedTable) -> bool:
        """Return whether a table changes only its parties, was typed into a form, or only gains receipts."""
        if self._changes_only_parties(table):
            return True
        if any(kind == TYPED for kind, _text in self._notes.get(table.path, ())):
            return True
        return self._only_adds_receipts(table)

    def _only_adds_receipts(self, table: _ReviewedTable) -> bool:
        change = self._comparison(table.location.village).changes.get(table.path)
        return change is not None and only_adds_receipts(change.rows)

    def _changes_only_parties(self, table: _ReviewedTable) -> bool:
        return table.published == table.submitted and table.path in self._parties


def _for_reviewer(context: AppContext, submission: Submission, changes: TableChanges) -> TableChanges:
    """Return the changes for display. Once a submission is decided, personal data in them is hidden."""
    if submission.is_open:
        return changes
    if changes.is_private:
        return replace(changes, rows=())
    is_personal = context.hides(context.snapshot())
    return changes.reworded(lambda _column, text: translate_message(HIDDEN) if is_personal(text) else text)


def _with_parties(review: TableReview, ledger: Resource, parties: SubmittedVersions | None) -> TableReview:
    if parties is None:
        text = _(
            "This submission also names payees, handlers or approvers, which are not on this machine. "
            "If you approve it here, the ledger is published and they are not kept."
        )
        return replace(review, advice=text)
    rows, text = rows_with_parties(review.rows, ledger.table, parties, ledger.period.start.year)
    return replace(review, rows=rows, advice=text)


def _with_subjects(review: TableReview, location: TablePath, village: VillageData) -> TableReview:
    """Return a table of questions that says in words which page or payment each is about."""
    name = location.item.schema.name_of("asked")
    if name is None or location.item.is_document:
        return review
    resources = [resource for group in village.items.values() for resource in group]
    titles = (name, heading(location.item.schema.field_named(name)))

    def shown(title: str, text: str) -> str:
        return asked_text(text, resources) if title in titles else text

    rows = tuple(
        replace(row, cells=tuple((title, shown(title, text)) for title, text in row.cells))
        for row in review.rows
    )
    changes, fixes = (
        table_changes.reworded(shown) if table_changes else None
        for table_changes in (review.changes, review.returned.fixes)
    )
    return replace(review, rows=rows, changes=changes, returned=review.returned._replace(fixes=fixes))


def _with_notes(review: TableReview, notes: Notes) -> TableReview:
    def of(*kinds: str) -> Iterator[str]:
        return (translatable_note(text) for kind, text in notes if kind in kinds)

    reasons = (text for kind, text in notes if kind == OUTSTANDING)
    outstanding = (_("Outstanding items: {reason}").format(reason=text) for text in reasons)
    figure_notes = FigureNotes(
        checked=(*of(PROVED), *review.notes.checked),
        doubted=(*review.notes.doubted, *of(UNPROVED), *outstanding),
        unchecked=(*review.notes.unchecked, *of(UNCOMPARED, TYPED)),
    )
    return replace(
        review,
        notes=figure_notes,
        decided=tuple(answers_in(notes)),
        by_rule=tuple(by_rule_in(notes)),
    )


def _posting(line: Publication) -> str:
    if line.posted_from is None:
        return ""
    return posting_text(line.posted_from, line.posted_to, line.location)
