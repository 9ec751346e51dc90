"""Finds the dates that a Chinese or English text gives as dates of birth."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.english.words import distinct_words
from generator.privacy.detectors.normalise import normalise
from generator.privacy.detectors.text_analysis import Span

# The patterns are for normalised text, which is in capitals.
_YEAR = "(?:19|20)[0-9]{2}"
_MONTH = r"(?:JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)[A-Z]{0,6}\.?"
_DAY = "[0-9]{1,2}(?:ST|ND|RD|TH)?"
_DATE = (
    rf"(?<![0-9])(?:{_YEAR} ?(?:年 ?|[-/. ])[0-9]{{1,2}}(?: ?(?:月 ?|[-/. ])[0-9]{{1,2}}(?: ?[日号])?| ?月)?"
    rf"|{_YEAR}(?:0[1-9]|1[0-2])(?:[0-2][0-9]|3[01])?"
    rf"|[0-9]{{1,2}}[-/.年][0-9]{{1,2}}[-/.月](?:{_YEAR}|[0-9]{{1,2}}日?)"
    rf"|(?:{_DAY}[ -](?:OF )?)?{_MONTH},?[ -](?:{_DAY},? )?{_YEAR}"
    "|[一二][0-9〇零一二三四五六七八九]{3}年[一二三四五六七八九十]{1,2}月(?:[一二三四五六七八九十]{1,3}日)?"
    ")(?:(?<![0-9])|(?![0-9]))"
)
# The name of a field on a form, which only a person has.
_LABEL = (
    r"出生(?:日期|年月日?|时间|年份)|生辰"
    r"|(?<![A-Z])(?:(?:DATE|YEAR)[ _]OF[ _]BIRTH|BIRTH[ _]?(?:DATE|YEAR)|D\.?O\.?B\.?)"
)
_BORN = "(?:出生|出世)于?|(?<![产发])生[于日]|(?<![A-Z])(?:BORN|BIRTHDAY)"
# What may come between such a word and the date: punctuation, "is", "on", or the name of a calendar.
_LINK = r"(?:[\s:(,|是为在]|农历|公历|IS|WAS|ON|IN|THE){0,12}"
_BIRTH = lazy_regex(
    rf"(?:(?P<label>{_LABEL})|{_BORN}){_LINK}(?P<after>{_DATE})"
    rf"|(?P<before>{_DATE}) ?(?:出生(?!医学|登记|人[口数]|率|缺陷|申报)|生(?=$|[,;。.、()的人\s]))"
)
_HEADING = lazy_regex(rf"(?:{_LABEL}|{_BORN})(?: ?\(.*\))?$")
_DATE_IN_COLUMN = lazy_regex(rf"{_DATE}|^{_YEAR}年?$")
# A date with these words is the limit of an age group, as in a notice to voters.
_LIMIT_BEFORE = lazy_regex("[0-9日月] ?[至到~-] ?$")
_LIMIT_AFTER = lazy_regex(
    r"(?:出生)? ?(?:\(含[^()]{0,4}\))?"
    "(?:[及或]?[以之]?[前后]|[至到~]|(?:OR|AND) (?:EARLIER|LATER|BEFORE|AFTER))"
)
_NUMERAL = lazy_regex(f"[0-9〇零一二三四五六七八九十]+|{_MONTH}")
# A "trace" is a quick test: a text without one cannot match the slower patterns.
_CHINESE_TRACE = lazy_regex(r"生(?:[日于辰]|(?<=[出日月号\d\s]生))|出世")
_ENGLISH_TRACES = ("born", "birth", "birthday", "birthdate", "birthyear", "dob")


def may_hold_birth_date(text: str) -> bool:
    """Return whether a text, even a whole file, has a word that every date of birth or its heading needs."""
    if not text.isascii() and _CHINESE_TRACE.search(text):
        return True
    words = distinct_words(text)
    # "D.O.B." is read as the three words "d", "o" and "b".
    return not words.isdisjoint(_ENGLISH_TRACES) or words.issuperset("dob")


def is_birth_heading(heading: str) -> bool:
    """Return whether a column holds dates of birth."""
    return may_hold_birth_date(heading) and _HEADING.search(normalise(heading)) is not None


def birth_dates(text: str, heading: str) -> Iterator[tuple[Span, bool]]:
    """Yield where a text has a date of birth, and whether that can only be a person's, named or not."""
    if is_birth_heading(heading):
        yield from ((match.span(), True) for match in _DATE_IN_COLUMN.finditer(normalise(text)))
        return
    if not may_hold_birth_date(text):
        return
    plain = normalise(text)
    for match in _BIRTH.finditer(plain):
        start, end = match.span("after" if match["after"] else "before")
        is_limit = _LIMIT_AFTER.match(plain, end) or _LIMIT_BEFORE.search(plain, max(0, start - 4), start)
        if not is_limit:
            yield (start, end), bool(match["label"]) or _is_day_of_last_century(plain[start:end])


def _is_day_of_last_century(date: str) -> bool:
    """Return whether a date is too exact for an age group, and too early for livestock."""
    parts = _NUMERAL.findall(date)
    has_day = len(parts) == 3 or (date.isdigit() and len(date) == len("19510304"))
    is_last_century = any(len(part) > 2 and part.startswith(("19", "一九")) for part in parts)
    return has_day and is_last_century
