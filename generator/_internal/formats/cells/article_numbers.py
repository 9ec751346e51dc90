"""Reads the numbers with which articles begin: 第一条, 一、, 1. or （一）."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from generator._internal.formats.cells.numerals import chinese_number, read_sum
from generator._internal.system.lazy_regex import lazy_regex

NUMBER = "[0-9０-９〇零一二三四五六七八九十百]{1,5}"
_ARTICLE = rf"(?:第(?=\s*{NUMBER}\s*条)|(?i:article|rule)(?= [0-9]+\b(?!\.[0-9])))\s*({NUMBER})(?:\s*条)?"
# The label of a passage that stands among articles without being one.
UNNUMBERED = "无"
# Each matches the number and the rest; the surest comes first.
STYLES = (
    lazy_regex(rf"(?s){_ARTICLE}[\s　:：、.．]*(?:(?<=[0-9] )[–—-] )?(.*)"),
    lazy_regex(r"(?s)([一二三四五六七八九十]{1,3})\s*[、.．]\s*(.*)"),
    lazy_regex(r"(?s)([0-9]{1,3})\s*[、.．)）](?![0-9])\s*(.*)"),
    lazy_regex(rf"(?s)[(（]({NUMBER})[)）]\s*(.*)"),
)
CHAPTER = lazy_regex(
    rf"第\s*{NUMBER}\s*(?:[章节]|部分)[^，。；]{{0,20}}|(?i:chapter|part) [0-9IVX]+\b.{{0,60}}(?<!\.)"
)
# A few words that are no sentence, as a heading is.
BARE = lazy_regex(r"[^，。；：！？,;:\n]{1,15}(?<!\.)|[A-Z][A-Za-z &'-]{1,40}")
_SET_APART = lazy_regex(rf"(?s)第\s*({NUMBER})\s*条[\s:：]+(.*)")
_ALONE = lazy_regex(rf"第?\s*({NUMBER})\s*条?")


def article_number(text: str) -> str:
    """Return 12 for 第十二条, 十二 or 12; "" for a text that is no such number."""
    match = _ALONE.fullmatch(text)
    if match is None:
        return ""
    number = match[1] if match[1].isdecimal() else read_sum(f"{match[1]}元")
    return "" if number is None else str(int(number))


def style_of(text: str) -> int:
    """Return the index of the style in which a line is numbered; one past the last if it has no number."""
    return next((index for index, style in enumerate(STYLES) if style.match(text)), len(STYLES))


def is_article(text: str) -> bool:
    """Return whether a line begins with a number, as an article does."""
    return style_of(text) < len(STYLES) or bool(CHAPTER.fullmatch(text))


def usual_label(number: int) -> str:
    """Return 第十二条 for 12."""
    numeral = chinese_number(Decimal(number), "1").replace("〇", "零")
    return f"第{numeral[1:] if numeral.startswith('一十') else numeral}条"


def label_before(text: str, rest: str) -> str:
    """Return the number as ``text`` prints it before its ``rest``."""
    label = (" " if text[:2].isascii() and text[:2].isalpha() else "").join(text.removesuffix(rest).split())
    return label.rstrip(":：、.． –—-") if STYLES[0].match(label) else label


def split_numbers(texts: Sequence[str]) -> list[tuple[str, str]]:
    """Return the number ("" without one) and the rest of each article.

    一、二组 and 第一条路 begin sentences too, so a style counts only if all of several articles have it.
    """
    shared = (style for style in STYLES if len(texts) > 1 and all(map(style.match, texts)))
    style = next(shared, _SET_APART)
    articles = []
    for text in texts:
        match = style.match(text)
        number = article_number(match[1]) if match else ""
        articles.append((number, match[2] if match and number else text))
    return articles
