"""Finds the meeting on record that decided a matter."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from enum import Enum, auto
from functools import lru_cache, partial
from typing import NamedTuple

from generator._internal.checks.books.minutes.later_meetings import Matter, later_on
from generator._internal.checks.books.minutes.meetings import (
    AND,
    DAY,
    RATIFIED_WITHIN,
    SHORT_DAY,
    VALID_FOR,
    Meeting,
    days_named,
    is_in_time,
    is_within,
    lacks_minutes,
    meetings_of,
)
from generator._internal.checks.books.negation import accomplished
from generator._internal.checks.books.phrases.own_sums import parts_on
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.phrases.written_sums import UNREAD, in_figures, sums_in
from generator._internal.checks.books.readings import LaterMeeting, Reading, last_change, readings_of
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
from generator._internal.system.lazy_regex import lazy_regex

_MEETING = accomplished(r"会议|大会|代表会|议事会|[民员组委事长]会(?!计)|会上|开会|决议|表决|四议")
_STAGE = lazy_regex(r"(?<![分\d])(\d+|[一二三四五六七八九十]+)([期批]|标段)")
_TOTAL = lazy_regex("不超过|以内|预算|总投资|总[价额]|合计|共|元结算|结算[价为]")
_CEILING = lazy_regex(
    r"(?<=,)(?:总?[价额]|总?金额|总?费用)?(?:控制在|不得?超过)[\d.]+元(?:[以之][内下])?(?=[,。]|$)"
)
_BESIDES = lazy_regex("[另每各并再]|其[中余他]|同时")
_EACH = lazy_regex(r"每(\w)[^,\d]*(\d+(?:\.\d+)?)元")
COSTS_NOTHING = lazy_regex(
    r"(?:^|[，,。；;])\s*(?:(?:村?集体|村里?|本村|村委会?|社区|合作社)(?:不用?|无需)(?:[出花掏]钱|出资|[承负]担(?:任何)?费用)"
    r"|(?:不[动使]?用|不花|无需)(?:村?集体|村里?)的?(?:资金|经费|钱|出[钱资]))"
)
_ENTERED_WITHIN = timedelta(15)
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
    ``later`` are the meetings that speak of the matter again; ``limit`` is what they leave.
    If the ``meeting`` was not cited by its day, ``searched`` are the days of those that may be meant.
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
    later: tuple[LaterMeeting, ...] = ()
    searched: tuple[date, ...] = ()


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
    decision, approvals = _decision(books, cited, about, amount, day, act)
    books.once(readings_of).extend(_reading(books, one, row, amount) for one in approvals)
    return decision


def inferred_reading(books: Books, decision: Decision, row: Row, amount: Decimal) -> Reading:
    """Return the reading for a ``row`` that is put under ``decision`` by other signs than its words."""
    if not decision.later:
        matter = Matter([row.role("lead")], frozenset())
        decision = decision._replace(later=later_on(books, _meeting_of(books, decision), matter))
    return _reading(books, decision, row, amount)._replace(is_inferred=True)


def _meeting_of(books: Books, decision: Decision) -> Meeting:
    return next(one for one in books.once(meetings_of) if one.row is decision.meeting)


def _reading(books: Books, decision: Decision, row: Row, amount: Decimal | None) -> Reading:
    meeting, change = _meeting_of(books, decision), last_change(decision.later)
    # A lowered sum is not in this meeting's words.
    sums = (decision.limit,) if decision.limit and not change else ()
    minutes = meeting.row, meeting.days[0], meeting.text, sums
    return Reading(row, amount, *minutes, stating=decision.passed if sums else "", later=decision.later)


def _decision(
    books: Books, cited: str, about: str, amount: Decimal | None, day: date, act: re.Pattern[str] | None
) -> tuple[Decision, list[Decision]]:
    """Return the decision, and the approvals that a person should read beside it."""
    meetings, text = books.once(meetings_of), plain(cited)
    is_named = bool(_MEETING.search(text) or DAY.fullmatch(with_digits(text).removesuffix("日")))
    spans = (
        list(days_named(SHORT_DAY.sub(r"\1月\2日", books.without_citations(cited)), day)) if is_named else []
    )
    asked = spans or [(day - VALID_FOR, day + RATIFIED_WITHIN)]
    held = [one for one in meetings if is_within(one.days, asked)]
    held = _less_lookalikes(held, about, frozenset(books.citations(about)), act)
    approvals = partial(_approvals, books, about=about, amount=amount, day=day, act=act, is_named=is_named)
    found = _best(approvals(held))
    read = [found] if found else []
    if found and found.state is DecisionState.OTHER_MATTER and (change := last_change(found.later)):
        # A sum that was only lowered is not granted anew by the meeting that lowered it.
        since = change.day + timedelta(bool(change.left))
        again = _best(approvals([one for one in meetings if one.days[0] >= since and is_in_time(one, day)]))
        if again and again.state is not DecisionState.OTHER_MATTER:
            return again, [found, again]
    elif found and found.state is DecisionState.OTHER_MATTER:
        read = read if is_named and not any(lacks_minutes(books, *span) for span in asked) else []
    if found and found.day and not _is_cited(_meeting_of(books, found), spans):
        found = found._replace(searched=(found.day,))
    if found and found.state is not DecisionState.OTHER_MATTER:
        return found, read
    return _undecided(books, found, held, day, spans, is_named=is_named), read


def _is_cited(meeting: Meeting, spans: Sequence[tuple[date, date]]) -> bool:
    return any((day, day) in spans for day in meeting.days)


def _approvals(
    books: Books,
    held: Sequence[Meeting],
    *,
    about: str,
    amount: Decimal | None,
    day: date,
    act: re.Pattern[str] | None,
    is_named: bool,
) -> Iterator[Decision]:
    """Yield each approval, newest first; as OTHER_MATTER if it allowed less or was taken back."""
    keys, pairs = frozenset(books.citations(about)), pairs_of(matter_of(about))
    for meeting in reversed([one for one in held if keys & one.keys or not pairs.isdisjoint(one.pairs)]):
        state = _has_decided(meeting, about, keys, amount, is_named=is_named)
        if state is None:
            continue
        own = meeting.on(lambda one: _is_on(about, one) or not keys.isdisjoint(books.citations(one)))
        if act is not None and not act.search("。".join(own)):
            continue
        limit, stating = limit_of(meeting, about)
        if amount and not limit and any(_grants_no_money(about, one) for one in own):
            continue
        passed = stating if limit and act is None else "。".join(own)
        matter = Matter([books.without_citations(about)], keys, passed, limit)
        later = later_on(books, meeting, matter, day)
        if change := last_change(later):
            limit = change.left or None
        if (change and not limit) or (amount is not None and limit is not None and amount > limit * OVERRUN):
            state = DecisionState.OTHER_MATTER
        elif limit is not None:
            state = DecisionState.DECIDED
        yield Decision(state, meeting.row, meeting.days[0], limit, passed, later=later)


def _grants_no_money(about: str, sentence: str) -> bool:
    """Return whether ``sentence`` says that the village pays nothing, and approves no other matter."""
    return bool(COSTS_NOTHING.search(sentence)) and ("同意" not in sentence or _is_on(about, sentence))


def _best(approvals: Iterable[Decision]) -> Decision | None:
    """Return the newest approval that decides, or else the oldest that likely does, or else the oldest."""
    others: dict[DecisionState, Decision] = {}
    for one in approvals:
        if one.state is DecisionState.DECIDED:
            return one
        others[one.state] = one
    return others.get(DecisionState.LIKELY) or others.get(DecisionState.OTHER_MATTER)


def _undecided(
    books: Books,
    exceeded: Decision | None,
    held: Sequence[Meeting],
    day: date,
    spans: Sequence[tuple[date, date]],
    *,
    is_named: bool,
) -> Decision:
    """Return what the records show where none of the meetings ``held`` in the named ``spans`` decided."""
    asked = spans or [(day - VALID_FOR, day + RATIFIED_WITHIN)]
    if any(lacks_minutes(books, *span) for span in asked):
        return Decision(DecisionState.UNKNOWN)
    if not is_named:
        return Decision(DecisionState.NONE_NAMED)
    if exceeded is not None:
        return exceeded
    if spans and held:
        cited = [one for one in held if _is_cited(one, spans)]
        named = cited[0] if cited else min(held, key=lambda one: one.row.resource.item.name != "meeting")
        searched = () if cited else tuple(dict.fromkeys(one.days[0] for one in held))
        sums = frozenset(sums_in("。".join(named.sentences), with_rates=False)) if named.sentences else None
        return Decision(
            DecisionState.OTHER_MATTER,
            named.row,
            named.days[0],
            text=named.text,
            vote=named.vote,
            sums=sums,
            searched=searched,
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


def _recorded_since(books: Books) -> date:
    """Return the first day from which a meeting should be on record; the last of all if none need be."""
    meetings = books.once(meetings_of)
    is_required = "meeting" in (books.config.settings.items or ["meeting"])
    if not meetings and (not is_required or books.has_only_ledger):
        return date.max
    starts = (*(month.start for month in books.months), *(meeting.days[0] for meeting in meetings))
    return min(starts, default=date.max)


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
    # A group has few things of a kind, and many payments.
    is_placed = amount is None and bool(places_of(about) & places_of(text))
    is_clear = share >= 0.7 and (is_named or is_placed or round(whole * len(subject_of(about))) >= 4)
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
    if not _is_on(about, topic) or AND.search(topic) or re.search("[。;]", text) or _BESIDES.search(text):
        return ""
    return found[0] if len(found := _CEILING.findall(text)) == 1 else ""


def _product(sentence: str) -> Decimal | None:
    """Return quantity times price, if the sentence has one of each: 10 套，每套 800 元."""
    text = in_figures(sentence)
    if text.count("每") != 1 or len(sums_in(text)) != 1 or not (each := _EACH.search(text)):
        return None
    counts = re.findall(rf"(?<![\d.,])(\d+(?:\.\d+)?){each[1]}", text) if each[1] not in "年月日" else []
    return Decimal(counts[0]) * Decimal(each[2]) if len(counts) == 1 else None
