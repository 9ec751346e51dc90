"""Finds what meetings allowed beyond the matter itself: a change of price, an urgent start, a delay."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal

from generator._internal.checks.books.decisions import Meeting, meetings_of
from generator._internal.checks.books.negation import Affirmed
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_apart, names_matter
from generator._internal.checks.books.written_sums import sums_in


def said_on(
    books: Books, row: Row, amount: Decimal | None, pick: Callable[[Meeting], str], since: date | None = None
) -> list[str]:
    """Return what ``pick`` finds for ``row`` in each meeting from ``since`` on, and keep the readings."""
    found = []
    for meeting in books.once(meetings_of):
        if (since or date.min) <= meeting.days[0] <= books.as_of and (words := pick(meeting)):
            meeting.read_for(books, row, amount, sums_in(words, with_rates=False))
            found.append(words)
    return found


def resolved_on(
    books: Books, row: Row, amount: Decimal | None, words: Affirmed, since: date | None = None
) -> list[str]:
    """Return each meeting's sentences with ``words`` on the thing of ``row``, by its key or its name."""
    word = books.cited_as.get(row.resource.item.name, "")
    key, name = (word, row.text(next(iter(row.table.schema.primary_key), None))), row.role("lead")

    def pick(meeting: Meeting) -> str:
        if not any(map(words.search, meeting.sentences)):
            return ""
        if word in dict(meeting.keys):
            is_only = meeting.keys == {key}
            own = meeting.on(lambda one: key in books.citations(one) or names_matter(one, name))
            own = meeting.sentences if is_only else own if key in meeting.keys else ()
        elif are_apart(name, "，".join(meeting.sentences)):
            return ""
        else:
            own = meeting.on(lambda one: names_matter(one, name))
        return "。".join(filter(words.search, own))

    return said_on(books, row, amount, pick, since)


def excused(said: list[str], amount: Decimal) -> Decimal:
    """Return how much of ``amount`` the meetings' words cover: no more than the sums that they state."""
    stated = (sum(set(sums_in(words, with_rates=False)), Decimal(0)) or amount for words in said)
    return min(amount, sum(stated, Decimal(0)))
