"""Finds the meeting on record that decided a matter."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple

from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_alike, are_apart, plain, share_named, subject_of
from generator._internal.system.lazy_regex import lazy_regex

_MEETING = lazy_regex(r"会议|大会|代表会|议事会|[民员组委事长]会(?!计)|会上|开会|决议|表决|四议")
_DAY = lazy_regex(
    r"(?<![\d.])(?:((?:19|20)\d\d)(?:[-./年](\d\d?)(?:[-./月](\d\d?))?|(\d\d)(\d\d))|(\d\d?)月(?:(\d\d?)[日号])?)(?!\d)"
)
_SUM = lazy_regex(r"(\d[\d,]*(?:\.\d+)?)(万元?|元)")
_RATE = lazy_regex(r"每[^,;。]*\d元|元[/一每]")
_REFUSAL = lazy_regex(r"不同意(?!的|\d)|否决|[未没不]有?通过|暂不|不予")
# Where the records of meetings are: item, part, and the columns of the day, the matter and the sum.
_RECORDS = (
    ("meeting", "", "会议日", ("议题", "决议"), ""),
    ("group_council", "", "日期", ("议题", "结果"), ""),
    ("one_matter", "", "表决日", ("项目",), "总投资"),
    ("council", "通过", "日期", ("项目",), "预算"),
    ("distribution", "", "通过日期", ("名称", "说明"), ""),
)
_VALID_FOR, _RATIFIED_WITHIN, _ENTERED_WITHIN = timedelta(730), timedelta(120), timedelta(15)
_OVERRUN = Decimal("1.1")


class DecisionState(Enum):
    """What the records show of a decision. It is UNKNOWN where the meeting's record need not be there."""

    DECIDED = auto()
    NONE_NAMED = auto()
    NOT_ON_RECORD = auto()
    OTHER_MATTER = auto()
    UNKNOWN = auto()


class Decision(NamedTuple):
    """Whether a matter was decided, and by which ``meeting`` on which ``day``.

    With OTHER_MATTER it is the meeting that was named, and ``limit`` the smaller sum that it allowed, if any.
    """

    state: DecisionState
    meeting: Row | None = None
    day: date | None = None
    limit: Decimal | None = None


class Meeting(NamedTuple):
    """A meeting on record, with each sentence that it passed."""

    row: Row
    days: tuple[date, ...]
    sentences: tuple[str, ...]
    keys: frozenset[tuple[str, str]]


def decision_of(books: Books, cited: str, about: str, amount: Decimal | None, day: date) -> Decision:
    """Return whether a meeting on record decided ``about``, a matter of ``amount`` 元 on ``day``.

    ``cited`` is the text that should name the meeting, and ``about`` may cite the matter's key.
    If no day is named, any meeting that clearly decided the matter will do, also one that ratified it.
    """
    meetings, text = books.once(meetings_of), plain(cited)
    is_named = bool(_MEETING.search(text) or _DAY.fullmatch(text.removesuffix("日")))
    spans = list(days_named(books.without_citations(cited), day)) if is_named else []
    asked = spans or [(day - _VALID_FOR, day + _RATIFIED_WITHIN)]
    held = [m for m in meetings if _is_within(m.days, asked)]
    keys, exceeded = frozenset(books.citations(about)), None
    for meeting in reversed(held):
        if _has_decided(meeting, about, keys, amount, is_named=is_named):
            limit = _limit(meeting, about)
            if amount is None or limit is None or amount <= limit * _OVERRUN:
                return Decision(DecisionState.DECIDED, meeting.row, meeting.days[0])
            exceeded = Decision(DecisionState.OTHER_MATTER, meeting.row, meeting.days[0], limit)
    unread = (r.period for item, *_columns in _RECORDS for r in books.unusable(item))
    if any(period.start <= end and start <= period.end for period in unread for start, end in asked):
        return Decision(DecisionState.UNKNOWN)
    if not is_named:
        return Decision(DecisionState.NONE_NAMED)
    if exceeded is not None:
        return exceeded
    if spans and held:
        return Decision(DecisionState.OTHER_MATTER, held[0].row, held[0].days[0])
    latest = max(end for _start, end in spans) if spans else day
    is_recent = timedelta(0) <= books.as_of - latest < _ENTERED_WITHIN
    if is_recent or latest < books.once(_recorded_since):
        return Decision(DecisionState.UNKNOWN)
    return Decision(DecisionState.NOT_ON_RECORD)


def meetings_of(books: Books) -> Sequence[Meeting]:
    """Return the meetings on record, oldest first. One whose vote failed has passed nothing."""
    votes: dict[str, list[Row]] = {}
    for vote in books.rows("meeting", "表决"):
        votes.setdefault(vote.resource.path, []).append(vote)
    found = []
    for item, part, day, columns, total in _RECORDS:
        for row in books.rows(item, part):
            own = votes.get(row.resource.path, [])
            texts = [row.text("组") + row.text(column) for column in columns]
            if item == "distribution":
                texts.append("成员分红 股东分红 收益分配")
            if row.number(total):
                texts[0] += f"，{row.number(total)} 元"
            parts = [sentence for text in texts for sentence in re.split("[。；;\n]", text) if sentence]
            passed = [sentence for sentence in parts if not _REFUSAL.search(sentence)]
            if _has_failed(own[-1] if own else row) or _REFUSAL.match(row.text(columns[-1])):
                passed = []
            days = [one for one in (row.day(day), *(vote.day("日期") for vote in own)) if one]
            keys = frozenset(books.citations("。".join(passed)))
            found.append(Meeting(row, tuple(days or [row.resource.period.end]), tuple(passed), keys))
    return sorted(found, key=lambda meeting: meeting.days[0])


def _is_within(days: Sequence[date], spans: Sequence[tuple[date, date]]) -> bool:
    for start, end in spans:
        for day in days:
            if start <= day <= end:
                return True
    return False


def _has_failed(vote: Row) -> bool:
    yes, present = vote.number("同意" if vote.text("同意") else "赞成"), vote.number("实到")
    return yes is not None and present is not None and 2 * yes <= present


def _recorded_since(books: Books) -> date:
    """Return the first day from which a meeting should be on record; the last of all if none need be."""
    meetings = books.once(meetings_of)
    is_required = "meeting" in (books.config.settings.items or ["meeting"])
    if not meetings and (not is_required or books.has_only_ledger):
        return date.max
    starts = (*(month.start for month in books.months), *(meeting.days[0] for meeting in meetings))
    return min(starts, default=date.max)


def days_named(text: str, near: date) -> Iterator[tuple[date, date]]:
    """Yield each day or month that ``text`` names; without a year, it is meant as seen from ``near``."""
    for match in _DAY.finditer(plain(re.sub(r"(?<=\d)\s+(?=\d)", ",", text))):
        month, day = int(match[2] or match[4] or match[6]), int(match[3] or match[5] or match[7] or 0)
        for year in [int(match[1])] if match[1] else [near.year - 1, near.year, near.year + 1]:
            try:
                start = date(year, month, day or 1)
            except ValueError:
                continue
            if match[1] or near + _RATIFIED_WITHIN - timedelta(365) <= start <= near + _RATIFIED_WITHIN:
                yield start, start if day else (start + timedelta(31)).replace(day=1) - timedelta(1)


def _has_decided(
    meeting: Meeting, about: str, keys: frozenset[tuple[str, str]], amount: Decimal | None, *, is_named: bool
) -> bool:
    if keys & meeting.keys:
        return True
    if keys and dict(keys).keys() & dict(meeting.keys).keys():
        return False
    text = "，".join(sentence for sentence in meeting.sentences if are_alike(about, sentence))
    if not text or are_apart(about, "，".join(meeting.sentences)):
        return False
    subject, share = subject_of(about), share_named(about, text)
    if amount in sums_in(text):
        return True
    if not is_named:
        return share >= 0.7 and round(share * len(subject)) >= 4
    # The last word of a Chinese phrase is its head: 路灯 in 太阳能路灯.
    return share > 0.5 or round(share * len(subject)) >= 3 or subject[-2:] in subject_of(text)


def _limit(meeting: Meeting, about: str) -> Decimal | None:
    """Return the most that the meeting allowed for the matter; None if it set a rate or no sum."""
    own = "。".join(sentence for sentence in meeting.sentences if are_alike(about, sentence))
    sums = sums_in(own, with_rates=False)
    best = max(meeting.sentences, key=lambda sentence: share_named(about, sentence))
    if not sums or (_RATE.search(plain(best)) and not sums_in(best, with_rates=False)):
        return None
    return max(sums) if re.search(r"不超过|以内|预算|总投资|合计|共", own) else sum(sums, Decimal(0))


def sums_in(text: str, *, with_rates: bool = True) -> list[Decimal]:
    """Return the sums in 元 that ``text`` states."""
    clauses = (plain(clause) for clause in re.split(r"[，。；：、;]|,(?!\d{3})", text))
    return [
        Decimal(number.replace(",", "")) * (1 if unit == "元" else 10_000)
        for clause in clauses
        if with_rates or not _RATE.search(clause)
        for number, unit in _SUM.findall(clause)
    ]
