"""Judges by its words whether a label in a tally is a person's name or the name of a count."""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum, auto
from functools import lru_cache
from itertools import pairwise

from generator.core.names.english_dictionary import Usage, is_inflected, usage_of
from generator.core.names.find_names import find_names, is_common_word, may_be_name
from generator.core.values.surnames import SURNAMES
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.formats.cells.simplified import simplified

_COUNT = MeaningWords("count")
_COUNT_LABEL = MeaningWords("count_label")
_SPOILT = MeaningWords("spoilt")
_WRITE_IN = MeaningWords("write_in")
# Few names have more English words or Chinese characters. "Writing on the paper" and 无法辨认 are phrases.
_MOST_NAMES = 3
_FIRST_CHINESE_CHARACTER = "\u3400"
_OF_NAMES = (Usage.SURNAME, Usage.UNKNOWN)
_OF_WORDS = (Usage.ORDINARY, Usage.EITHER)


class LabelKind(Enum):
    """What a label looks like. An unusual name is ``UNSURE``, and so is a rare word."""

    NAME = auto()
    UNSURE = auto()
    WORDS = auto()


def has_count_words(label: str) -> bool:
    """Return whether a label names voters or ballots, or is a phrase that is too long for a name."""
    # A name may be followed by a party, whose words say nothing about the row.
    subject = readable_label(label).replace(" - ", ",").replace("(", ",").lstrip(",").partition(",")[0]
    if _COUNT.is_all_of(subject) or _COUNT_LABEL.is_all_of(subject):
        return True
    if _COUNT.find(subject):
        # A given name may end like a count, as in 王有数.
        return subject.isascii() or find_names(subject) != [(0, len(subject))]
    if _is_chinese(subject):
        return len(subject) > _MOST_NAMES and _characters_in_words(subject) == len(subject)
    words = _words(subject)
    return len(words) > _MOST_NAMES and words[0].istitle() and all(map(str.islower, words[1:]))


def is_write_in(label: str) -> bool:
    """Return whether a label speaks of votes for people who were not on the ballot."""
    return bool(_WRITE_IN.find(label))


def is_one_person(label: str) -> bool:
    """Return whether a label that begins like a count is one name: "Write-in, Ed Lake" or "BLANK, Ann"."""
    if _COUNT.find(label) or any(map(str.isdigit, label)) or not _leads_to_name(label):
        return False
    words = _words(_without_counts(label))
    most = 1 if _is_chinese(label) else _MOST_NAMES
    return 0 < len(words) <= most and _kind_of(words) is LabelKind.NAME


def may_name_person(label: str) -> bool:
    """Return whether the label of a count also has a person's name, as "Votes for Ed Lake" does."""
    words = _words(_without_counts(label))
    if not words or (_SPOILT.find(label) and "," not in label):
        return False
    if _leads_to_name(label):
        return _kind_of(words) is not LabelKind.WORDS
    return _has_name(words)


def label_kind(label: str) -> LabelKind:
    """Return what the label of a candidate looks like, apart from a remark in brackets."""
    words = _words(_WRITE_IN.removed_from(label))
    if _has_name(words):
        return LabelKind.NAME
    before_remark = _words(_WRITE_IN.removed_from(label).partition("(")[0])
    return _kind_of(before_remark or words)


def is_bare_name(text: str) -> bool:
    """Return whether a text is certainly a person's name, with no post, place or other word beside it."""
    if _is_chinese(text):
        name = readable_label(text)
        return find_names(name) == [(0, len(name))]
    words = _words(text)
    if ":" in text or len(words) > _MOST_NAMES or not _is_written_as_name(text):
        return False
    return _has_name(words) and all(_usage(word) is not Usage.ORDINARY for word in words)


def is_mere_words(label: str, others: Sequence[str]) -> bool:
    """Return whether a label is ordinary words, unlike one of the ``others`` in the same tally."""
    # The first test spares most tallies the time that the dictionary takes to load.
    if _is_written_as_name(label) or label_kind(label) is not LabelKind.WORDS:
        return False
    names = [other for other in others if label_kind(other) is not LabelKind.WORDS]
    if _is_chinese(label) or len(_words(label)) > 1:
        return bool(names)
    # In a tally of surnames, one word such as "Church" is a name.
    return any(len(_words(name)) > 1 or _is_chinese(name) for name in names)


def _leads_to_name(label: str) -> bool:
    """Return whether a name is likely to follow: after "Write-in", or after a surname and a comma."""
    return is_write_in(label) or ("," in label and not _COUNT.find(label))


def _without_counts(label: str) -> str:
    return _COUNT_LABEL.removed_from(_COUNT.removed_from(_WRITE_IN.removed_from(label)))


def _words(text: str) -> tuple[str, ...]:
    """Return the runs of letters, without single Latin letters, which are initials or parts of a formula."""
    letters = "".join(character if character.isalpha() else " " for character in simplified(text))
    return tuple(word for word in letters.split() if len(word) > 1 or not word.isascii())


def _is_chinese(text: str) -> bool:
    return any(character >= _FIRST_CHINESE_CHARACTER for character in text if character.isalpha())


def _is_written_as_name(label: str) -> bool:
    """Return whether a label has several words or initials, each with a capital."""
    if len(label.split()) < 2 or any(map(str.isdigit, label)):
        return False
    return all(map(_may_be_part_of_name, _words(label)))


def _may_be_part_of_name(word: str) -> bool:
    return word[0].isupper() and not _COUNT.has_only_fillers(word) and not is_inflected(word.lower())


def _has_name(words: Sequence[str]) -> bool:
    """Return whether there is a Chinese name, a given name, or a surname with another part of a name."""
    if any(find_names(word) for word in words if _is_chinese(word)):
        return True
    if any(_may_be_part_of_name(word) and _usage(word) is Usage.GIVEN_NAME for word in words):
        return True
    pairs = (pair for pair in pairwise(words) if all(map(_may_be_part_of_name, pair)))
    return any(_usage(word) in _OF_NAMES for pair in pairs for word in pair)


@lru_cache(maxsize=1_024)
def _kind_of(words: tuple[str, ...]) -> LabelKind:
    if _has_name(words):
        return LabelKind.NAME
    text = " ".join(words)
    if _is_chinese(text):
        return LabelKind.WORDS if _is_chinese_phrase("".join(words)) else LabelKind.UNSURE
    if len(words) == 1 and words[0][0].isupper():
        by_usage = {Usage.SURNAME: LabelKind.NAME, Usage.ORDINARY: LabelKind.WORDS}
        return by_usage.get(_usage(text), LabelKind.UNSURE)
    return LabelKind.WORDS if _is_english_phrase(words) else LabelKind.UNSURE


def _is_english_phrase(words: Sequence[str]) -> bool:
    """Return whether words are neither written as a name, nor a name that lacks its capitals."""
    if words and all(map(_may_be_part_of_name, words)):
        return False
    if all(_usage(word) in _OF_WORDS for word in words):
        return True
    if any(_usage(word) is Usage.GIVEN_NAME for word in words):
        return False
    has_filler = any(map(_COUNT.has_only_fillers, words))
    # The particle of a name, such as "de", precedes a capital.
    return has_filler or (words[-1].islower() and _usage(words[-1]) is Usage.ORDINARY)


def _is_chinese_phrase(text: str) -> bool:
    """Return whether everyday words make up most of a text. A transcribed name may have one by chance."""
    # A given name may be an everyday word, as in 顾为民.
    has_surname = len(text) == _MOST_NAMES and text[0] in SURNAMES and not is_common_word(text[:2])
    return not (has_surname or may_be_name(text)) and 2 * _characters_in_words(text) > len(text)


def _characters_in_words(text: str) -> int:
    """Return how many characters of a Chinese text belong to everyday words."""
    positions = {index for index, character in enumerate(text) if _COUNT.has_only_fillers(character)}
    for index in range(len(text)):
        if is_common_word(text[index : index + 2]):
            positions |= {index, index + 1}
    return len(positions)


def _usage(word: str) -> Usage:
    return usage_of(word.lower())
