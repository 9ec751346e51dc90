"""Limits how much of a file's content a message may quote."""

from __future__ import annotations

from collections.abc import Iterable

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.formats.cells.damaged_text import without_unseen

_LIMIT = 30
_HEADING_LIMIT = 60
_PERSONAL_DIGITS = 11
# A date with a time has as many digits as a telephone number, but begins with a year.
_DAY = lazy_regex(r"\s*(?:19|20)[0-9]{2}[-/.年]?[01]?[0-9][-/.月]?[0-3]?[0-9]日?[\s:T0-9]{0,10}")
_NAME_LENGTH = 4
# A longer name is written in parts, with a dot between them.
_NAME_DOT = lazy_regex("[·•・‧]")
_SHELL_SPECIAL = lazy_regex(r"[\s()&|;<>*?!$#~^%'`]")
_HEADING_WORDS = lazy_regex(
    "姓名|名称|金额|数额|数量|单位|标准|面积|日期|时间|月份|年度|编号|序号|号码|备注|说明|类别|类型|项目|合计|累计|地址|电话"
    "|地点|次数|人数|户数|比例|单价|总价|状态|方式|来源|用途|余额|职务|岗位|职业|人口|人员|成员|关系|情况|性别|学历|民族"
    "|面貌|等级|年限|工龄|天数|工日|工时|开户|银行|账户|签字|签名|签章|领取|领款|联系|负责|所在|承包|发放|补贴|补助|内容|事由|原因"
    "|地块|机具|品目|型号|作物|品种|称谓|补发|补差|追加|退回|核减|调整|奖励|欠[款缴发]|结余|自[付筹]"
    "|总额|扣|抵|应发|实发|应收|已收|扣款|小计|日均|月均|[（(【/]|^[0-9]+月|[费款额率]$"
)


def is_long_number(text: str) -> bool:
    """Return whether a text has enough digits to be a personal number, and is not a date."""
    return sum(map(str.isdigit, text)) >= _PERSONAL_DIGITS and _DAY.fullmatch(text) is None


def quoted(text: str) -> str:
    """Return the beginning of a text, without invisible characters."""
    return _shortened(text, _LIMIT)


def quoted_heading(text: str) -> str:
    """Return a heading in a form that still matches when the clerk types it back."""
    return _shortened(" ".join(text.split()), _HEADING_LIMIT)


def typed(word: str) -> str:
    """Return a word quoted for a shell, if it holds special characters."""
    return f'"{word}"' if _SHELL_SPECIAL.search(word) else word


def _shortened(text: str, limit: int) -> str:
    text = "".join(char for char in without_unseen(text) if char.isprintable())
    return text if len(text) <= limit else text[:limit] + "…"


def is_heading(text: str, schema: TableSchema) -> bool:
    """Return whether a text in the first row is a heading rather than a person's name."""
    is_long = sum(map(str.isalpha, text)) > _NAME_LENGTH and not _NAME_DOT.search(text)
    if is_long or _HEADING_WORDS.search(text):
        return True
    schema_bigrams = _bigrams(word for field in schema.fields for word in (field.name, *field.aliases))
    return not schema_bigrams.isdisjoint(_bigrams([text]))


def share_words(first: str, other: str) -> bool:
    """Return whether two Chinese texts have two consecutive characters in common."""
    shared = _bigrams([first]) & _bigrams([other])
    return any(pair.isalpha() and not pair.isascii() for pair in shared)


def _bigrams(words: Iterable[str]) -> set[str]:
    return {word[start : start + 2] for word in words for start in range(len(word) - 1)}
