"""Finds what meetings allowed beyond the matter itself: a change of price, an urgent start, a delay."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator._internal.checks.books.minutes.later_meetings import Matter, later_on
from generator._internal.checks.books.minutes.meetings import Meeting, meetings_of
from generator._internal.checks.books.negation import Affirmed
from generator._internal.checks.books.phrases.own_sums import parts_on
from generator._internal.checks.books.phrases.written_sums import in_figures, sums_in
from generator._internal.checks.books.readings import Reading, last_change, readings_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import are_apart, is_opposite, names_matter
from generator._internal.system.lazy_regex import lazy_regex

_ONCE_MORE = lazy_regex("[再又]|第[二三]次")
_SUM = lazy_regex(r"[\d.]+元")
# Beside the lead, minutes may call a row by these.
_NAMING = ("对方", "承包方", "事由")


class Passage(NamedTuple):
    """What the minutes ``meeting`` of ``day`` say of one thing."""

    meeting: Row
    day: date
    words: str


def passages_on(
    books: Books,
    row: Row,
    amount: Decimal | None,
    pick: Callable[[Meeting], str],
    since: date | None = None,
    *,
    act: str = "",
    day: date | None = None,
) -> list[Passage]:
    """Return what ``pick`` finds for ``row`` in each meeting from ``since`` on, and keep the readings.

    ``act`` is the pattern of what is allowed. What a later meeting took back before ``day`` is left out:
    unless given, that is an entry's day, or the end of a table's period.
    """
    found: list[Passage] = []
    lowering: set[Row] = set()
    for meeting in books.once(meetings_of):
        if (since or date.min) <= meeting.days[0] <= books.as_of and (words := pick(meeting)):
            if meeting.row in lowering:
                continue
            sums = tuple(sums_in(words, with_rates=False))
            limit = sums[0] if len(set(sums)) == 1 else None
            names = [one for one in (row.role("lead"), *map(row.text, _NAMING)) if one]
            others = () if row.resource.item.name == LEDGER else row.leads
            matter = Matter(names, frozenset([_key_of(books, row)]), words, limit, act, others)
            later = later_on(books, meeting, matter, day or _day_of(row))
            reading = Reading(row, amount, meeting.row, meeting.days[0], meeting.text, sums, later=later)
            books.once(readings_of).append(reading)
            if change := last_change(later):
                lowering.update(one.meeting for one in later if one.left)
                words = _SUM.sub(f"{change.left}元", in_figures(words)) if change.left else ""
            if words:
                found.append(Passage(meeting.row, meeting.days[0], words))
    return found


def _key_of(books: Books, row: Row) -> tuple[str, str]:
    word = books.cited_as.get(row.resource.item.name, "")
    return word, row.text(next(iter(row.table.schema.primary_key), None))


def _day_of(row: Row) -> date:
    booked = row.day(row.table.schema.name_of("date")) if row.resource.item.name == LEDGER else None
    return booked or row.resource.period.end


def said_on(
    books: Books, row: Row, amount: Decimal | None, pick: Callable[[Meeting], str], since: date | None = None
) -> list[str]:
    """Return the words of ``passages_on``."""
    return [one.words for one in passages_on(books, row, amount, pick, since)]


def resolved_on(
    books: Books,
    row: Row,
    amount: Decimal | None,
    words: Affirmed,
    since: date | None = None,
    *,
    day: date | None = None,
) -> list[Passage]:
    """Return each meeting's sentences with ``words`` on the thing of ``row``, by its key or its name."""
    key, name = _key_of(books, row), row.role("lead")

    def names(text: str) -> bool:
        return key in books.citations(text) or (names_matter(text, name) and not is_opposite(name, text))

    def pick(meeting: Meeting) -> str:
        if not any(map(words.search, meeting.sentences)):
            return ""
        if key[0] in dict(meeting.keys):
            is_only = meeting.keys == {key}
            own = meeting.sentences if is_only else meeting.on(names) if key in meeting.keys else ()
        elif are_apart(name, "，".join(meeting.sentences)):
            return ""
        else:
            own = meeting.on(names)
        return own_words(row, filter(words.search, own), names)

    return passages_on(books, row, amount, pick, since, act=words.pattern, day=day)


def own_words(row: Row, sentences: Iterable[str], names: Callable[[str], bool]) -> str:
    """Return ``sentences`` less those on other rows of the table, and less the sums of other matters."""
    leads = row.leads
    own = (one for one in sentences if names(one) or not any(names_matter(one, lead) for lead in leads))
    return "。".join(
        "，".join(parts_on(one, names)) if len(sums_in(one)) > 1 or "各" in one else one for one in own
    )


def excused(said: list[str], amount: Decimal) -> Decimal:
    """Return how much of ``amount`` the meetings' words cover: no more than the sums that they state."""
    stated = (sum(set(sums_in(words, with_rates=False)), Decimal(0)) or amount for words in said)
    return min(amount, sum(stated, Decimal(0)))


def granted(passages: Iterable[Passage], below: Decimal | None = None) -> dict[Passage, Decimal]:
    """Return the sum that each passage grants. One that a second meeting only repeats counts once."""
    found: dict[Passage, Decimal] = {}
    for one in passages:
        sums = {amount for amount in sums_in(one.words, with_rates=False) if below is None or amount < below}
        if sums and (sum(sums) not in found.values() or _ONCE_MORE.search(one.words)):
            found[one] = sum(sums, Decimal(0))
    return found


def covered(passages: Sequence[Passage], amount: Decimal, spent: dict[Passage, Decimal]) -> Decimal:
    """Return how much of ``amount`` is covered by what is not yet ``spent`` of ``passages``, and spend it.

    Words that name no sum cover any.
    """
    sums, rest = granted(passages), amount
    for one, whole in sums.items():
        share = min(rest, whole - spent.get(one, 0))
        spent[one], rest = spent.get(one, 0) + share, rest - share
    return amount if passages and not sums else amount - rest
