"""Damaged text: what office programs do to the text of a cell, and what no cell may hold."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass

from generator.model.item import Field
from generator.system.lazy_regex import lazy_regex

_HAN = "\u3400-\u4dbf\u4e00-\u9fff"
# The sign of a lost character, and those that have a shape on one computer alone.
_SIGNS = "\ufffd\ue000-\uf8ff\U000f0000-\U0010fffd"
# What signs of lost characters, and memory that nobody filled, look like in GBK.
_RUBBISH = "锟斤拷|烫烫烫|屯屯屯"
_ASKING = lazy_regex(
    "[吗呢么吧啊呀何哪谁几否啥咋怎]|多[少大久长高远]|没有?$|[了的]$|([\u4e00-\u9fff])[不没]\\1"
)
_MARKS = lazy_regex(rf"(?<=[{_HAN}])\?+|\?+(?=[{_HAN}])")
_CLAUSE = lazy_regex(r"[\s,，。;；:：、!！()（）「」“”]")
# Full-width marks too: a spreadsheet in Chinese takes them for its own. A minus is a number's, or a
# dash; it is a formula's where a function, another program (DDE) or another sheet is called after it.
_FORMULA = "[=+@\t\r＝＋＠]|[-－][^\n]*[(|!]"
FORMULA = re.compile(_FORMULA)
FORMULA_IN_LINES = re.compile(rf"\n(?:{_FORMULA})")
# Characters with a width of their own and nothing to see in it: Unicode calls them letters.
BLANKS = "\u034f\u115f\u1160\u2800\u3164\uffa0"
# Control and bidirectional characters, zero-width ones, byte-order mark, tags: nobody sees them, and
# they can make a text read otherwise than it is. Tab and line ends may stand inside a cell; joiners
# belong to Mongolian and Uyghur writing, and to nothing between Chinese characters.
UNSEEN = re.compile(
    "[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\xad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff"
    f"\ufff9-\ufffb\ufffe\uffff\U000e0000-\U000e007f{BLANKS}]"
    "|(?<=[\u2e80-\u9fff])[\u200c\u200d]|[\u200c\u200d](?=[\u2e80-\u9fff])"
)
# What may stand in a number, a date or a heading without changing it: nothing that turns the direction of
# reading, after which 12 is seen as 21.
_EMPTY = lazy_regex(
    "[\x00-\x08\x0e-\x1f\x7f-\x84\x86-\x9f\xad\u180b-\u180e\u200b-\u200f\u202a\u202c\u202d\u2060-\u2066\u2068-\u206f"
    f"\ufe00-\ufe0f\ufeff\U000e0100-\U000e01ef{BLANKS}]"
)


def _chinese_taken_for_gbk() -> str:
    """Return the characters with which Chinese text in UTF-8 begins when it is read as GBK."""
    pairs = (bytes((first, second)) for first in range(0xE4, 0xEA) for second in range(0x80, 0xC0))
    return "".join(sorted({pair.decode("gbk", "ignore") for pair in pairs} - {""}))


TRACE = (
    rf"[{_SIGNS}]|{_RUBBISH}|[{_HAN}]\?|\?[{_HAN}]|^\?+$"
    rf"|[{_chinese_taken_for_gbk()}][{_HAN}]{{2}}|[\u00c0-\u00ff][\u0080-\u00ff\u0152-\u2122]"
)


_CERTAIN = lazy_regex(rf"[{_SIGNS}]|{_RUBBISH}")


_FOREIGN = lazy_regex(r"[^\x00-\x7f]{3,}")


# What an encoding was taken for, and which it was.
_MISTAKEN = (("gbk", "utf-8"), ("cp1252", "utf-8"), ("latin-1", "utf-8"), ("latin-1", "gbk"))


def has_lost_characters(text: str) -> bool:
    """Return whether a character of ``text`` is lost: 田?, 搴忓彿, 锟斤拷 or one that has no shape."""
    return bool(_CERTAIN.search(text)) or _has_stand_in(text) or _is_read_wrongly(text)


def _has_stand_in(text: str) -> bool:
    """Return whether a ? stands for a character that was lost, and not at the end of a question."""
    if text and not text.strip("?"):
        return True
    for match in _MARKS.finditer(text):
        before = _CLAUSE.split(text[: match.start()])[-1]
        if not _ASKING.search(before):
            return True
    return False


def _is_read_wrongly(text: str) -> bool:
    """Return whether a part of ``text`` is Chinese once it is read in the encoding it was written in."""
    for match in _FOREIGN.finditer(text):
        for taken_for, really in _MISTAKEN:
            try:
                content = match[0].encode(taken_for)
            except UnicodeEncodeError:
                continue
            meant = content.decode(really, "ignore")
            # The last character may have lost its end.
            is_whole = len(meant.encode(really)) >= max(4, len(content) - 2)
            if is_whole and re.fullmatch(f"[{_HAN}\u3000-\u303f\uff00-\uffef]+", meant):
                return True
    return False


@dataclass(frozen=True, slots=True)
class DamageRule:
    """One kind of damage.

    ``code`` names the warning at a cell of a kept record; ``refusal`` the error at one that is being handed
    in, while its author can still mend it ("" takes it with the warning). ``trace`` matches a part of every
    damaged text: where it is in no cell, a column is clean. ``is_damaged`` then looks at cell and column.
    """

    code: str
    refusal: str
    trace: str
    is_damaged: Callable[[str, Field], bool]


_MONTHS = "Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec"


_DAY = (
    r"(?:[12][0-9]{3}年)?[0-9]{1,2}月(?:[0-9]{1,2}日)?|[12][0-9]{3}/[0-9]{1,2}/[0-9]{1,2}"
    rf"|(?:{_MONTHS})-[0-9]{{2}}|[0-9]{{1,2}}-(?:{_MONTHS})(?:-[0-9]{{2}})?"
)


_ERROR = r"#(?:N/A|REF!|VALUE!|DIV/0!|NAME\?|NUM!|NULL!|SPILL!|CALC!)"


# What is left of a number or a date for which its cell was too narrow.
_NARROW = "###+"


# A spreadsheet keeps 15 digits of a number, and shows a long one with an exponent.
_CUT_NUMBER = r"[0-9](?:\.[0-9]+)?E\+[0-9]{2}|[0-9]{15}0+"


_OF_DAYS = lazy_regex("日|期|时间|年月|月份|起止")


_NUMBERED = lazy_regex(r"(?:号|编码|代码|批次|行次|门牌|地块)$")


_NUMBER_LIKE = lazy_regex(r"[^\W\d_]{0,3}[-A-Z0-9]*[0-9]")


def holds_numbers(field: Field) -> bool:
    """Return whether a column of text holds numbers of vouchers, plots or houses, as 3-1 or 记-001."""
    is_numbered = _NUMBERED.search(field.name) or _NUMBER_LIKE.fullmatch(field.example)
    return bool(is_numbered) and _OF_DAYS.search(field.name) is None


def _is_turned_date(text: str, field: Field) -> bool:
    return field.type == "string" and holds_numbers(field) and re.fullmatch(_DAY, text) is not None


def _is_error(text: str, field: Field) -> bool:
    return re.fullmatch(_ERROR, text) is not None


def _is_too_narrow(text: str, field: Field) -> bool:
    return re.fullmatch(_NARROW, text) is not None


def _is_cut_number(text: str, field: Field) -> bool:
    return field.type == "string" and re.fullmatch(_CUT_NUMBER, text) is not None


def _has_lost_characters(text: str, field: Field) -> bool:
    return has_lost_characters(text)


RULES: tuple[DamageRule, ...] = (
    DamageRule("cell-turned-date", "sheet-turned-date", rf"^(?:{_DAY})$", _is_turned_date),
    DamageRule("cell-formula-error", "sheet-formula-error", rf"^{_ERROR}$", _is_error),
    DamageRule("cell-narrow", "sheet-narrow", rf"^{_NARROW}$", _is_too_narrow),
    DamageRule("cell-number-cut", "sheet-number-lost", rf"^(?:{_CUT_NUMBER})$", _is_cut_number),
    DamageRule("cell-characters-lost", "", TRACE, _has_lost_characters),
)


_TRACES = tuple(re.compile(rule.trace, re.MULTILINE) for rule in RULES)


def has_traces(text: str) -> bool:
    """Return whether one of many texts, a line each, may be damaged; most columns are told at a glance."""
    return any(trace.search(text) for trace in _TRACES)


def damage_of(text: str, field: Field) -> DamageRule | None:
    """Return the rule by which ``text`` is damaged in the column ``field``, or None."""
    return next((rule for rule in RULES if rule.is_damaged(text, field)), None)


def without_unseen(text: str) -> str:
    """Return ``text`` without what nobody sees, as far as it reads the same."""
    return text if text.isprintable() and text.isascii() else _EMPTY.sub("", text)


def has_unseen(text: str) -> bool:
    """Return whether ``text`` holds anything that nobody sees; most texts are told at a glance."""
    if text.isprintable() and not any(mark in text for mark in BLANKS):
        return False
    return UNSEEN.search(text) is not None
