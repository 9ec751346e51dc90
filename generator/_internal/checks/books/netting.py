"""Takes reversals and refunds off the ledger's entries, once for all who count them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import lru_cache
from operator import itemgetter
from typing import NamedTuple

from generator._internal.checks.books.negation import accomplished, affirmed
from generator._internal.checks.books.phrases.dividend_words import DIVIDEND_WORDS
from generator._internal.checks.books.phrases.named_fees import fees_in
from generator._internal.checks.books.phrases.references import Reference, reference_in, voucher_number
from generator._internal.checks.books.rows import LedgerEntry, Rebooking, Reversal
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.wording import (
    are_apart,
    pairs_of,
    party_of,
    plain,
    share_named,
    subject_of,
)
from generator._internal.system.lazy_regex import lazy_regex

DEPOSIT = affirmed("押金|保证金")
_CORRECTS = accomplished("冲[销减回正账]|红[字冲]|更正")
# These begin other words too, as in 冲洗 and 冲水厕所, so they count only before an entry's own words.
_BARE_VERB = lazy_regex(r"(?:^(?:调账\W?)?冲|^调[减出]|^[核扣]减)(?![销减回正账])")
_MISTAKE = lazy_regex("冲(?![洗毁刷])|红字|更正|调[整账减]|作废|[错误多重][记账]|记[错重]|重复")
# These speak of the books themselves, whatever the sign of the amount.
_ADJUSTS = lazy_regex("调[账帐]|账务调整|作废|[错误多]记|错[账帐]|记[错重]")
_OVERPAID = lazy_regex(f"{_MISTAKE.pattern}|[多错误][付发]")
REFUND = accomplished(
    "退[回还款票货]|^退(?![耕休役伍职任林])|[收追]回.*(?:[多错误][付发]|重复)"
    r"|(?<=\w\w)(?<![辞劝撤减衰进腾清离])退(?![耕休役伍职任税出捕]|[林养牧]还|化[林草耕土]|水[渠沟闸])(?=\w{1,8}[款费钱])"
)
_LAND_MONEY = lazy_regex("(?:[征占]地|土地(?=补)|青苗|安置|附着物)(?:补[偿助][款费金]?|[款费金])")
_OF_A_PAYOUT = lazy_regex("[农各]户|银行|信用社|[多错误]领|[代补]?发放?|兑付|部分")
# Why a payout did not arrive.
_UNDELIVERED = lazy_regex(
    "(?:未|没有?|无人)(?:领取?|发[放出]|兑付)|(?:代发|发放|转账|[打汇]款)(?:失败|[不未]成功)"
    "|(?:账[户号]|卡号|户名)(?:有误|错误|异常|不符|注销)"
)
_CAME_BACK = lazy_regex("[退回]|失败|成功")
# An advance is accounted for, or what is left of a grant goes back: the first entry stays true.
SETTLES = accomplished("报[销账]|[结剩]余|余款")
LENT = lazy_regex("[借贷垫]|预[支领]|暂[付支领]|先[支领]|备用金|周转|[预先][付拨].*(?:经费|差旅|考察)")
_RETURNED = accomplished("[还退]|收回")
_NO_SUBJECT = lazy_regex(
    "红[字冲]|冲[销减回正账]?|退[回还票货]?|[收追]回|更正|作废|调[整账减]|[多错误][记付收发账交缴]|记[账错重]|重[复记]|支[付出]|金额|凭证"
)
# 返还 is also said of money that is passed on to groups and households.
_PAID_BACK = lazy_regex("^(?:支?付)?返[还回](?!.*(?:[农各到]户|村民|[各到小]组|补[偿助贴]|分[成红]))")
_REFUND_NOTE = lazy_regex("(?:此款)?[系属为]?退[回还]")
# How many earlier entries a reversal may reach, and how many of those that resemble it are weighed.
_REACH, _MOST_WEIGHED = 1000, 50

_Keys = Callable[[str], Sequence[tuple[str, str]]]


class Netting(NamedTuple):
    """The net ``entries``, and the reversals of which it is ``unsure`` what they take back.

    What is ``reworded`` was booked again in other words; each has its sum.
    """

    entries: Sequence[LedgerEntry]
    unsure: Sequence[LedgerEntry]
    reworded: Sequence[tuple[Rebooking, Decimal]] = ()


def net_entries(entries: Sequence[LedgerEntry], keys: _Keys, payee: Callable[[LedgerEntry], str]) -> Netting:
    """Return ``entries``, each less what later ones took back; one that is cancelled stays with 0.

    A correction, negative or on the other side, goes into what it corrects. A refund on the other side is
    taken off too, and stays, since money moved. Any other negative entry is one of the other side.
    """
    undoing = {entry: undo for entry in entries if (undo := _as_undoing(entry))}
    unsure = [entry for entry in entries if _ADJUSTS.search(entry.summary) and entry not in undoing]
    if not undoing:
        return Netting(entries, unsure)
    found: list[LedgerEntry] = []
    # A reversal may stand before its entry of the same day.
    for entry in sorted(entries, key=lambda entry: (entry.day, entry in undoing, entry.amount < 0)):
        is_taken = False
        if undo := undoing.get(entry):
            is_taken, is_sure = _take_off(undo, _meant(undo, found[-_REACH:], keys, payee))
            if not is_sure and (is_taken or _is_correction(undo)):
                unsure.append(entry)
        if entry.amount > 0 and not (is_taken and (_CORRECTS.search(entry.summary) or _bare_verb(entry))):
            found.append(replace(entry))
        elif not is_taken and not _MISTAKE.search(entry.summary):
            found.append(replace(entry, amount=-entry.amount, is_income=not entry.is_income))
    return Netting(found, unsure)


def has_bounced(entry: LedgerEntry) -> bool:
    """Return whether an income is a payout that did not arrive and came back: 分红款代发失败退回."""
    return entry.is_income and bool(_CAME_BACK.search(entry.summary) and _UNDELIVERED.search(entry.summary))


def _as_undoing(entry: LedgerEntry) -> LedgerEntry | None:
    """Return ``entry`` if it takes something back; if only its remark says so, with that as its summary."""
    if entry.amount > 0 and has_bounced(entry):
        # The reason is no part of the subject, which may be left to the remark.
        words = _NO_SUBJECT.sub("", _UNDELIVERED.sub("", entry.summary)).removeprefix("银行")
        if not subject_of(words):
            words = _UNDELIVERED.sub("", entry.remark).replace("部分", "")
        return None if DEPOSIT.search(words) else replace(entry, summary=f"退回{words}")
    if entry.amount < 0 or _says_undone(entry.summary) or _bare_verb(entry):
        return entry
    if not entry.is_income and _PAID_BACK.match(entry.summary):
        return _as_undoing(replace(entry, summary=_PAID_BACK.sub("退还", entry.summary)))
    if entry.remark and _REFUND_NOTE.match(entry.remark) and _says_undone(entry.remark):
        return replace(entry, summary=entry.remark, remark=entry.summary)
    return None


def _bare_verb(entry: LedgerEntry) -> str:
    """Return the 冲 or 调减 with which an entry begins, if nothing else says that it takes money back."""
    match = None if entry.amount < 0 else _BARE_VERB.match(entry.summary)
    return match[0] if match and not _says_undone(entry.summary) else ""


def _only_repeats(words: str, verb: str, summary: str) -> bool:
    """Return whether ``words`` only repeat ``summary`` after a ``verb`` that is no part of it."""
    rest = words.removeprefix(plain(verb))
    subject = subject_of(_NO_SUBJECT.sub("", rest).replace("收入", ""))
    is_loan = LENT.search(summary) and not _RETURNED.search(summary)
    return set(subject) <= set(summary) and verb[-1] not in summary and not is_loan


def _is_correction(undo: LedgerEntry) -> bool:
    """Return whether ``undo`` must have an earlier entry, and cannot be money that moved by itself."""
    has_voucher = bool(reference_in(f"{undo.summary}/{undo.remark}", undo.day).vouchers)
    return has_voucher or bool(
        _CORRECTS.search(undo.summary) or (_MISTAKE if undo.amount < 0 else _ADJUSTS).search(undo.summary)
    )


@lru_cache(maxsize=8_192)
def _says_undone(summary: str) -> bool:
    is_refund = REFUND.search(summary) and not DEPOSIT.search(summary)
    return bool(is_refund or _CORRECTS.search(summary)) and not SETTLES.search(summary)


def _meant(
    undo: LedgerEntry, earlier: Sequence[LedgerEntry], keys: _Keys, payee: Callable[[LedgerEntry], str]
) -> list[tuple[float, LedgerEntry]]:
    """Return the entries that ``undo`` may take back, each with its likeness, the likeliest first."""
    text, amount = plain(f"{undo.summary}/{undo.remark}"), abs(undo.amount)
    own, named = reference_in(undo.summary, undo.day), reference_in(f"{undo.summary}/{undo.remark}", undo.day)
    subject, cited = _NO_SUBJECT.sub("", own.rest), set(keys(undo.summary + undo.remark))
    words, side = pairs_of(subject), undo.is_income == (undo.amount < 0)
    earlier = [one for one in earlier if one.is_income == side and one.amount]
    vouched = _vouched(undo, named, words, earlier) if named.vouchers else []
    if verb := _bare_verb(undo):
        earlier = [one for one in vouched or earlier if _only_repeats(own.rest, verb, one.summary)]
        vouched = earlier if vouched else []
    # A refund's months may be those that it is for, and a remark's day that of a meeting.
    is_bound = bool(own.times) and not REFUND.search(undo.summary)
    is_deposit, is_mistake = bool(DEPOSIT.search(subject)), bool(_MISTAKE.search(undo.summary))
    # A village pays one dividend at a time, whatever else the two entries call it.
    is_dividend = not side and REFUND.search(undo.summary) and _is_dividend(undo.summary)
    is_land = not side and REFUND.search(undo.summary) and _LAND_MONEY.search(subject)
    found: list[tuple[float, LedgerEntry]] = []
    for one in reversed(vouched or earlier):
        is_in_time = named.is_time_of(one.summary, one.day, undo.day)
        if is_bound and not is_in_time:
            continue
        shared, theirs = words & pairs_of(one.summary), set(keys(one.summary + one.remark) if cited else ())
        is_whole, is_near = one.amount == amount, (one.entity, one.category) == (undo.entity, undo.category)
        is_then = any(time.day and time.holds(one.day, undo.day) for time in named.times)
        is_named = bool(shared) and share_named(subject, one.summary) >= (0.6 if undo.amount < 0 else 0.75)
        if shared and not is_named and REFUND.search(undo.summary):
            is_named = _is_refund_of(subject, one.summary, payee(undo), payee(one))
        is_named = is_named or bool(is_dividend and _is_dividend(one.summary))
        is_named = is_named or bool(is_land and _is_same_compensation(subject, one.summary, payee(one)))
        is_told = is_whole and bool(shared or is_then or cited & theirs)
        # Where the voucher that is named is not found, a likeness does not stand in for it.
        if named.vouchers and not (vouched or is_told or (is_named and not one.row.role("voucher"))):
            continue
        is_sure = is_named or is_told or bool(vouched)
        is_likely = undo.amount < 0 and (
            (is_near and one.amount >= amount and bool(shared or is_then or cited & theirs))
            or (is_near and is_whole and (is_mistake or not words))
        )
        if is_whole and not words and _CORRECTS.search(undo.summary) and payee(undo) and payee(one):
            is_likely = is_likely or same_party(payee(undo), payee(one))
        if (
            not (is_sure or is_likely)
            or (theirs and not cited & theirs)
            or are_apart(undo.summary, one.summary)
            or (words and is_deposit != bool(DEPOSIT.search(one.summary)) and (is_deposit or not is_whole))
        ):
            continue
        ours, other = payee(undo), payee(one)
        likeness = (
            4 * is_then
            + 2 * (same_party(ours, other) if ours and other else bool(other) and plain(other) in text)
            + is_in_time * (1 + _names_same_month(named, one)) / 2
            + bool(cited & theirs)
            + (3 * len(shared) / (len(words) or 1) + (words == pairs_of(one.summary))) / 4
            + (3 * is_whole + (one.amount >= amount)) / 4
            + (is_near + (one.entity == undo.entity)) / 8
        )
        found.append((likeness, one))
        if len(found) >= _MOST_WEIGHED:
            break
    return sorted(found, key=itemgetter(0), reverse=True)


def _is_dividend(summary: str) -> bool:
    return bool(DIVIDEND_WORDS.search(summary)) and not fees_in(summary)[0]


def _is_same_compensation(subject: str, summary: str, payee: str) -> bool:
    """Return whether ``summary`` pays for land, and a refund's ``subject`` names no other site or party."""
    rest = subject_of(_OF_A_PAYOUT.sub("", _LAND_MONEY.sub("", subject)))
    return bool(_LAND_MONEY.search(summary)) and (rest in summary or rest in payee)


def _names_same_month(named: Reference, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is for a month that is ``named``, or says of none that it is for it."""
    months = {time.month for time in reference_in(entry.summary, entry.day).times}
    return not months or any(time.month in months for time in named.times)


def _vouched(
    undo: LedgerEntry, named: Reference, words: frozenset[str], earlier: Sequence[LedgerEntry]
) -> list[LedgerEntry]:
    """Return the entries of the vouchers that ``undo`` names; none if it is not clear of which month."""
    if named.is_unread:
        return []
    found = [one for one in earlier if voucher_number(one.row.role("voucher")) in named.vouchers]
    if named.times:
        booked = [one for one in found if any(time.holds(one.day, undo.day) for time in named.times)]
        said = [one for one in found if named.is_time_of(one.summary, one.day, undo.day)]
        return [one for one in said if words & pairs_of(one.summary)] or booked or said
    # Numbers start again each month, so the words, the amount or the category must bear a number out.
    most = max((len(words & pairs_of(one.summary)) for one in found), default=0)
    found = [one for one in found if len(words & pairs_of(one.summary)) == most]
    if whole := [one for one in found if one.amount == abs(undo.amount)]:
        return [one for one in whole if one.day >= undo.day.replace(day=1)] or whole
    found = [one for one in found if most or (not words and one.category == undo.category)]
    return found if len({one.day.replace(day=1) for one in found}) == 1 else []


def _is_refund_of(subject: str, summary: str, ours: str, other: str) -> bool:
    """Return whether a refund's ``subject`` is that of ``summary`` but for a party's name.

    ``ours`` and ``other`` are the two entries' parties, where they are known.
    """
    if ours and other and not same_party(ours, other):
        return False
    party, matter = party_of(other), subject_of(summary)
    if party and (ours or party in subject):
        return share_named(subject.replace(plain(other), "").replace(party, ""), summary) >= 0.75
    # Words such as 承包 alone fit anybody's payment.
    return len(matter) >= 4 and matter in subject_of(subject)


def _take_off(undo: LedgerEntry, meant: list[tuple[float, LedgerEntry]]) -> tuple[bool, bool]:
    """Take ``undo`` off the likeliest entries; return whether it took any, and whether all of it surely."""
    rest = abs(undo.amount)
    if not meant or (undo.amount > 0 and sum(one.amount for _likeness, one in meant) < rest):
        return False, False
    first = meant[0][1].summary
    # Lent money that comes back was lent all the same.
    if LENT.search(first) and not _RETURNED.search(first) and not _MISTAKE.search(undo.summary):
        return False, True
    notes: list[tuple[LedgerEntry, Reversal]] = []
    last, rival = meant[0], None
    is_refund = bool(REFUND.search(undo.summary)) and not _OVERPAID.search(undo.summary)
    for likeness, one in meant:
        if share := min(rest, one.amount):
            notes.append((one, Reversal(undo.row, undo.day, share, is_refund=is_refund)))
            one.amount, rest, last = one.amount - share, rest - share, (likeness, one)
        elif likeness == last[0] and (one.day, one.summary) != (last[1].day, last[1].summary):
            notes.append((one, Reversal(undo.row, undo.day, Decimal(0), last[1].row)))
            rival = rival or one.row
    for one, note in notes:
        said = note._replace(rival=rival) if one is last[1] else note
        one.row = replace(one.row, reversals=(*one.row.reversals, said))
    return True, not rest and rival is None
