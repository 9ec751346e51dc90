"""Reads from an election's title or post, in Chinese or English, whether it names the elected body."""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.village import Village
from generator.read.formats.cells.simplified import simplified

_COMMITTEE = ("民委员会", "村委", "居委", "两委", "village committee", "villagers' committee")
_HEAD = ("村主任", "村长", "village head", "village chief", "village chair")
# A title or a post that consists only of these words, a place and numbers names no body of its own.
_PLAIN_WORDS = (
    *("主任", "副", "委员", "妇女委员", "成员", "班子", "干部", "候选人", "当选人", "当选", "人员", "名单"),
    *("选举", "换届", "补选", "增补", "改选", "补充", "缺额", "罢免", "另行", "重新", "直接", "直选", "海选"),
    *(
        "差额",
        "等额",
        "正式",
        "无记名",
        "投票",
        "计票",
        "唱票",
        "得票",
        "票数",
        "选票",
        "表决",
        "大会",
        "工作",
    ),
    *("结果", "情况", "统计", "汇总", "记录", "报告", "公告", "公示", "公布", "通告", "最终", "单", "表"),
    *("选举委员会公告", "选举委员会关于", "代表会议", "户代表", "村民", "居民", "村级", "村", "社区"),
    *("村民委员会", "居民委员会", "民委员会", "村委会", "居委会"),
    *("关于", "的", "和", "及", "与", "暨", "本", "新", "首", "第", "届", "次", "轮", "号", "名"),
    *("年度", "年", "月", "日", *"〇零一二两三四五六七八九十"),
    *("election", "by", "general", "recall", "result", "tally", "vote", "count", "round", "the", "of", "for"),
    *("first", "second", "third", "further", "ballot", "run", "off", "winner", "elected", "a"),
    *(
        "village",
        "committee",
        "chair",
        "chairman",
        "chairperson",
        "director",
        "head",
        "deputy",
        "vice",
        "member",
    ),
)
_PLAIN_WORD = lazy_regex(f"(?:{'|'.join(sorted(_PLAIN_WORDS, key=len, reverse=True))})s?")
_NUMBER = lazy_regex(r"\d+(?:年度?|st|nd|rd|th)?")
# A village's name, with any province, county or township before it.
_PLACE = lazy_regex(r"^\W*(?:\w{1,3}?(?:[省市县区镇乡]|街道)){0,4}\w{1,3}?(?:村|社区)|\b[a-z]+ village\b")


def names_committee(text: str) -> bool:
    """Return whether a text mentions the village committee or its head."""
    words = simplified(text).lower()
    return any(name in words for name in (*_COMMITTEE, *_HEAD))


def names_no_body(text: str, village: Village) -> bool:
    """Return whether a text has only a place, numbers and the usual words of a committee's election."""
    rest = simplified(text).lower()
    for name in (village.name, *village.former_names):
        rest = rest.replace(simplified(name).lower(), "本村")
    rest = _NUMBER.sub("", rest)
    rest = _PLAIN_WORD.sub("", _PLACE.sub("", rest).replace(village.slug, ""))
    return not any(map(str.isalpha, rest))
