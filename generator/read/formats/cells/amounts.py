"""Parses amounts such as 1,234.50, ￥1,234, 1.2万元 and （123.45） into exact decimals."""

from __future__ import annotations

import re
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.normalise_label import normalise_label

MOST_DECIMALS = 8
NOTHING = ("-", "--", "---", "—", "——", "–", "/", "\\", "无", "〇", "没有")
_AMOUNT = lazy_regex(
    r"(?P<open>\()?(?P<minus>[-−+])?(?:¥|RMB|CNY|人民币)?(?P<minus2>[-−+])?"
    r"(?P<whole>[0-9]{1,3}(?:,[0-9]{3})+|[0-9]+)(?P<fraction>\.[0-9]+)?"
    r"(?P<unit>[十百千万亿]{0,2})(?:元|块)?整?(?P<close>\))?"
)
_PLAIN = lazy_regex(r"-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?")
_UNITS = {"": 1, "百": 100, "千": 1_000, "万": 10_000, "十万": 100_000, "百万": 1_000_000, "亿": 10**8}
# Digits with a space between them may be two numbers, and are not read as one.
_SPACED = lazy_regex(r"[0-9]\s+[0-9]")
EXPONENT = lazy_regex(r"[0-9](?:\.[0-9]+)?[Ee]\+?[0-9]+")
_WHOLE_EXPONENT = lazy_regex(r"[-+]?[0-9](?:\.[0-9]+)?[Ee][-+]?[0-9]{1,2}")
# From here on a spreadsheet shows any number with an exponent, and cuts its digits to fit the cell.
_EXPONENT_DISPLAY_FROM = 10**11
COMMAS = (",", "，")
_THOUSANDS = lazy_regex(r"[-+]?[¥￥]?[1-9][0-9]{0,2}")
_THREE_DIGITS = lazy_regex(r"[0-9]{3}(?:\.[0-9]{1,2})?元? *")
# A binary float has about 16 correct digits, so a script saves 210.20 as 210.19999999999993.
_FLOAT_NOISE = lazy_regex(r"-?[0-9]{1,10}\.(?=[0-9]{9})[0-9]{0,6}(?:0{5}|9{5})[0-9]{0,12}")
# Subtraction loses further digits: 1000.1 - 1000 gives 0.10000000000002274.
_FLOAT_PRECISION = Decimal("1e-10")
_LONG_DECIMAL = lazy_regex(rf"-?(?:0|[1-9][0-9]{{0,14}})\.[0-9]{{{MOST_DECIMALS + 1},}}")


class Amount(NamedTuple):
    """A parsed number; with a ``unit`` of its own (元, 万元) it is in 元, whatever the sheet's unit."""

    number: Decimal
    unit: str = ""

    @property
    def has_unit(self) -> bool:
        """Return whether the unit appears beside the number."""
        return bool(self.unit)


@lru_cache(maxsize=2048)
def read_amount(text: str) -> Amount | None:
    """Return the amount that ``text`` states, or None when it states none."""
    if _SPACED.search(text):
        return None
    normalised = _without_float_noise(normalise_label(text))
    if _WHOLE_EXPONENT.fullmatch(normalised):
        return _with_exponent(normalised)
    match = _AMOUNT.fullmatch(normalised)
    if match is None or bool(match["open"]) != bool(match["close"]) or match["unit"] not in _UNITS:
        return None
    signs = [match[name] for name in ("open", "minus", "minus2") if match[name]]
    if len(signs) > 1:
        return None
    number = Decimal(match["whole"].replace(",", "") + (match["fraction"] or ""))
    number *= _UNITS[match["unit"]]
    has_unit = match["unit"] or "元" in match[0] or "块" in match[0]
    if signs and signs != ["+"]:
        number = -number
    return Amount(number, f"{match['unit']}元" if has_unit else "")


def _with_exponent(normalised: str) -> Amount | None:
    """Return the amount 4.362781E+04, which has all its digits down to the fen; 4.36E+04 has lost some."""
    number = Decimal(normalised)
    has_all_digits = int(number.as_tuple().exponent) <= -2 and abs(number) < _EXPONENT_DISPLAY_FROM
    return Amount(number) if has_all_digits or not number else None


def is_cut_short(text: str) -> bool:
    """Return whether a text is an amount such as 4.36E+04, whose last digits may be lost."""
    normalised = normalise_label(text)
    is_amount = _WHOLE_EXPONENT.fullmatch(normalised) and abs(Decimal(normalised)) < _EXPONENT_DISPLAY_FROM
    return bool(is_amount) and _with_exponent(normalised) is None


def is_nothing(text: str) -> bool:
    """Return whether a text stands for no amount at all; the accounting format shows zero as ¥-."""
    return normalise_label(text).removeprefix("¥") in NOTHING


def is_plain_decimal(text: str) -> bool:
    """Return whether a text is already the plain decimal that a table holds."""
    return _PLAIN.fullmatch(text) is not None


def may_be_split(first: str, second: str) -> bool:
    """Return whether two neighbouring cells would be one amount, such as 8,000, if joined by a comma."""
    return bool(_THREE_DIGITS.fullmatch(second) and _THOUSANDS.fullmatch(first))


def _without_float_noise(text: str) -> str:
    """Return 210.2 for 210.19999999999993; any text without such a rounding error is returned unchanged."""
    if not _FLOAT_NOISE.fullmatch(text):
        return text
    return f"{round(Decimal(text), 6).normalize():f}"


def long_decimal(text: str, field: Field) -> str:
    """Return the canonical text of a number with many decimals, if ``field`` allows them; otherwise ""."""
    if not field.has_free_decimals or not _LONG_DECIMAL.fullmatch(text):
        return ""
    rounded = _without_float_noise(text)
    # The last digit of 0.000000001 is not a rounding error.
    if rounded != text and abs(Decimal(rounded) - Decimal(text)) <= abs(Decimal(text)) * _FLOAT_PRECISION:
        return rounded
    return text.rstrip("0").removesuffix(".")


def is_money(field: Field) -> bool:
    """Return whether a column counts in 元."""
    return field.unit == "元"


def written(number: Decimal, field: Field) -> str | None:
    """Return ``number`` as a canonical cell of ``field``, or None when it is finer than the column."""
    if field.type == "integer":
        return str(int(number)) if number == number.to_integral_value() else None
    step = field.step
    if step is not None and number % step:
        text = f"{number.normalize():f}"
        return text if field.may_be_finer and number_form(field).fullmatch(text) else None
    if step is not None and (field.is_foreign_money or is_money(field)):
        return f"{number.quantize(step):f}" if number else f"{Decimal(0).quantize(step):f}"
    number = number.normalize()
    return f"{number:f}" if number else "0"


def number_form(field: Field) -> re.Pattern[str]:
    """Return the plain decimal that ``field`` accepts: ASCII digits, no exponent, no separators."""
    return _number_form(field.type, field.finest)


@lru_cache(maxsize=64)
def _number_form(kind: str, step: Decimal | None) -> re.Pattern[str]:
    fraction = rf"(?:\.[0-9]{{1,{MOST_DECIMALS}}})?"
    if kind == "integer":
        fraction = ""
    elif step is not None and step == Decimal(1).scaleb(int(step.as_tuple().exponent)):
        decimals = -int(step.as_tuple().exponent)
        fraction = rf"(?:\.[0-9]{{1,{decimals}}})?" if decimals > 0 else ""
    return re.compile(rf"-?(?:0|[1-9][0-9]{{0,14}}){fraction}")
