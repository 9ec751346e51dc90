"""Finds the meeting on record that decided a matter."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum, auto
from functools import lru_cache, partial
from typing import NamedTuple

from generator._internal.checks.books.negation import accomplished
from generator._internal.checks.books.phrases.own_sums import parts_on
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.phrases.revised_sums import with_cuts_made
from generator._internal.checks.books.phrases.written_sums import UNREAD, in_figures, sums_in
from generator._internal.checks.books.readings import Reading, readings_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_alike,
    are_apart,
    matter_of,
    pairs_of,
    places_of,
    plain,
    share_named,
    subject_of,
)
from generator._internal.checks.books.wording import in_figures as figures_of
from generator._internal.checks.elections.quorum import SHORT_VOTES
from generator._internal.model.finding import Finding
from generator._internal.system.lazy_regex import lazy_regex

_MEETING = accomplished(r"会议|大会|代表会|议事会|[民员组委事长]会(?!计)|会上|开会|决议|表决|四议")
_DAY = lazy_regex(
    r"(?<![\d.])(?:((?:19|20)\d\d)(?:[-./年](\d\d?)(?:[-./月](\d\d?))?|(\d\d)(\d\d))|(\d\d?)月(?:(\d\d?)[日号])?)(?!\d)"
)
_SHORT_DAY = lazy_regex(r"(?<![\d.\-/])(\d\d?)[./](\d\d?)(?=\s?[^\W\d万元亩]{0,5}会)")
_AND = lazy_regex("[和与及、]")
_STAGE = lazy_regex(r"(?<![分\d])(\d+|[一二三四五六七八九十]+)([期批]|标段)")
_TOTAL = lazy_regex("不超过|以内|预算|总投资|总[价额]|合计|共|元结算|结算[价为]")
_CEILING = lazy_regex(
    r"(?<=,)(?:总?[价额]|总?金额|总?费用)?(?:控制在|不得?超过)[\d.]+元(?:[以之][内下])?(?=[,。]|$)"
)
_BESIDES = lazy_regex("[另每各并再]|其[中余他]|同时")
_EACH = lazy_regex(r"每(\w)[^,\d]*(\d+(?:\.\d+)?)元")
REFUSAL = lazy_regex(
    r"不同意(?!的|\d)|否决|驳回|不通过|[未没][有能获得到予被表决审议]{0,4}(?:通过|批准|同意|采纳)|暂不|不予|暂缓(?![交缴收])|再议|搁置"
)
_APPROVAL = lazy_regex(r"\s*(?:会议|一致)?(?:同意|批准)(?!的|\s*\d+\s*[人票户名])")
_FORBIDDEN = lazy_regex(
    r"(?:不(?:得|准|许|能|可|允许|再|作|(?=承|参[与加]|追加|增加|变更))|禁止|严禁)(?!超|[高低多少]于)[^，,]*"
)
# Where the records of meetings are: item, part, and the columns of the day, the matter and the sum.
_RECORDS = (
    ("meeting", "", "会议日", ("议题", "决议"), ""),
    ("group_council", "", "日期", ("议题", "结果"), ""),
    ("one_matter", "", "表决日", ("项目",), "总投资"),
    ("council", "通过", "日期", ("项目",), "预算"),
    ("distribution", "", "通过日期", ("名称", "说明"), ""),
)
VALID_FOR, RATIFIED_WITHIN, _ENTERED_WITHIN = timedelta(730), timedelta(120), timedelta(15)
OVERRUN = Decimal("1.1")


class DecisionState(Enum):
    """What the records show of a decision. It is UNKNOWN where the meeting's record need not be there.

    It is LIKELY where the meeting's words only resemble the matter, and it set no sum.
    """

    DECIDED = auto()
    LIKELY = auto()
    NONE_NAMED = auto()
    NOT_ON_RECORD = auto()
    OTHER_MATTER = auto()
    UNKNOWN = auto()


class Decision(NamedTuple):
    """Whether a matter was decided, and by which ``meeting`` on which ``day``.

    With OTHER_MATTER it is the meeting that was named, ``text`` all that it says, ``vote`` its last vote,
    and ``sums`` all that it allowed, or None if it passed nothing.
    ``limit`` is the sum that it allowed for the matter, if any, and ``passed`` are its sentences with that
    sum, or else all on the matter. One that ``is_undated`` is NOT_ON_RECORD, and was cited without a day.
    """

    state: DecisionState
    meeting: Row | None = None
    day: date | None = None
    limit: Decimal | None = None
    passed: str = ""
    text: str = ""
    is_undated: bool = False
    vote: Row | None = None
    sums: frozenset[Decimal] | None = None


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

    def read_for(self, books: Books, row: Row, amount: Decimal | None, sums: Sequence[Decimal]) -> None:
        """Keep that these minutes were taken to speak of ``row``."""
        books.once(readings_of).append(Reading(row, amount, self.row, self.days[0], self.text, tuple(sums)))

    def on(self, names: Callable[[str], bool]) -> Sequence[str]:
        """Return the sentences on one matter: all if the topic ``names`` it, or else those that do."""
        if self.sentences and names(self.sentences[0]):
            return self.sentences
        return [sentence for sentence in self.sentences if names(sentence)]


def decision_of(
    books: Books,
    cited: str,
    about: str,
    amount: Decimal | None,
    day: date,
    act: re.Pattern[str] | None = None,
    *,
    row: Row,
) -> Decision:
    """Return whether a meeting on record decided ``about``, a matter of ``amount`` 元 on ``day``.

    ``cited`` is the text that should name the meeting, and ``about`` may cite the matter's key.
    If no day is named, any meeting that clearly decided the matter will do, also one that ratified it.
    With ``act``, the words for what was done with the thing, a meeting on the same thing is not enough.
    A meeting on the matter is kept as a reading for ``row``.
    """
    decision = _decision(books, cited, about, amount, day, act)
    if decision.limit or decision.state in (DecisionState.DECIDED, DecisionState.LIKELY):
        meeting = next(one for one in books.once(meetings_of) if one.row is decision.meeting)
        meeting.read_for(books, row, amount, [decision.limit] if decision.limit else [])
    return decision


def inferred_reading(books: Books, decision: Decision, row: Row, amount: Decimal) -> Reading:
    """Return the reading for a ``row`` that is put under ``decision`` by other signs than its words."""
    meeting = next(one for one in books.once(meetings_of) if one.row is decision.meeting)
    sums = (decision.limit,) if decision.limit else ()
    return Reading(row, amount, meeting.row, meeting.days[0], meeting.text, sums, is_inferred=True)


def meetings_naming(books: Books, names: Callable[[str], bool]) -> list[Meeting]:
    """Return the meetings so far whose whole text ``names`` a matter, whatever they made of it."""
    return [one for one in books.once(meetings_of) if one.days[0] <= books.as_of and names(one.text)]


def is_in_time(meeting: Meeting, day: date) -> bool:
    """Return whether a meeting is near enough to ``day`` to have decided or ratified what was done then."""
    return _is_within(meeting.days, [(day - VALID_FOR, day + RATIFIED_WITHIN)])


def lacks_minutes(books: Books, start: date, end: date) -> bool:
    """Return whether a record of a meeting from ``start`` to ``end`` is held back."""
    unread = (one.period for item, *_columns in _RECORDS for one in books.unusable(item))
    return any(period.start <= end and start <= period.end for period in unread)


def _decision(
    books: Books, cited: str, about: str, amount: Decimal | None, day: date, act: re.Pattern[str] | None
) -> Decision:
    meetings, text = books.once(meetings_of), plain(cited)
    is_named = bool(_MEETING.search(text) or _DAY.fullmatch(with_digits(text).removesuffix("日")))
    spans = (
        list(days_named(_SHORT_DAY.sub(r"\1月\2日", books.without_citations(cited)), day)) if is_named else []
    )
    asked = spans or [(day - VALID_FOR, day + RATIFIED_WITHIN)]
    held, pairs = [m for m in meetings if _is_within(m.days, asked)], pairs_of(matter_of(about))
    keys, exceeded, likely = frozenset(books.citations(about)), None, None
    held = _less_lookalikes(held, about, keys, act)
    for meeting in reversed([one for one in held if keys & one.keys or not pairs.isdisjoint(one.pairs)]):
        state = _has_decided(meeting, about, keys, amount, is_named=is_named)
        if state is None:
            continue
        own = meeting.on(lambda one: _is_on(about, one) or not keys.isdisjoint(books.citations(one)))
        if act is not None and not act.search("。".join(own)):
            continue
        limit, stating = limit_of(meeting, about)
        passed = stating if limit and act is None else "。".join(own)
        found = Decision(DecisionState.DECIDED, meeting.row, meeting.days[0], limit, passed)
        if amount is not None and limit is not None and amount > limit * OVERRUN:
            exceeded = found._replace(state=DecisionState.OTHER_MATTER)
        elif state is DecisionState.LIKELY and limit is None:
            likely = found._replace(state=state)
        else:
            return found
    if likely is not None:
        return likely
    if any(lacks_minutes(books, *span) for span in asked):
        return Decision(DecisionState.UNKNOWN)
    if not is_named:
        return Decision(DecisionState.NONE_NAMED)
    if exceeded is not None:
        return exceeded
    if spans and held:
        named = held[0]
        sums = frozenset(sums_in("。".join(named.sentences), with_rates=False)) if named.sentences else None
        return Decision(
            DecisionState.OTHER_MATTER, named.row, named.days[0], text=named.text, vote=named.vote, sums=sums
        )
    latest = max(end for _start, end in spans) if spans else day
    is_recent = timedelta(0) <= books.as_of - latest < _ENTERED_WITHIN
    if is_recent or latest < books.once(_recorded_since):
        return Decision(DecisionState.UNKNOWN)
    return Decision(DecisionState.NOT_ON_RECORD, is_undated=not spans)


def _less_lookalikes(
    held: list[Meeting], about: str, keys: frozenset[tuple[str, str]], act: re.Pattern[str] | None
) -> list[Meeting]:
    """Return the records less those beside which one of the same day names more of the matter.

    A record that refused the matter names it too.
    """
    by_day: dict[date, list[Meeting]] = {}
    for one in held:
        by_day.setdefault(one.days[0], []).append(one)
    ours, kept = _signs(about, matter_of(about)), []
    for own in by_day.values():
        rivals = [
            ours & (_signs(one.text, one.text) | one.pairs)
            for one in (own if len(own) > 1 else ())
            if (act is None or act.search(one.text)) and not are_apart(about, one.text)
        ]
        for one in own:
            shared = ours & (_signs(one.text, one.text) | one.pairs) if rivals else ours
            if keys & one.keys or not any(shared < other for other in rivals):
                kept.append(one)
    return kept


@lru_cache(maxsize=8_192)
def _signs(text: str, subject: str) -> frozenset[object]:
    """Return what tells a matter from others: the pairs of its subject, its places, its lot or stage."""
    stages = ((word, figures_of(number)) for number, word in _STAGE.findall(plain(text)))
    return frozenset((*pairs_of(subject), *places_of(text), *stages))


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
    kept = [_FORBIDDEN.sub("", one) for one in said if not REFUSAL.search(one)]
    refused = [one for one in said if one not in kept]

    def stands(matter: str) -> bool:
        return not any(are_alike(matter, one) for one in refused) or any(
            are_alike(matter, one) for one in kept
        )

    return [
        _FORBIDDEN.sub("", "、".join(filter(stands, _AND.split(topic))) if refused else topic)
        for topic in topics
        if not REFUSAL.search(topic) and stands(topic)
    ] + kept


def _is_within(days: Sequence[date], spans: Sequence[tuple[date, date]]) -> bool:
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
    for match in _DAY.finditer(with_digits(text)):
        month, day = int(match[2] or match[4] or match[6]), int(match[3] or match[5] or match[7] or 0)
        for year in [int(match[1])] if match[1] else [near.year - 1, near.year, near.year + 1]:
            try:
                start = date(year, month, day or 1)
            except ValueError:
                continue
            if match[1] or near + RATIFIED_WITHIN - timedelta(365) <= start <= near + RATIFIED_WITHIN:
                yield start, start if day else (start + timedelta(31)).replace(day=1) - timedelta(1)


def _is_on(about: str, sentence: str) -> bool:
    return are_alike(matter_of(about), sentence) and not are_apart(about, sentence)


def _has_decided(
    meeting: Meeting, about: str, keys: frozenset[tuple[str, str]], amount: Decimal | None, *, is_named: bool
) -> DecisionState | None:
    if keys & meeting.keys:
        return DecisionState.DECIDED
    if keys and dict(keys).keys() & dict(meeting.keys).keys():
        return None
    text = "，".join(sentence for sentence in meeting.sentences if _is_on(about, sentence))
    if not text or are_apart(about, "，".join(meeting.sentences)):
        return None
    matter = matter_of(about)
    share, whole = share_named(matter, text), share_named(about, text)
    is_clear = share >= 0.7 and (is_named or round(whole * len(subject_of(about))) >= 4)
    if is_clear or amount in sums_in(text):
        return DecisionState.DECIDED
    # The last word of a Chinese phrase is its head: 路灯 in 太阳能路灯.
    is_like = share > 0.5 or round(share * len(matter)) >= 3 or matter[-2:] in subject_of(text)
    return DecisionState.LIKELY if is_named and is_like else None


def limit_of(meeting: Meeting, about: str) -> tuple[Decimal | None, str]:
    """Return the most that the meeting allowed for the matter, None for a rate or no sum, and its words."""
    own = _less_other_matters(meeting, about) or _bare_ceiling(meeting, about)
    if UNREAD in in_figures(own):
        return None, ""
    sums = sums_in(own, with_rates=False)
    best = max(meeting.sentences, key=lambda sentence: share_named(about, sentence))
    if not sums or (sums_in(best) and not sums_in(best, with_rates=False)):
        own = best if sums_in(best) and _is_on(about, best) else own
        total = _product(own)
        return total, own if total else ""
    return max(sums) if _TOTAL.search(own) else sum(sums, Decimal(0)), own


def _less_other_matters(meeting: Meeting, about: str) -> str:
    """Return the words with each sum for ``about``, once; the topic's only if there are no others."""
    stating = [
        parts_on(one, partial(_is_on, about)) if "元" in in_figures(one) and _is_on(about, one) else []
        for one in meeting.sentences
    ]
    parts = [part for own in stating for part in own]
    shared = {part: pairs_of(part) & pairs_of(matter_of(about)) for part in parts}
    # 消防器材 is like 健身器材, but is not meant where that has a sum of its own.
    others = {part for part in parts if shared[part] and any(shared[part] < one for one in shared.values())}
    said = ["，".join(part for part in own if part not in others) for own in stating]
    is_topic = bool(said) and meeting.text.startswith(f"{meeting.sentences[0]} / ")
    if is_topic and any(sums_in(one, with_rates=False) for one in said[1:]):
        del said[0]
    return "。".join({tuple(sums_in(one)) or one: one for one in reversed(said) if one}.values())


def _bare_ceiling(meeting: Meeting, about: str) -> str:
    """Return the ceiling in a resolution of one sentence, if its topic is this matter alone."""
    topic, _mark, resolution = meeting.text.partition(" / ")
    text = in_figures(resolution).rstrip("。")
    if not _is_on(about, topic) or _AND.search(topic) or re.search("[。;]", text) or _BESIDES.search(text):
        return ""
    return found[0] if len(found := _CEILING.findall(text)) == 1 else ""


def _product(sentence: str) -> Decimal | None:
    """Return quantity times price, if the sentence has one of each: 10 套，每套 800 元."""
    text = in_figures(sentence)
    if text.count("每") != 1 or len(sums_in(text)) != 1 or not (each := _EACH.search(text)):
        return None
    counts = re.findall(rf"(?<![\d.,])(\d+(?:\.\d+)?){each[1]}", text) if each[1] not in "年月日" else []
    return Decimal(counts[0]) * Decimal(each[2]) if len(counts) == 1 else None
