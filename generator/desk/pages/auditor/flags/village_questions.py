"""Finds the questions that were put to a village, which are all that its clerk sees of the worklist.

The package's docstring defines "flag", "step" and "gone".
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from generator.audit.flags.find_flags import red_flags_of
from generator.audit.flags.flag_log import FlagState, GoneFlag, Step, StepKind, read_flag_log
from generator.audit.flags.red_flag import CountyRedFlag, RedFlag
from generator.audit.pages.question_views import QuestionViews
from generator.audit.pages.worklist import Question, Worklist
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.village import Village
from generator.desk.accounts.account import AccountRole
from generator.desk.accounts.rights import Action, is_allowed
from generator.desk.pages.auditor.flags.desk_addresses import VillageAddresses
from generator.desk.web.app_context import AppContext


class BoardQuestion(NamedTuple):
    """A question as a line of the month board, with the ``facts`` that are shown below it."""

    url: str
    question: str
    facts: tuple[str, ...]
    state: str
    state_title: str


def is_for_village(question: Question) -> bool:
    """Return whether a flag was asked, is not closed, and has no row of another village."""
    is_unclosed = question.state in (FlagState.ASKED, FlagState.ANSWERED)
    return is_unclosed and question.status.asked_on is not None and not question.names_others


def may_name_others(gone: GoneFlag, rules: Mapping[str, RedFlag]) -> bool:
    """Return whether a flag had rows of another village, or may have had if its log does not say."""
    last = next((step for step in reversed(gone.steps) if step.matter or step.names_others is not None), None)
    if last is not None and last.names_others is not None:
        return last.names_others
    return gone.rule not in rules or isinstance(rules[gone.rule], CountyRedFlag)


def gone_for_village(worklist: Worklist) -> list[tuple[str, GoneFlag]]:
    """Return the open questions whose flags are gone, each with its village's slug."""
    return [
        (slug, gone)
        for slug, gone_flags in worklist.gone.items()
        for gone in gone_flags
        if gone.asked_on and not may_name_others(gone, worklist.rules)
    ]


def questions_on_board(context: AppContext) -> list[BoardQuestion]:
    """Return the questions that were put to the villages whose records the account prepares."""
    villages = (
        village
        for village in context.snapshot().county.villages
        if context.may(Action.PREPARE, [village.folder])
    )
    worklist = asked_worklist(context, villages)
    return [] if worklist is None else board_questions(worklist)


def closed_questions(context: AppContext) -> list[tuple[Step, ...]]:
    """Return the questions and answers of each closed matter, the latest first, for a clerk to reread.

    Only the log is read, which keeps the home page fast. Accounts that may inquire have the worklist instead.
    """
    if context.may(Action.INQUIRE):
        return []
    snapshot = context.snapshot()
    day = context.day(snapshot)
    rules = red_flags_of(snapshot.config)
    threads = []
    for village in snapshot.county.villages:
        if not context.may(Action.PREPARE, [village.folder]):
            continue
        for name, steps in read_flag_log(village, snapshot.config, day).steps.items():
            was_asked = any(step.kind is StepKind.ASK for step in steps)
            is_closed = steps[-1].kind is StepKind.CLOSE
            if was_asked and is_closed and not may_name_others(GoneFlag(name, steps), rules):
                threads.append(tuple(step for step in steps if step.kind in (StepKind.ASK, StepKind.ANSWER)))
    return sorted(threads, key=lambda thread: thread[-1].day, reverse=True)


def unseen_notice(context: AppContext, village: Village) -> str:
    """Return why nobody in ``village`` can see a question at the desk, or "" if somebody can."""
    if context.county_desk is None:
        return ""
    accounts = context.county_desk.accounts.all()
    roles = {account.role for account in accounts if is_allowed(account, Action.PREPARE, [village.folder])}
    if AccountRole.CLERK in roles:
        return ""
    if roles:
        text = _(
            "{village} has no clerk with an active account, so only the township accountant sees a question. "
            "Ask in person or by phone, then note the answer."
        )
    else:
        text = _(
            "{village} has no clerk with an active account, so nobody there can see a question. "
            "Ask in person or by phone, then note the answer."
        )
    return text.format(village=village.name)


def board_questions(worklist: Worklist) -> list[BoardQuestion]:
    """Return all that the villages see of ``worklist``, first what waits for their answer."""
    views = QuestionViews(worklist, VillageAddresses())
    lines = []
    for question in filter(is_for_village, worklist.questions):
        view = views.entry(question)
        asked = _last_asked(question.status.all_steps) or view.question
        facts = (view.village.title, view.amount and _("¥{figure}").format(figure=view.amount), view.age)
        lines.append(BoardQuestion(view.url, asked, facts, view.state, view.state_title))
    for slug, flag in gone_for_village(worklist):
        gone = views.gone_for_village(slug, flag)
        asked = _last_asked(flag.steps) or gone.heading
        facts = (gone.village.title, _("Not raised now"), gone.age)
        lines.append(BoardQuestion(gone.village.url, asked, facts, gone.state, gone.state_title))
    return sorted(lines, key=lambda line: line.state != FlagState.ASKED)


def _last_asked(steps: Sequence[Step]) -> str:
    """Return the words of the latest question; "" if the auditor added none to the rule's own."""
    return next((step.text for step in reversed(steps) if step.kind is StepKind.ASK), "")


def open_questions(villages: Iterable[Village], config: CountyConfig, day: date) -> set[tuple[str, str]]:
    """Return the village's slug and the flag's id of each question that was asked and is not closed."""
    asked = set()
    for village in villages:
        for name, steps in read_flag_log(village, config, day).steps.items():
            is_closed = steps[-1].kind is StepKind.CLOSE
            if not is_closed and any(step.kind is not StepKind.ANSWER for step in steps):
                asked.add((village.slug, name))
    return asked


def asked_worklist(context: AppContext, villages: Iterable[Village]) -> Worklist | None:
    """Return the worklist of those ``villages`` that were asked something; None if none was."""
    snapshot = context.whole_county()
    day = context.day(snapshot)
    asked = open_questions(villages, snapshot.config, day)
    if not asked:
        return None
    slugs = {slug for slug, _name in asked}
    # The whole county is read only for a question that the village's own records do not raise.
    for is_alone in (True, False):
        worklist = context.flags.worklist(
            snapshot, day, lambda village: village.slug in slugs, is_alone=is_alone
        )
        if asked <= {(question.village.slug, question.flag.id) for question in worklist.questions}:
            break
    return worklist
