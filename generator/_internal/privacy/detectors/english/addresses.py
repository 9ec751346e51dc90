"""Detects home addresses in English text, as warnings to review."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator._internal.privacy.detectors.english.words import Word, distinct_words, listed, words_of
from generator._internal.privacy.leaks import Match, warning

_LONGEST_STREET = 4
_LONGEST_NUMBER = 4
# The words this far before an address say whose it is.
_CONTEXT_WORDS = 12


def may_have_address(text: str) -> bool:
    """Return whether a text, even a whole file, has a word that every English address needs."""
    words = distinct_words(text)
    return bool(words) and not (words.isdisjoint(listed("streets")) and words.isdisjoint(listed("dwellings")))


def address_hits(text: str, heading: str, *, has_person: bool) -> Iterator[Match]:
    """Yield the addresses that are said to be a home, or that stand beside a person's name."""
    if not may_have_address(text):
        return
    words = words_of(text)
    is_home_column = not distinct_words(heading).isdisjoint(listed("homes"))
    for first, last in _addresses(words):
        nearby = words[max(0, first - _CONTEXT_WORDS) : last + _CONTEXT_WORDS]
        before = {word.text for word in words[max(0, first - _LONGEST_STREET) : first]}
        if not before.isdisjoint(listed("premises")):
            continue
        is_called_home = any(word.text in listed("homes") for word in nearby)
        if has_person or is_home_column or is_called_home or _names_person(text, nearby):
            yield warning("address", words[first].start, words[last].end)


def _names_person(text: str, words: Sequence[Word]) -> bool:
    # Every commit imports this module, and few have an address.
    from generator._internal.privacy.detectors.english.facts import analyse_english

    return bool(analyse_english(text[words[0].start : words[-1].end]).names)


def _addresses(words: Sequence[Word]) -> Iterator[tuple[int, int]]:
    """Yield the indexes of the first and the last word of "14 Mill Lane" and of "Flat 3, Block 2"."""
    last = -1
    for index, word in enumerate(words):
        if index <= last or not word.text.isdigit() or len(word.text) > _LONGEST_NUMBER:
            continue
        if street := _street_after(words, index):
            last = street
            yield index, last
        elif _is_numbered_dwelling(words, index) and (place := _place_after(words, index)):
            last = place
            yield index - 1, last


def _street_after(words: Sequence[Word], number: int) -> int:
    """Return the index of the word that ends the street's name after a house number; 0 if there is none."""
    is_year = len(words[number].text) == _LONGEST_NUMBER and words[number].text.startswith(("19", "20"))
    if is_year or words[number].gap in ("-", "/"):
        return 0
    if number and words[number - 1].text == "group":
        return 0
    for index, word in enumerate(words[number + 1 : number + 2 + _LONGEST_STREET], number + 1):
        is_letter = index == number + 1 and not word.gap and len(word.text) == 1
        if index > number + 1 and word.is_joined and word.text in listed("streets"):
            return index
        if not is_letter and not (word.is_capitalised and word.gap in (" ", ", ")):
            break
    return 0


def _is_numbered_dwelling(words: Sequence[Word], number: int) -> bool:
    return number > 0 and words[number - 1].text in listed("dwellings")


def _place_after(words: Sequence[Word], number: int) -> int:
    """Return the index of the word that says where a numbered dwelling is; 0 if there is none."""
    for index, word in enumerate(words[number + 1 : number + 2 + _LONGEST_STREET], number + 1):
        is_place = word.text in listed("places") or word.text in listed("streets") or word.text == "group"
        if word.is_capitalised and (is_place or word.text in listed("dwellings")):
            return index
    return 0
