"""Recognises the units, such as 元 and 万元, that a heading or a title states."""

from __future__ import annotations

from decimal import Decimal
from functools import lru_cache

from generator.core.language import stored_word
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets

_FACTORS = {
    "元": 1,
    "十元": 10,
    "百元": 100,
    stored_word("千元", "thousands of yuan"): 1_000,
    stored_word("万元", "10,000 yuan"): 10_000,
    stored_word("百万元", "millions of yuan"): 1_000_000,
    "亿元": 10**8,
}
# Units that only a sheet has, and no field.
_RARE_UNITS = {
    stored_word("人民币分", "fen"): Decimal("0.01"),
    stored_word("人民币角", "jiao"): Decimal("0.1"),
    "十万元": 10**5,
    "千万元": 10**7,
    "十亿元": 10**9,
}
# Units that clerks write beside a number: none of them changes what the number is.
MEASURES = (
    *("亩", "公顷", "平方米", "平方公里", "人", "户", "小时", "分", "吨", "公斤", "株", "头", "工日"),
    *("月", "次", "袋", "个", "台", "件", "间", "处", "座", "口", "栋", "套", "辆", "只", "箱"),
)
# Other ways to write a unit.
_UNIT_ALIASES = {"m2": "平方米", "平米": "平方米", "平方": "平方米", "hm2": "公顷", "km2": "平方公里"}
_MONEY = lazy_regex(r"(?:人民币)?([十百千万亿]{0,2}元)")
_UNIT = (
    "(?<![0-9零一二两三四五六七八九十百千万亿几数余多])"
    "([十百千万亿]{0,2}元|万(?![\u4e00-\u9fff]))(?![/每]|以[上下内])"
)
_UNITS = lazy_regex(_UNIT)
# 万元 is a unit wherever no number appears before it; 元 also ends words, so it needs 单位 or brackets.
_UNIT_STATEMENT = lazy_regex(r"(?<![制报填工算])单位[^。;]{0,24}|\((?:人民币)?[元万]\)|^万$")
_CURRENCY = "(?:yuan|cny|rmb|¥)"
_NO_NAME = rf"(?=[ _]?{_CURRENCY}|[)\]]|$)"  # Wan'an is a village
# The name of each group is the unit that its words stand for.
SCALE = (
    f"(?:{_CURRENCY}[ _]?)?(?:(?P<亿元>(?:100|hundred)[ _]?million)|(?P<百万元>million)"
    f"|(?P<万元>10[, ]?000|10[ _]?k|(?:ten|10)[ _-]?thousand|wan{_NO_NAME})"
    f"|(?P<千元>thousand|1[, ]?000|['’]?000|k{_NO_NAME}))s?(?:[ _]?(?:of[ _]?)?{_CURRENCY})?"
)
# After a plain space a scale needs its currency, and digits are a sum: Opening balance 10,000 yuan.
_AFTER_SPACE = f"(?<![0-9])[ /](?=.{{0,24}}{_CURRENCY})(?!.{{0,8}}000)"
_ENDS_IN_SCALE = lazy_regex(rf"(?i)(?:(?P<in>[ _(\[]in[ _])|[_(\[]|{_AFTER_SPACE}){SCALE}[)\]]?$")
# 10,000 yuan is the usual English for 万元; ¥10,000 is not.
_MAY_BE_SUM = lazy_regex(r"1[, ]?000(?!0)|10[, ]?000[)\]]")
_ENDS_IN_UNIT = lazy_regex("(?<![0-9])([十百千万亿]{1,2}元)$")
_AMOUNT = lazy_regex(
    r"[0-9零一二两三四五六七八九十百千壹贰叁肆伍陆柒捌玖拾佰仟][0-9,.零一二两三四五六七八九十百千壹贰叁肆伍陆柒捌玖拾佰仟]*"
    r"[多余]?(?:[万亿]元?|[元圆块角])|[¥￥][0-9,.]+|[0-9]+\.[0-9]{2}(?![0-9.])"
)
# A rate such as 每亩300元 or 300元/亩. The groups are the unit before the figure, the figure, and the unit
# after it.
_RATE = lazy_regex(
    r"(?:每(\D+?)(?:补[贴助]?)?)?([0-9.,]+(?:万?元)?)(?i:yuan|cny|rmb)?(?:(?:[/每]|per)(\D+2?))?"
)
# Other measure words that count the same things as a unit.
COUNTERS = {"人": ("名", "位", "票"), "张": ("票", "份"), "票": ("张",)}
# The units of counts of people and of households.
HEAD_COUNTS = ("人", "户")


@lru_cache(maxsize=8192)
def split_measure(text: str) -> tuple[str, str]:
    """Return a quantity's number and its non-monetary unit, or "": 80 and 平方米 of 80㎡."""
    text = normalise_label(text)
    written = (unit for unit in (*_UNIT_ALIASES, *MEASURES) if text.endswith(unit))
    measure = next((unit for unit in written if text.removesuffix(unit)[-1:].isdigit()), "")
    return text.removesuffix(measure), _UNIT_ALIASES.get(measure, measure)


def split_rate(text: str) -> tuple[str, str]:
    """Return a normalised rate's figure and what it is per, or "": 300元 and 亩 of 300元/亩 or 每亩300元."""
    match = _RATE.fullmatch(text)
    if match is None:
        return text, ""
    per = match[1] or match[3]
    return (match[2], per) if per else (text, "")


def measure_in(text: str) -> str:
    """Return the non-monetary unit after a number: 亩 of 5.20亩; "" for none."""
    return split_measure(text)[1]


@lru_cache(maxsize=256)  # asked for every column of every record
def money_factor(unit: str) -> Decimal | None:
    """Return how many 元 a money unit is, or None if it is not a unit of money."""
    words = normalise_label(unit)
    match = _MONEY.fullmatch("万元" if words == "万" else words)
    factor = _FACTORS.get(match[1]) if match else None
    return None if factor is None else Decimal(factor)


def amounts_in_words(text: str) -> list[str]:
    """Return what reads as a sum of money in a free text: 每户 200 元."""
    return _AMOUNT.findall(normalise_label(text))


def unit_called(factor: Decimal) -> str:
    """Return the money unit that is so many 元."""
    units = (*_FACTORS.items(), *_RARE_UNITS.items())
    return next((unit for unit, worth in units if worth == factor), "")


def _spaced(text: str) -> str:
    return " ".join(map(normalise_label, text.split()))


def split_scale(text: str, *, or_sum: bool = False) -> tuple[str, str]:
    """Return an English text without the scale at its end, and that unit or "": Rent, 千元 of Rent ('000).

    Allowance (1,000 yuan) may as well name a sum, and counts only with ``or_sum``.
    """
    match = _ENDS_IN_SCALE.search(_spaced(text)) if text.lower() != text.upper() else None
    if match is None or (_MAY_BE_SUM.search(match[0]) and not match["in"] and not or_sum):
        return text, ""
    return match.string[: match.start()].rstrip(" ,"), str(match.lastgroup)


def chinese_factors(text: str) -> list[Decimal]:
    """Return the factor of each unit of money that a text states in the usual Chinese way: 单位：亩、万元."""
    words = normalise_label(text)
    plain = {unit for match in _UNIT_STATEMENT.finditer(words) for unit in _UNITS.findall(match[0])}
    units = (unit for unit in _UNITS.findall(words) if len(unit) > 1 or unit in plain)
    return list(dict.fromkeys(filter(None, map(money_factor, units))))


def unit_of_heading(heading: str) -> str:
    """Return the unit in a heading's brackets, or the unit of money at its end; "" for none."""
    if scale := split_scale(heading)[1]:
        return scale
    brackets = without_brackets(heading)[1]
    if not brackets:
        ending = _ENDS_IN_UNIT.search(normalise_label(heading))
        return ending[1] if ending else ""
    money = [unit for bracket in brackets for unit in _UNITS.findall(bracket) if money_factor(unit) != 1]
    unit = money[0] if money else brackets[-1].removeprefix("单位").lstrip(":")
    return _UNIT_ALIASES.get(unit, unit)
