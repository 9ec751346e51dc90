"""Describes changes of meaning, and gives records titles, without quoting any free text.

A "meaning" is a change that the edited cells do not show (see ``compare.changes.meanings``). See
``quoted_rows`` for why a comment repeats no free text.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from generator.compare.changes.meanings import (
    BatchRefiled,
    ClauseMoved,
    EnteredOffice,
    LeftOffice,
    Meaning,
)
from generator.compare.changes.village_state import RecordVersion
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.language import _, with_period, with_term
from generator.core.values.item import DisclosureItem
from generator.core.values.period import read_stem
from generator.publish.review.quoted_rows import is_quotable_book
from generator.read.record_path import with_kind


def quoted_title(item: DisclosureItem, stem: str) -> str:
    """Return a record's period and item, without any free text from its file name."""
    period, slug = read_stem(stem)
    what = item.shown_title
    if item.batch_of(slug).scheme in item.schemes:
        what = item.batch_title(slug)
    elif slug.isdecimal():
        what = with_term(what, _("no. {number}").format(number=slug))
    else:
        what = with_kind(what, item, slug)
    return with_period(what, period.title)


def quoted_meanings(
    meanings: Iterable[Meaning], versions: Iterable[RecordVersion], candidates: Collection[str]
) -> Iterator[str]:
    """Yield the sentences for ``meanings``, which may name the ``versions`` and the ``candidates``."""
    titles = {
        version.title: quoted_title(version.subject.item, version.stem)
        for version in versions
        if version.subject.item
    }

    def quoted(name: str, meaning: Meaning) -> str:
        if isinstance(meaning, BatchRefiled):
            return titles.get(name, _("(text)"))
        if isinstance(meaning, LeftOffice | EnteredOffice):
            return name if name in candidates else _("(text)")
        return name if is_quotable_book(name) else _("(text)")

    for meaning in meanings:
        if isinstance(meaning, ClauseMoved):
            yield _("A clause is now listed under another clause, which may change what it means")
        else:
            names = tuple(quoted(name, meaning) for name in meaning.names)
            yield from meaning_lines([replace(meaning, names=names)])
