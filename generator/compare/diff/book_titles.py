"""Adds the book to a ledger's title, so that the files of one period have different headings in reports.

A "book" is the entries of one owner in one account, such as Group 3's cash.
"""

from __future__ import annotations

import re

from generator.core.language import _, join_texts, translate_term, with_period, with_term
from generator.core.values.book_kinds import AccountKind, OwnerKind
from generator.core.values.resource import BOOK_SLUG
from generator.read.folders.stored_files import book_path, record_stem
from generator.read.record_path import RecordPath

_STANDARD_WORDS = {kind.name.lower(): kind.value for kinds in (OwnerKind, AccountKind) for kind in kinds}


def title_with_book(subject: RecordPath) -> str:
    """Return a record's title, with the book that its file is named after."""
    item = subject.item
    if item is None or not (book := named_book(subject.path)):
        return subject.title
    what = with_term(item.shown_title, book)
    return with_period(what, subject.period.title)


def named_book(path: str) -> str:
    """Return the book that a ledger's file is named after, or "".

    The words come from the canonical path, which has no free text and is known for a deleted file too.
    """
    slug = record_stem(book_path(path)).partition(f"--{BOOK_SLUG}")[2]
    words = []
    # A slug such as "group-3-cash" gives ("group", "3") and ("cash", "").
    for kind, number in re.findall(r"\b([a-z]+)\b(?:-(\d{1,3})\b)?", slug):
        if kind == OwnerKind.GROUP.name.lower() and number:
            words.append(_("Group {number}").format(number=number))
        elif word := _STANDARD_WORDS.get(kind):
            words.append(translate_term(word))
    return join_texts(" ", words)
