"""Checks a merge request and, if its commits pass the privacy scan, reviews what it changes."""

from __future__ import annotations

import os
from datetime import date
from pathlib import Path

from generator.check.reports.brought_findings import ProposedMerge, brought_findings
from generator.core.config.county_config import load_config
from generator.core.config.settings import load_settings
from generator.core.git.git_log import is_shallow
from generator.core.git.queries import find_top
from generator.core.language import _
from generator.core.values.finding import Finding, SetupError
from generator.ocr.reader import use_models
from generator.privacy.allowlist import load_allowances
from generator.privacy.purge.erased_history import check_push
from generator.privacy.scan.scan_git import scan_range
from generator.publish.review.request_comment import Review
from generator.publish.review.request_review import RequestReview


def check_request(proposal: ProposedMerge, *, day: date, workers: int) -> tuple[list[Finding], Review]:
    """Return the findings that a request brings, and the other parts of its comment."""
    review = _start_review(proposal, day)
    if isinstance(review, Review):
        return brought_findings(proposal, day=day, workers=workers).findings, review
    brought = brought_findings(proposal, day=day, workers=workers, read=review.readings.of_village)
    return brought.findings, review.finish(brought.readings)


def _start_review(proposal: ProposedMerge, day: date) -> RequestReview | Review:
    """Return the review to run, or a finished one that says why no change is shown."""
    if not proposal.is_related or proposal.base is None:
        if is_shallow(proposal.root):
            return Review(
                note=_("The changes cannot be shown in this shallow clone; run git fetch --unshallow first")
            )
        return Review(
            note=_("The changes cannot be shown, because this branch shares no commit with the main branch")
        )
    try:
        config = load_config(proposal.merged)
        use_models(load_settings(proposal.root).ocr_models)
        if has_leaks(proposal.root, f"{proposal.base}..{proposal.head}", day):
            return Review(
                note=_("The changes are not shown, because the privacy scan failed; see the pipeline's log"),
                has_leaks=True,
            )
        return RequestReview(proposal, proposal.base, config, day)
    except SetupError:
        return Review(
            note=_("The changes cannot be shown, because the settings or the history cannot be read")
        )


def has_leaks(root: Path, span: str, day: date) -> bool:
    """Return whether the commits hold personal data, or bring back what a purge removed."""
    top = find_top(root) or root
    new_commits, erased = check_push(top, span)
    if erased:
        return True
    new_leaks = scan_range(top, new_commits, is_push=True)
    leaks = load_allowances(root).keep(
        new_leaks, day, named=lambda file: Path(os.path.relpath(top / file, root)).as_posix()
    )
    return any(leak.is_error for leak in leaks)
