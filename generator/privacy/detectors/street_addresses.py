"""Finds street addresses in Chinese and English, and reads from the words around one what is there."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.english.words import distinct_words, is_listed, listed
from generator.privacy.detectors.normalise import normalise
from generator.privacy.detectors.text_analysis import Span

_NUMBER = "[0-9一二三四五六七八九十]{1,5}"
# The number must not continue, or be followed by a unit such as yuan, mu or persons.
_NO_UNIT = "(?! ?[0-9.元万亩人户年平米:%])"
# A flat, such as 3栋2单元501室 (building 3, entrance 2, room 501) or 3-2-501室.
_ROOM = (
    rf"{_NUMBER} ?(?:栋|幢|号楼|座) ?(?:{_NUMBER} ?(?:单元|门|梯) ?)?(?:{_NUMBER}[楼层] ?)?"
    rf"[0-9]{{3,4}}(?: ?(?:室|号(?!会议|办公|窗)|房))?{_NO_UNIT}"
    rf"|{_NUMBER} ?(?:单元|门洞) ?[0-9]{{2,4}}(?: ?[室号房])?{_NO_UNIT}"
    rf"|{_NUMBER} ?号院? ?{_NUMBER} ?(?:单元|号楼|栋|幢) ?[0-9]{{2,4}}"
    r"|(?<![0-9])[0-9]{1,3}-[0-9]{1,2}-[0-9]{3,4} ?室"
    r"|(?<=小区|花园|家园)[0-9]{1,3}-[0-9]{1,2}-[0-9]{3,4}"
)
_STREET = "[组队社路街巷弄道村庄湾屯坪沟院段]|(?<!村)里|胡同|小区|花园|新村|家园|门牌号?:?"
# After these words, the number is that of another thing, of a day, or of a stretch of the street.
_NO_HOUSE = (
    r"\w?[井泵池塘桥路渠沟闸田棚车线杆]|地块|窗口|公告|[文令机楼票样台变标]|"
    "前|[上中下]午|晚|至|到|~|[-、][0-9]+号"
)
# A house number after a street, a village or a group, such as 三组12号.
_HOUSE = rf"(?:{_STREET}) ?(?P<house>{_NUMBER}(?:附{_NUMBER}|-[0-9]{{1,4}})? ?号)(?! ?(?:{_NO_HOUSE}))"
_FURTHER_PART = (
    rf"院|[附之]{_NUMBER}号?| ?{_NUMBER} ?(?:号楼|[栋幢座楼层室]|单元)"
    rf"|(?:-?[0-9]{{1,4}}(?:-[0-9]{{1,4}}){{0,2}}){_NO_UNIT}"
)
_CHINESE = lazy_regex(rf"(?:{_ROOM}|{_HOUSE})(?:{_FURTHER_PART}){{0,5}}")
# Every Chinese address has one of these, which are searched far faster. Each alternative begins with one
# plain character: the search can then skip all others, which is five times as fast.
_AFTER_NUMBER = r"(?<=[\d\s一二三四五六七八九十].)"
_CHINESE_TRACE = lazy_regex(
    rf"号{_AFTER_NUMBER}|號{_AFTER_NUMBER}|室{_AFTER_NUMBER}|栋|棟|幢|座|单元|门洞|区\d|园\d"
)
_SIMPLIFIED = str.maketrans("號樓棟組單", "号楼栋组单")

_STREET_WORDS = ("streets", "places or surnames")
_HOME = lazy_regex(
    r"住(?![院房宿户宅证]|人口|建[局所])|家庭地址|家庭所在|户籍地"
    r"|(?i:\b(?:(?:home|residential|private)[ _]address|(?:lives|lived|resides|residing) (?:at|in))\b)"
)
_CHINESE_PREMISES = lazy_regex(
    "中心|委员会|村委|居委|村部|政府|办公|会议|地点|服务站|窗口|学校|医院|卫生[室院]|活动室|公司|银行|派出所|"
    "法院|合作社|书屋|食堂|日间照料|阅览|大厅|仓库|门面|门市|超市|商[行场铺]|(?<!家)[店厂摊](?![村镇乡])|"
    "路[灯面口段]|道路|修路|管[道网]|下水道|井盖|垃圾|公厕|绿化|门[前口]|附近|对面|旁"
)


def may_hold_address(text: str) -> bool:
    """Return whether a text, even a whole file, may have a street address."""
    return any(address_spans(text))


def address_spans(text: str) -> Iterator[Span]:
    """Yield where a text has a street address. A Chinese one is given from the house number on."""
    if not text.isascii() and _CHINESE_TRACE.search(text):
        for match in _CHINESE.finditer(normalise(text).translate(_SIMPLIFIED)):
            yield match.start("house" if match["house"] else 0), match.end()
    words = distinct_words(text)
    if words and not words.isdisjoint(_english_traces()):
        yield from (match.span() for match in _english_address().finditer(text))


def says_home(words: str) -> bool:
    """Return whether a heading, or the words before an address, say that somebody lives there."""
    return _HOME.search(words) is not None


def says_premises(words: str) -> bool:
    """Return whether the words beside an address are about a business, an office or public works."""
    if _CHINESE_PREMISES.search(words):
        return True
    return any(is_listed(word, "premises") for word in distinct_words(words))


@cache
def _english_traces() -> frozenset[str]:
    """Return the words of which every English address has one."""
    return listed("dwellings").union(*map(listed, _STREET_WORDS))


@cache
def _english_address() -> re.Pattern[str]:
    """Return the pattern of "14 Mill Lane", "Flat 2, 18 Station Street" and "Room 302, Building 5"."""
    number = r"(?!(?:19|20)[0-9]{2})[0-9]{1,4}[A-Za-z]?\b"
    dwelling = rf"\b{_any_of('dwellings')}\.?\s?{number}"
    name = rf"(?!{_any_of('after numbers')}\b)(?:[A-Z][\w'’-]{{0,30}}\.?|[0-9]{{1,3}}(?:st|nd|rd|th))\s"
    street = rf"(?:{name}){{1,4}}{_any_of(*_STREET_WORDS)}\b"
    area = rf"(?:{name}){{1,3}}{_any_of('places')}\b|(?i:group)\s[0-9]{{1,2}}\b"
    house = rf"(?<![A-Za-z0-9])(?<![0-9][./:-])(?<!(?i:group|phase|stage)\s){number},?\s{street}"
    within = rf"(?:,?\s(?:{dwelling}|{house}|{street}|{area})){{1,4}}"
    # Without capitals to go by, only a preposition tells an address from a quantity.
    uncapitalised = rf"(?<=\bat\s){number}\s[a-z]{{2,30}}\s{_any_of('streets')}\b"
    return re.compile(f"{dwelling}{within}|{house}|{uncapitalised}")


def _any_of(*sections: str) -> str:
    words = sorted(word for section in sections for word in listed(section))
    return f"(?i:{'|'.join(words)})"
