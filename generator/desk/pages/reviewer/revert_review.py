"""What a reviewer is shown before she signs a revert: each table as it is, and as it will be.

A table's ``base`` is its content before the submission, which the revert restores. "Parties" are the payees,
handlers and approvers of a ledger's entries, which are kept private.
"""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import dataclass, replace

from generator.core.language import _
from generator.core.values.resource import Package, RegisterKind
from generator.desk.pages.reviewer.list_names import display_of
from generator.desk.pages.reviewer.table_review import TableReview, checked_data, lines_of, review_of
from generator.desk.pages.views.compared_tables import ComparedTables
from generator.desk.pages.views.contacts_view import contact_changes, village_of
from generator.desk.pages.views.diff_view import TableChanges, new_record
from generator.desk.pages.views.questioned_rows import moved_references
from generator.desk.stores.table_location import TablePath, parse_table_path
from generator.desk.submission_service import Submission
from generator.desk.web.app_context import AppContext
from generator.importer.staging.preview_checks import with_staged
from generator.importer.write.later_tables import consequences_of


@dataclass(frozen=True, slots=True)
class RevertReview:
    """One table of a revert; ``changes`` lead from ``now`` to ``after``.

    ``references`` name the questions and citations whose row goes or changes, and say if parties go back.
    """

    now: TableReview | None
    after: TableReview
    changes: TableChanges | None = None
    references: Sequence[str] = ()


def revert_reviews(context: AppContext, submission: Submission, *, shows_persons: bool) -> list[RevertReview]:
    """Return what a revert does, also to later periods; persons appear only if they will be displayed."""
    snapshot = context.snapshot()
    office = context.office
    bases = office.details.bases_of(submission.name)
    registered = office.details.registers_of(submission.name)
    reviews = []
    tables = []
    parties = office.details.parties_of(submission.name)
    for path, now, _ours in office.details.tables_of(submission.name):
        if village := village_of(path, snapshot):
            numbers = contact_changes(village, path, now, bases[path] or b"")
            reviews.append(RevertReview(None, TableReview(numbers.title, (numbers.summary,)), numbers))
        elif location := parse_table_path(path, snapshot):
            tables.append((location, now, bases[path]))
    today = context.day(snapshot)
    for village in dict.fromkeys(location.village for location, _now, _base in tables):
        village_tables = [table for table in tables if table[0].village == village]
        package, reverted = _before_and_after(context.package_of(village), village_tables, registered)
        restored = [location.staged(base or b"") for location, now, base in village_tables if now != base]
        following = consequences_of(context.package_of(village), restored, snapshot.config, today)
        for carried in following.carried:
            resource, content = carried.resource, carried.content
            if location := parse_table_path(resource.path, snapshot):
                village_tables.append((location, resource.committed, content))
                reverted = _with_content(reverted, location, content)
        present, future = (checked_data(state, snapshot.config, today) for state in (package, reverted))
        versions = {location.display_path: (now, base) for location, now, base in village_tables}
        compared = ComparedTables(snapshot.config, village, versions, today)
        for location, now, base in village_tables:
            shown = review_of(present, location, now) if now else None
            references = moved_references(package, reverted, [(location.item, location.stem)])
            if location.display_path in parties:
                references = [
                    *references,
                    _(
                        "The private payees, handlers and approvers go back "
                        "to what they were before this submission too."
                    ),
                ]
            if not base:
                gone = TableReview(location.title, (_gone_text(reverted, location, is_nil=not now),))
                reviews.append(RevertReview(shown, gone, references=references))
                continue
            changes = compared.of(location) if now else new_record(location, base)
            is_displayed = display_of(lines_of(reverted, location), today) is not None
            if location.item.is_private and not (shows_persons and is_displayed):
                changes = replace(changes, rows=())
            reviews.append(RevertReview(shown, review_of(future, location, base), changes, references))
    return reviews


def _before_and_after(
    package: Package,
    tables: Sequence[tuple[TablePath, bytes | None, bytes | None]],
    registered: Container[str],
) -> tuple[Package, Package]:
    """Return a village's records with the current version of ``tables``, and with their base version.

    A revert also removes the last line in publications.csv of each table whose path is ``registered``.
    """
    reverted = package
    for location, now, base in tables:
        package = _with_content(package, location, now)
        reverted = _with_content(reverted, location, base)
        if location.display_path in registered:
            last = max(lines_of(reverted, location), key=lambda line: line.attempt, default=None)
            lines = tuple(line for line in reverted.publications if line is not last)
            reverted = replace(reverted, publications=lines)
    return package, reverted


def _with_content(package: Package, location: TablePath, content: bytes | None) -> Package:
    """Return a village with this content at ``location``, or with nothing there."""
    key = (location.item.name, location.stem)
    others = tuple(resource for resource in package.resources if (resource.item.name, resource.stem) != key)
    return with_staged(replace(package, resources=others), [location.staged(content)] if content else [], ())


def _gone_text(reverted: Package, location: TablePath, *, is_nil: bool) -> str:
    if is_nil:
        return _("The nil report leaves the site, and the period counts as unpublished again.")
    nil = (location.item.name, location.period.text, RegisterKind.NOTHING_TO_REPORT)
    if any((line.item, line.stem, line.kind) == nil for line in lines_of(reverted, location)):
        return _("The page leaves the site, and the period is a nil report again.")
    return _("The page leaves the site, and villagers no longer see it.")
