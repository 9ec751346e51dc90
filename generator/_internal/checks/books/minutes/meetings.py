"""Reads the meetings on record: their days, their votes, and what they passed."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple

from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.phrases.revised_sums import with_cuts_made
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_alike,
    pairs_of,
)
from generator._internal.checks.elections.quorum import SHORT_VOTES
from generator._internal.model.finding import Finding
from generator._internal.system.lazy_regex import lazy_regex

DAY = lazy_regex(
    r"(?<![\d.])(?:((?:19|20)\d\d)(?:[-./年](\d\d?)(?:[-./月](\d\d?))?|(\d\d)(\d\d))|(\d\d?)月(?:(\d\d?)[日号])?)(?!\d)"
)
SHORT_DAY = lazy_regex(r"(?<![\d.\-/])(\d\d?)[./](\d\d?)(?=\s?[^\W\d万元亩]{0,5}会)")
AND = lazy_regex("[和与及、]")
REFUSAL = lazy_regex(
    r"不同意(?!的|\d)|否决|驳回|不通过|[未没][有能获得到予被表决审议]{0,4}(?:通过|批准|同意|采纳)|暂不|不予|暂缓(?![交缴收])|再议|搁置"
    r"|(?:是否|要不要)[^。；;]{0,16}(?:[再待另]定|再研究|另行|下次)|(?:^|[，,])[留待等]{0,2}下次(?:会议|开会)?再?(?:决?定|研究|讨论)"
)
_APPROVAL = lazy_regex(r"\s*(?:会议|一致)?(?:同意|批准)(?!的|\s*\d+\s*[人票户名])")
REVOCATION = lazy_regex("取消|撤[销消回]|废[止除]|作废|(?:不再|停止|[终中]止)(?:执行|实施)")
_DROPPED = lazy_regex("不再(?:进行|购[买置]|[修新]?建设?|安装)$")
# Words that decide something, unlike those that give a reason. To bar a bidder is to decide on the works.
_GRANTING = lazy_regex("同意|批准|决定|改[为由用]|重新|资格")
_FORBIDDEN = lazy_regex(
    r"(?:不(?:得|准|许|能|可|允许|再|作|(?=承(?!担(?:任何)?费用)|参[与加]|追加|增加|变更))|禁止|严禁)(?!超|[高低多少]于)[^，,]*"
)
# Where the records of meetings are: item, part, and the columns of the day, the matter and the sum.
_RECORDS = (
    ("meeting", "", "会议日", ("议题", "决议"), ""),
    ("group_council", "", "日期", ("议题", "结果"), ""),
    ("one_matter", "", "表决日", ("项目",), "总投资"),
    ("council", "通过", "日期", ("项目",), "预算"),
    ("distribution", "", "通过日期", ("名称", "说明"), ""),
)
MEETING_ITEMS = tuple(item for item, *_columns in _RECORDS)
VALID_FOR, RATIFIED_WITHIN = timedelta(730), timedelta(120)


class Meeting(NamedTuple):
    """A meeting on record, with each sentence that it passed, their ``pairs``, and its whole ``text``.

    ``vote`` is the row of its last vote, or else its own.
    """

    row: Row
    days: tuple[date, ...]
    sentences: tuple[str, ...]
    keys: frozenset[tuple[str, str]]
    text: str
    pairs: frozenset[str]
    vote: Row

    def on(self, names: Callable[[str], bool]) -> Sequence[str]:
        """Return the sentences on one matter: all if the topic ``names`` it, or else those that do."""
        if self.sentences and names(self.sentences[0]):
            return self.sentences
        return [sentence for sentence in self.sentences if names(sentence)]


def meetings_naming(books: Books, names: Callable[[str], bool]) -> list[Meeting]:
    """Return the meetings so far whose whole text ``names`` a matter, whatever they made of it."""
    return [one for one in books.once(meetings_of) if one.days[0] <= books.as_of and names(one.text)]


def is_in_time(meeting: Meeting, day: date) -> bool:
    """Return whether a meeting is near enough to ``day`` to have decided or ratified what was done then."""
    return is_within(meeting.days, [(day - VALID_FOR, day + RATIFIED_WITHIN)])


def lacks_minutes(books: Books, start: date, end: date) -> bool:
    """Return whether a record of a meeting from ``start`` to ``end`` is held back."""
    unread = (one.period for item in MEETING_ITEMS for one in books.unusable(item))
    return any(period.start <= end and start <= period.end for period in unread)


def meetings_of(books: Books) -> Sequence[Meeting]:
    """Return the meetings on record, oldest first. One whose vote failed has passed nothing.

    Red flags ask through ``decision_of`` and ``said_on``, which keep what they read.
    """
    votes: dict[str, list[Row]] = {}
    for vote in books.rows("meeting", "表决"):
        votes.setdefault(vote.resource.path, []).append(vote)
    found = []
    for item, part, day, columns, total in _RECORDS:
        for row in books.rows(item, part):
            own = votes.get(row.resource.path, [])
            texts = [row.text("组") + row.text(column) for column in columns]
            if row.number(total):
                texts[0] += f"，{row.number(total)} 元"
            whole = " / ".join(" ".join(text.split()) for text in texts if text)
            if item == "distribution":
                texts.append("成员分红 股东分红 收益分配")
            passed = _passed(texts)
            is_refused = REFUSAL.match(row.text(columns[-1])) and not any(map(_APPROVAL.match, passed))
            is_refused = is_refused or _only_revokes(row.text(columns[-1]))
            last = own[-1] if own else row
            if has_failed(last) or is_refused:
                passed = []
            days = [one for one in (row.day(day), *(vote.day("日期") for vote in own)) if one]
            keys = frozenset(books.citations("。".join(passed)))
            passed = with_cuts_made(passed)
            held, pairs = (
                tuple(days or [row.resource.period.end]),
                frozenset[str]().union(*map(pairs_of, passed)),
            )
            found.append(Meeting(row, held, tuple(passed), keys, whole, pairs, last))
    return sorted(found, key=lambda meeting: meeting.days[0])


def _passed(texts: Sequence[str]) -> list[str]:
    """Return the sentences less what they refuse or forbid; a topic that was only refused goes too."""
    topics, said = (
        [one for text in some for one in re.split("[。；;\n]", text) if one]
        for some in (texts[:1], texts[1:])
    )
    kept = [_FORBIDDEN.sub("", one) for one in said if not (REFUSAL.search(one) or _only_revokes(one))]
    refused = [one for one in said if one not in kept]

    def stands(matter: str) -> bool:
        return not any(are_alike(matter, one) for one in refused) or any(
            are_alike(matter, one) for one in kept
        )

    return [
        _FORBIDDEN.sub("", "、".join(filter(stands, AND.split(topic))) if refused else topic)
        for topic in topics
        if not (REFUSAL.search(topic) or _only_revokes(topic)) and stands(topic)
    ] + kept


def _only_revokes(text: str) -> bool:
    """Return whether ``text`` takes something back and puts nothing in its place."""
    clauses = clauses_of(text)
    others = [one for one in clauses if not (REVOCATION.search(one) or _DROPPED.search(one)) or "资格" in one]
    return others != clauses and not any(_GRANTING.search(one) or sums_in(one) for one in others)


def is_within(days: Sequence[date], spans: Sequence[tuple[date, date]]) -> bool:
    for start, end in spans:
        for day in days:
            if start <= day <= end:
                return True
    return False


def has_failed(vote: Row) -> bool:
    """Return whether a vote lacks a majority, or the quorum or the share that the law asks."""
    return lacks_majority(vote) or bool(shortfalls(vote))


def shortfalls(vote: Row) -> list[Finding]:
    """Return the warnings that too few took part in ``vote`` or agreed; a document's last vote counts too."""
    rows = [(vote.table, vote.index)]
    if not vote.part and (votes := vote.resource.parts.get("表决")):
        rows.append((votes, len(votes) - 1))
    return [
        one
        for one in vote.resource.findings
        if one.code in SHORT_VOTES
        and any(one.place.line == table.line_of(index, one.place.column or "") for table, index in rows)
    ]


def lacks_majority(vote: Row) -> bool:
    """Return whether no more than half of those present were in favour."""
    yes, present = vote.number("同意" if vote.text("同意") else "赞成"), vote.number("实到")
    return yes is not None and present is not None and 2 * yes <= present


def days_named(text: str, near: date) -> Iterator[tuple[date, date]]:
    """Yield each day or month that ``text`` names; without a year, it is meant as seen from ``near``."""
    for match in DAY.finditer(with_digits(text)):
        month, day = int(match[2] or match[4] or match[6]), int(match[3] or match[5] or match[7] or 0)
        for year in [int(match[1])] if match[1] else [near.year - 1, near.year, near.year + 1]:
            try:
                start = date(year, month, day or 1)
            except ValueError:
                continue
            if match[1] or near + RATIFIED_WITHIN - timedelta(365) <= start <= near + RATIFIED_WITHIN:
                yield start, start if day else (start + timedelta(31)).replace(day=1) - timedelta(1)
