"""Spells and sorts Chinese names in pinyin."""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

# The characters of each syllable, drawn from pypinyin (MIT). A character with several readings is listed
# under each; an apostrophe marks the rarer ones: 单 is read dan, 'chan and 'shan.
SYLLABLES = Path(__file__).with_name("pinyin.txt").read_text(encoding="utf-8")
_LATIN = "abcdefghijklmnopqrstuvwxyz"
_RARE = "'"
_LAST = "~"


@cache
def _readings(character: str) -> tuple[str, ...]:
    """Return the readings of a character, the usual one first; () where it has none.

    A village needs a few dozen characters: searching for them is far cheaper than indexing all.
    """
    if character.isascii():
        return ()
    usual: list[str] = []
    rare: list[str] = []
    position = -1
    while (position := SYLLABLES.find(character, position + 1)) >= 0:
        entry = SYLLABLES[: position + 1].rsplit(maxsplit=1)[-1]
        syllable = entry.removesuffix(entry.lstrip(_RARE + _LATIN))
        (rare if syllable.startswith(_RARE) else usual).append(syllable.lstrip(_RARE))
    return (*usual, *rare)


def _readings_or_itself(character: str) -> tuple[str, ...]:
    return _readings(character) or (character.lower(),)


def spelling(name: str) -> str:
    """Return every reading of every character: 单家村 is "dan/chan/shan jia cun".

    A character without a reading is kept, in lower case.
    """
    return " ".join("/".join(_readings_or_itself(character)) for character in name if not character.isspace())


def is_spelt_in(name: str, latin: str) -> bool:
    """Return whether some reading of the Chinese ``name`` appears in ``latin``: 青石 in "Qingshi Village"."""
    pattern = "".join(f"(?:{'|'.join(map(re.escape, _readings_or_itself(character)))})" for character in name)
    return re.search(pattern, "".join(filter(str.isalpha, latin.lower()))) is not None


def is_spelt_as(name: str, text: str) -> bool:
    """Return whether the letters and digits of ``text`` are those of ``name``, or some reading of them."""
    forms = ((character.lower(), *_readings(character)) for character in name if character.isalnum())
    pattern = "".join(f"(?:{'|'.join(map(re.escape, readings))})" for readings in forms)
    letters = "".join(filter(str.isalnum, text.lower()))
    return any(re.fullmatch(pattern, form) for form in (letters, letters.replace("ü", "v")))


def is_pinyin(word: str) -> bool:
    """Return whether ``word`` consists of pinyin syllables, as "Qingshi" does and "Willow" does not."""
    syllables = set(re.findall("[a-z]+", SYLLABLES))
    letters = word.lower().replace("ü", "v")
    # The positions at which a syllable may begin.
    starts = [0]
    for end in range(1, len(letters) + 1):
        if any(letters[start:end] in syllables for start in starts):
            starts.append(end)
    return bool(letters) and starts[-1] == len(letters)


def typed(name: str) -> str:
    """Return the search keys of ``name``: its usual pinyin and its initials, "qingshicun qsc"."""
    usual = [_readings_or_itself(character)[0] for character in name if not character.isspace()]
    return f"{''.join(usual)} {''.join(syllable[0] for syllable in usual)}"


def common_characters(more: str = "") -> dict[str, str]:
    """Return by their usual syllable the 3,755 common characters of GB 2312, and those of ``more``."""
    wanted = set(more)
    by_reading = {}
    for entry in SYLLABLES.split():
        characters = entry.lstrip(_LATIN)
        if not entry.startswith(_RARE):
            kept = (character for character in characters if character in wanted or _is_common(character))
            by_reading[entry.removesuffix(characters)] = "".join(kept)
    return by_reading


def _is_common(character: str) -> bool:
    # The common characters are level 1 of GB 2312, whose first bytes are 0xB0 to 0xD7.
    return b"\xb0" <= character.encode("gb2312", "replace") < b"\xd8"


def order_of(name: str) -> tuple[str, str]:
    """Return the sort key of a Chinese dictionary: by its usual readings, then as written."""
    readings = (_readings(character) or (f"{_LAST}{character}",) for character in name)
    return " ".join(usual for usual, *_rare in readings), name


def letter_of(name: str) -> str:
    """Return the capital under which ``name`` is looked up, "#" when it begins with none."""
    first = _readings_or_itself(name[:1])[0][:1]
    return first.upper() if first and first in _LATIN else "#"
