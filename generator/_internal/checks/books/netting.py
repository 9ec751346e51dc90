"""Takes reversals and refunds off the ledger's entries, once for all who count them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import lru_cache
from operator import itemgetter

from generator._internal.checks.books.negation import accomplished, affirmed
from generator._internal.checks.books.rows import LedgerEntry, Reversal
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
_MISTAKE = lazy_regex("冲(?![洗毁刷])|红字|更正|调[整账减]|作废|[错误多重][记账]|记[错重]|重复")
REFUND = accomplished("退[回还款票货]|^退(?![耕休役伍职任林])|[收追]回.*(?:[多错误][付发]|重复)")
# An advance is accounted for, or what is left of a grant goes back: the first entry stays true.
_SETTLES = accomplished("报[销账]|[结剩]余|余款")
_LENT = lazy_regex("[借贷垫]|预[支领]|暂[付支领]|先[支领]|备用金|周转|[预先][付拨].*(?:经费|差旅|考察)")
_RETURNED = accomplished("[还退]|收回")
_NO_SUBJECT = lazy_regex(
    r"(?:凭证|记)-?\d+号?|红[字冲]|冲[销减回正账]?|退[回还票货]?|[收追]回|更正|作废|[多错误][记付收发账交缴]|记[账错重]|重复|支付"
)
_VOUCHER = lazy_regex(r"(?:凭证|记)\D{0,2}0*(\d+)(?![\d年月元])")
_WHEN = lazy_regex(r"(\d{1,2})月(?:(\d{1,2})[日号])?|20\d\d-(\d\d)-(\d\d)")
# How many earlier entries a reversal may reach, and how many of those that resemble it are weighed.
_REACH, _MOST_WEIGHED = 1000, 50

_Keys = Callable[[str], Sequence[tuple[str, str]]]


def net_entries(
    entries: Sequence[LedgerEntry], keys: _Keys, payee: Callable[[LedgerEntry], str]
) -> Sequence[LedgerEntry]:
    """Return ``entries``, each less what later ones took back; one that is cancelled stays with 0.

    A correction, negative or on the other side, goes into what it corrects. A refund on the other side is
    taken off too, and stays, since money moved. Any other negative entry is one of the other side.
    """
    undoing = {entry for entry in entries if entry.amount < 0 or _says_undone(entry.summary)}
    if not undoing:
        return entries
    found: list[LedgerEntry] = []
    # A reversal may stand before its entry of the same day.
    for entry in sorted(entries, key=lambda entry: (entry.day, entry in undoing, entry.amount < 0)):
        is_taken = entry in undoing and _take_off(entry, _meant(entry, found[-_REACH:], keys, payee))
        if entry.amount > 0 and not (is_taken and _CORRECTS.search(entry.summary)):
            found.append(replace(entry))
        elif not is_taken and not _MISTAKE.search(entry.summary):
            found.append(replace(entry, amount=-entry.amount, is_income=not entry.is_income))
    return found


@lru_cache(maxsize=8_192)
def _says_undone(summary: str) -> bool:
    is_refund = REFUND.search(summary) and not DEPOSIT.search(summary)
    return bool(is_refund or _CORRECTS.search(summary)) and not _SETTLES.search(summary)


def _meant(
    undo: LedgerEntry, earlier: Sequence[LedgerEntry], keys: _Keys, payee: Callable[[LedgerEntry], str]
) -> list[tuple[float, LedgerEntry]]:
    """Return the entries that ``undo`` may take back, each with its likeness, the likeliest first."""
    text, amount = plain(f"{undo.summary}/{undo.remark}"), abs(undo.amount)
    subject, cited = _NO_SUBJECT.sub("", plain(undo.summary)), set(keys(undo.summary + undo.remark))
    words, vouchers, side = pairs_of(subject), _VOUCHER.findall(text), undo.is_income == (undo.amount < 0)
    times = {(int(a or c), int(b or d or 0)) for a, b, c, d in _WHEN.findall(text)}
    is_deposit, is_mistake = bool(DEPOSIT.search(subject)), bool(_MISTAKE.search(undo.summary))
    found: list[tuple[float, LedgerEntry]] = []
    for one in reversed(earlier):
        if one.is_income != side or not one.amount:
            continue
        shared, theirs = words & pairs_of(one.summary), set(keys(one.summary + one.remark) if cited else ())
        is_whole, is_near = one.amount == amount, (one.entity, one.category) == (undo.entity, undo.category)
        month = one.day.month
        is_then = (month, one.day.day) in times
        is_voucher = bool(vouchers) and (
            any(number in vouchers for number in _VOUCHER.findall(one.row.role("voucher")))
            and month in ({when for when, _day in times} or {undo.day.month})
        )
        is_named = bool(shared) and share_named(subject, one.summary) >= (0.6 if undo.amount < 0 else 0.75)
        if shared and not is_named and REFUND.search(undo.summary):
            is_named = _is_refund_of(subject, one.summary, payee(undo), payee(one))
        is_sure = is_named or is_voucher or (is_whole and bool(shared or is_then or cited & theirs))
        is_likely = undo.amount < 0 and (
            (is_near and one.amount >= amount and bool(shared or is_then or cited & theirs))
            or (is_near and is_whole and (is_mistake or not words))
        )
        if (
            not (is_sure or is_likely)
            or (theirs and not cited & theirs)
            or are_apart(undo.summary, one.summary)
            or (words and is_deposit != bool(DEPOSIT.search(one.summary)) and (is_deposit or not is_whole))
        ):
            continue
        ours, other = payee(undo), payee(one)
        months = {int(a or c) for a, _b, c, _d in _WHEN.findall(plain(one.summary))} or {month}
        likeness = (
            4 * (is_voucher + is_then)
            + 2 * (same_party(ours, other) if ours and other else bool(other) and plain(other) in text)
            + any((when, 0) in times for when in months)
            + bool(cited & theirs)
            + len(shared) / (len(words | pairs_of(one.summary)) or 1)
            + (3 * is_whole + (one.amount >= amount)) / 4
            + (is_near + (one.entity == undo.entity)) / 8
        )
        found.append((likeness, one))
        if len(found) >= _MOST_WEIGHED:
            break
    return sorted(found, key=itemgetter(0), reverse=True)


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


def _take_off(undo: LedgerEntry, meant: list[tuple[float, LedgerEntry]]) -> bool:
    """Take ``undo`` off the likeliest entries; return False if it takes back none."""
    rest = abs(undo.amount)
    if not meant or (undo.amount > 0 and sum(one.amount for _likeness, one in meant) < rest):
        return False
    first = meant[0][1].summary
    # Lent money that comes back was lent all the same.
    if _LENT.search(first) and not _RETURNED.search(first) and not _MISTAKE.search(undo.summary):
        return False
    last = meant[0]
    for likeness, one in meant:
        if share := min(rest, one.amount):
            note, last = Reversal(undo.row, undo.day, share), (likeness, one)
            one.amount, rest = one.amount - share, rest - share
        elif likeness == last[0] and (one.day, one.summary) != (last[1].day, last[1].summary):
            note = Reversal(undo.row, undo.day, Decimal(0), last[1].row)
        else:
            continue
        one.row = replace(one.row, reversals=(*one.row.reversals, note))
    return True
