"""Chooses the villages to visit next, each with its reason. The order is not a ranking.

A *lot* is a village that is drawn at random. A village is *silent* if it has no recent ledger.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple

# The most visits that are suggested for each reason.
from generator.audit.flags.flag_log import FlagState
from generator.audit.pages.worklist import Question, Worklist
from generator.check.figures import money
from generator.core.language import _, ngettext, translate_message
from generator.core.language.translate import in_current_language
from generator.core.values.flag import short_digest
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.render.parts.number_text import join_sentences

_UNANSWERED = 3
_VANISHED = 2
_ANSWERED = 2
_SILENT = 2
_WAITING = (FlagState.OPEN, FlagState.ASKED, FlagState.UNKNOWN)
_VILLAGES_PER_LOT = 100
_MOST_LOTS = 3
# Three months, and the days that a village has for publishing the first of them.
_SILENCE = timedelta(days=107)


class Visit(NamedTuple):
    """A village, why to go there, and what to look at."""

    village: Village
    reason: str
    look_at: str


def next_visits(
    worklist: Worklist, villages: Sequence[Village], questions: Sequence[Question]
) -> list[Visit]:
    """Return which of ``villages`` to visit; ``questions`` are theirs, most money first."""
    day = worklist.as_of
    visits = dict[str, Visit]()
    present = [
        place for place in villages if place.kind in ("village", "community") and place.is_open_on(day)
    ]
    gone = Counter(place.slug for place in villages for _flag in worklist.unclosed_gone(place.slug))
    unclosed = gone + Counter(
        question.village.slug for question in questions if question.state is not FlagState.CLOSED
    )
    unanswered = (
        _unanswered(worklist, question, unclosed[question.village.slug])
        for question in questions
        if question.state in _WAITING
    )
    vanished = (_vanished(worklist.villages[slug], count) for slug, count in gone.most_common())
    answered = (
        _answered(worklist, question) for question in questions if question.state is FlagState.ANSWERED
    )
    groups = (
        (_UNANSWERED, unanswered),
        (_VANISHED, vanished),
        (_ANSWERED, answered),
        (_SILENT, _silent(worklist, present)),
    )
    for most, candidates in groups:
        full = len(visits) + most
        for visit in candidates:
            visits.setdefault(visit.village.slug, visit)
            if len(visits) == full:
                break
    # The random draw ignores the villages already listed, so that it stays the same for the whole quarter.
    quarter = Period.holding(day, "quarter").text
    drawn = sorted(present, key=lambda place: short_digest(worklist.seed, quarter, place.slug))
    for village in drawn[: min(_MOST_LOTS, 1 + len(present) // _VILLAGES_PER_LOT)]:
        if listed := visits.get(village.slug):
            reason = listed.reason + _(" It was also selected at random this quarter.")
            look_at = listed.look_at
        else:
            reason = _("Selected at random this quarter; any village may be chosen.")
            look_at = _("passbooks and timesheets; then talk to the people who were paid")
        visits[village.slug] = Visit(village, reason, look_at)
    return list(visits.values())


def _unanswered(worklist: Worklist, question: Question, unclosed: int) -> Visit:
    matter = _matter(worklist, question, unclosed)
    days = question.status.age(worklist.as_of)
    if question.status.reopening:
        reason = _("{matter}: {state}.").format(
            matter=matter, state=in_current_language(question.status.reopening)
        )
    elif question.state is FlagState.OPEN:
        reason = _("{matter}. The question has not been asked yet.").format(matter=matter)
    elif question.state is FlagState.UNKNOWN:
        reason = _("{matter}. It is not known whether the question has been asked or closed.").format(
            matter=matter
        )
    elif days is None:
        reason = _("{matter}. It is not known whether or when the question was asked.").format(matter=matter)
    elif not days:
        reason = _("{matter}. The question was asked today.").format(matter=matter)
    else:
        reason = ngettext(
            "{matter}. The question has gone unanswered for {days} day.",
            "{matter}. The question has gone unanswered for {days} days.",
            days,
        ).format(matter=matter, days=days)
    return Visit(
        question.village,
        join_sentences(reason, in_current_language(question.flag.caveat)),
        translate_message(worklist.rules[question.flag.name].look_at),
    )


def _matter(worklist: Worklist, question: Question, unclosed: int) -> str:
    """Return the start of a visit's reason. If the village has several matters, it names the first."""
    amount = money(question.flag.amount) if question.flag.amount else ""
    if unclosed == 1:
        if amount:
            return _("There is one matter, involving ¥{amount}").format(amount=amount)
        return _("There is one matter")
    if question.state is FlagState.UNKNOWN:
        total = ngettext("{count} matter is listed. ", "{count} matters are listed. ", unclosed)
    else:
        total = ngettext("{count} matter is still open. ", "{count} matters are still open. ", unclosed)
    first = _("Start with “{title}”, which involves ¥{amount}") if amount else _("Start with “{title}”")
    title = translate_message(worklist.rules[question.flag.name].title)
    return total.format(count=unclosed) + first.format(title=title, amount=amount)


def _vanished(village: Village, count: int) -> Visit:
    reason = ngettext(
        "{count} matter raised with the village is no longer listed but is still open.",
        "{count} matters raised with the village are no longer listed but are still open.",
        count,
    ).format(count=count)
    return Visit(village, reason, _("the original receipts, and whether and why the rows were changed"))


def _answered(worklist: Worklist, question: Question) -> Visit:
    return Visit(
        question.village,
        join_sentences(
            _("An answer has been given but not yet verified."), in_current_language(question.flag.caveat)
        ),
        translate_message(worklist.rules[question.flag.name].look_at),
    )


def _silent(worklist: Worklist, villages: Sequence[Village]) -> Iterator[Visit]:
    """Yield the villages without a recent ledger for the rules to check, the oldest ledger first."""
    ends = {slug: examined.ledger_end for slug, examined in worklist.examined.items()}
    for village in sorted(villages, key=lambda place: ends.get(place.slug) or date.min):
        end = ends.get(village.slug)
        if village.slug not in ends:
            reason = _("It could not be checked this time, so no rules were applied to it.")
        elif worklist.as_of - (end or village.valid_from or village.added_on or date.min) <= _SILENCE:
            continue
        elif end is None:
            reason = _("There is no monthly ledger for the rules to check.")
        else:
            reason = _("There is no ledger after {month}, so the rules cannot check later months.").format(
                month=Period.holding(end, "month").title
            )
        yield Visit(village, reason, _("the books and passbooks"))
