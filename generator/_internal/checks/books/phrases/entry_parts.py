"""Reads the parts into which an entry's own words divide it: 本金7300元、利息2000元; 含去年欠款3000元."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.written_sums import in_figures, parts_in
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.wording import plain
from generator._internal.system.lazy_regex import lazy_regex

SET_OFF = affirmed("抵|转[为作]|扣")
AMONG = "(?<![不未])(?:包?含|包括)|其中"
_SUM = lazy_regex(r"([\d.]*\d)元")
_ASIDE = lazy_regex(rf"(?:{AMONG})([^;()]*元)")
_ITEM = lazy_regex(r"([^,、元]*?)([\d.]*\d)元")
_LEAD = lazy_regex(rf".*(?:\((?![^()]*\))|{AMONG})")
_NO_PART = lazy_regex("[每未另余]|[尚还仍]欠")
# 900元利息: the words before such a sum belong to another.
_NAMED_AFTER = lazy_regex(r"\d元[的为是]?(?:本金|利息|押金|[去今上本]年)[^\d]*$")
_WITH_INTEREST = lazy_regex(
    "本息|还本付息|息[及和与、+](?:部分)?本金"
    rf"|^[^息]*(?:(?:本金|[借贷]款|元)[及和与、+加]|{AMONG})[^,;()借贷]{{0,6}}息"
)
_INTEREST = lazy_regex(r"(?:(本金)|利息)([\d.]*\d)元")
_IS_INTEREST = lazy_regex("(?<![本无免贴低信])息")


class Part(NamedTuple):
    """An ``amount`` with the ``words`` that name it; what is left over has none."""

    words: str
    amount: Decimal


def parts_of(entry: LedgerEntry) -> Sequence[Part]:
    """Return the parts that make up ``entry`` as it was booked; none unless its words give them."""
    if "元" not in entry.summary and "元" not in entry.remark:
        return ()
    return _parts(in_figures(entry.summary), in_figures(entry.remark), entry.booked)


@lru_cache(maxsize=1_024)
def _parts(summary: str, remark: str, whole: Decimal) -> Sequence[Part]:
    texts = [_SUM.sub(lambda m: "," if Decimal(m[1]) == whole else m[0], one) for one in (summary, remark)]
    both = ";".join(texts)
    if any(map(_NAMED_AFTER.search, texts)):
        return ()
    if not SET_OFF.search(both) and (parts := parts_in(texts[0], whole) or parts_in(texts[1], whole)):
        return [Part(_LEAD.sub("", words), amount) for words, amount in parts]
    for text in texts:
        items = (item for aside in _ASIDE.findall(text) for item in _ITEM.findall(aside))
        named = [Part(words, Decimal(number)) for words, number in items if not _NO_PART.search(words)]
        if not named and _WITH_INTEREST.search(both) and not _NO_PART.search(text):
            named = [Part(word or "利息", Decimal(number)) for word, number in _INTEREST.findall(text)]
        if named and (rest := whole - sum(one.amount for one in named)) > 0:
            is_interest = _WITH_INTEREST.search(both) and all("本金" in one.words for one in named)
            return [Part("利息" if is_interest else "", rest), *named]
    return ()


def without_sums(summary: str, parts: Sequence[Part]) -> str:
    """Return ``summary`` less its sums, and less the words of ``parts``."""
    text = _SUM.sub("", in_figures(summary))
    for part in parts:
        text = text.replace(part.words, "")
    return text


def adds_interest(entry: LedgerEntry) -> bool:
    """Return whether ``entry`` says that it is principal and interest together."""
    if "息" not in entry.summary and "息" not in entry.remark:
        return False
    words = [part.words for part in parts_of(entry)]
    if any("息" in one for one in words) and any(re.search("本金|还本", one) for one in words):
        return True
    return bool(_WITH_INTEREST.search(plain(f"{entry.summary};{entry.remark}")))


def interest_in(entry: LedgerEntry) -> Decimal:
    """Return the interest that ``entry`` says it has beside principal; 0 if it does not say how much."""
    parts = parts_of(entry) if adds_interest(entry) else ()
    return min(entry.amount, sum((one.amount for one in parts if _IS_INTEREST.search(one.words)), Decimal(0)))
