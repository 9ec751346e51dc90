"""Reads what meetings deferred or waived of the rent that is owed."""

from __future__ import annotations

from calendar import monthrange
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.audit.flags.land.rent_debts import ANY_RENT, Debt, is_contract, total_owed
from generator._internal.audit.flags.land.rent_parts import (
    as_sum,
    clauses_with_rates,
    is_unread_part,
    is_waiver,
)
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.minutes.meetings import Meeting, days_named
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.own_sums import clauses_of, parts_on
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.readings import readings_of
from generator._internal.checks.books.resolutions import excused, passages_on
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_apart,
    in_figures,
    pairs_of,
    places_of,
    plain,
    share_named,
)
from generator._internal.messages import _
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

DELAY = lazy_regex(
    "缓[交缴收到至]|延期|延[到至]|推迟|展期|宽限|分期[交缴还付]|[前后底]再[交缴]|减免|免[交收]"
)
DEFERRED = affirmed(DELAY.pattern)
_LOWERED = affirmed("(?:[减降][低少]?|下调|调整)[为到至]")
_ASKED = lazy_regex("申请|请求|要求|提出")
_AGREED = affirmed("同意|批准|准予|允许|通过")
_UNTIL = lazy_regex("(?:[缓延迟][交缴期]?[到至]|(?=[^,;。]{0,16}[前后底]再[交缴]))([^,;。]+)")
# Not 缓交三个月的租金, which is a share of the rent.
_FOR_TERM = lazy_regex(
    r"(?:[缓延迟][交缴期收]?|展期|宽限)(?:(\d\d?|[一二两三四五六七八九十]{1,2})个月|半年"
    r"|(\d{1,3}|[一二两三四五六七八九十百]{1,5})[天日])(?![的租承半])"
)
_QUARTER = lazy_regex(r"(?:^|,)(?:(20\d\d)年|([明次下]一?)年度?|[今本]年)?第?([1-4一二三四])季度")
EVERYBODY = lazy_regex(r"(?:各|所有|全部|全体)(?:承[包租]|租|欠|旧欠)")
_BETWEEN = lazy_regex(
    rf"{ANY_RENT.pattern}|{DELAY.pattern}|{_AGREED.pattern}|关于|[今本去上]年度?|\d{{4}}年度?|[\W和及与等]"
)
# 三户承包户的旧欠, with no names before it.
_SEVERAL = lazy_regex(r"(?:^|[，,。]|同意)\s*(?:[两二三四五六七八九十]+|[2-9]|\d\d)\s*户")
_DEMANDED = affirmed("限期|限.{1,6}[内前]|立即|必须|照常|照[交收]|催[收缴交]|起诉|除外|不在此列")
_REST = lazy_regex("[余剩已]")


def said_of(books: Books, same: Sequence[Debt], pick: Callable[[Meeting], str], since: date) -> list[str]:
    """Return the words that let a debt off; the reader is told of minutes that do not say whose it is."""
    readings = books.once(readings_of)
    before = len(readings)
    # A debt stands until today, whatever its table's period.
    said = passages_on(books, same[0].row, same[0].amount, pick, since, act=DELAY.pattern, day=date.max)
    for at, one in enumerate(readings[before:], before):
        if not (EVERYBODY.search(one.text) or any(debt.is_cited_in(one.text) for debt in same)):
            doubt = _("原话里没有找到{row}的欠款人或合同号，说的也可能是别人。")
            readings[at] = one._replace(aside=one.aside + doubt.format(row=title_of_rows([one.row])))
    return [one.words for one in said]


def _is_meant(debt: Debt, text: str) -> bool:
    """Return whether ``text`` cites a debt or names its thing: 林地 may be 北岭林地, 南岭林地 is not."""
    if debt.is_cited_in(text) or not debt.is_named_in(text):
        return debt.is_cited_in(text)
    name = plain(ANY_RENT.sub("", debt.name))
    phrases = _BETWEEN.split(plain(text).replace("的", ""))
    return share_named(name, text) == 1 or any(len(one) > 1 and one in name for one in phrases)


def _named_in(debts: Sequence[Debt], text: str) -> set[Debt]:
    """Return the debts that ``text`` names; the words for a cited tenant's thing name no other's."""
    named = {debt for debt in debts if _is_meant(debt, text)}
    cited = {debt for debt in named if debt.is_cited_in(text)}
    if not cited or "等" in text or EVERYBODY.search(text):
        return named
    free = pairs_of(text).difference(*(pairs_of(debt.name) for debt in cited))
    keys = {debt.row.text("合同号") for debt in cited} - {""}
    return cited | {
        debt
        for debt in named
        if free & pairs_of(ANY_RENT.sub("", debt.name))
        or debt.row.text("合同号") in keys
        or any(same_party(debt.party, one.party) for one in cited)
    }


def deferred_until(meeting: Meeting, words: str) -> date:
    """Return the last day to which a meeting's ``words`` defer; the last of all if they name none."""
    named, day = ",".join(_UNTIL.findall(plain(words))), meeting.days[0]
    ends = [end for _start, end in days_named(named, day + timedelta(240))]
    for year, is_next, quarter in _QUARTER.findall(with_digits(named)):
        month = 3 * int(in_figures(quarter))
        own = int(year) if year else day.year + bool(is_next or month < day.month)
        ends.append(date(own, month, monthrange(own, month)[1]))
    return max(ends, default=date.max)


def term_end(meeting: Meeting, words: str, debt: Debt) -> date:
    """Return the end of the months or days for which ``words`` defer a debt, else the last day of all."""
    start, ends = max(*meeting.days, debt.due or date.min), []
    for months, days in _FOR_TERM.findall(plain(words)):
        count = in_figures((months or days).replace("两", "二") or "6")
        if not count.isdigit() or start.year > date.max.year - 10:
            return date.max
        if days:
            ends.append(start + timedelta(int(count)))
        else:
            year, month = divmod(start.year * 12 + start.month - 1 + int(count), 12)
            ends.append(date(year, month + 1, min(start.day, monthrange(year, month + 1)[1])))
    return max(ends, default=date.max)


def _waived(debt: Debt, said: Iterable[str]) -> Iterator[str]:
    """Yield the clauses of ``said`` that waive a sum or a share, and so outlast a deferral beside them."""
    for words in said:
        own = _in_yuan(debt, "，".join(filter(is_waiver, clauses_of(words))))
        if sums_in(own, with_rates=False):
            yield own


def grouped(
    debts: Sequence[Debt], under: dict[str, dict[Debt, None]]
) -> Iterator[tuple[list[Debt], Decimal]]:
    """Yield the debts that are ``under`` the same words as one group, with what is deferred of it in all."""
    head = {debt: debt for debt in debts}
    for own in under.values():
        heads, first = {head[debt] for debt in own}, head[next(iter(own))]
        if len(heads) > 1:
            head = {debt: first if one in heads else one for debt, one in head.items()}
    groups: dict[Debt, list[Debt]] = {}
    for debt, one in head.items():
        groups.setdefault(one, []).append(debt)
    allowed = dict.fromkeys(groups, ZERO)
    # A sum that is stated again for the same debts counts once.
    for covered, amount in {(tuple(own), excused([words], total_owed(own))) for words, own in under.items()}:
        allowed[head[covered[0]]] += amount
    return ((group, allowed[one]) for one, group in groups.items())


def words_on(
    deferred: Callable[[Meeting], dict[Debt, str]], same: Sequence[Debt], since: date, meeting: Meeting
) -> str:
    """Return a meeting's words that let a debt off; of a meeting before ``since``, only a waiver."""
    words = next(filter(None, map(deferred(meeting).get, same)), "")
    return words if max(meeting.days) >= since or is_waiver(words) else ""


def deferrals(books: Books, debts: Sequence[Debt], meeting: Meeting) -> dict[Debt, str]:
    """Return the clauses that defer each debt: by name, all of them, or by one sum for so many households."""
    is_agreed = any(map(_AGREED.search, meeting.sentences))
    clauses = {
        sentence: "，".join(
            one
            for one in clauses_with_rates(sentence)
            if DEFERRED.search(one) and (is_agreed or not _ASKED.search(one))
        )
        for sentence in filter(DEFERRED.search, meeting.sentences)
    }
    if not (passed := "。".join(sentence for sentence, own in clauses.items() if own)):
        return {}
    topic = meeting.sentences[0]
    text = "。".join([topic, passed])
    if not ANY_RENT.search(text) or deferred_until(meeting, passed) < books.as_of:
        return {}
    for sentence, words in clauses.items():
        if words and not sums_in(words) and not _REST.search(words):
            # 旧欠 900 元，同意缓交.
            owed = (one for one in clauses_of(sentence) if ANY_RENT.search(one) and not _REST.search(one))
            clauses[sentence] = "，".join([*filter(sums_in, owed), words])
    named = {sentence: _named_in(debts, sentence) for sentence in clauses}
    for sentence, own in named.items():
        if len(own) == 1 and len(sums_in(clauses[sentence])) > 1:
            clauses[sentence] = "，".join(parts_on(clauses[sentence], next(iter(own)).is_named_in))
    # The topic is read with the resolution, which may say whose rent it is.
    granting = (one for one, words in clauses.items() if words and (one != topic or _AGREED.search(one)))
    in_text = _named_in(debts, text).union(*(named[one] for one in granting))
    meant = [debt for debt in debts if EVERYBODY.search(passed) or debt in in_text]
    if not meant and _SEVERAL.search(passed) and sums_in("。".join(clauses.values()), with_rates=False):
        meant = [debt for debt in debts if not are_apart(debt.name, text)]
        old = [debt for debt in meant if not _is_rent_of(debt, meeting.days[0].year)]
        meant = old if old and total_owed(old) in sums_in(passed) else meant
    if any(places_of(debt.name) & places_of(text) for debt in meant) and not EVERYBODY.search(passed):
        # A tenant's name does not extend the leave to what he rents elsewhere.
        tenants = {debt.row.text("承包方") for debt in meant if not are_apart(debt.name, text)} - {""}
        meant = [x for x in meant if not (are_apart(x.name, text) and x.row.text("承包方") in tenants)]
    meant = [debt for debt in meant if not _is_told_to_pay(debt, clauses_of(passed))]
    found = {}
    for debt in (one for one in meant if (one.row.day("签订日") or date.min) <= max(meeting.days)):
        said = [words for one, words in clauses.items() if words and (debt in named[one] or not named[one])]
        # Beside a sum in the debt's name, one that names no debt may be anybody's.
        own_words = [words for one, words in clauses.items() if debt in named[one] and one != topic]
        if any(map(sums_in, own_words)):
            said = [words for words in said if words in own_words or not sums_in(words)]
        if term_end(meeting, "。".join(said), debt) >= books.as_of:
            read = "。".join(_in_yuan(debt, words) for words in said)
            if sums_in(read, with_rates=False) or not defers_unread_part(read):
                found[debt] = read
        elif waived := "。".join(_waived(debt, said)):
            found[debt] = waived
    return found


def _is_rent_of(debt: Debt, year: int) -> bool:
    return is_contract(debt.row) and (debt.due or debt.row.resource.period.start).year >= year


def _is_told_to_pay(debt: Debt, clauses: Sequence[str]) -> bool:
    """Return whether the ``clauses`` cite a debt only to demand it."""
    own = [one for one in clauses if debt.is_cited_in(one)]
    return bool(own) and all(_DEMANDED.search(one) and not DEFERRED.search(one) for one in own)


def defers_unread_part(words: str) -> bool:
    """Return whether ``words`` defer or waive a part of the rent whose sum they do not name."""
    return any(DEFERRED.search(one) and is_unread_part(one) for one in clauses_with_rates(words))


def reductions(debts: Sequence[Debt], meeting: Meeting) -> dict[Debt, str]:
    """Return for each contract whose rent a meeting sets lower, in one sum, words that waive the rest."""
    found = {}
    for sentence in meeting.sentences:
        if (match := _LOWERED.search(sentence)) and ANY_RENT.search(sentence, 0, match.start()):
            rents = sums_in(sentence[match.end() :], with_rates=False)
            own = [debt for debt in debts if is_contract(debt.row) and _is_meant(debt, sentence)]
            is_granted = _AGREED.search(sentence) or not _ASKED.search(sentence)
            if is_granted and len(rents) == len(own) == 1:
                row = own[0].row
                if (cut := (row.number("本年应收") or ZERO) - rents[0]) > 0:
                    found[own[0]] = _of_row(f"减免{cut}元", row)
    return found


def _in_yuan(debt: Debt, words: str) -> str:
    """Return ``words``; if all that they defer is a part, with the sum that this is of the debt's rent."""
    deferring = [one for one in clauses_of(words) if DEFERRED.search(one)]
    rent = debt.row.number("本年应收" if is_contract(debt.row) else "应收") or debt.amount
    if len(deferring) > 1:
        return words
    said = as_sum(debt.row, rent, "".join(deferring))
    return _of_row(said, debt.row) if said else words


def _of_row(words: str, row: Row) -> str:
    """Return ``words`` as those of one row: debts under the same words would share one sum."""
    return f"{words}，{row.resource.stem}/{row.line}"
