"""Works out which village, tables and row a user means by a phrase, a reference, a path or a URL.

All these forms have the same names in the same order, so they are compared word by word, ignoring the
separators.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import TypeVar
from urllib.parse import unquote, urlsplit

from generator.compare.corrections.row_lives import RowLife
from generator.compare.diff.book_titles import title_with_book
from generator.core.language import WordedError, _
from generator.core.values.village import Village
from generator.read.folders.find_files import County
from generator.read.formats.cells.article_numbers import usual_label
from generator.read.record_path import RecordPath

Words = tuple[str, ...]
_Named = TypeVar("_Named")


class UnknownRowError(WordedError, LookupError):
    """No village or row has the name that was asked for."""


def words_of(text: str) -> Words:
    """Split a text into Latin words, numbers and single other characters, such as Chinese ones.

    Punctuation and leading zeros are dropped, so the voucher numbers 记-020 and 记20 give the same result.
    """
    return tuple(word.lstrip("0") or "0" for word in re.findall(r"[a-z]+|[0-9]+|[^\W_]", text.lower()))


def asked_village(text: str, county: County, content: str) -> tuple[Village, Words]:
    """Return the village with which ``text`` begins, and the rest; raises UnknownRowError."""
    texts = [text]
    if "://" in text:
        # The URL may have a site prefix and a language folder before the village, so try every suffix of its
        # path.
        folders = urlsplit(unquote(text).replace("#", "/").replace("index.html", "")).path.split("/")
        texts = ["/".join(folders[start:]) for start in range(len(folders))]
    names = [
        (name, village)
        for village in county.villages
        for name in (village.slug, village.name, village.code, f"{content}/{village.folder}")
    ]
    for words in map(words_of, texts):
        villages, rest = longest_named(words, names)
        if not villages:
            continue
        village = villages[0] if len(villages) == 1 else county.village_named(villages[0].name)
        if village:
            return village, rest
    raise UnknownRowError(
        _(
            "Village “{village}” not found; use its slug, its 12-digit code, or its name if that is unique"
        ).format(village=text)
    )


def longest_named(words: Words, names: Iterable[tuple[str, _Named]]) -> tuple[list[_Named], Words]:
    """Find the longest of ``names`` at the start of ``words``; return its values and the remaining words."""
    by_length: dict[int, list[_Named]] = {}
    for name, named in names:
        name_words = words_of(name)
        if not name_words or words[: len(name_words)] != name_words:
            continue
        same_length = by_length.setdefault(len(name_words), [])
        if named not in same_length:
            same_length.append(named)
    length = max(by_length, default=0)
    return by_length.get(length, []), words[length:]


def table_names(subject: RecordPath) -> Iterator[str]:
    """Yield the names by which a user may select a record: its own, its item's and its period's."""
    yield from (subject.title, subject.stem, subject.period.title, "/".join(subject.path.split("/")[-2:]))
    yield title_with_book(subject)
    yield "/".join(subject.logged_path.split("/")[-2:])
    for item in (subject.name, subject.item.title if subject.item else subject.name):
        yield from (f"{item} {period}" for period in ("", subject.stem, subject.period.title))
        yield f"{subject.stem} {item}"


def row_names(life: RowLife, cells: Mapping[str, str], position: str = "") -> set[Words]:
    """Return the names by which a user may select the row with these ``cells``.

    ``position`` is the row's number from the top, if its page numbers rows that way.
    """
    key = [cells.get(name, "") for name in life.schema.primary_key]
    names = [*key, " ".join(key)]
    names += (cells.get(life.schema.name_of(role) or "", "") for role in ("voucher", "lead", "label"))
    if life.part:
        number = cells.get(life.schema.name_of("number") or "", "")
        if number.isdecimal():
            entry = _("entry {name}").format(name=number)
            # The form "a3" is the anchor of an article in a link.
            names += (usual_label(int(number)), entry, f"a{position or number}")
    elif number := position or " ".join(key):
        # The form "n 5" matches the anchor "#n5" in a link.
        names += (number, _("No. {row}").format(row=number), f"n {number}", f"no {number}")
    return {words_of(f"{part} {name}") for name in names if name for part in ("", life.part)}
