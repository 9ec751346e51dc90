"""Tells which of the sums in a passage of the minutes are those of one matter."""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal

from generator._internal.checks.books.phrases.written_sums import UNREAD, in_figures, sums_in
from generator._internal.checks.books.wording import places_of, subject_of
from generator._internal.system.lazy_regex import lazy_regex

_CLAUSE = lazy_regex(r"[。；;]|(?<!\d)[，,]|[，,](?!\d)")
_SEVERALLY = lazy_regex(r"分别|各(?=(?:[为是约]|追加|增加|减免)?[\d.]+元)")
_AND = lazy_regex("[和与及、]")
_LISTED = lazy_regex(r"(?:(?<=\d元)|(?<=\d元\)))(?:[和与及、]|以及)")
_NEXT_MATTER = lazy_regex("^(?:同意|[另并再]|购|采购|买|安装|[新修]建|维修)")
_ADDS = lazy_regex("^(?:现|会议|一致)*(?:同意|决定)?(?:[追增]加|新增|增建|加[做修建长宽]|变更)")
# Words that say what part of a price a sum is, and name no matter.
_OF_PRICE = lazy_regex(
    "不超过|以内|控制在|预算|投资|[总合共]计?|[结造单报]?价格?|金?额|结算|决定|会议|[调核改变][整定更减]?[为到至]"
    "|[追增另再]加?|减免|核销|运输?|安装|材料|人工|设计|监理|税金?|[约为需用后并]"
)
_PAYING = lazy_regex(
    "^其[中余他]|(?:^|上级|财政|[县镇乡市省局].*)(?:补助|奖补)|自筹|筹资|出资|配套|承担|列支|付|[尾余]款|[定订保证]金"
)
# A sum that was asked for, held before or is drawn on, and the parts of one that was already named.
_NOT_GRANTED = lazy_regex(
    r"(?:原|申请|要求|[报要]价|[去上]年|现有|结余|余额|已付)[^,\d]{0,8}[\d.]+元|[由从][\d.]+元|[\d.]+元[中里]"
)
_BREAKDOWN = lazy_regex(r"(?<=元)[^\d。]{0,8}(?:其中|(?<![不另])含|包括)[^。]*")


def clauses_of(text: str) -> list[str]:
    """Return the clauses of ``text``; a comma within a figure ends none."""
    return [clause.strip() for clause in _CLAUSE.split(text)]


def parts_on(sentence: str, names: Callable[[str], bool]) -> list[str]:
    """Return the parts of a sentence with the sums of the matter that ``names`` knows; else all of it."""
    head, *tail = _SEVERALLY.split(text := in_figures(sentence), maxsplit=1)
    if tail and (sums := sums_in(tail[0], with_rates=False)):
        # 挡墙和水塔，预算分别为 A 和 B.
        listed = _AND.split(next(filter(_AND.search, reversed(clauses_of(head))), ""))
        sums *= len(listed) if len(sums) == 1 and "分别" not in sentence else 1
        own = [f"{name}{one}元" for name, one in zip(listed, sums, strict=False) if names(name)]
        return own if own and len(listed) == len(sums) else [UNREAD]
    if UNREAD in head:
        return [UNREAD]
    whole, _among, shares = text.partition("其中")
    if names(shares) and sums_in(shares) and (_AND.search(whole) or not names(whole)):
        text = shares
    matters = _by_place(text) or _matters(text)
    own = [one for one in matters if names(one) and sums_in(one)]
    return [_granted(one) for one in own or [",".join(one for one in matters if not one.startswith("另"))]]


def _by_place(text: str) -> list[str]:
    """Return the matter once for each place, if the sentence gives nothing but their sums after it."""
    head, *rest = clauses_of(text.rstrip("。"))
    shares = [one for one in rest if places_of(one) and len(sums_in(one)) == 1 and not subject_of(one)]
    is_list = len(shares) > 1 and shares == rest and not (sums_in(head) or places_of(head))
    return [f"{head},{one}" for one in shares] if is_list else []


def _matters(text: str) -> list[str]:
    """Return a sentence cut wherever, after a sum, another thing is named; less the total of them all."""
    matters: list[str] = []
    for clause in (one for whole in clauses_of(text) for one in _LISTED.split(whole)):
        sums, earlier = sums_in(clause), sums_in(",".join(matters))
        may_begin = matters and (sums_in(matters[-1]) or clause.startswith("另"))
        if not matters or (may_begin and _names_another(clause, matters[-1])):
            matters.append(clause)
        elif len(matters) == 1 or sums != [sum(earlier, Decimal(0))]:
            matters[-1] += "," + clause
    return matters


def _names_another(clause: str, matter: str) -> bool:
    thing = _OF_PRICE.sub("", subject_of(clause))
    if len(thing) < 2 and not re.search("[组号]", clause):
        return False
    # 原合同价 A，同意增加涵管: what is added belongs to the thing whose old price was named.
    if _ADDS.search(clause) and sums_in(matter) and not sums_in(_NOT_GRANTED.sub(",", matter)):
        return False
    if _NEXT_MATTER.search(clause) and not re.match("再付", clause):
        return True
    has_sums = sums_in(clause) and sums_in(matter, with_rates=False) and "每" not in clause
    return bool(has_sums) and not _PAYING.search(clause) and "其中" not in matter


def _granted(matter: str) -> str:
    """Return the words on a matter without the sums that are not what the meeting grants."""
    for pattern in (_NOT_GRANTED, _BREAKDOWN):
        if sums_in(rest := pattern.sub(",", matter), with_rates=False):
            matter = rest
    return matter
