"""Reads the label with which an article or a point begins, such as 第一条, 一、, 1. or （一）."""

from __future__ import annotations

import unicodedata
from collections.abc import Sequence
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.numerals import chinese_number, read_sum

_CHINESE = "〇零一二三四五六七八九十廿卅百千壹贰貳叁參肆伍陆陸柒捌玖拾"
_USUAL_NUMERALS = str.maketrans({"廿": "二十", "卅": "三十", "貳": "二", "參": "三", "陸": "六"})
NUMBER = rf"(?:\d{{1,5}}(?!\d)|[{_CHINESE}]{{1,7}})"
# The label of a passage that appears among articles without being one.
UNNUMBERED = "无"
# The style of the labels that call themselves an article: 第一条, 第1條 or Article 1.
NAMED = "第一条"
_ROMAN = [
    tens + ones
    for tens in ("", "X", "XX")
    for ones in ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"]
]
# The ten heavenly stems, which number a list as A, B and C do.
_STEMS = "甲乙丙丁戊己庚辛壬癸"
# A label is a numeral with the signs around it. All signs are optional, so a match alone proves nothing.
LABEL = lazy_regex(
    rf"""(?x)
    (?P<open>[(（【\[〔]\s?)?
    (?P<word>[第§]\s*|(?i:article|rule)\ )?
    (?: (?P<enclosed>[①-⒛㈠-㈩㊀-㊉㉑-㉟㊱-㊿❶-➓])
      | (?P<numeral>{NUMBER}|[Ⅰ-Ⅻⅰ-ⅻ{_STEMS}]|(?:[IVX]{{1,6}}|[A-Za-z])\b) )
    (?P<levels>(?<=\d)(?:[.．]\d{{1,5}}){{1,3}})?
    (?P<unit>\s*[条條](?:之(?P<inserted>{NUMBER}))?)?
    (?P<close>\s?[)）】\]〕])?
    (?P<mark>\s*[、.．:：,，]|\ [–—-](?=\ ))?
    """
)
_SECTION_WORD = lazy_regex(rf"^(?i:chapter|part|section) |^第\s*({NUMBER})\s*(?:[章节節编編]|部分)")
CHAPTER = lazy_regex(
    rf"第\s*{NUMBER}\s*(?:[章节節编編]|部分)[^，。；]{{0,30}}|(?i:chapter|part) [0-9IVX]+\b.{{0,60}}(?<!\.)"
)
# A few words that are not a sentence, such as a heading.
BARE = lazy_regex(r"[^，。；：！？,;:\n]{1,15}(?<!\.)|[A-Z][A-Za-z &'-]{1,40}")
_ALONE = lazy_regex(rf"第?\s*({NUMBER})\s*[条條]?")


class Label(NamedTuple):
    """A numeral at the start of a text, as it is ``written``, and the ``rest`` of the text.

    The labels of one list share a ``style``. ``number`` is (2,) for 第二条, and (2, 1) for 2.1 or 第二条之一.
    A label ``is_clear`` if its signs distinguish it from a quantity, and ``is_set_apart`` if a sign or a
    space separates it from the rest.
    """

    style: str
    number: tuple[int, ...]
    written: str
    rest: str
    is_clear: bool = True
    is_set_apart: bool = True


def read_label(text: str) -> Label | None:
    """Return what may be the label of ``text``, or None if the text does not begin with a numeral."""
    match = LABEL.match(text)
    if match is None or (match["open"] and not match["close"]):
        return None
    script, value = _read_numeral(match["enclosed"] or match["numeral"])
    if not value:
        return None
    levels = [int(level) for level in (match["levels"] or "").replace("．", ".").split(".")[1:]]
    number = (value, *levels)
    if match["inserted"]:
        number += (_read_numeral(match["inserted"])[1],)
    word = (match["word"] or "").strip()
    mark = (match["mark"] or "").strip()
    rest = text[match.end() :]
    is_english = len(word) > 1
    written = (" " if is_english else "").join(match[0].split())
    is_enclosed = bool(match["enclosed"] or match["close"])
    is_set_apart = is_enclosed or bool(mark) or not rest[:1].strip()
    if is_english or (word and match["unit"]):
        return Label(NAMED, number, written.removesuffix(mark).strip(), rest.strip(), True, is_set_apart)
    # A style is written like the first label of such a list, without its mark: "1", "(一)" or "1.1".
    style = "(" * bool(match["open"]) + word + script + ".1" * len(levels) + ")" * bool(match["close"])
    has_signs = is_enclosed or mark in ("、", ".", "．")
    is_clear = has_signs and value < 1000 and not levels and script not in ("A", "a", "I", "甲")
    return Label(style, number, written, rest.strip(), is_clear, is_set_apart or bool(levels))


@lru_cache(maxsize=1024)
def _read_numeral(numeral: str) -> tuple[str, int]:
    """Return a name for the script of a numeral, and its value. The value is 0 if it is unreadable."""
    if numeral.isdecimal():
        return "1", int(numeral)
    if numeral[0] in _CHINESE:
        return "一", int(read_sum(f"{numeral.translate(_USUAL_NUMERALS)}元") or 0)
    if numeral in _STEMS:
        return "甲", _STEMS.index(numeral) + 1
    if numeral in _ROMAN:
        return "I", _ROMAN.index(numeral)
    if numeral.isascii():
        return "A" if numeral.isupper() else "a", ord(numeral[0].lower()) - ord("a") + 1
    # Unicode's names begin with the script, as in CIRCLED DIGIT ONE and CIRCLED NUMBER TEN.
    script = unicodedata.name(numeral).replace("NUMBER", "DIGIT").split()[0]
    return script, int(unicodedata.numeric(numeral))


def article_number(text: str) -> str:
    """Return 12 for 第十二条, 十二 or 12, and "" for a text that is not such a number."""
    match = _ALONE.fullmatch(text)
    if match is None:
        return ""
    number = _read_numeral(match[1])[1]
    return str(number) if number or match[1].isdecimal() else ""


def section_number(text: str) -> int:
    """Return 2 for the heading 第二章 卫生, "Section II. Pets" or "2"; 0 for a heading without a number."""
    label = read_label(_SECTION_WORD.sub(lambda word: f"{word[1]}、" if word[1] else "", text))
    is_number = label and (label.is_set_apart or CHAPTER.fullmatch(text)) and label.style not in ("A", "a")
    return label.number[0] if label and is_number else 0


def style_of(text: str) -> str:
    """Return the style of a line's label, or "" unless the line clearly has one."""
    label = read_label(text)
    return label.style if label and label.is_clear else ""


def is_article(text: str) -> bool:
    """Return whether a line begins with a number, as an article does."""
    return bool(style_of(text) or CHAPTER.fullmatch(text))


@lru_cache(maxsize=1_024)
def usual_label(number: int) -> str:
    """Return 第十二条 for 12."""
    # Kind "1" is plain numerals. They give 一十二 for 12, which an article writes as 十二.
    numeral = chinese_number(Decimal(number), "1").replace("〇", "零")
    return f"第{numeral[1:] if numeral.startswith('一十') else numeral}条"


def entry_labels(texts: Sequence[str]) -> list[Label | None]:
    """Return the label of each entry in a list of articles, or None for an entry without one.

    一、二组 and 第一条路 begin sentences too, so a style counts only if all of several articles have it.
    """
    labels = [read_label(text) for text in texts]
    styles = {style_of(text) for text in texts}
    if len(texts) > 1 and len(styles) == 1 and all(styles):
        return labels
    return [label if _names_an_article(label) else None for label in labels]


def _names_an_article(label: Label | None) -> bool:
    """Return whether a label such as 第一条 is separated from a text that follows it."""
    return label is not None and label.style == NAMED and label.is_set_apart and bool(label.rest)
