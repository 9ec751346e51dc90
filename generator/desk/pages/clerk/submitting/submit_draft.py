"""Submits the valid tables of a draft, and keeps their originals."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from generator.desk.pages.clerk.submitting.build_submission import (
    build_submissions,
    needs_reason,
)
from generator.desk.pages.clerk.submitting.closing_consent import replaced_closings
from generator.desk.pages.clerk.submitting.earlier_submissions import paths_of, returning_titles
from generator.desk.pages.clerk.submitting.keep_original import keep_original
from generator.desk.pages.clerk.submitting.submission_accounts import note_handed_in
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.submission_service import (
    Conflict,
    GitRefusedError,
    Submission,
)
from generator.desk.web.app_context import AppContext


@dataclass(slots=True)
class SubmitResult:
    """The submissions and conflicts of an upload's villages; ``problem`` is the first refusal."""

    done: list[Submission] = field(default_factory=list)
    clashes: list[Conflict] = field(default_factory=list)
    problem: str = ""


def submit_tables(
    context: AppContext,
    imported: ImportedUpload,
    form: Mapping[str, str],
    over: Sequence[str] = (),
    *,
    is_whole: bool,
) -> SubmitResult:
    """Make one submission for each village. ``over`` are the paths whose conflicts the clerk overrides.

    ``is_whole`` means that these tables are all of the upload. Each original is stored before its
    submission appears, so a desk that is killed leaves no submission without one.
    """
    if problem := replaced_closings(imported).problem(form):
        return SubmitResult(problem=problem)
    keep = partial(keep_original, context, imported, is_whole=is_whole)
    result = SubmitResult()
    try:
        parts = [replace(part, on_named=keep) for part in build_submissions(imported, form)]
        outcomes = context.office.hand_in_each(parts, context.clock(), over=over)
    except GitRefusedError as refused:
        outcomes = [refused]
    note_handed_in(context, outcomes)
    for outcome in outcomes:
        if isinstance(outcome, Submission):
            result.done.append(outcome)
        elif isinstance(outcome, GitRefusedError):
            result.problem = result.problem or str(outcome)
        else:
            result.clashes += outcome
    return result


def set_aside(context: AppContext, key: str, paths: Sequence[str]) -> None:
    """Exclude the tables at ``paths`` from a draft's later submissions. The draft keeps its files."""
    upload = context.uploads.load(key)
    context.uploads.save(replace(upload, given_up=(*upload.given_up, *paths)))


def asks_why(context: AppContext, imported: ImportedUpload) -> bool:
    """Return whether the draft corrects something that was published, and so needs a reason."""
    return any(map(needs_reason, imported.tables)) or bool(returning_titles(context, paths_of(imported)))
