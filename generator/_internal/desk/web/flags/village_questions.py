"""Finds the questions that were put to a village, which are all that its clerk sees of the worklist."""

from __future__ import annotations

from collections.abc import Iterable

from generator._internal.desk.web.app_context import AppContext
from generator._internal.flags.flag_log import FlagState, StepKind, read_flag_log
from generator._internal.model.village import Village
from generator._internal.site.audit.worklist import Question, Worklist


def is_for_village(question: Question) -> bool:
    """Return whether a flag was asked, is not closed, and has no row of another village."""
    is_unclosed = question.state in (FlagState.ASKED, FlagState.ANSWERED)
    return is_unclosed and question.status.asked_on is not None and not question.names_others


def asked_worklist(context: AppContext, villages: Iterable[Village]) -> Worklist | None:
    """Return the worklist of those ``villages`` that were asked something; None if none was."""
    snapshot = context.whole_county()
    day = context.day(snapshot)
    asked = {
        (village.slug, name)
        for village in villages
        for name, steps in read_flag_log(village, snapshot.config, day).steps.items()
        if steps[-1].kind is not StepKind.CLOSE and any(step.kind is not StepKind.ANSWER for step in steps)
    }
    if not asked:
        return None
    slugs = {slug for slug, _name in asked}
    # The whole county is read only for a question that the village's own records do not raise.
    for is_alone in (True, False):
        worklist = context.flags.worklist(
            snapshot, day, context.statuses.checked, lambda one: one.slug in slugs, is_alone=is_alone
        )
        if asked <= {(question.village.slug, question.flag.id) for question in worklist.questions}:
            break
    return worklist
