"""Reads what the English title or file name of a table says: its item, and what is paid."""

from __future__ import annotations

import re
from collections.abc import Iterable

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.english_names import english_word
from generator.core.values.item import DisclosureItem
from generator.core.values.schemes import without_words
from generator.importer.recognise.batch_words import batch_words
from generator.importer.recognise.table_identity import CountyIndex
from generator.read.formats.cells.date_parser import MONTH_NAME
from generator.read.formats.cells.filing_words import BESIDE_SCHEME, OF_ANY_LIST, PARTICLES
from generator.read.formats.cells.scheme_titles import unconfirmed_words

_WORD = lazy_regex("[a-z]+")
_MONTH = lazy_regex(MONTH_NAME)
# The words that describe the list, its place or its time end the name of a scheme.
_BESIDE_NAME = lazy_regex(rf"(?i)\b(?:{BESIDE_SCHEME})\b|\S*[0-9]\S*|'s\b|[^a-z -]| - ")
_PAYMENT = lazy_regex(r"(?i)\b(?:subsid(?:y|ies)|allowances?|grants?|compensation)\b")
_PURPOSE = lazy_regex(r"(?i) for .*")


def english_item(texts: Iterable[str], index: CountyIndex) -> DisclosureItem | None:
    """Return the item with whose name or English title one of ``texts`` begins; the longest name wins."""
    items = {
        tuple(_WORD.findall(name.lower())): versions[-1]
        for key, versions in index.items.items()
        for name in (key, english_word(versions[-1].title))
        if name.isascii()
    }
    for text in texts:
        words = tuple(_WORD.findall(text.lower()))
        names = [name for name in items if name and words[: len(name)] == name]
        if names:
            return items[max(names, key=len)]
    return None


def english_scheme(text: str, item: DisclosureItem, index: CountyIndex, *, is_title: bool) -> str:
    """Return the scheme that an English text names, such as "Tea subsidy"; "" if it names none or several."""
    if name := _built_in_name(text, item, index):
        return name
    if item.open_schemes is None or len(_PAYMENT.findall(text.replace("_", " "))) != 1:
        return ""
    name = _phrase_of_payment(text if is_title else re.sub("[_-]", " ", text), index)
    return name if without_words(name, item.open_schemes.general) else ""


def unknown_english_scheme(title: str, item: DisclosureItem, index: CountyIndex) -> str:
    """Return what an English title without a word of payment may call a scheme, such as "HIV support"."""
    return unconfirmed_words(title, item, _places(index)) if title.isascii() else ""


def _built_in_name(text: str, item: DisclosureItem, index: CountyIndex) -> str:
    """Return the built-in scheme whose English title is in a text that adds only a place and a time."""
    letters = without_words(text.lower(), ())
    for name in item.schemes.values():
        title = without_words(english_word(name).lower(), ())
        if not title.isascii() or title not in letters:
            continue
        rest = _MONTH.sub("", letters.replace(title, " "))
        if not without_words(rest, (*_places(index), *OF_ANY_LIST, *PARTICLES)):
            return name
    return ""


def _phrase_of_payment(text: str, index: CountyIndex) -> str:
    """Return the word of payment with the words that qualify it: "Tea subsidy", or "Subsidy for tea"."""
    words = " ".join(batch_words(text).rest.split())
    places = "|".join(map(re.escape, sorted(_places(index), key=len, reverse=True)))
    words = re.sub(rf"(?i)\b(?:{places})\b", ",", words)
    for phrase in _BESIDE_NAME.split(words):
        if payment := _PAYMENT.search(phrase):
            purpose = _PURPOSE.match(phrase, payment.end())
            name = _without_outer_particles(phrase[: (purpose or payment).end()])
            return name[0].upper() + name[1:]
    return ""


def _without_outer_particles(phrase: str) -> str:
    words = phrase.split()
    kept = [position for position, word in enumerate(words) if word.lower() not in PARTICLES]
    return " ".join(words[kept[0] : kept[-1] + 1])


def _places(index: CountyIndex) -> list[str]:
    names = (index.name, *(word for village in index.villages for word in (village.slug, village.name)))
    return list(filter(None, names))
