"""Tells whether a party's cell holds more than a name and what harmlessly goes with one."""

from __future__ import annotations

from functools import lru_cache

from generator._internal.checks.books.wording import TRADE, legal_person, party_of, plain
from generator._internal.system.lazy_regex import lazy_regex

_ASIDE = lazy_regex(r"\(([^()]*)\)")
# 北京 of 洁源（北京）建筑有限公司.
_SEAT = lazy_regex(r"(?<=\w)\(\w\w\)(?=\w*公司)")
_HARMLESS = lazy_regex(
    "(?:对公|公司|单位|本人|基本|一般)(?:[账帐]?户)?|(?:普通|有限)合伙|个体(?:工商户)?|个人独资|[盖公]章"
    "|[承租]包[人方户]|承租[人方]|(?:施工|中[标选])(?:单位|方)|[甲乙]方|[村居]民|本村"
    "|第?[一二三四五六七八九十\\d]+(?:[村居]民)?小?[组社]|股份|有限|责任|集团|[分支]?公司|专业|合作社|项目部"
    r"|^\w{0,2}摊[位主贩]?$"
    f"|同志|先生|女士|师傅|老板|{TRADE}|\\W"
)
_PLACE = lazy_regex(r"^(?:\w{0,2}?(?:[省市县区镇乡村]|街道|[分支]行))+")


@lru_cache(maxsize=8_192)
def has_aside(cell: str, name: str) -> bool:
    """Return whether ``cell`` has words in brackets that ``name`` lacks, and that may be another party's."""
    return any(_is_strange(one, name) for one in _ASIDE.findall(_SEAT.sub("", plain(cell))))


@lru_cache(maxsize=8_192)
def holds_more(cell: str, name: str) -> bool:
    """Return whether ``cell`` has such words in brackets, or before or after ``name``."""
    before, own, after = _ASIDE.sub("", plain(cell)).partition(party_of(name) or "\n")
    # A branch's name goes on after its firm's.
    beside = (before, after) if legal_person(cell) == cell else (before,)
    return has_aside(cell, name) or (bool(own) and any(_is_strange(one, name) for one in beside))


def _is_strange(words: str, name: str) -> bool:
    return words not in plain(name) and _PLACE.sub("", _HARMLESS.sub("", words)) not in plain(name)
