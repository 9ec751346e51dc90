"""Compares a row's description with the names of rows that move no money, which a schema lists."""

from __future__ import annotations

from collections.abc import Container
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import normalise_label

# A listed name that begins with this word ("this year") is the name of a sum for the whole year.
THIS_YEAR = "本年"
_YEAR = lazy_regex(r"(?:(?:[0-9]{4}|本|全|今)年度?|年度|1[-—~至]12月份?)+")
# These parts of a description say when, at what rate or into which account an entry was booked.
_DETAILS = lazy_regex(r"\([^()]*\)|[年期月][末终底]|按?[0-9.]{1,5}%|各项|(?:至|到|转入).*|[:、,]")
_TOTAL = lazy_regex(r"[合总累]计|总额?")


def listed_name(description: str, names: Container[str]) -> str:
    """Return the one of ``names`` that is the whole ``description``, apart from details; else "".

    For example, 年末结转2026年度收入 is 结转收入. A description with any other word may be a real payment's.
    """
    return next((name for name in _possible_names(description) if name in names), "")


@lru_cache(maxsize=1024)
def _possible_names(description: str) -> tuple[str, ...]:
    name = _DETAILS.sub("", _YEAR.sub(THIS_YEAR, normalise_label(description)))
    return name, _TOTAL.sub("", name), _TOTAL.sub("合计", name), name.replace(THIS_YEAR, "")
