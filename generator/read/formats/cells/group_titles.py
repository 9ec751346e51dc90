"""Finds the whole name of a numbered villagers' group in a title: 东三组 (East Group 3), and not 三组."""

from __future__ import annotations

from collections.abc import Collection

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.book_kinds import NUMERAL, short_group_name
from generator.core.values.surnames import SURNAMES
from generator.read.formats.cells.title_dates import without_times

_DIGIT = "[一二三四五六七八九十]"
# A range (1-3组), a count (共3组) and a longer word (组长) name no group.
_NUMBERED = lazy_regex(
    rf"(?<![~—、,至到及共等第])(?<!{_DIGIT}-)"
    rf"(?:(?<!{_DIGIT})第?{_DIGIT}{{1,3}}|第{NUMERAL}|(?<![0-9])(?<![0-9]-)[0-9]{{1,2}})"
    r"(?:村民|居民)?小?组(?![织长级成])"
)
# 和 (and) joins the group to another owner, unless it ends a name, as in 永和三组.
_JOINED = lazy_regex(rf"(?:^|{_DIGIT})和$")
_LAST_WORDS = lazy_regex(r"[\u3400-\u9fff]*$")
# A title begins with the village, or with the places above it. A later 村 belongs to a hamlet's name.
_VILLAGE = lazy_regex("^.*?(?:[本我全该各]村|..(?<!自然)(?:村|社区|嘎查))")
_TOWNSHIP = lazy_regex("^.{2,}(?:县|镇|乡|街道)")
# The words that say what a table is, and who keeps it. A group's name begins after the last of them.
_ABOUT_THE_TABLE = lazy_regex(
    "^.*(?:[表账帐册簿款费版批的组]|收[支入]|[支付]出|开支|明细|流水|财务|银行|余额|情况|汇总|统计|名单|清单|[补津]贴"
    "|补[助偿]|救助|奖[补励]|[低医社五]保|[现资老问恤]金|公[开示布告]|关于|发放|拨付|单位|名称|副本|附件|季度"
    "|委员?会|[村居]民|村[委级]|[本我全该]村|农村|集体|合作社|联社|组[别名长]|会计|出纳|[分各每为是在给付含补]$)"
)
_PLACE_ENDING = lazy_regex("[村庄屯寨湾坝沟坪岭坡洼院祠桥塘冲堡营店台嘴垭岗圩楼集港墩][东西南北中上下前后]?$")
_LANDSCAPE = lazy_regex(".[山河湖水阳东西南北]")
_LONGEST_PLACE = 6


def numbered_groups(label: str, village: str = "", other_words: Collection[str] = ()) -> set[str]:
    """Return the numbered groups that a normalised title names, each with the place before its number.

    Words that may name a person are left out. So are the name of the ``village``, and any abbreviation of
    ``other_words``, such as the name of the list's subsidy.
    """
    names = set()
    for match in _NUMBERED.finditer(label):
        place = _place_before(label[: match.start()], village)
        if _JOINED.search(place):
            continue
        is_other_word = len(place) > 1 and any(place in word for word in other_words)
        if is_other_word or len(place) > _LONGEST_PLACE or _may_name_person(place):
            place = ""
        names.add(place + match[0])
    return names - set(map(short_group_name, names))


def describes_table(words: str) -> bool:
    """Return whether ``words`` end by saying what a table is or who keeps it, and so are not a place."""
    return _ABOUT_THE_TABLE.fullmatch(words) is not None


def _place_before(text: str, village: str) -> str:
    """Return the last words of ``text`` that are not a time, a village or a description of the table."""
    last_words = _LAST_WORDS.search(without_times(text))
    words = last_words[0] if last_words else ""
    if village and village in text:
        # Whatever place follows the village's full name is a hamlet, even in 竹园村竹园二组.
        return _ABOUT_THE_TABLE.sub("", words.rpartition(village)[2])
    words = _ABOUT_THE_TABLE.sub("", words)
    words = _VILLAGE.sub("", words)
    words = _TOWNSHIP.sub("", words)
    return _without_short_name(words, village)


def _without_short_name(words: str, village: str) -> str:
    """Remove a village that is named without 村 (village), as 青石村 is in 青石三组 but not in 青石岭三组."""
    short_name = village.removesuffix("村").removesuffix("社区")
    if len(short_name) < 2 or short_name not in words:
        return words
    rest = words.rpartition(short_name)[2]
    return words if _PLACE_ENDING.fullmatch(rest) else rest


def _may_name_person(words: str) -> bool:
    if len(words) < 2:
        # 张三组 is a person's name followed by "group".
        return bool(words) and words in SURNAMES
    # Imported late, because few titles have any words before a group's number.
    from generator.core.names.find_names import find_names, has_clear_surname

    if _LANDSCAPE.fullmatch(words) and not has_clear_surname(words):
        return False  # 向阳 and 金山 are far more often places than people
    # Many hamlets are named after a family, as 李庄 is.
    return any(not _PLACE_ENDING.search(words[start:end]) for start, end in find_names(words))
