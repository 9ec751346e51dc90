"""Finds the dates in prose, and works out from each sentence which field its date belongs to."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import date

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.date_parser import MONTH_NAME, read_day
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets

# The name of the date field of a document that has only a date of issue, such as a notice.
ISSUED = "日期"
MONTH_OR_DAY = r"\s{0,9}[0-9０-９一二三四五六七八九十廿]{1,3}\s*"
YEAR = r"[12１２一二][0-9０-９〇零○OΟО一二三四五六七八九]{3}\s*"
DAY = lazy_regex(
    rf"{YEAR}[年./-]{MONTH_OR_DAY}[月./-]{MONTH_OR_DAY}[日号]?|{MONTH_OR_DAY}月{MONTH_OR_DAY}[日号]"
)
_NAMED_MONTH_DAY = lazy_regex(
    rf"(?i)\b(?:\d\w{{0,3}} (?:{MONTH_NAME})|(?:{MONTH_NAME}) \d\w{{0,3}}),? \d{{4}}\b"
)
_ENDING = lazy_regex("(?:日期|时间|名称|单位|地点|日|人|数)$")
SENTENCE = lazy_regex(r"[。；;\n]")
CLAUSE = lazy_regex(r"[，,()（）]")
# The phrases which show that a clause dates an election, a meeting, an adoption, a deadline or an entry into
# force. Searching for the field's name alone would match too many clauses.
_EVENTS = {
    "选举": re.compile("(?:进行|举行|召开)(?!.*(?:登记|推选|提名)).*(?:选举|补选)|投票|选举日|选举产生"),
    "会议": re.compile("(?:召开|举行)(?!.*(?:两委|支部|支委))"),
    "通过": re.compile("通[过過]|表[决決]|[Aa]dopted"),
    "截止": re.compile("截止|即日起[至到]"),
    "施行": re.compile("施行|实施|执行|生效|[Ee]ffect"),
}
_PLANNED = lazy_regex("[将拟]于")
# Words such as "according to", after which a date belongs to a cited document.
_CITING = lazy_regex("(?:根据|依据|按照|通报了?|传达了?)[^《于]{0,12}$")
# Matches a clause whose subject is a former text, such as 原村规民约 (the former rules).
_FORMER_TEXT = lazy_regex(r"\s*[原旧][有来版]?的?(?:《|\w{0,3}[约章])")
# Matches references to another event, such as the previous election. It excludes 比上届增加 (more than last
# time) and 上届任期届满 (the previous term has ended), which occur in sentences about this election.
_OTHER_EVENT = lazy_regex(
    r"(?<![比较与和同以])(?:[上前下]一?[次届]|上回)(?![^，。；]{0,8}(?:任期|届满))"
    r"|(?:去年|上年|上月|此前|之前|以前|曾经?)[^，。；]{0,12}(?:会议|大会|表决|选举|投票)|原定|预选|海选"
)
_THIS_EVENT = lazy_regex("[本这此][次届]|今天|今日|现在|改[为在到]|正式(?:选举|投票)")
# One or more signers' roles, such as recorder, teller or accountant, each with a colon and a name.
_SIGNERS = lazy_regex(
    r"(?:(?:记录|记录员|监票|总监票|计票|唱票|制表|填表|编制|审核|复核|负责|单位负责|财务负责|会计|会计主管|主管会计|出纳|"
    r"报账员|理事长|监事长|签字|签名)人?(?:\(?签[字名章]\)?)?:[^:，,。0-9]{0,14}?)+"
)


def label_stem(text: str) -> str:
    """Return a label without its optional suffix, so that 主持人 (chairperson) equals 主持 (chair)."""
    plain, _bracketed = without_brackets(text)
    return _ENDING.sub("", plain) or plain


def is_signers(text: str) -> bool:
    """Return whether a line only names those who signed or took the minutes."""
    return len(text) <= 120 and bool(_SIGNERS.fullmatch(normalise_label(text).replace("|", "")))


def day_in(text: str, signed: date | None) -> date | None:
    """Parse ``text`` as a date, or return None.

    A date without a year is the latest such date on or before ``signed``, the date of the document.
    """
    words = re.sub("[ΟО]", "〇", normalise_label(with_numeric_days(text)))
    try:
        day = read_day(words, signed.year if signed else None)
        return read_day(words, signed.year - 1) if signed and day > signed else day
    except ValueError:
        return None


def with_numeric_days(text: str) -> str:
    """Return ``text`` with each date such as 8 June 2026 written as 2026-06-08, which ``DAY`` matches."""
    return _NAMED_MONTH_DAY.sub(_in_digits, text)


def _in_digits(written: re.Match[str]) -> str:
    try:
        return read_day(written[0], None).isoformat()
    except ValueError:
        return written[0]


def is_of_other_event(before: str) -> bool:
    """Return whether the text ``before`` a value last referred to another event, such as a past meeting."""
    return bool(_OTHER_EVENT.search(_THIS_EVENT.split(before)[-1]))


def named_days(text: str, head: TableSchema, signed: date | None) -> Iterator[tuple[str, date | None]]:
    """Yield (field name, date) for each date in a paragraph.

    The name is "" if the field is unclear. The date is None if it is unreadable or belongs to another event.
    """
    columns = [column for column in head.fields if column.type == "date" and column.name != ISSUED]
    main = head.name_of("date")
    for sentence in SENTENCE.split(text):
        for clause in CLAUSE.split(sentence):
            days = DAY.findall(clause)
            named = _columns_named_in(columns, clause)
            if not named and len(DAY.findall(sentence)) == 1:
                named = [name for name in _columns_named_in(columns, sentence) if name == main]
            for words in days:
                if _is_cited(sentence, clause, words) or (main in named and _PLANNED.search(clause)):
                    # This date belongs to another or a planned event. Yield a placeholder, so that the caller
                    # knows that falling back to the date of signature is unsafe too.
                    yield "", None
                    continue
                name = named[0] if len(days) == len(named) == 1 else ""
                day = day_in(words, signed if name == main else None)
                # A notice cannot announce a date earlier than its signature, so such a date gets no field.
                if main == ISSUED and signed and day and day < signed:
                    name = ""
                yield name, day


def _is_cited(sentence: str, clause: str, words: str) -> bool:
    """Return whether a date belongs to another event, or to a document that the text cites or repeals."""
    before, _words, after = clause.partition(words)
    is_repealed = re.match(r"[^起]{0,12}的", after) and re.search("废止|作废|失效", sentence)
    is_other = is_of_other_event(sentence.partition(words)[0]) or is_of_other_event(after.partition("了")[0])
    return bool(is_repealed or is_other or _CITING.search(before) or _FORMER_TEXT.match(before))


def _columns_named_in(columns: Sequence[Field], clause: str) -> list[str]:
    stems = {column.name: label_stem(column.name) for column in columns}
    return [
        name
        for name, stem in stems.items()
        if (_EVENTS[stem].search(clause) if stem in _EVENTS else stem in clause)
    ]
