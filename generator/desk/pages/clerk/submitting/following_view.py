"""Tells clerk and reviewer what a submission would do to the records that are already published.

A "broken" table is one that would fail its checks after the change. 本期无 is a nil report: the declaration
that a period had nothing to publish.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from generator.check.calendar.obligations import nil_lines
from generator.check.succession import outside_text
from generator.compare.changes.later_changes import later_changes
from generator.core.language import _, join_statements
from generator.core.values.period import read_stem
from generator.core.values.resource import Package, RegisterKind
from generator.desk.pages.clerk.submitting.barred_months import months_barred_by
from generator.desk.pages.clerk.submitting.build_submission import changes_of
from generator.desk.pages.clerk.submitting.earlier_submissions import (
    earlier_notices,
    paths_of,
    rival_notices,
)
from generator.desk.pages.clerk.submitting.previews import changes_of_submission
from generator.desk.pages.clerk.submitting.removed_names import removed_names
from generator.desk.pages.views.questioned_rows import questioned_rows
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.stores.follow_ups import FollowUpKind
from generator.desk.stores.import_cache import FOLLOWING_CODES, ImportedUpload
from generator.desk.stores.preview_site import DraftChange
from generator.desk.submission_service import Submission, SubmissionStatus
from generator.desk.web.app_context import AppContext
from generator.importer.staging.preview_checks import with_staged
from generator.importer.write.later_tables import BrokenTable, broken_by, rests_on
from generator.render.parts.roles import role_text

_LISTED_CHANGES = 5

# The findings that are repeated on the submission form.
_SAID_AGAIN = (
    "sheet-bank-statement",
    "sheet-receipts-moved",
    "sheet-receipts-alike",
    "sheet-parties-public",
    "sheet-parties-lost",
    "sheet-scheme-withheld",
)


@dataclass(frozen=True, slots=True)
class OtherTableNotice:
    """What happens to another table; ``is_barred`` when the submission must not be approved for it."""

    text: str
    is_barred: bool = False
    first: str = ""  # the short name of the submission to be decided before this one


def upload_notices(imported: ImportedUpload) -> list[OtherTableNotice]:
    """Return what submitting an upload would do to other tables."""
    findings = (cell_finding.finding for table in imported.tables for cell_finding in table.findings)
    return [
        OtherTableNotice(_("{message}. {hint}.").format(message=finding.message, hint=finding.desk_hint))
        for finding in findings
        if finding.code in FOLLOWING_CODES
    ]


def hand_in_notices(context: AppContext, imported: ImportedUpload) -> list[OtherTableNotice]:
    """Return what a clerk must know before submitting an upload, whatever its kind."""
    findings = [cell_finding.finding for table in imported.tables for cell_finding in table.findings]
    findings += [cell_finding.finding for _file, cell_finding in imported.report.findings]
    named = {finding.facts["title"] for finding in findings if finding.code == "sheet-other-wrong"}
    doubt = _(
        "Row {row} reads like “{category}”. Unanswered, it may be counted wrongly, and the reviewer is told."
    )
    weighty = [finding for finding in findings if finding.code in _SAID_AGAIN]
    if imported.upload.document is not None:
        # A form leads straight to the page that submits, so the clerk has not seen its warnings yet.
        weighty = [located.finding for _file, located in imported.findings if not located.is_read_back]
    notices = [
        *upload_notices(imported),
        *(
            OtherTableNotice(_("{message}. {hint}.").format(message=finding.message, hint=finding.desk_hint))
            for finding in weighty
        ),
        *(
            OtherTableNotice(doubt.format(row=finding.place.line, category=finding.facts["likely"]))
            for finding in findings
            if finding.code == "category-unstated"
        ),
        *map(OtherTableNotice, earlier_notices(context, paths_of(imported))),
        *map(OtherTableNotice, rival_notices(context, paths_of(imported))),
    ]
    if removed_names(imported):
        warning = _(
            "The text that you removed seems to contain a name, and the list of corrections will still show "
            "it. To remove it from the site, ask the county administrator to purge it."
        )
        notices.append(OtherTableNotice(warning))
    for change in changes_of(imported, {}):
        package = context.package_of(change.village)
        notices += map(OtherTableNotice, questioned_rows(package, change.tables))
        notices += _waiting_month_notices(context, change)
        notices += [
            OtherTableNotice(_withheld_text(broken))
            for broken in _broken(context, change)
            if broken.resource.title not in named
        ]
    return notices


def nil_notices(context: AppContext, change: DraftChange) -> list[OtherTableNotice]:
    """Return a notice for each record that declaring periods 本期无 would hold back."""
    return [
        OtherTableNotice(
            _nil_text(broken) if broken.is_same_item else _withheld_text(broken), broken.is_same_item
        )
        for broken in _broken(context, change)
    ]


def _broken(context: AppContext, change: DraftChange) -> list[BrokenTable]:
    snapshot = context.snapshot()
    package = with_staged(context.package_of(change.village), change.waiting, ())
    checked = context.checked_with(change).package
    return broken_by(package, change.tables, snapshot.config, context.day(snapshot), change.lines, checked)


def _waiting_month_notices(context: AppContext, change: DraftChange) -> Iterator[OtherTableNotice]:
    text = _(
        'Once this is approved, "{title}", which is waiting for review, will no longer match: {problem}. '
        "It will have to be fixed and submitted again."
    )
    for broken in months_barred_by(context, change):
        yield OtherTableNotice(text.format(title=broken.resource.title, problem=broken.finding.desk_message))


def _withheld_text(broken: BrokenTable) -> str:
    text = _(
        "After approval “{title}” will no longer agree, and its page will say so: {problem}. "
        "That table needs correcting too."
    )
    return text.format(title=broken.resource.title, problem=broken.finding.message)


def _nil_text(broken: BrokenTable) -> str:
    text = _(
        "With this nil report the published “{title}” no longer follows on: {problem}. If money moved "
        "in between, submit that period's table; if the published one is wrong, correct it first."
    )
    return text.format(title=broken.resource.title, problem=broken.finding.message)


def review_notices(context: AppContext, submission: Submission) -> list[OtherTableNotice]:
    """Return notices on what a submission has to wait for, and on the tables that it would break.

    It is checked against today's records: a later month may have been approved since it was submitted.
    """
    notices = [OtherTableNotice(text) for text in earlier_notices(context, submission.paths)]
    notices += map(OtherTableNotice, rival_notices(context, submission.paths, submission.nil_paths))
    for overwritten_table in context.office.details.overwritten_by(submission.name):
        changes = join_statements(overwritten_table.changes[:_LISTED_CHANGES]) + (
            "…" if overwritten_table.changes[_LISTED_CHANGES:] else ""
        )
        text = _("“{title}” replaces what {role} submitted before: {changes}. Ask which is right.")
        notices.append(
            OtherTableNotice(
                text.format(
                    title=overwritten_table.title, role=role_text(overwritten_table.role), changes=changes
                )
            )
        )
    for change in changes_of_submission(context, submission):
        package = context.package_of(change.village)
        notices += _order_notices(context, submission, package)
        notices += _period_notices(context, change, package)
        notices += _waiting_month_notices(context, change)
        notices += map(OtherTableNotice, questioned_rows(package, change.tables))
        notices += _later_notices(context, submission, change)
        for broken in _broken(context, change):
            text = _withheld_text(broken)
            if broken.is_same_item and not change.tables:
                text = _nil_text(broken)
            elif broken.is_same_item:
                text = _(
                    "“{title}” would not follow on: {problem}. Return the submission; "
                    "its author can take it up and submit it again on today's records."
                ).format(title=broken.resource.title, problem=broken.finding.message)
            notices.append(OtherTableNotice(text, broken.is_same_item))
    return notices


def _later_notices(
    context: AppContext, submission: Submission, change: DraftChange
) -> list[OtherTableNotice]:
    """Return a notice for each table whose figures follow those that the clerk has submitted."""
    before = with_staged(context.package_of(change.village), change.waiting, ())
    if not any(rests_on(resource, change.tables) for resource in before.resources):
        return []
    # Only the tables that the clerk uploaded have notes. The others had a balance carried into them.
    uploaded = set(context.office.details.notes_of(submission.name) or submission.paths)
    after = with_staged(before, change.tables, change.lines)
    return [OtherTableNotice(later.notice) for later in later_changes(before, after, uploaded)]


def _order_notices(context: AppContext, submission: Submission, package: Package) -> list[OtherTableNotice]:
    """Return the bar on a month while an earlier one waits, or has left a gap by not being approved."""
    months = context.months()
    if waiting := list(months.before(submission.paths)):
        other, _village, tables = min(waiting, key=lambda waiting: waiting[2][0].period.start)
        text = _(
            "The ledger for {period} is still waiting for review. "
            "This one continues it, and can be approved only after it."
        )
        return [
            OtherTableNotice(text.format(period=tables[0].period.title), True, submission_slug(other.name))
        ]
    for _other, _village, (*_earlier, table) in months.before(
        submission.paths, _awaited(context, submission)
    ):
        settled = {resource.period for resource in package.of_item(table.item.name)}
        settled |= {read_stem(line.stem)[0] for line in nil_lines(package, table.item.name)}
        if table.period not in settled:
            text = _(
                "This continues the ledger for {period}, which is not published. "
                "Wait until that is submitted again and approved, or return this one too."
            )
            return [OtherTableNotice(text.format(period=table.period.title), True)]
    return []


def _awaited(context: AppContext, submission: Submission) -> Iterator[Submission]:
    """Yield the unapproved submissions since ``submission``, and those sent back and not dismissed."""
    follow_ups = context.follow_ups()
    # The newest submission of each set of paths.
    for latest in {latest.paths: latest for latest in reversed(context.submissions())}.values():
        is_owed = latest.is_sent_back and not follow_ups.get(
            submission_slug(latest.name), FollowUpKind.DISMISSAL
        )
        if is_owed or (latest.state is not SubmissionStatus.LANDED and latest.moment >= submission.moment):
            yield latest


def _period_notices(context: AppContext, change: DraftChange, package: Package) -> Iterator[OtherTableNotice]:
    """Yield where a new record's period was published as 本期无, or is not one of its village's."""
    county = context.whole_county().county
    on_record = {(resource.item.name, resource.stem) for resource in package.resources}
    for line in change.lines:
        period = read_stem(line.stem)[0]
        if line.kind == RegisterKind.NOTHING_TO_REPORT:
            for resource in package.of_item(line.item):
                if line.stem in (resource.stem, resource.period.text):
                    text = _(
                        "{title} has been published with contents "
                        "and cannot be registered as “nothing this period”"
                    ).format(title=resource.title)
                    yield OtherTableNotice(
                        _("{message}. {hint}").format(message=text, hint=_(" Please send it back.")), True
                    )
        if (line.item, line.stem) in on_record:
            continue
        if text := outside_text(change.village, period, county):
            yield OtherTableNotice(text + _(" Please send it back."), is_barred=True)
        was_nil = any(nil.stem in (line.stem, period.text) for nil in nil_lines(package, line.item))
        if was_nil and line.kind != RegisterKind.NOTHING_TO_REPORT:
            text = _(
                "{period} was published as nil. "
                "Approval puts this in its place, and villagers see that among the corrections."
            )
            yield OtherTableNotice(text.format(period=period.title))
