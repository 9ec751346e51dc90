"""Names the meetings that speak of a flag's matter and do not count, so that no flag says there is none."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import date
from decimal import Decimal

from generator._internal.audit.flags.flagged_rows import quoted
from generator._internal.checks.books.decisions import OVERRUN, limit_of
from generator._internal.checks.books.minutes.meetings import (
    RATIFIED_WITHIN,
    VALID_FOR,
    Meeting,
    has_failed,
    is_in_time,
    lacks_majority,
    meetings_naming,
    shortfalls,
)
from generator._internal.checks.books.readings import last_change, readings_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter
from generator._internal.checks.figures import money
from generator._internal.messages import _, translate_term

_MOST_QUOTED = 2
_COUNTS = ("实到", "同意", "赞成", "反对", "弃权")


def uncounted(
    books: Books,
    row: Row,
    names: Callable[[str], bool],
    why: Callable[[Meeting], str],
    fits: Callable[[Meeting], bool] | None = None,
) -> str:
    """Return the last meetings that ``names`` and ``fits`` accept, each with ``why`` it does not count."""
    # An approval that was taken back is quoted with its reading, and so is what followed it.
    undone = [one for one in books.once(readings_of) if one.row is row and last_change(one.later)]
    told = {one.meeting for one in undone} | {other.meeting for one in undone for other in one.later}
    said = _("会议同意过，决议后来像是改了。") if undone else ""
    others = [one for one in filter(fits, meetings_naming(books, names)) if one.row not in told]
    for meeting in others[-_MOST_QUOTED:]:
        is_passed = names("。".join(meeting.sentences))
        said += _("{day} 的会议像是提到了这件事，没有算：{why}。").format(
            day=meeting.days[0], why=why(meeting) if is_passed else _("没有读到同意这样办")
        )
        said += "" if is_passed else _votes(meeting.vote)
        # Minutes in which sums were read are quoted with those.
        if not any(
            one.sums and one.row is row and one.meeting is meeting.row for one in books.once(readings_of)
        ):
            words = quoted(books, meeting.text, [row, meeting.row])
            said += _("{day} 的会议原话：「{words}」").format(day=meeting.days[0], words=words)
    return said


def without_quoted_meetings(message: str, said: str) -> str:
    """Return ``message`` less the uncounted meetings that ``said`` quotes already, in its own way."""
    aside = re.escape(_("{day} 的会议像是提到了这件事，没有算：{why}。"))
    quote = re.escape(_("{day} 的会议原话：「{words}」"))
    pattern = f"{aside}(?P<quote>{quote})"
    for name, text in (("day", r"[\d-]{10}"), ("why", "[^。「“]*?"), ("words", "(?s:.*?)")):
        pattern = pattern.replace(re.escape(f"{{{name}}}"), text)
    return re.sub(pattern, lambda match: "" if match["quote"] in said else match[0], message)


def lost_vote(vote: Row | None) -> str:
    """Return the figures of ``vote`` if they defeated the motion."""
    return _votes(vote) if vote and has_failed(vote) else ""


def _votes(vote: Row) -> str:
    counts = _("，").join(
        _("{column} {count} 人").format(column=translate_term(column), count=vote.number(column))
        for column in _COUNTS
        if vote.number(column) is not None
    )
    if lacks_majority(vote):
        return _("表决时{counts}，同意的没有超过实到的一半。").format(counts=counts)
    if short := shortfalls(vote):
        return _("表决时{counts}。").format(counts=_("；").join(one.translated()[0] for one in short))
    return counts and _("表决时{counts}。").format(counts=counts)


def undecided(books: Books, row: Row, about: str, amount: Decimal | None, day: date) -> str:
    """Return the meetings on ``about`` that did not decide it, a matter of ``amount`` 元 on ``day``."""
    keys = set(books.citations(about))

    def names(text: str) -> bool:
        cited = books.citations(text)
        if dict(keys).keys() & dict(cited).keys():
            return not keys.isdisjoint(cited)
        return names_matter(text, about)

    def why(meeting: Meeting) -> str:
        if not is_in_time(meeting, day):
            return _("早了 {before} 天以上，或者晚了 {after} 天以上").format(
                before=VALID_FOR.days, after=RATIFIED_WITHIN.days
            )
        limit = limit_of(meeting, about)[0]
        if amount and limit and amount > limit * OVERRUN:
            return _("读到同意的只有 {amount} 元").format(amount=money(limit))
        return _("看不出它决定的就是这里写的这一件")

    return uncounted(books, row, names, why)


def unexcused(books: Books, row: Row) -> str:
    """Return the meetings on the thing of ``row``, in which no leave for what a flag asks about was read."""
    name = row.role("lead")
    return uncounted(
        books, row, lambda text: names_matter(text, name), lambda _one: _("没有读到对这里所问的一点表示同意")
    )
