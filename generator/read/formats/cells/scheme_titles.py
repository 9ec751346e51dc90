"""Finds the name of a subsidy in the title of a table."""

from __future__ import annotations

import re
from collections.abc import Iterable

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem
from generator.core.values.listed_names import name_pattern
from generator.read.formats.cells.filing_words import (
    BESIDE_SCHEME,
    OF_ANY_TABLE,
    OF_SPLIT_TABLES,
    PARTICLES,
)
from generator.read.formats.cells.normalise_label import normalise_label, readable_label
from generator.read.formats.cells.row_words import names_a_scheme
from generator.read.formats.cells.title_dates import TIME_WORDS, without_times

# The words with which a subsidy's name ends, such as 补贴 (subsidy) and 救助 (relief).
PAYMENT = "补贴|津贴|补助|补偿|救助|奖补|直补|奖励|(?<![资现])金(?!额)"
OF_A_LIST = "(?=发放|名单|花?名册|清册|公示)"
# The words that may precede a subsidy's name, such as 关于 (concerning) and 发放 (payment of).
_START = r"(?:[村居]?民?委员?会|关于|发放|领取|享受)*+"
PAID = lazy_regex(rf"{_START}((?:[^\W_](?:[^\W_]|[、“”]|\(\w+\))*)?(?:{PAYMENT}))")
LISTED = lazy_regex(rf"{_START}([^\W_]+?){OF_A_LIST}")
# The places that begin a title. 城乡居民, 农村 and 县级 are parts of a subsidy's name.
_LEADING_PLACES = lazy_regex(
    "^(?:(?:(?!补|津贴)\\w){2,8}?(?:县|(?<!城)[镇乡]|街道|(?<![农乡])村|社区)(?![级村干])(?:[村居]?民?委员?会)?)*(?:[各分]组)?"
)
_PAID_IN_ENGLISH = lazy_regex(
    r"(?i)(?:.*\b(?:village|community|township|(?:summary|totals) of(?: the)?)\b)?.*?"
    r"\b((?:[a-z-]+ )+(?:subsidy|allowance|grant|compensation))\b"
)
_LONGEST_TITLE = 200
_SUMMED = lazy_regex(rf"{_START}([^\W_]+?)(?:[分各按]组|发放|汇总|统计|公示)")
# A province, city or township before a known place, which has been replaced by NUL characters.
_REGION_BEFORE_PLACE = lazy_regex(r"(?:[\u4e00-\u9fff]{2,3}(?:[省市县区旗乡镇]|街道))+(?=\0)")
# Further words of a list's title that say nothing about the people on the list.
_OF_PAID_LISTS = lazy_regex(
    rf"(?i)(?<![a-z])(?:{BESIDE_SCHEME}|{'|'.join(PARTICLES)}|committee|final|notice|names|amounts?|totals?|yuan"
    r"|subsidies|allowances|grants|supplementary|back)(?![a-z])|补发|实[付发]|[合小总]计"
)


def scheme_in_title(title: str) -> str:
    """Return the subsidy that a title names, without the place and time before it; "" if it names none."""
    if len(title) > _LONGEST_TITLE:
        return ""
    if english := _PAID_IN_ENGLISH.match(title):
        return english[1][0].upper() + english[1][1:]
    for part in without_times(normalise_label(title)).split():
        rest = _LEADING_PLACES.sub("", part)
        match = PAID.search(rest) or _SUMMED.match(rest)
        if match and match[1] not in PAYMENT.split("|") and names_a_scheme(match[1]):
            return match[1]
    return ""


def unconfirmed_words(text: str, item: DisclosureItem, places: Iterable[str]) -> str:
    """Return the part of a title that may name a scheme which is not known to be harmless; otherwise "".

    Every word counts, except ``places``, dates, the words of any list, and harmless or confirmed schemes.
    """
    text = readable_label(text)
    known = sorted({*places, item.title, *item.confirmed_names} - {""}, key=len, reverse=True)
    # Names are removed first, because they may contain any of the other words.
    rest = re.sub("|".join(map(name_pattern, known)), _blank, text, flags=re.IGNORECASE)
    rest = _REGION_BEFORE_PLACE.sub(_blank, rest)
    for pattern in (TIME_WORDS, _OF_PAID_LISTS, OF_SPLIT_TABLES, OF_ANY_TABLE):
        rest = pattern.sub(_blank, rest)
    phrases = re.finditer(r"[^\W_](?:[^\0]*[^\W_])?", rest)
    unknown = [phrase for phrase in phrases if not item.is_harmless(phrase[0])]
    return text[unknown[0].start() : unknown[-1].end()] if unknown else ""


def _blank(match: re.Match[str]) -> str:
    """Return a NUL for each character of a match, so that the other words keep their positions."""
    return "\0" * len(match[0])
