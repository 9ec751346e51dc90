"""Detects health, age or school in a list of persons, as warnings to review."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.fact_words import stated_facts
from generator.privacy.leaks import WELFARE, Match, warning

_SCHOOL = lazy_regex(
    r"(?:小学|中学|初中|高中|幼儿园|学校|职中|附小|附中|一中|二中|三中|实小|完小)[^。;\n]{0,8}?"
    r"(?:[0-9一二三四五六七八九]{1,2}年级|[初高][一二三]|[大中小]班|[0-9一二三四五六七八九()]{1,5}班)"
)
_AGE_HEADING = lazy_regex("年龄|岁数")
_CLASS_HEADING = lazy_regex("班级|年级|就读|学校")
_CLASS = lazy_regex("[年初高][级一二三]|[大中小]班|小学|中学|幼儿园")


def people_hits(text: str, heading: str) -> Iterator[Match]:
    """Yield the sensitive facts in a normalised text whose row or column names a person.

    Keywords about a person who is named in the text itself are found by ``named_facts``.
    """
    yield from (keyword for keyword in stated_facts(text) if keyword.kind != WELFARE)
    yield from _pupil_hits(text, heading)


def _pupil_hits(text: str, heading: str) -> Iterator[Match]:
    for match in _SCHOOL.finditer(text):
        yield warning("minor", *match.span())
    word = text.strip()
    is_age = bool(_AGE_HEADING.search(heading)) and word.isdigit() and len(word) < 3 and int(word) < 18
    is_class = bool(_CLASS_HEADING.search(heading)) and bool(_CLASS.search(word)) and not _SCHOOL.search(text)
    if is_age or is_class:
        yield warning("minor", 0, len(text))
