"""Finds what a ledger entry speaks of beside the rows that it was counted for."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.entry_parties import COST_OF_WORKS
from generator._internal.checks.books.other_money import INPUTS
from generator._internal.checks.books.phrases.dividend_words import DIVIDEND_HINTS
from generator._internal.checks.books.phrases.other_names import has_party, party_in
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import StatedSum
from generator._internal.checks.books.wording import party_of, plain, subject_of
from generator._internal.system.lazy_regex import lazy_regex

# How any money moves, through whom, when, and in which instalments.
_MOVING = lazy_regex(
    r"^\w{2,3}经[手办]$|"
    "[补预]?(?:支付|收[到取入回]?|[交缴][来纳入清]?|[付结还]清|付给?|发[放给]?)|兑[付现]|转[入来账]|[到入]账|现金"
    "|部分|[剩其]余|余[下额]|[结决]算|一次性?|分期|首[付期]|另?一半|全[部额]|最后|提前|[尾余货价欠]款|[欠向给至]"
    "|[上下本当往历]一?(?:半?年度?|季度?|[月期])|以前年度|[各农]户|各组|第(?=[一二三四五六七八九十\\d])"
)
_LET = "承包金?|发包|租[金赁]?|房租|流转|[占使]用|土地|场地"
_OFFICE = "财政[所局]?|政府|上级|[省市县区镇乡][里级]?|[下划]?拨[付入来]?"
_GRANTED = lazy_regex(f"{_OFFICE}|补[助贴]|奖补|转移支付|工作|运转")
_OWED = "[归偿]?还[来回本]?|[借贷][入给出]?|本金|[旧陈拖]欠"
# The plain words for each kind of money.
_OWN_WORDS = {
    kinds.RENT: lazy_regex(_LET),
    kinds.RECEIVABLE: lazy_regex(f"{_LET}|{_OWED}|应收"),
    kinds.SALE: lazy_regex(f"{kinds.SALE.words.pattern}|废?旧|资产|残值"),
    kinds.COMPENSATION: lazy_regex(
        f"{_OFFICE}|补[偿助]|[征占]地|征[收用]|土地|留用|分配到户|安置|青苗|附着物"
    ),
    kinds.GRANT: _GRANTED,
    kinds.RUNNING_COSTS: _GRANTED,
    kinds.GIFT: lazy_regex("捐[赠助资]?|赞助|爱心"),
    kinds.WORKS: lazy_regex(f"{COST_OF_WORKS.pattern}|(?:质量)?保[证修]金|质保金|[定订]金|退还?"),
    kinds.DIVIDEND: lazy_regex(f"{DIVIDEND_HINTS.pattern}|全体|[成社]员|股[民东份]|分配|年终|代(?=发)"),
    kinds.LOAN: lazy_regex(f"{_OWED}|银行"),
    kinds.PAYABLE: lazy_regex(f"{_OWED}|应付|(?:质量)?保[证修]金|质保金|退还?"),
}
# Beside its name and party, a row says in these what its money is.
_TELLING = ("指定用途", "用途", "补偿种类", "款物")
_BRACKETS = lazy_regex(r"\([^()]*\)")
_KEY = lazy_regex(r"[a-z]+[\d-]+")


def left_words(sums: Sequence[StatedSum], entry: LedgerEntry, payee: str) -> list[str]:
    """Return the stretches of a summary that have a subject which none of the rows' ``sums`` has."""
    kind, text = sums[0].kind, plain(entry.summary)
    # After the word for the money, brackets only explain it.
    if kind.words.search(outside := _BRACKETS.sub("/", text)):
        text = outside
    # Another party than the row's is a question of its own.
    named = party_in(entry.summary, *(one.name for one in sums)) if has_party(sums[0]) else ""
    known = [
        payee,
        named,
        *(one for own in sums for one in (own.party, own.name, *map(own.row.text, _TELLING))),
    ]
    stretches = _unknown(text, plain("/".join(known)))
    if kind is kinds.WORKS and entry.category in kind.categories:
        return [one for one in stretches if _has_subject(INPUTS.sub("", one), kind)]
    if found := [one for one in stretches if _has_subject(one, kind)]:
        return found
    said = plain(entry.summary + entry.remark + payee)
    signs = (plain(sign) for own in sums for sign in (party_of(own.party), *(own.key or ())[1:]) if sign)
    return [] if any(sign in said for sign in signs) else _longer_names(text, sums, stretches)


def _longer_names(text: str, sums: Sequence[StatedSum], stretches: Sequence[str]) -> list[str]:
    """Return the words that go on by one character from a part of a row's name: 烘干机 beside 烘干房."""
    left = {_subject(one, sums[0].kind) for one in stretches}
    names = plain("/".join(one.name for one in sums))
    return [
        text[at - 2 : at + 1] for at in range(2, len(text)) if text[at] in left and text[at - 2 : at] in names
    ]


def _unknown(text: str, known: str) -> list[str]:
    """Return the stretches of ``text`` in which no two neighbouring characters stand in ``known``."""
    rest = list(text)
    for at in range(len(text) - 1):
        if (pair := text[at : at + 2]) in known and pair.isalpha():
            rest[at : at + 2] = "//"
    return re.findall("[^/(),;、]+", "".join(rest))


def _has_subject(words: str, kind: kinds.Kind) -> bool:
    return len(_subject(words, kind)) > 1


@lru_cache(maxsize=8_192)
def _subject(words: str, kind: kinds.Kind) -> str:
    return subject_of(_MOVING.sub("", _OWN_WORDS[kind].sub("", _KEY.sub("", words))))
