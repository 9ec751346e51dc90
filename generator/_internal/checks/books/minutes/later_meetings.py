"""Finds the meetings that speak again of an approved matter, and whether they plainly take it back."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from generator._internal.checks.books.minutes.meetings import (
    DAY,
    RATIFIED_WITHIN,
    REFUSAL,
    REVOCATION,
    SHORT_DAY,
    Meeting,
    days_named,
    has_failed,
    lacks_majority,
    meetings_of,
)
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.phrases.written_sums import in_figures, sums_in
from generator._internal.checks.books.readings import LaterMeeting
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_alike,
    are_apart,
    is_opposite,
    matter_of,
    names_matter,
    share_named,
    without_others,
)
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_AGAINST = lazy_regex(f"{REVOCATION.pattern}|{REFUSAL.pattern}|不再(?![收交缴追])|停止")
_LOWERING = lazy_regex(
    r"(?:(?P<to>[压核调削缩审下]?[减降缩压调改][低少整]?[为到至])|[压核调削缩审]减|减少|下调)[\d.]+元"
)
_RESTORING = lazy_regex("恢复|(?:继续|仍然?按.*)执行")
# Words that add nothing to what is refused or lowered.
_FRAME = lazy_regex(
    "(?:村民|成员|股东)?(?:代表)?(?:会议|大会)|决[议定]|同意|通过|一致|讨论|研究|审议|复议|表决|关于|予以|作出|上次|此前|原定?"
    "|事[项宜]|一事|计划|方案|申请|项目|工程|预算|费用|金额|调[整减]|购[买置]|采购|[经现将对由的了日号元]"
)
_SIGN = lazy_regex(r"\d+(?:\.\d+)?|\w")
_CLEARLY = 0.7


class Matter(NamedTuple):
    """What was approved: the ``names`` and ``keys`` of the thing, and the meeting's ``words`` on it.

    ``act`` is the pattern of what was allowed, if that is not the thing itself; ``limit`` is its one sum.
    ``others`` are the names of the things beside it in its table.
    """

    names: Sequence[str]
    keys: frozenset[tuple[str, str]]
    words: str = ""
    limit: Decimal | None = None
    act: str = ""
    others: Sequence[str] = ()


def later_on(
    books: Books, approval: Meeting, matter: Matter, day: date = date.min
) -> tuple[LaterMeeting, ...]:
    """Return the meetings after ``approval`` that name its matter or its day, whatever they say.

    Only those before ``day`` can take it back, and only until another restores it.
    """
    topic = approval.text.partition(" / ")[0]
    has_topic, is_keyed = _names(books, matter, topic), not matter.keys.isdisjoint(books.citations(topic))

    def is_on(text: str) -> bool:
        text = without_others(text, matter.names[0], matter.others) if matter.names else text
        # Half of a topic such as 南岭林地发包 may be only what is done, to any other thing.
        is_near = has_topic and (is_keyed or any(are_alike(text, name) for name in matter.names))
        return any(names_matter(text, name) for name in (*matter.names, *([topic] if is_near else ())))

    found: list[LaterMeeting] = []
    for one in books.once(meetings_of):
        if not approval.days[0] < one.days[0] <= books.as_of:
            continue
        cited = _days_in(one.text, one)
        undoes_change = any(other.left is not None and other.day in cited for other in found)
        if not (
            undoes_change
            or cited.intersection(approval.days)
            or matter.keys.intersection(books.citations(one.text))
            or any(map(is_on, (one.text, *clauses_of(one.text))))
        ):
            continue
        if _RESTORING.search("。".join(one.sentences)) or (undoes_change and REVOCATION.search(one.text)):
            found = [other._replace(left=None) for other in found]
        left = _left(books, approval, matter, one) if max(one.days) < day else None
        found.append(LaterMeeting(one.row, one.days[0], one.text, has_failed(one.vote), left))
    return tuple(found)


def _days_in(text: str, meeting: Meeting) -> set[date]:
    """Return the days that a meeting's ``text`` names; one without a year is in the year before it."""
    near = max(meeting.days[0], date.min + timedelta(730)) - RATIFIED_WITHIN
    return {start for start, end in days_named(SHORT_DAY.sub(r"\1月\2日", text), near) if start == end}


def _names(books: Books, matter: Matter, text: str) -> bool:
    """Return whether ``text`` clearly names the matter."""
    return bool(matter.keys.intersection(books.citations(text))) or any(
        share_named(matter_of(name), text) >= _CLEARLY
        and not (are_apart(name, text) or is_opposite(name, text))
        for name in matter.names
    )


def _signs(text: str) -> set[str]:
    """Return the characters and figures of ``text``, less days and the words that frame any motion."""
    return set(_SIGN.findall(_FRAME.sub(" ", DAY.sub(" ", with_digits(in_figures(text))))))


def _left(books: Books, approval: Meeting, matter: Matter, meeting: Meeting) -> Decimal | None:
    """Return what ``meeting`` leaves of the approval: 0, a lower sum, or None if that is not plain.

    It is plain only where the words refuse or lower nothing that the approval does not have: to refuse an
    addition, a second purchase or another sum is not to revoke it.
    """
    topic, _mark, resolution = meeting.text.partition(" / ")
    own = approval.on(lambda text: _names(books, matter, text))
    known = _signs("，".join([*matter.names, matter.words, *own]))
    is_sole = len(approval.sentences) <= 2 and len(set(sums_in(approval.text))) <= 1
    is_sole = is_sole and sum(one.days[0] == approval.days[0] for one in books.once(meetings_of)) == 1

    def is_approved(words: str, heading: str) -> bool:
        cited = _days_in(words, meeting)
        if not _signs(words) <= known or (cited and cited.isdisjoint(approval.days)):
            return False
        if cited and (is_sole or _signs(_AGAINST.sub("", meeting.text)) <= known):
            return True
        if not _names(books, matter, words):
            # Words that name no thing are on the topic.
            words += f"，{heading}"
            if not (_signs(words) <= known and _names(books, matter, words)):
                return False
        return bool(cited or re.search(matter.act, words))

    if has_failed(meeting.vote):
        motion = _AGAINST.sub("", resolution, count=1) if REFUSAL.match(resolution) else resolution
        return ZERO if lacks_majority(meeting.vote) and is_approved(motion, topic) else None
    # A topic such as 取消外出考察 is the resolution where that only agrees.
    is_bare = not _signs(resolution) and not _AGAINST.search(resolution)
    for clause in clauses_of(in_figures(topic if is_bare else resolution)):
        heading = "" if is_bare else topic
        if match := _AGAINST.search(clause):
            heading = REVOCATION.sub("", heading) if REVOCATION.match(match[0]) else heading
            if is_approved(_AGAINST.sub("", clause, count=1), heading):
                return ZERO
        elif matter.limit and (match := _LOWERING.search(clause)):
            amount = max(sums_in(match[0]), default=matter.limit)
            if amount < matter.limit and is_approved(_LOWERING.sub("", clause, count=1), heading):
                return amount if match["to"] else matter.limit - amount
    return None
