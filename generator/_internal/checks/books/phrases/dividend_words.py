"""The words for a dividend, in the ledger and in notices."""

from __future__ import annotations

from generator._internal.system.lazy_regex import lazy_regex

_PLAIN = "分红|收益分配|分配收益|股[利息]|红利|(?:股[民东金份]|成员|社员)的?收益"
# 股金 is also the capital that is paid in or handed back, and compensation too is shared out by shares.
_OTHER_MONEY = (
    "[入退参认]股|股本|[出投增]资|[退发返归]还|股金退|补偿|[征占]地"
    "|(?:[退缴](?!回?[多错误]发|[耕休役伍])|交(?!通))[^，,；;。]{0,8}股金"
)
_NO_OTHER_MONEY = f"(?s:^(?!.*(?:{_OTHER_MONEY})).*?)"
_PAID_OUT = (
    "(?:(?<![开批])发(?![展包票电改])|领(?!导)|分配|兑[付现])[^，,；;。]{0,12}股金|股金(?:[代补]发|发放|分配)"
)
_BY_SHARES = "按(?:股[份权数]?|份额)(?:分[配钱]|发)"

DIVIDEND_WORDS = lazy_regex(f"{_PLAIN}|{_NO_OTHER_MONEY}(?:{_PAID_OUT}|{_BY_SHARES})")
# All words with which a text may speak of a dividend, or of something else.
DIVIDEND_HINTS = lazy_regex(f"{_PLAIN}|{_BY_SHARES}|股金|每股|(?<!部)分钱")
_POSSIBLE = lazy_regex(f"{_PLAIN}|{_NO_OTHER_MONEY}(?:{DIVIDEND_HINTS.pattern})")


def may_be_dividend(summary: str) -> bool:
    """Return whether ``summary`` names a dividend, or hints at one and at no other money."""
    return _POSSIBLE.search(summary) is not None
