"""Recognises dates, amounts, serials, coordinates and codes that only look like identifiers."""

from __future__ import annotations

import re
from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.check_digits import PROVINCES, is_credit_code
from generator.privacy.detectors.digit_runs import DigitRun
from generator.privacy.detectors.number_labels import NumberLabel

# In order: a date, a number with commas, a decimal, a time, and a number with a unit.
_DATE_OR_AMOUNT = lazy_regex(
    r"(?:19|20)[0-9]{2}[-/.年][0-9]{1,2}(?:[-/.月][0-9]{1,2})?"
    r"|(?<![0-9])[0-9]{1,3}(?:,[0-9]{3}){1,6}(?![0-9])(?:\.[0-9]{1,4})?"
    r"|[0-9]{1,15}\.[0-9]{1,16}(?![0-9])"
    r"|(?<![0-9])[0-9]{1,2}:[0-9]{2}(?![0-9])"
    r"|[0-9]{1,15} ?(?:%|元|万|亩|户|人|公斤|斤|米|吨|年|月|日|号|岁|度|方|个|条|次|份|平)"
)
# A UUID, a hash, or 18 characters that may be a unified credit code.
_CODE = lazy_regex(
    r"(?<![0-9A-Z])(?:[0-9A-F]{8}-[0-9A-F]{4}-[0-9A-F]{4}-[0-9A-F]{4}-[0-9A-F]{12}|[0-9A-F]{32,128})(?![0-9A-Z])"
    r"|(?<![0-9A-Z])[0-9A-HJ-NPQRTUWXY]{18}(?![0-9A-Z])"
)
_QUANTITY = lazy_regex(
    r"\.[0-9]{1,2}(?![0-9])| ?(?:元|万|亩|户|人|年|月|笔|张|公里|米|平方)|,[0-9]{3}(?![0-9])"
)
_LONG_DECIMAL = lazy_regex(r"[0-9]{1,3}\.[0-9]{5,}")


def without_codes(text: str) -> str:
    """Return a normalised text with hashes and unified credit codes blanked out, of the same length."""
    return _CODE.sub(_blank, text)


def _blank(match: re.Match[str]) -> str:
    code = match[0]
    if len(code) == 18:
        is_code = not code[:17].isdigit() and "XXX" not in code and is_credit_code(code)
    else:
        is_code = sum(char.isalpha() for char in code) >= 4
    return "\x1e" * len(code) if is_code else code


def is_part_of_date_or_amount(text: str, runs: Sequence[DigitRun]) -> bool:
    """Return whether a run of digits is part of a date, an amount or a count."""
    start = runs[0].start
    end = runs[-1].end
    spans = [
        match.span() for match in _DATE_OR_AMOUNT.finditer(text, max(0, start - 16), min(len(text), end + 8))
    ]
    return any(first < run.end and run.start < last for run in runs for first, last in spans)


def is_dated_serial(digits: str) -> bool:
    """Return whether digits begin with a day of this century, as serials and time stamps do."""
    if len(set(digits)) == 1:
        return True
    return (
        len(digits) >= 8
        and digits.startswith("20")
        and digits[4:6] in _MONTHS
        and "01" <= digits[6:8] <= "31"
    )


_MONTHS = frozenset(f"{month:02}" for month in range(1, 13))


def is_invoice_number(digits: str) -> bool:
    """Return whether digits are the number of a digital invoice: year, province, and sixteen more."""
    return len(digits) == 20 and "21" <= digits[:2] <= "39" and digits[2:4] in PROVINCES


def is_coordinate(text: str, start: int, end: int, label: NumberLabel) -> bool:
    """Return whether the digits between ``start`` and ``end`` are the decimals of a coordinate."""
    if not re.search(r"(?<![0-9])[0-9]{1,3}\.$", text[max(0, start - 4) : start]):
        return False
    context = text[max(0, start - 48) : end + 48]
    return label is NumberLabel.PLACE or len(_LONG_DECIMAL.findall(context)) > 1


def is_quantity(text: str, start: int, end: int) -> bool:
    """Return whether the digits between ``start`` and ``end`` are an amount, judging by their context."""
    return text[max(0, start - 1) : start] in ("¥", "￥") or bool(_QUANTITY.match(text, end, end + 6))


def is_in_hyphens(text: str, start: int) -> bool:
    """Return whether a hyphenated code leads up to ``start``, as in GF-2020-0101."""
    before = text[max(0, start - 4) : start]
    return bool(_HYPHENED.search(before)) and not before.endswith("86-")


_HYPHENED = lazy_regex("(?:[0-9]|(?<![A-Z])[A-Z]{1,3})[-/_]$")
