"""Names the meetings that speak of a flag's matter and do not count, so that no flag says there is none."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal

from generator._internal.checks.books.decisions import OVERRUN, Meeting, is_in_time, limit_of, meetings_naming
from generator._internal.checks.books.readings import readings_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter
from generator._internal.checks.figures import money
from generator._internal.flags.flagged_rows import quoted
from generator._internal.messages import _

_MOST_QUOTED = 2


def uncounted(books: Books, row: Row, names: Callable[[str], bool], why: Callable[[Meeting], str]) -> str:
    """Return the last meetings that ``names`` fits, each with ``why`` it does not count; "" if none."""
    said = ""
    for meeting in meetings_naming(books, names)[-_MOST_QUOTED:]:
        is_passed = names("。".join(meeting.sentences))
        said += _("{day} 的会议像是提到了这件事，没有算：{why}。").format(
            day=meeting.days[0], why=why(meeting) if is_passed else _("没有读到通过，看表决的票数和原话")
        )
        # Minutes in which sums were read are quoted with those.
        if not any(
            one.sums and one.row is row and one.meeting is meeting.row for one in books.once(readings_of)
        ):
            words = quoted(books, meeting.text, [row, meeting.row])
            said += _("{day} 的会议原话：「{words}」").format(day=meeting.days[0], words=words)
    return said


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
            return _("早了两年以上，或者晚了四个月以上")
        limit = limit_of(meeting, about)[0]
        if amount and limit and amount > limit * OVERRUN:
            return _("读到同意的只有 {amount} 元").format(amount=money(limit))
        return _("日子、事情或条件和这里写的对不上")

    return uncounted(books, row, names, why)
