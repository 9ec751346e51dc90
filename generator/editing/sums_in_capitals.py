"""Rewrites a sum of money that is spelt in Chinese capitals, as on a cheque: 陆佰元整 for 600."""

from __future__ import annotations

import re
from decimal import Decimal

from generator.read.formats.cells.numerals import read_sum

_DIGITS = "零壹贰叁肆伍陆柒捌玖"
_POWERS = ((10**8, "亿"), (10**4, "万"), (1000, "仟"), (100, "佰"), (10, "拾"))
_SUM = re.compile(f"[{_DIGITS[1:]}拾][{_DIGITS}拾佰仟万亿元圆角分整正]+")


def with_sum_in_capitals(text: str, old: Decimal, new: Decimal) -> str:
    """Return ``text`` with ``new`` wherever it spells the sum ``old`` in capitals."""
    if new <= 0:
        return text
    return _SUM.sub(lambda words: in_capitals(new) if read_sum(words[0]) == old else words[0], text)


def in_capitals(amount: Decimal) -> str:
    """Return a positive amount of yuan in capitals."""
    yuan, cents = divmod(int(amount * 100), 100)
    jiao, fen = divmod(cents, 10)
    words = f"{_whole(yuan)}元" if yuan else ""
    if jiao:
        words += f"{_DIGITS[jiao]}角"
    elif yuan and fen:
        words += _DIGITS[0]
    return words + (f"{_DIGITS[fen]}分" if fen else "整")


def _whole(number: int) -> str:
    for power, name in _POWERS:
        if number >= power:
            high, low = divmod(number, power)
            # One 零 stands for any places that are skipped.
            gap = _DIGITS[0] if 0 < low < power // 10 else ""
            return _whole(high) + name + gap + (_whole(low) if low else "")
    return _DIGITS[number]
