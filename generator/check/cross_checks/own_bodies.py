"""Decides whether a name refers to one of the village's own bodies, such as its committee.

In 示范县青溪镇青石村股份经济合作社, the village's "stem" is 青石, the places "above" it are 示范县青溪镇
(county and town), and the "body" is 股份经济合作社 (shareholding cooperative).
"""

from __future__ import annotations

import re

from generator.check.cross_checks.named_party import has_legal_form, is_go_between
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.surnames import SURNAMES
from generator.read.formats.cells.plain_text import plain

_VILLAGE = ("村", "社区", "嘎查")
_TOWNSHIP = ("镇", "乡", "街道办事处", "街道", "办事处", "苏木")
# The word for a county, banner or district, but not 区 as a part of 社区, 开发区 and the like.
_COUNTY = lazy_regex("[县旗]|(?<!自治|开发|管理|.[新社园地])区")
_ABOVE = (*"省市县区旗州盟", *_TOWNSHIP, "中共", "共产党")
_GROUP = r"第?[\d一二三四五六七八九十]+(?:[组社村队]|(?:[村居]民)?小组)"
_COLLECTIVE = "(?:集体)?(?:股份)?(?:经济(?:股份)?(?:合作|联合)+[总联]?社|经联社)"
# What may follow the village's name: a group, committee, collective, party branch or supervisory body.
_BODY = lazy_regex(
    rf"(?:{_GROUP}|\w{{0,5}}[村居]民小组)?(?:(?:[村居]民?|社区居民)?委员?会?|\w{{0,5}}{_COLLECTIVE}|股份合作社"
    "|[村组]?集体(?:经济(?:组织)?)?|(?:党?总?支部?|党委)(?:委员会)?|[村居]?务监督委员会)?"
)
# Endings that only name a bank account or a seal.
_ASIDES = ("专户", "账户", "基本户", "一般户", "代章", "盖章")
# How the name of a village body begins after the village's name: "committee", "collective" and so on.
_BEGINNINGS = (
    *("村委", "居委", "村民委", "居民委", "委"),
    *("股份", "经济", "经联", "集体", "党", "支部", "总支", "村务", "居务", "务"),
)
# Signs of another party: a person's name after a group or title, 个人 (individual), or a final 场 (farm).
_OF_ANOTHER = lazy_regex(rf"[组社队会任记长员计纳][{SURNAMES}]\w\w?$|个人|场$")


def is_own_body(name: str, village: str) -> bool:
    """Return whether ``name`` is the village's committee, collective, party branch or one of its groups.

    The name may have further parts, in or before brackets. Each must name another such body, the office that
    keeps the village's money, an account or a seal.
    """
    parts = _parts(name)
    others = [part for part in parts if not _BODY.fullmatch(_after_village(part, village))]
    if len(others) == len(parts):
        return False
    return all(
        _BODY.fullmatch(part) or part.endswith(_ASIDES) or part == "章" or is_go_between(part)
        for part in others
    )


def may_be_own_body(name: str, village: str) -> bool:
    """Return whether ``name`` is a body of the village, or resembles one and is not a firm or a person."""
    rest = _after_village("".join(_parts(name)), village)
    is_other = has_legal_form(re.sub(_COLLECTIVE, "", rest)) or _OF_ANOTHER.search(rest)
    is_like = rest.startswith(_BEGINNINGS) or rest.endswith("屯") or "组" in rest
    return is_own_body(name, village) or (is_like and not is_other)


def is_of_other_kind(name: str, village: str) -> bool:
    """Return whether ``name`` says 社区 (urban community) instead of 村 (village), or the reverse.

    Such a name may be a neighbour's, or this village's former name.
    """
    stem = _stem(village)
    text = plain(name)
    is_rural = any(stem + kind in text for kind in ("村", "嘎查"))
    is_urban = any(stem + kind in text for kind in ("社区", "居委", "居民委"))
    if village.endswith("社区"):
        return is_rural and not is_urban
    return village.endswith(("村", "嘎查")) and is_urban and not is_rural


def _parts(name: str) -> list[str]:
    return [part for part in re.split("[()]", plain(name)) if part]


def _after_village(name: str, village: str) -> str:
    """Return the part of ``name`` after the village's name, which only place names may precede.

    Otherwise return "-", which matches no pattern for a village body.
    """
    stem = _stem(village)
    for above, separator, rest in (name.rpartition(stem), name.partition(stem)):
        if separator and (not above or above.endswith(_ABOVE)) and "公司" not in above:
            return next((rest.removeprefix(kind) for kind in _VILLAGE if rest.startswith(kind)), rest)
    return "-"


def _stem(place: str, kinds: tuple[str, ...] = _VILLAGE, least: int = 1) -> str:
    name = plain(place)
    return next((name.removesuffix(kind) for kind in kinds if name[least:].endswith(kind)), name)


def lies_elsewhere(name: str, village: str, township: str, county: str) -> bool:
    """Return whether ``name`` places the village in another township or county.

    Pass "" for a township or county that is unknown. A 市 ("city") in the name proves nothing, because it may
    be the city that contains the county.
    """
    above = _above(name, village)
    if above.endswith(_TOWNSHIP):
        township_name = _proper_name(township)
        if township_name not in above:
            return True
        above = above.rpartition(township_name)[0] if township_name else ""
    return bool(_COUNTY.search(above)) and _proper_name(county) not in above


def lies_here(name: str, village: str, township: str, county: str) -> bool:
    """Return whether any places that precede the village in ``name`` are its own township and county.

    Whole names must match: 小东山镇 (Little Dongshan Town) is not accepted as 东山镇 (Dongshan Town).
    """
    above = _above(name, village)
    town, shire = (re.escape(_proper_name(place)) for place in (township, county))
    start = "(?:^|[省市县区旗州盟共党])"
    # The ethnic group in the name of an autonomous place, as in 回族自治县.
    people = r"(?:\w*族(?:自治)?)?"
    if town and above.endswith(_TOWNSHIP):
        in_township = re.search(f"(?:{start}|{shire}){town}{people}(?:[镇乡]|街道|苏木)?(?:办事处)?$", above)
        if in_township is None:
            return False
        above = above[: in_township.start() + 1]
    # A name that gives a city or province must give the county too, because other counties there may have a
    # village of the same name.
    is_placed = _COUNTY.search(above) or any(kind in above[1:] for kind in (*"省市州盟", "自治区"))
    is_in_county = not is_placed or re.search(f"{start}{shire}(?:{people}[县旗区市]|$)", above)
    return bool(is_in_county or not shire) and not lies_elsewhere(name, village, township, county)


def _above(name: str, village: str) -> str:
    stem = _stem(village)
    named = next((part for part in _parts(name) if stem in part), "")
    # Split at the last occurrence, because the township may have the same name as the village.
    return named.rpartition(stem)[0]


def _proper_name(place: str) -> str:
    """Return the core of a county's or township's name, which every abbreviation of it contains."""
    name = re.sub("^..+[省市](?=..)", "", place)
    return name[:2] if "族" in name else _stem(name, (*"县区旗市", *_TOWNSHIP), 2)
