"""Finds amounts of money in prose. The numbers themselves are read by the parsers for table cells."""

from __future__ import annotations

import re
from decimal import Decimal
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.numerals import chinese_number, read_sum
from generator.read.formats.cells.plain_text import plain

# The placeholder for an amount that could not be fully parsed.
UNREAD = "?元"
_DIGIT = "一二两三四五六七八九壹贰叁肆伍陆柒捌玖"
_NUMBER = r"\d+(?:[.,]\d+)*"
# A number in digits or Chinese numerals, with any currency sign or unit: ¥3,500, 3.5万元 or 三万五.
_FIGURE = lazy_regex(
    rf"(?P<sign>¥)?(?P<figure>(?:{_NUMBER}|[{_DIGIT}](?!\d)|[十拾])"
    rf"(?:{_NUMBER}|[{_DIGIT}零〇十百千万亿拾佰仟萬点几多余来半])*)"
    rf"(?P<unit>[元圆](?:[{_DIGIT}]角(?:[{_DIGIT}]分)?)?|块(?:钱|(?!\w)))?"
)
# Units other than money, such as mu, tonnes, people and households.
_MEASURE = lazy_regex("[亩斤株棵吨米方人户块只头尾羽袋个件套张度]|平[方米]|公[斤里顷]|立方|千[克瓦]")
# Thousands that are separated by spaces, as in 35 000.
_GROUPED = lazy_regex(r"(?<![\d.\-/])\d{1,3}(?:\s\d{3})+(?!\d)")
# A space between two numbers, or a comma between a date and a number. Neither may join them.
_APART = lazy_regex(r"(?<=\d)\s+(?=\d)|(?:(?<=\d[-/]\d)|(?<=\d[-/]\d\d))[,，](?=\d)")
_CLIPPED = lazy_regex("([万千百])[一二两三四五六七八九]$")
_NEXT_UNIT = {"万": "千", "千": "百", "百": "十"}
# An amount that is repeated at once, usually in words (大写), and must count only once.
_RESTATED = lazy_regex(r"(?<![\d.])([\d.]+元)整?[(,](?:[大小]写|人民币|即|:|(?<=\())+\1整?\)?")
# In 分别为3和5万元 ("3 and 5 ten-thousand yuan respectively"), the first amount lacks its unit.
_SHARED_UNIT = lazy_regex(r"(分别[^。;]*?\d[和与及、])[\d.]+元")
_SUM = lazy_regex(r"([\d.]*\d)元")


def sums_in(text: str) -> list[Decimal]:
    """Return the amounts in yuan that ``text`` mentions, or an empty list if any cannot be fully parsed."""
    if UNREAD in (figures := in_figures(text)):
        return []
    clauses = re.split("[,。;:、]", figures)
    return [Decimal(number) for clause in clauses for number in _SUM.findall(clause)]


@lru_cache(maxsize=1_024)
def in_figures(text: str) -> str:
    """Normalise ``text``, and rewrite each amount in digits, as 35000元 (yuan), or else as ``UNREAD``."""
    text = _APART.sub(";", _GROUPED.sub(lambda match: "".join(match[0].split()), text))
    text = _RESTATED.sub(r"\1", _FIGURE.sub(_as_figure, plain(text)))
    return _SHARED_UNIT.sub(rf"\1{UNREAD}", text)


def _as_figure(match: re.Match[str]) -> str:
    figure = match["figure"]
    unit = match["unit"] or ""
    has_currency = unit or match["sign"]
    if not has_currency and ("万" not in figure or _MEASURE.match(match.string, match.end())):
        return match[0]
    amount = read_amount(figure)
    number = amount.number if amount else None
    if number is None and not re.search("[.,]", figure):
        spelt = re.sub(r"\d+", _spelt, figure)
        # Restore the last unit, which speech omits: 三万五 ("thirty thousand five") means 三万五千, or
        # 35,000.
        spelt = _CLIPPED.sub(lambda match: match[0] + _NEXT_UNIT[match[1]], spelt)
        number = read_sum(spelt + (unit if "角" in unit else "元"))
    return UNREAD if not number or re.match(r"0\d", figure) else f"{number.normalize():f}元"


def _spelt(digits: re.Match[str]) -> str:
    if len(digits[0]) > len("9999"):
        return digits[0]
    return "零" * digits[0].startswith("0") + chinese_number(Decimal(digits[0]), "1")
