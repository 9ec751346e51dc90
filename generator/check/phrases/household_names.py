"""Finds the person's name in a list's 户主 (head of household) cell, however a clerk has written it."""

from __future__ import annotations

import re
from functools import lru_cache

from generator.check.phrases.wording import in_figures, party_of
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.surnames import COMPOUND_SURNAMES
from generator.read.formats.cells.plain_text import plain
from generator.read.formats.cells.simplified import simplified

_NUMBER = r"[\d一二两三四五六七八九十]+"
_COMPOUND = "|".join(sorted(COMPOUND_SURNAMES))
# 王成家 may be a name, so a bare 家 counts only after three characters that begin with no double surname.
_HOUSEHOLD = lazy_regex(
    rf"(\w{{2,}}?)(?:(?:[一全]?户|户主|[一全]家|家庭|夫[妇妻]|等)(?:{_NUMBER}[口人户]人?)?|等[人户]"
    rf"|{_NUMBER}[口人]|(?<=\w{{3}})(?<!(?:{_COMPOUND}).)家)?"
)
# A name, followed by a word for a spouse, parent, child or dependant.
_RELATIVE = lazy_regex(
    r"(\w{2,}?)[之的]?(?:妻子?|丈?夫|配偶|老伴|[父母]亲?|儿[子媳]|女儿|家属|(?<=之)[子女])"
)
# An optional village, then the group's own name and its number (both captured), then the word for group.
_GROUP = lazy_regex(
    rf"(?:\w{{2,}}(?:村(?!民)|社区)(?=.))?(\D*?)(?:第?({_NUMBER}))?(?:[村居]民|生产)?小?[组社队]?"
)
_LONGEST_NAME = 3


@lru_cache(maxsize=8_192)
def head_of(name: str) -> str:
    """Return the name without words for a household: 冯国栋户, 冯国栋一家 and 户主冯国栋 all give 冯国栋."""
    name = simplified(name)
    if len(name) <= _LONGEST_NAME and name.isalpha() and name[-1] not in "户等":
        return name
    match = _HOUSEHOLD.fullmatch(bare := party_of(name).removeprefix("户主"))
    return match[1] if match else bare


def kin_of(name: str) -> list[str]:
    """Return the persons in phrases such as 冯国栋之妻 (Feng Guodong's wife), even inside brackets."""
    pieces = (piece for piece in re.findall(r"\w+", simplified(plain(name))) if len(piece) > _LONGEST_NAME)
    return [match[1] for piece in pieces if (match := _RELATIVE.fullmatch(piece))]


@lru_cache(maxsize=256)
def group_of(text: str) -> str:
    """Return a group's name in a form in which 一组, 1 组 and 第一村民小组 (all "group 1") are equal."""
    match = _GROUP.fullmatch(plain(text))
    if not match:
        return plain(text)
    number = in_figures(match[2]) if match[2] else ""
    return match[1] + number
