"""Decides whether two names refer to the same person or firm. All red flags and links use this module."""

from __future__ import annotations

from collections.abc import Iterable
from enum import IntEnum
from functools import lru_cache

from generator.check.cross_checks.named_party import is_firm, is_same
from generator.check.phrases.wording import (
    BUILDING,
    TRADE,
    are_apart,
    firm_of,
    legal_person,
    party_of,
    short_name,
)
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.plain_text import plain

# Endings that only say that a firm is a shop, an outlet or a factory.
_SHOPS = (
    *(kind + place for kind in ("经营", "经销", "销售", "批发", "服务") for place in "部处点店"),
    *("门市部", "专卖店", "专营店", "商店", "商行", "商场", "门市", "门店", "超市", "店", "厂"),
)
# A generic name such as "town hardware". It fits many firms, so it must not merge them into one group.
_KIND = lazy_regex(f"[县镇乡村]?(?:{TRADE}|五金|农资|百货|文具|广告)+")
_BUILDING = lazy_regex(f"(?:{BUILDING})+")
_OWN_TRADES = ("劳务", "装饰", "建材")
# Compare each name with at most this many earlier names per index key, so that running time stays linear.
_REACH = 12


class Sameness(IntEnum):
    """How certain it is that two names refer to one party. ``NEAR`` means similar, but inconclusive."""

    OTHER = 0
    NEAR = 1
    LIKELY = 2
    CERTAIN = 3


@lru_cache(maxsize=8_192)
def sameness(first: str, second: str) -> Sameness:
    """Return how certain it is that two names refer to one party.

    The result is CERTAIN only if the names are equal or one is a shortened form. A branch counts as its
    parent firm. Names are also compared as written, because a branch may be called by the end of its name.
    """
    pairs = {(first, second), (legal_person(first), legal_person(second))}
    return max(_as_written(*pair) for pair in pairs)


def _as_written(first: str, second: str) -> Sameness:
    if not party_of(first) or not party_of(second) or are_apart(first, second):
        return Sameness.OTHER
    if plain(first) == plain(second) or is_same(first, second):
        return Sameness.CERTAIN
    if _fit(party_of(first), party_of(second)) or _fit(_bare(first), _bare(second)):
        return Sameness.LIKELY
    return Sameness.NEAR if _are_near(first, second) else Sameness.OTHER


def same_party(first: str, second: str) -> bool:
    """Return whether two names certainly or likely mean one party."""
    return sameness(first, second) >= Sameness.LIKELY


def own_trades(name: str) -> set[str]:
    """Return the trade words in ``name`` that mark a separate firm.

    For example, 天宇建筑劳务 (Tianyu Construction Labour) is only an affiliate of 天宇建筑 (Tianyu
    Construction).
    """
    return {trade for trade in _OWN_TRADES if trade in party_of(legal_person(name))}


def party_groups(names: Iterable[str]) -> dict[str, str]:
    """Map each name to the first name of the same party. Two names that match a third are grouped too."""
    order = {name: position for position, name in enumerate(dict.fromkeys(names))}
    heads = {name: name for name in order}
    seen: dict[str, list[str]] = {}

    def head(name: str) -> str:
        while heads[name] != name:
            heads[name] = heads[heads[name]]
            name = heads[name]
        return name

    for name in order:
        for key in dict.fromkeys((*_keys(name), *_keys(legal_person(name)))):
            for other in seen.setdefault(key, [])[-_REACH:]:
                if head(other) != head(name) and same_party(name, other):
                    earlier, later = sorted((head(name), head(other)), key=order.__getitem__)
                    heads[later] = earlier
            seen[key].append(name)
    return {name: head(name) for name in order}


def _keys(name: str) -> tuple[str, ...]:
    """Return the index keys under which other spellings of ``name`` are likely to be found."""
    if _KIND.fullmatch(bare := _bare(name)):
        return (f"={bare}",)
    # The whole name, and the first and the last two characters of its distinctive part.
    return f"={bare}", firm_of(bare)[1][:2], firm_of(short_name(bare))[1][-2:]


@lru_cache(maxsize=8_192)
def _bare(name: str) -> str:
    party = party_of(name)
    return next((party.removesuffix(shop) for shop in _SHOPS if party[2:].endswith(shop)), party)


def _fit(first: str, second: str) -> bool:
    """Return whether two names differ only in that one has a town, or other words for its trade."""
    short, long = sorted((first, second), key=len)
    if short == long or (len(short) >= 4 and long.endswith(short)):
        return True
    first_short, second_short = (short_name(name).removesuffix("队") for name in (first, second))
    if len(first_short) >= 4 and first_short == second_short:
        return True
    town, proper_name, trade = firm_of(first)
    other_town, other, other_trade = firm_of(second)
    less, more = sorted((trade.removesuffix("队"), other_trade.removesuffix("队")), key=len)
    is_one_trade = less in more or bool(_BUILDING.fullmatch(less) and _BUILDING.fullmatch(more))
    if proper_name == other:
        return is_one_trade and (town in other_town or other_town in town)
    return bool(less) and is_one_trade and (_has_bare_town(first, second) or _has_bare_town(second, first))


def _has_bare_town(name: str, other: str) -> bool:
    """Return whether ``name`` is ``other`` prefixed with a town's name that lacks the word for "town".

    An example is 柳河永固 (Liuhe Yonggu) and 永固 (Yonggu).
    """
    town, proper_name, _trade = firm_of(name)
    other_town, other_name, _other_trade = firm_of(other)
    before = proper_name.removesuffix(other_name)
    is_town = before != proper_name and len(before) in (2, 3) and not (town or _KIND.fullmatch(other_name))
    return is_town and (not other_town or before in other_town)


def _are_near(first: str, second: str) -> bool:
    """Return whether two names are similar enough that they might be one firm.

    They are if two firm names of four or more characters differ in one character that is not a numeral, if
    one gives a county where the other gives a town, or if one appears in brackets in the other.
    """
    if f"({plain(first)})" in plain(second) or f"({plain(second)})" in plain(first):
        return True
    town, *first_parts = firm_of(_bare(first))
    other_town, *second_parts = firm_of(_bare(second))
    if town not in other_town and other_town not in town:
        return first_parts == second_parts and (town[-1] in "镇乡") != (other_town[-1] in "镇乡")
    first_text = "".join(first_parts)
    second_text = "".join(second_parts)
    # One differing character suggests a typo only in the names of firms, not of persons. The names count as
    # firms if either looks like an organisation's, or if their last two characters are equal. Those are then
    # assumed to be a trade, as 机械 ("machinery") is in 顺发机械 and 顺达机械.
    are_firms = is_firm(first) or is_firm(second) or first_text[-2:] == second_text[-2:]
    if len(first_text) != len(second_text) or len(first_text) < 4 or not are_firms:
        return False
    differing = [
        letter + other_letter
        for letter, other_letter in zip(first_text, second_text, strict=True)
        if letter != other_letter
    ]
    return len(differing) == 1 and not any(map(str.isnumeric, differing[0]))
