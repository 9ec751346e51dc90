"""Computes the part of a rent that minutes waive or defer without naming its sum: 两成, 每亩 100 元."""

from __future__ import annotations

import re
from decimal import Decimal

from generator._internal.checks.books import wording
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.revised_sums import as_share_of
from generator._internal.checks.books.phrases.written_sums import UNREAD, in_figures, sums_in
from generator._internal.checks.books.rows import Row
from generator._internal.system.lazy_regex import lazy_regex

_WAITING = lazy_regex("[缓延迟]")
_MONTHS = lazy_regex(r"(\d+|[一二两三四五六七八九十]+)个月(?![以之]?[内后前])")
_BEFORE_RATE = lazy_regex(r"[，,](?=\s*(?:按照?|标准[为是]?)?每[^月季年期次，,。]{1,12}元)")
_SOME = lazy_regex(r"适[当度]|酌情|(?<![交缴付余欠的足收])部分(?!\w{0,2}户)")
_SHORT_TERM = lazy_regex("[每/][个一]?[月季天日]")


def is_waiver(words: str) -> bool:
    """Return whether ``words`` waive rent, and defer none."""
    return "免" in words and not _WAITING.search(words)


def clauses_with_rates(text: str) -> list[str]:
    """Return the clauses of ``text``; a bare rate stays with the clause before it."""
    return clauses_of(_BEFORE_RATE.sub("", text))


def as_sum(row: Row, rent: Decimal, clause: str) -> str:
    """Return words with the sum that ``clause`` takes off the ``rent`` of ``row``; "" if none follows."""
    return (
        as_share_of(rent, clause) or _by_months(row.number("年租金") or rent, clause) or _by_rate(row, clause)
    )


def is_unread_part(clause: str) -> bool:
    """Return whether ``clause`` allows only a part, and names no sum for it."""
    if sums_in(clause, with_rates=False):
        return False
    return bool(
        UNREAD in in_figures(clause) or _SOME.search(clause) or (is_waiver(clause) and sums_in(clause))
    )


def _by_months(rent: Decimal, clause: str) -> str:
    months = _MONTHS.findall(wording.plain(clause))
    if len(months) != 1 or not is_waiver(clause) or sums_in(clause):
        return ""
    count = wording.in_figures(months[0].replace("两", "二"))
    return f"减免{rent * Decimal(count) / 12:.2f}元" if count.isdigit() else ""


def _by_rate(row: Row, clause: str) -> str:
    """Return words with rate times quantity: the clause's own quantity, or else the contract's."""
    text, unit, rates = in_figures(clause), re.escape(row.text("计量单位")), sums_in(clause)
    rest, is_rate = re.subn(f"(?:[每/]|元一){unit}", "", text)
    if not (unit and is_rate) or len(rates) != 1 or _SHORT_TERM.search(text) or _SOME.search(text):
        return ""
    named = re.findall(rf"(\d+(?:\.\d+)?)?{unit}", rest)
    if len(named) > 1 or not all(named):
        return ""
    quantity = Decimal(named[0]) if named else row.number("数量")
    return f"减免{rates[0] * quantity:.2f}元" if quantity else ""
