"""Detects home addresses, birth dates, and health or age in a list of persons, as warnings to review."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from typing import NamedTuple

from generator._internal.privacy.detectors.fact_words import stated_facts
from generator._internal.privacy.detectors.person_names import named_persons
from generator._internal.privacy.leaks import WELFARE, Match, warning
from generator._internal.system.lazy_regex import lazy_regex

_SCHOOL = lazy_regex(
    r"(?:小学|中学|初中|高中|幼儿园|学校|职中|附小|附中|一中|二中|三中|实小|完小)[^。;\n]{0,8}?"
    r"(?:[0-9一二三四五六七八九]{1,2}年级|[初高][一二三]|[大中小]班|[0-9一二三四五六七八九()]{1,5}班)"
)
_AGE_HEADING = lazy_regex("年龄|岁数")
_CLASS_HEADING = lazy_regex("班级|年级|就读|学校")
_CLASS = lazy_regex("[年初高][级一二三]|[大中小]班|小学|中学|幼儿园")
_BIRTH_WORD = "出生(?!医学|登记|人口|率|缺陷|申报)|(?<![产发])生日|(?<![产发])生于|出世|诞生|生辰"
_BIRTH_HEADING = lazy_regex(_BIRTH_WORD)
_YEAR = "(?:18|19|20)[0-9]{2}"
_DAY = (
    rf"{_YEAR} ?(?:年 ?|[-/. ])[0-9]{{1,2}}(?: ?(?:月 ?|[-/. ])[0-9]{{1,2}} ?日?| ?月)?"
    rf"|{_YEAR}(?:0[1-9]|1[0-2])(?:[0-2][0-9]|3[01])?(?![0-9])"
    "|[一二][0-9〇零一二三四五六七八九]{3}年[一二三四五六七八九十]{1,2}月(?:[一二三四五六七八九十]{1,3}日)?"
)
_BIRTH_DAY = lazy_regex(rf"(?<![0-9])(?:{_DAY})")
_BIRTH = lazy_regex(
    rf"(?:{_BIRTH_WORD})[^0-9一二。;\n]{{0,8}}(?P<after>{_DAY})"
    rf"|(?<![0-9])(?P<before>{_DAY}) ?(?:出生(?!医学|登记|人口|率|缺陷|申报)|生(?=$|[,;。.、()的人\s]))"
)
_BIRTH_YEAR = lazy_regex(rf"\s*(?:{_YEAR}年?|[0-9]{{2}}[-/.年][0-9]{{1,2}}(?:[-/.月][0-9]{{1,2}}日?)?)\s*")
_NUMBER = "[0-9一二三四五六七八九十]{1,5}"
_NO_UNIT = "(?! ?[0-9.元万亩人户年平米:%])"
_ROOM = lazy_regex(
    rf"{_NUMBER} ?(?:栋|幢|号楼|座) ?(?:{_NUMBER} ?(?:单元|门|"
    rf"梯) ?)?(?:[一二三四五六七八九十0-9]{{1,2}}[楼层] ?)?"
    rf"[0-9]{{3,4}} ?(?:室|号(?!会议|办公|窗)|房)?{_NO_UNIT}"
    rf"|{_NUMBER} ?(?:单元|门洞) ?[0-9]{{2,4}} ?(?:室|号|房)?{_NO_UNIT}"
    rf"|{_NUMBER} ?号院? ?{_NUMBER} ?(?:单元|号楼|栋|幢) ?[0-9]{{2,4}}"
    r"|(?<![0-9])[0-9]{1,3}-[0-9]{1,2}-[0-9]{3,4} ?室"
)
_HOUSE_NUMBER = lazy_regex(
    rf"(?:[组队社路街巷弄道村庄湾屯坪沟院里段]|胡同|小区|花园|新村|家园) ?{_NUMBER}(?:附{_NUMBER}|"
    rf"-[0-9]{{1,4}})? ?号"
    rf"(?:附{_NUMBER}号|之{_NUMBER})?"
    "(?! ?(?:门面|窗口|公告|文|令|井|机|桥|泵|池|塘|地块|车|线|杆|楼|院|至|到|-|~|、|房屋|票|样|会议|台|"
    "变|标|店|铺|厂|仓|摊))"
)
_HOME = lazy_regex("住址|家庭地址|家庭住址|现住|居住地|户籍地|家住|住在|住于|居住在|门牌|家庭所在")
_HOME_HEADING = lazy_regex("住址|家庭|现住|居住|户籍|门牌|^地址$|详细地址|联系地址|通讯地址")
_PUBLIC_PLACE = lazy_regex(
    "中心|委员会|村委|居委|政府|办公|会议|服务站|窗口|学校|医院|卫生[室院]|活动室|公司|银行|派出所|法院|"
    "合作社|农家书屋|食堂|日间照料|"
    "阅览|大厅|仓库|门面"
)
# A word within this many characters of a name is taken to be about that person.
_MAX_DISTANCE = 40


def has_house_number(text: str) -> bool:
    """Return whether a text has a house number."""
    return _HOUSE_NUMBER.search(text) is not None


class _Persons(NamedTuple):
    """Where a normalised text names persons; ``everywhere`` when its row or its column does."""

    text: str
    everywhere: bool
    places: list[int]

    @classmethod
    def of(cls, text: str, *, everywhere: bool) -> _Persons:
        return cls(text, everywhere, named_persons(text))

    def are_beside(self, start: int) -> bool:
        """Return whether a person is named on the same line, within about a sentence of ``start``."""
        if self.everywhere:
            return True
        index = bisect_right(self.places, start)
        return any(
            abs(position - start) <= _MAX_DISTANCE
            and "\n" not in self.text[min(position, start) : max(position, start)]
            for position in self.places[max(0, index - 1) : index + 1]
        )


def people_hits(text: str, heading: str, *, has_person: bool) -> Iterator[Match]:
    """Yield the personal details in a normalised text; ``has_person`` if its row or column names a person."""
    # Unless its row or column gives it a meaning, every such detail needs a Chinese word.
    if text.isascii() and not has_person and not _BIRTH_HEADING.search(heading):
        return
    yield from _birth_hits(text, heading)
    persons = _Persons.of(text, everywhere=has_person)
    yield from _address_hits(text, heading, persons)
    # Keywords about a person who is named in the text itself are found by named_facts.
    if has_person:
        yield from (keyword for keyword in stated_facts(text) if keyword.kind != WELFARE)
        yield from _pupil_hits(text, heading)


def _birth_hits(text: str, heading: str) -> Iterator[Match]:
    if _BIRTH_HEADING.search(heading):
        for match in _BIRTH_DAY.finditer(text):
            yield warning("birth-date", *match.span())
        if _BIRTH_YEAR.fullmatch(text):
            yield warning("birth-date", 0, len(text))
        return
    for match in _BIRTH.finditer(text):
        yield warning("birth-date", *match.span(match.lastgroup or 0))


def _address_hits(text: str, heading: str, persons: _Persons) -> Iterator[Match]:
    is_home_column = bool(_HOME_HEADING.search(heading))
    for pattern, needs_home_context in ((_ROOM, False), (_HOUSE_NUMBER, True)):
        for match in pattern.finditer(text):
            before = text[max(0, match.start() - _MAX_DISTANCE) : match.start()]
            is_home = is_home_column or bool(_HOME.search(before)) or persons.are_beside(match.start())
            place = text[max(0, match.start() - 16) : match.end() + 8]
            is_public = bool(_PUBLIC_PLACE.search(place)) and (needs_home_context or not is_home)
            if not is_public and (is_home or not needs_home_context):
                yield warning("address", *match.span())


def _pupil_hits(text: str, heading: str) -> Iterator[Match]:
    for match in _SCHOOL.finditer(text):
        yield warning("minor", *match.span())
    word = text.strip()
    is_age = bool(_AGE_HEADING.search(heading)) and word.isdigit() and len(word) < 3 and int(word) < 18
    is_class = bool(_CLASS_HEADING.search(heading)) and bool(_CLASS.search(word)) and not _SCHOOL.search(text)
    if is_age or is_class:
        yield warning("minor", 0, len(text))
