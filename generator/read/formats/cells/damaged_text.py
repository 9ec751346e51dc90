"""Detects text that office programs damaged, and characters that no cell may hold."""

from __future__ import annotations

import re
from itertools import product

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.text_encodings import BIG5, CODE_PAGES, GB18030, UTF_8, WINDOWS_1252

_HAN = "\u3400-\u4dbf\u4e00-\u9fff"
# The replacement character and the private-use characters.
_LOST_CHARS = "\ufffd\ue000-\uf8ff\U000f0000-\U0010fffd"
# Replacement characters and uninitialised memory, decoded as GBK.
_RUBBISH = "锟斤拷|烫烫烫|屯屯屯"
_QUESTION_WORD = lazy_regex(
    "[吗呢么吧啊呀何哪谁几否啥咋怎]|多[少大久长高远]|没有?$|[了的]$|([\u4e00-\u9fff])[不没]\\1"
)
_QUESTION_MARKS = lazy_regex(rf"(?<=[{_HAN}])\?+|\?+(?=[{_HAN}])")
_CLAUSE = lazy_regex(r"[\s,，。;；:：、!！()（）「」“”]")
# Chinese spreadsheets also start a formula with the full-width signs. A leading minus is a sign or a dash,
# unless a function, another program (DDE) or another sheet is called after it.
_FORMULA = "[=+@\t\r＝＋＠]|[-－][^\n]*[(|!]"
CELL_LIMIT = 5_000
FORMULA = lazy_regex(_FORMULA)
FORMULA_IN_LINES = lazy_regex(rf"\n(?:{_FORMULA})")
# A leading minus, unless the text is only dashes or a negative number.
_COMPUTED = lazy_regex(r"[-－](?![-－]*\Z|[0-9]+(\.[0-9]+)?\Z)")
# Blank characters that have a width; Unicode counts them as printable.
BLANKS = "\u034f\u115f\u1160\u2800\u3164\uffa0"
# Control, bidirectional and zero-width characters, byte-order mark and tags are invisible and can change how
# a text reads. Tabs and line breaks are allowed inside a cell. Joiners are needed in Mongolian and Uyghur,
# but never beside Chinese characters.
UNSEEN = lazy_regex(
    "[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\xad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff"
    f"\ufff9-\ufffb\ufffe\uffff\U000e0000-\U000e007f{BLANKS}]"
    "|(?<=[\u2e80-\u9fff])[\u200c\u200d]|[\u200c\u200d](?=[\u2e80-\u9fff])"
)
# Invisible characters that can be dropped from a number, a date or a heading. Characters that reverse the
# reading direction are not among them: they display 12 as 21.
_DROPPABLE = lazy_regex(
    "[\x00-\x08\x0e-\x1f\x7f-\x84\x86-\x9f\xad\u180b-\u180e\u200b-\u200f\u202a\u202c\u202d\u2060-\u2066\u2068-\u206f"
    f"\ufe00-\ufe0f\ufeff\U000e0100-\U000e01ef{BLANKS}]"
)


def harmless(text: str) -> str:
    """Return ``text`` as a cell may hold it: behind an apostrophe if it would be taken for a formula."""
    return f"'{text}" if FORMULA.match(text) else text


def spreadsheet_text(text: str) -> str:
    """Return ``text`` for a report or an export; Excel also computes what follows a minus, as in -1+1."""
    return f"'{text}" if _COMPUTED.match(text) else harmless(text)


def _misread_beginnings() -> str:
    """Return the characters with which a long sequence of UTF-8 begins when it is read as GB18030 or Big5."""
    pairs = b"\n".join(map(bytes, product(range(0xE0, 0xF1), range(0x80, 0xC0))))
    misread = pairs.decode(GB18030, "ignore") + pairs.decode(BIG5, "ignore")
    return misread.replace("\n", "")


# The prefilter for ``has_lost_characters`` and ``is_garbled``.
TRACE = (
    rf"[{_LOST_CHARS}]|{_RUBBISH}|[{_HAN}]\?|\?[{_HAN}]|^\?+$"
    rf"|[{_misread_beginnings()}][^\x00-\x7f]|[\u00c0-\u00ff][\u0080-\u00ff\u0152-\u2122]"
    r"|^[\u0080-\u2122].[\u0080-\u2122]"
)
_ONLY_CHINESE = lazy_regex(f"[{_HAN}\u3000-\u303f\uff00-\uffef]{{2,}}")
# The first character that has three bytes in UTF-8.
_FIRST_LONG = "\u0800"
_CERTAIN = lazy_regex(rf"[{_LOST_CHARS}]|{_RUBBISH}")
_NON_ASCII_RUN = lazy_regex(r"[^\x00-\x7f]{3,}")
# Pairs of the wrongly assumed encoding and the real encoding.
_ENCODING_MIXUPS = (("gbk", "utf-8"), ("cp1252", "utf-8"), ("latin-1", "utf-8"), ("latin-1", "gbk"))


def has_lost_characters(text: str) -> bool:
    """Return whether ``text`` has lost a character: 田?, 搴忓彿, 锟斤拷 or a private-use character."""
    return bool(_CERTAIN.search(text)) or _has_substituted_question_mark(text) or _is_mojibake(text)


def _has_substituted_question_mark(text: str) -> bool:
    """Return whether a ? stands for a character that was lost, and not at the end of a question."""
    if text and not text.strip("?"):
        return True
    for match in _QUESTION_MARKS.finditer(text):
        before = _CLAUSE.split(text[: match.start()])[-1]
        if not _QUESTION_WORD.search(before):
            return True
    return False


def _is_mojibake(text: str) -> bool:
    """Return whether a part of ``text`` is Chinese once it is read in the encoding it was written in."""
    for match in _NON_ASCII_RUN.finditer(text):
        for taken_for, actual in _ENCODING_MIXUPS:
            try:
                content = match[0].encode(taken_for)
            except UnicodeEncodeError:
                continue
            decoded = content.decode(actual, "ignore")
            # The last character may have lost its end.
            is_whole = len(decoded.encode(actual)) >= max(4, len(content) - 2)
            if is_whole and re.fullmatch(f"[{_HAN}\u3000-\u303f\uff00-\uffef]+", decoded):
                return True
    return False


def is_garbled(text: str) -> bool:
    """Return whether a line of ``text`` was read in the wrong encoding: 姘磋垂, CafÃ© or ©U§£²M¹B."""
    lines = [line for line in text.split("\n") if not line.isascii()]
    return any(_was_utf8(line) or _was_chinese(line) for line in lines)


def _was_utf8(line: str) -> bool:
    for taken_for in CODE_PAGES:
        original = _reread(line, taken_for, UTF_8)
        if max(original, default="") >= _FIRST_LONG:
            return True
        # Two bytes are often valid UTF-8 by chance: 学校 gives ѧУ, and the É’ of CAFÉ’s gives ɒ.
        if taken_for == WINDOWS_1252 and _reread(original, WINDOWS_1252, WINDOWS_1252):
            return True
    return False


def _was_chinese(line: str) -> bool:
    return any(_ONLY_CHINESE.fullmatch(_reread(line, WINDOWS_1252, actual)) for actual in (GB18030, BIG5))


def _reread(text: str, taken_for: str, actual: str) -> str:
    """Return what the bytes of ``text`` mean in the encoding ``actual``; "" if they are not valid there."""
    try:
        return text.encode(taken_for).decode(actual)
    except UnicodeError:
        return ""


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
_DATE_HEADING = lazy_regex("日|期|时间|年月|月份|起止")
_NUMBERED = lazy_regex(r"(?:号|编码|代码|批次|行次|门牌|地块)$")
_NUMBER_LIKE = lazy_regex(r"[^\W\d_]{0,3}[-A-Z0-9]*[0-9]")


def holds_numbers(field: Field) -> bool:
    """Return whether a column of text holds numbers of vouchers, plots or houses, as 3-1 or 记-001."""
    is_numbered = _NUMBERED.search(field.name) or _NUMBER_LIKE.fullmatch(field.example)
    return bool(is_numbered) and _DATE_HEADING.search(field.name) is None


def is_mangled(text: str, field: Field) -> bool:
    """Return whether a spreadsheet left an error, ###, a cut number or a date in place of a cell's value."""
    if re.fullmatch(f"{_ERROR}|{_NARROW}", text):
        return True
    if field.type != "string":
        return False
    is_turned_date = re.fullmatch(_DAY, text) is not None and holds_numbers(field)
    return is_turned_date or re.fullmatch(_CUT_NUMBER, text) is not None


_TRACES = (
    lazy_regex(rf"^(?:{_DAY}|{_ERROR}|{_NARROW}|{_CUT_NUMBER})$", re.MULTILINE),
    lazy_regex(TRACE, re.MULTILINE),
)


def has_traces(text: str) -> bool:
    """Return whether any line of ``text`` may be damaged; this rules out most columns in one pass."""
    return any(trace.search(text) for trace in _TRACES)


def damage_of(text: str, field: Field) -> str | None:
    """Return the code of the doubt about a damaged ``text`` in the column ``field``, or None."""
    if is_mangled(text, field):
        return "cell-damaged"
    return "cell-characters-lost" if has_lost_characters(text) or is_garbled(text) else None


def without_unseen(text: str) -> str:
    """Return ``text`` without the invisible characters that do not change how it reads."""
    return text if text.isprintable() and text.isascii() else _DROPPABLE.sub("", text)


def has_unseen(text: str) -> bool:
    """Return whether ``text`` holds an invisible character."""
    if text.isprintable() and not any(char in text for char in BLANKS):
        return False
    return UNSEEN.search(text) is not None
