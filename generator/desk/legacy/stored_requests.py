"""Hands in the postings and reverts that an earlier release kept waiting as files."""

from __future__ import annotations

import json
from datetime import datetime
from pathlib import Path

from generator.compare.versions.county_erasures import purged_lists
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.desk.pages.views.submission_view import submission_slug
from generator.desk.submission_service import GitRefusedError, SubmissionService
from generator.desk.submissions.plain_words import log_problem
from generator.desk.submissions.posting import Posting
from generator.desk.submissions.requests import posting_request, revert_request
from generator.desk.submissions.submission_status import LapsedError
from generator.privacy.purge.purge_record import list_records


def convert_stored_requests(office: SubmissionService, config: CountyConfig, now: datetime) -> None:
    """Turn each such file into a submission. A failure is logged, and the file stays if a retry may work."""
    folder = office.home / "follow-ups"
    for path in sorted((*folder.glob("*.posting.json"), *folder.glob("*.revert.json"))):
        try:
            if not office.deletions.is_owed(path):
                _convert(office, config, path, now)
        except LapsedError as problem:
            log_problem(f"{path.name}: {problem}")
        except (ValueError, KeyError, TypeError) as damage:  # its text may quote what was typed
            log_problem(f"{path.name}: {type(damage).__name__}")
        except (GitRefusedError, OSError) as problem:
            log_problem(problem)
            continue
        office.deletions.delete(path)


def _convert(office: SubmissionService, config: CountyConfig, path: Path, now: datetime) -> None:
    by_slug = {submission_slug(submission.name): submission for submission in office.submissions()}
    approved = by_slug[path.name.partition(".")[0]]
    written = path.stat().st_mtime
    role, fields, is_declined = json.loads(path.read_bytes())
    moment = min(now, datetime.fromtimestamp(written, now.tzinfo))
    roots = filter(None, (config.root, purged_lists(config.root, config.settings.private_content)))
    if any(purge.stat().st_mtime > written for root in roots for purge in list_records(root)):
        # What was typed before a purge may hold the erased value.
        fields |= {"reason": _("(The reason that was given has been deleted)"), "place": ""}
    if "posted_from" in fields:
        request = posting_request(
            [approved],
            Posting.read(fields["posted_from"], fields["posted_to"], fields["place"]),
            role,
            moment,
            is_again="again" in fields,
        )
    else:
        request = revert_request(approved, role, fields["reason"], moment)
    asked = office.ask(request)
    if is_declined:
        office.decline(asked.name, approved.reviewer, moment)
