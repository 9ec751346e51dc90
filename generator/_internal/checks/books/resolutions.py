"""Finds what meetings allowed beyond the matter itself: a change of price, an urgent start, a delay."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date

from generator._internal.checks.books.decisions import Meeting, meetings_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_apart, names_matter


def resolutions(books: Books, words: re.Pattern[str], since: date | None) -> Iterator[tuple[Meeting, str]]:
    """Yield each meeting from ``since`` on that passed sentences with ``words``, and those sentences."""
    for meeting in books.once(meetings_of):
        if (since or date.min) <= meeting.days[0] <= books.as_of:
            passed = "。".join(sentence for sentence in meeting.sentences if words.search(sentence))
            if passed:
                yield meeting, passed


def resolved_on(books: Books, row: Row, words: re.Pattern[str], since: date | None = None) -> list[str]:
    """Return each meeting's sentences with ``words`` on the thing of ``row``, by its key or its name."""
    word = books.cited_as.get(row.resource.item.name, "")
    key, name = (word, row.text(next(iter(row.table.schema.primary_key), None))), row.role("lead")
    found = []
    for meeting, _passed in resolutions(books, words, since):
        if word in dict(meeting.keys):
            is_only = meeting.keys == {key}
            own = meeting.on(lambda one: key in books.citations(one) or names_matter(one, name))
            own = meeting.sentences if is_only else own if key in meeting.keys else ()
        elif are_apart(name, "，".join(meeting.sentences)):
            continue
        else:
            own = meeting.on(lambda one: names_matter(one, name))
        found.append("。".join(filter(words.search, own)))
    return list(filter(None, found))
