"""Shows how a submission changes the derived amounts of tables that are already published."""

from __future__ import annotations

from dataclasses import dataclass

from generator._internal.desk.submissions.submission_service import Submission
from generator._internal.desk.web.app_context import AppContext
from generator._internal.desk.web.import_cache import FOLLOWING_CODES, ImportedUpload
from generator._internal.desk.web.views.submission_view import changes_of_submission
from generator._internal.importer.write.later_tables import broken_by
from generator._internal.messages import _
from generator._internal.records.package_reader import PackageReader


@dataclass(frozen=True, slots=True)
class OtherTableNotice:
    """What happens to another table; ``is_barred`` when the submission must not be approved for it."""

    text: str
    is_barred: bool = False


def upload_notices(imported: ImportedUpload) -> list[OtherTableNotice]:
    """Return what submitting an upload would do to other tables."""
    findings = (cell_finding.finding for table in imported.tables for cell_finding in table.findings)
    return [
        OtherTableNotice(_("{message}。{hint}。").format(message=finding.message, hint=finding.hint))
        for finding in findings
        if finding.code in FOLLOWING_CODES
    ]


def review_notices(context: AppContext, submission: Submission) -> list[OtherTableNotice]:
    """Return notices on a submission's recomputed tables, and on those that its approval would break.

    It is checked against today's records: a later month may have been approved since it was submitted.
    """
    snapshot = context.snapshot()
    config = snapshot.config
    notices = []
    for change in changes_of_submission(context, submission):
        titles = {(table.item.name, table.period): table.item.title for table in change.tables}
        notices += [
            OtherTableNotice(_("「{title}」：{note}").format(title=f"{period.title} {title}", note=line.note))
            for line in change.lines
            for (item, period), title in titles.items()
            if (line.item, line.stem) == (item, period.text) and line.note not in ("", submission.reason)
        ]
        package = PackageReader(config).read_package(change.village)
        for broken in broken_by(package, change.tables, config, context.day(snapshot)):
            if broken.is_same_item:
                text = _(
                    "「{title}」会接不上：{problem}。请退回；编制的人「拿出来接着改」，按现在的记录再交一次。"
                )
            else:
                text = _("通过以后「{title}」会对不上，页面会写「待更正」：{problem}。那一张也要更正。")
            text = text.format(title=broken.resource.title, problem=broken.finding.message)
            notices.append(OtherTableNotice(text, broken.is_same_item))
    return notices
