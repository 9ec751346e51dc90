"""Normalises and compares free text: topics, places and names of parties.

A text's "subject" is its topic without places, numbers and words about payment; see ``subject_of``. Its
"matter" also lacks generic words such as "equipment". A "place" is a villagers' group or a house number.
"""

from __future__ import annotations

import re
from functools import lru_cache
from itertools import pairwise

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.numerals import read_sum
from generator.read.formats.cells.plain_text import plain
from generator.read.formats.cells.simplified import simplified

_YEAR = lazy_regex(r"(?:19|20)\d\d")
_BRACKETS = lazy_regex(r"\([^()]*\)")
_GROUP = "(?:[村居]民)?小?组|社"
_PLACE = lazy_regex(rf"(\d+|[一二三四五六七八九十]+)({_GROUP}|号)")
_SMALL = r"(?:\d\d?|[一二三四五六七八九十]{1,3})"
# Matches several places that share one noun: 三、四组 ("groups 3, 4") or 三至五组 ("groups 3 to 5").
_SHORTENED = lazy_regex(
    rf"(?<![\d.一二三四五六七八九十-])({_SMALL}(?:[、和及与至到~—-]第?{_SMALL}){{1,20}})({_GROUP}|号(?<!-\d号)(?<!-\d\d号))"
)
_MEMBER = lazy_regex(rf"([至到~—-]?)第?({_SMALL})")
# Text that says nothing about an entry's topic: places, numbers, dates, and words such as "paid".
_NO_SUBJECT = lazy_regex(
    rf"第?[一二三四五六七八九十两首\d.]+(?:{_GROUP}|号|期|次|批|笔|季度|年度?|月份?|日|公斤|平方米|个工|万?元|[个人户份只台套盏米吨亩])"
    r"|[上下]半年|[全本今去明]年度?|^(?:支付|收到|收取|购买|购置|采购|发放|报销|[付收购发])|村?集体|村委会|村民|村级"
    r"|工程|项目|建设|施工|合同|资金|专项|经费|费用|同意|[付尾余]款|(?:进度|[结决]算|验收|[竣完]工)款|[款费的和及等]|[\W\d_]"
)
# Generic words that unrelated topics share, such as "equipment", "purchase" and "down payment".
_GENERAL = lazy_regex(
    "人员|补[贴助]|奖励|标准|管理|计划|工作|活动|服务|设[备施]|材料|用品|物资|支出|开支|维修|改造|新建|安装|购[买置]"
    "|[采订]购|购[进入]|添置|置办|调试|首付|付清|另?一半|分期|预付|[定订]金|(?:竣工)?[结决]算|质保金|保修金"
)
# Components of a cost, such as labour or freight. They are matched before a suffix like 费 ("cost") is
# stripped, because only the suffix distinguishes 人工费 ("labour cost") from 人工湖 ("artificial lake").
_COST_PARTS = lazy_regex(
    "(?:[及和与、]?(?:[配零]件|[主辅]材|辅料|人工|工时|劳务|运[输杂]|搬运|装卸|材料|安装|施工)){1,6}(?=[费款(]|$|[及和与、]运费)"
    "|[及和与、]?(?:(?<![清客货营])运费|(?<![年百])货款|工钱)"
)
_LEGAL_FORM = lazy_regex(r"(?:股份|有限|责任|集团|公司|专业|合作社|个体工商户|同志|先生|女士|师傅|老板)+$")
# Colloquial words in builders' names, such as 包工头 ("foreman") and 建司 (short for "construction company").
_SPOKEN = lazy_regex("^包?工头(?=..)|(?<=..)(?:包工头|(?<!包)工头|建司|包工队)$")
_IN_FULL = {"建司": "建筑公司", "包工队": "施工队"}
# Words for the trade in a builder's name. Those in BUILDING are all synonyms for "construction".
BUILDING = "建筑|建设|工程|施工"
TRADE = f"{BUILDING}|安装|劳务|市政|水利|装饰|建材|队"
_FIRM = lazy_regex(rf"((?:.{{2,}}(?:[省县区镇乡]|市(?![政场])))?)(.{{2,}}?)((?:{TRADE})*)")
_TEAM = r"(?:分队|[\d一二三四五六七八九十](?:队|工区))"
_UNIT = rf"(?:[分支]公司|项目(?:经理)?部|办事处|分[厂店社]|工程处|(?:施工|工程)队|{_TEAM})(?:\([^()]*\))?"
_WORK_UNIT = r"(?:[队班组]|(?:工程|施工|事业)\w?部|工区|标段)(?:\([^()]*\))?"
# Matches the name of a branch, and captures the parent firm. The firm's name ends with its legal form or, if
# it has none, with its trade or before the branch's number.
_BRANCH = lazy_regex(
    rf"(?!.*(?:公司|合作社)\w*(?:转|委托|挂靠|分包))"
    rf"(.{{2,}}?(?:(?<![分支])公司|合作社))(?:\w*?{_UNIT}|(?<=公司)\w*?{_WORK_UNIT})"
    rf"|(?=.*(?:分公司|项目部)|(?!.*(?:大|生产)队).*(?:{TRADE})第?[\d一二三四五六七八九十]*{_TEAM})"
    rf"(.{{2,}}?(?:{TRADE}|集团)++|.{{4,}}?(?=第))\w*?{_UNIT}"
)


def _places_in_full(text: str) -> str:
    """Normalise ``text`` and expand lists of places: "groups 3 to 5" becomes "group 3 group 4 group 5"."""
    return _SHORTENED.sub(_spelt_out, plain(text))


def _spelt_out(match: re.Match[str]) -> str:
    numbers: list[str] = []
    for is_range, number in _MEMBER.findall(match[1]):
        if is_range:
            first = in_figures(numbers[-1])
            last = in_figures(number)
            if first.isdigit() and last.isdigit():
                numbers += map(str, range(int(first) + 1, min(int(last), 100)))
        numbers.append(number)
    return "".join(number + match[2] for number in numbers)


@lru_cache(maxsize=8_192)
def subject_of(text: str) -> str:
    """Return the topic of ``text``, without places, numbers, brackets and words about payment.

    For example, 付三组道路硬化工程尾款 ("pay final instalment for group 3 road paving") gives 道路硬化 ("road
    paving").
    """
    return _NO_SUBJECT.sub("", _BRACKETS.sub("", _places_in_full(text)))


@lru_cache(maxsize=8_192)
def pairs_of(text: str) -> frozenset[str]:
    """Return the character bigrams of the topic of ``text``, or the topic itself if it is one character."""
    subject = subject_of(text)
    return frozenset(subject if len(subject) == 1 else map("".join, pairwise(subject)))


def in_figures(number: str) -> str:
    """Convert a number to plain digits: both 十二 (twelve) and 012 give "12".

    Numerals that do not form a number, such as 三四 ("three four"), are returned unchanged.
    """
    value = None if number.isdigit() else read_sum(f"{number}元")
    return (number.lstrip("0") or "0") if value is None else f"{value:.0f}"


@lru_cache(maxsize=8_192)
def places_of(text: str) -> frozenset[tuple[str, str]]:
    """Return the villagers' groups and house numbers that ``text`` names, each as (kind, number)."""
    places = set()
    for run, word in _PLACE.findall(_places_in_full(text)):
        kind = "号" if word == "号" else "组"
        # 一二组 means "groups 1 and 2", but 十二组, with the character for ten, means "group 12".
        is_one_number = run.isdigit() or "十" in run or kind == "号"
        for number in [run] if is_one_number else run:
            places.add((kind, in_figures(number)))
    return frozenset(places)


def are_apart(first: str, second: str) -> bool:
    """Return whether two texts both name villagers' groups, or both house numbers, with none in common."""
    first_places = places_of(first)
    second_places = places_of(second)
    if not first_places or not second_places:
        return False
    common_kinds = {kind for kind, _number in first_places} & {kind for kind, _number in second_places}
    agreeing_kinds = {kind for kind, _number in first_places & second_places}
    return common_kinds != agreeing_kinds


def are_alike(first: str, second: str) -> bool:
    """Return whether two texts' topics share two consecutive characters, and their places do not differ."""
    return not pairs_of(first).isdisjoint(pairs_of(second)) and not are_apart(first, second)


def share_named(text: str, other: str) -> float:
    """Return the fraction of the topic of ``text`` that also appears in the topic of ``other``."""
    pairs = _pair_at_each_position(text)
    other_pairs = pairs_of(other)
    if other_pairs.isdisjoint(pairs):
        return 0
    shared_positions = {
        index + step for index, pair in enumerate(pairs) if pair in other_pairs for step in (0, 1)
    }
    return min(1, len(shared_positions) / len(pairs))


@lru_cache(maxsize=8_192)
def _pair_at_each_position(text: str) -> tuple[str, ...]:
    """Return each character of the topic of ``text`` with the next one. The last character is alone."""
    subject = subject_of(text)
    return tuple(subject[index : index + 2] for index in range(len(subject)))


@lru_cache(maxsize=8_192)
def matter_of(text: str) -> str:
    """Return the topic of ``text`` without generic words such as "equipment", unless too little remains."""
    bare = _GENERAL.sub("", subject_of(_COST_PARTS.sub("", plain(text))))
    return bare if len(bare) > 1 else subject_of(text)


def names_matter(text: str, name: str) -> bool:
    """Return whether ``text`` contains at least half of the topic of ``name``, and names no other place."""
    return share_named(matter_of(name), text) >= 0.5 and not are_apart(name, text)


@lru_cache(maxsize=8_192)
def party_of(name: str) -> str:
    """Return a party's name in simplified characters, without spaces, brackets, legal form or title."""
    bare = re.sub(r"\W", "", _BRACKETS.sub("", simplified(plain(name))))
    bare = _SPOKEN.sub(lambda word: _IN_FULL.get(word[0], ""), bare)
    return _LEGAL_FORM.sub("", bare) or bare


@lru_cache(maxsize=8_192)
def legal_person(name: str) -> str:
    """Return the parent firm if ``name`` is a branch or a project office; otherwise return ``name``."""
    match = _BRANCH.fullmatch(plain(name))
    return match[1] or match[2] if match else name


def is_description(party: str) -> bool:
    """Return whether a party is described instead of named, as in "a farmer of group 2" or "a Mr Wang"."""
    return bool(re.search("^.?$|某|(?:户|[村居农]民|[个责包租]人|业主|老板|[营包]者)$", party_of(party)))


@lru_cache(maxsize=8_192)
def firm_of(name: str) -> tuple[str, str, str]:
    """Split a firm's name into place, distinctive part and trade: "Shiyan County", "Shunfa", "Building"."""
    match = _FIRM.fullmatch(party_of(name))
    return (match[1], match[2], match[3]) if match else ("", party_of(name), "")


@lru_cache(maxsize=8_192)
def short_name(name: str) -> str:
    """Return a firm's name without the word for "town" or "county": 白云镇石工队 becomes 白云石工队."""
    town, proper_name, trade = firm_of(name)
    return re.sub("(?<=..)[省市县区镇乡]", "", town) + proper_name + trade


def is_lasting(key: str) -> bool:
    """Return whether a key contains a year, as 2024-03 does, and so will not be reused in later years."""
    return _YEAR.search(key) is not None
