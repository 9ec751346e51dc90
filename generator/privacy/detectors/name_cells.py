"""Recognises the cells that hold nothing but people's names, in Chinese or in Latin letters."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import normalise_label

_HAN = "\u3400-\u9fff\U00020000-\U000323af"
# The beginning of a name. Most cells fail this quick test, and need no slower search.
_NAME_SHAPE = lazy_regex(rf"\s*(?:[{_HAN}]|(?:the )?[A-ZÀ-Þ]|[a-z]+ [a-z]+\s*$)")
_NOTE = lazy_regex(r"[(（][^()（）]*[)）]")
# A household may be called after its head.
_HOUSEHOLD = lazy_regex("(?:一?家|户|等)$")
# Words that a cell of names may also have, as in "the Okafor family".
_BESIDE_NAMES = frozenset(("and", "the", "family", "household"))
_BETWEEN_NAMES = lazy_regex("[、,;/·]")
# The last characters of places, offices and firms: village, town, bureau, school, shop and so on.
_FIRM_ENDINGS = "村镇乡县组社队会局站所院校店厂场司行部"
_LONGEST_CHINESE_NAME = 3
_LONGEST_CELL = 400
# The most bytes that the words of a line may have, with and without its name, if it is an entry of a list.
# In UTF-8, Chinese is about as long as its English translation.
_LONGEST_ENTRY = 48
_LONGEST_REST = 16


def may_be_names(cell: str) -> bool:
    """Return whether a cell is worth passing to ``names_in_cell``."""
    return _NAME_SHAPE.match(cell) is not None and len(cell) <= _LONGEST_CELL


@lru_cache(maxsize=4_096)
def names_in_cell(cell: str) -> tuple[str, ...]:
    """Return the names in a cell; none if it has other words, except for notes in brackets."""
    text = _NOTE.sub("", cell).strip()
    if _is_chinese(text):
        return _chinese_names(_HOUSEHOLD.sub("", normalise_label(text)))
    return _latin_names(text)


def may_be_person(cell: str) -> bool:
    """Return whether a cell below a heading such as Payee may be a person, and not a firm or an office."""
    from generator.core.names.english_dictionary import Usage, usage_of
    from generator.privacy.detectors.analyse_text import every_name
    from generator.privacy.detectors.english.words import is_listed, words_of

    text = _NOTE.sub("", cell).strip()
    if _is_chinese(text) and not names_in_cell(cell):
        is_annotated = any(map(every_name, _NOTE.findall(cell)))
        return is_annotated or not all(map(_is_chinese_firm, _BETWEEN_NAMES.split(normalise_label(text))))
    if every_name(cell) or names_in_cell(cell):
        return True
    words = [word.text for word in words_of(text) if word.text.isalpha()]
    if any(is_listed(word, "organisations") for word in words):
        return False
    # One word alone may be anybody's surname, but an abbreviation is a firm's.
    if len(words) == 1:
        return not text.isupper()
    return bool(words) and not any(usage_of(word) is Usage.ORDINARY for word in words)


def _is_chinese_firm(text: str) -> bool:
    """Return whether a payee ends as a firm or an office does. A firm may begin with its founder's name."""
    from generator.core.names.find_names import find_names, is_common_word
    from generator.privacy.detectors.person_names import named_persons

    if named_persons(text) or any(start > 0 for start, _end in find_names(text)):
        return False
    return text[-1:] in _FIRM_ENDINGS or (len(text) > _LONGEST_CHINESE_NAME and is_common_word(text[-2:]))


def name_in_entry(line: str) -> str:
    """Return the private person in a line that has little else but figures, as in a list; or ""."""
    if not any(map(str.isdigit, line)) or line.islower() or _letter_bytes(line) > _LONGEST_ENTRY:
        return ""
    from generator.privacy.detectors.analyse_text import analyse_text

    spans = [span for span, _kind in analyse_text(line).names]
    if len(spans) != 1 or _letter_bytes(_without(line, spans)) > _LONGEST_REST:
        return ""
    return line[slice(*spans[0])]


def _is_chinese(text: str) -> bool:
    # The blocks of Chinese characters begin at U+2E80.
    return any(character > "\u2e7f" for character in text)


def _letter_bytes(text: str) -> int:
    return len("".join(filter(str.isalpha, text)).encode())


def _chinese_names(text: str) -> tuple[str, ...]:
    from generator.core.names.find_names import find_names
    from generator.read.formats.cells.simplified import simplified

    spans = find_names(simplified(text))
    if any(map(str.isalpha, _without(text, spans))):
        return ()
    return tuple(text[start:end] for start, end in spans)


def _latin_names(written: str) -> tuple[str, ...]:
    from generator.privacy.detectors.english.facts import latin_name_spans
    from generator.privacy.detectors.english.words import listed, words_of

    # The finder takes an underscore for a space, as in a file's name. In a cell it marks a code.
    if "_" in written:
        return ()
    text = written.title() if written.isupper() else written
    spans = latin_name_spans(text)
    others = {word.text for word in words_of(_without(text, spans))}
    if others - _BESIDE_NAMES - listed("honorifics"):
        # A register may put the surname first, as in "Crowther, Edith".
        surname, comma, given_name = text.partition(", ")
        is_inverted = comma and "," not in given_name and " " not in surname
        return _latin_names(f"{given_name} {surname}") if is_inverted else ()
    return tuple(text[start:end] for start, end in spans)


def _without(text: str, spans: Sequence[tuple[int, int]]) -> str:
    for start, end in reversed(spans):
        text = f"{text[:start]} {text[end:]}"
    return text
