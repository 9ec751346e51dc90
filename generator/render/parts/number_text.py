"""Formats money, other numbers and dates for pages, in the language of the page.

Chinese rounds a headline to 万 (ten thousand) and gives a column two decimals. A language without 万, such as
English, has one exact format everywhere: ¥12,480 or ¥304.50. The theme's ``format.js`` is the counterpart in
the browser.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date
from decimal import ROUND_HALF_UP, Decimal

from generator.core.language import (
    N_,
    NP_,
    _,
    join_clauses,
    join_list,
    npgettext,
    pgettext,
    side_by_side,
    translate_message,
    translate_term,
    with_qualifier,
)
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import cached_per_language, current_language
from generator.core.values.period import month_name
from generator.read.formats.cells.units import HEAD_COUNTS, money_factor

_WAN = Decimal(10_000)
_YUAN_IN_WAN = NP_("ten thousands", "¥{full}")
_TENTH = Decimal("0.1")
# Each scale with its message for yuan and for other units. Chinese uses {number}, which is in that scale.
_SCALES = (
    (_WAN, _YUAN_IN_WAN, NP_("ten thousands", "{full} {unit}")),
    (_WAN**2, NP_("hundred millions", "¥{full}"), NP_("hundred millions", "{full} {unit}")),
    (_WAN**3, NP_("trillions", "¥{full}"), NP_("trillions", "{full} {unit}")),
)
_MINUS = "−"
_NOT_DIALLED = re.compile(r"[^\d+]")
_KILO = 1000
_MEGA = 1_000_000
YUAN = "元"
_WEEKDAYS = (
    N_("Monday"),
    N_("Tuesday"),
    N_("Wednesday"),
    N_("Thursday"),
    N_("Friday"),
    N_("Saturday"),
    N_("Sunday"),
)


def amount(value: Decimal | int, decimals: int = 2) -> str:
    """Return a number with thousands marks: 12,345.60."""
    return f"{value:,.{decimals}f}"


def exact_amount(value: Decimal) -> str:
    """Return a number with two decimals, or with all that it has: 12.00 but 0.5283."""
    whole, _point, decimals = f"{value:,f}".partition(".")
    return f"{whole}.{decimals.rstrip('0').ljust(2, '0')}"


def unrounded(value: Decimal | int) -> str:
    """Return a number with all its decimals, and a whole one without any: 12, 304.50 and 0.5283."""
    whole = int(value)
    return f"{whole:,}" if whole == value else exact_amount(Decimal(value))


def money_text(value: Decimal | int | None, unit: str = YUAN) -> str:
    """Return an exact amount with its unit: ¥12,480, 12,480 元 or 304.50 DKK. 万元 are converted to yuan."""
    if value is None:
        return _("unknown")
    if unit != YUAN:
        value, unit = _in_base_unit(value, unit)
    return in_unit(unrounded(value), unit)


def _in_base_unit(value: Decimal | int, unit: str) -> tuple[Decimal, str]:
    factor = money_factor(unit)
    return (value * factor, YUAN) if factor else (Decimal(value), unit)


def _counts_in_wan() -> bool:
    """Return whether the current language has a word for ten thousand, which its translation shows."""
    return "{number}" in translate_message(_YUAN_IN_WAN)


def in_unit(figure: str, unit: str) -> str:
    """Return a figure with its unit: 12,345.60 元."""
    if unit == YUAN:
        return _with_unit(_("¥{figure}"), figure)
    return _with_unit(_("{figure} {unit}"), figure, translate_term(unit, figure))


def close_to_unit(figure: str, unit: str) -> str:
    """Return a figure with its unit as a cell has it, in Chinese without a space: 3个月."""
    if unit == YUAN:
        return _with_unit(pgettext("unspaced", "¥{figure}"), figure)
    return _with_unit(pgettext("unspaced", "{figure} {unit}"), figure, measure_word(figure, unit)).strip()


def yuan_and_unit(figure: str, measure: str = "") -> tuple[str, str]:
    """Return an amount of yuan, and the words after it in small type: 50 and 元/月, or ¥50 and /month."""
    text = close_to_unit(figure, YUAN)
    number = text.removesuffix(translate_term(YUAN))
    # The "1" selects the unit's singular.
    per = f"/{translate_term(measure, '1')}" if measure else ""
    return number, text.removeprefix(number) + per


def rate_text(rate: Decimal, measure: str) -> str:
    """Return a rate in yuan for each ``measure``, or the bare amount if the record states no measure."""
    if not measure:
        return money_text(rate)
    # The "1" selects the unit's singular, as in "per month".
    return _("{figure} per {unit}").format(unit=translate_term(measure, "1"), figure=money_text(rate))


def _with_unit(wording: str, figure: str, unit: str = "") -> str:
    is_plain = not figure.endswith(".00") and not figure.startswith(("+", "-"))
    if is_plain or _counts_in_wan():
        return wording.format(figure=figure, unit=unit)
    figure = figure.removesuffix(".00")
    if figure.startswith(("+", "-")) and not wording.startswith("{figure}"):
        # A plus or a minus goes before a leading currency sign.
        return figure[0].replace("-", _MINUS) + wording.format(figure=figure[1:], unit=unit)
    return wording.format(figure=figure, unit=unit)


def is_implied_by_label(unit: str) -> bool:
    """Return whether a labelled count goes without this unit: "Registered voters: 612", not "612 people"."""
    return unit in HEAD_COUNTS and not _counts_in_wan()


def measure_word(figure: str, unit: str) -> str:
    """Return the unit of a row's quantity as it follows ``figure``: 个月 for 月."""
    if unit != "月":
        return translate_term(unit, figure)
    return npgettext("duration", "month", "months", int(figure) if figure.isdecimal() else 0)


def ledger_figure(value: Decimal, unit: str = YUAN) -> str:
    """Return an amount for a column: ¥130 in English; 130.00 in Chinese, where only other units are named."""
    if not _counts_in_wan():
        return money_text(value, unit).strip()
    return amount(value) if money_factor(unit) else close_to_unit(f"{value.normalize():,f}", unit)


def money_column(values: Sequence[Decimal | None], unit: str) -> list[str]:
    """Return ``money_text`` for each value, or "" for None. Each distinct amount is formatted once."""
    form = in_unit("#", unit)
    cells: dict[Decimal | None, str] = {}
    for value in set(values):
        if value is None:
            cells[value] = ""
        elif unit == YUAN and value >= 0:
            cells[value] = form.replace("#", unrounded(value))
        else:
            cells[value] = money_text(value, unit).strip()
    return [cells[value] for value in values]


def aligned_money(value: Decimal) -> str:
    """Return yuan with two decimals in every language, so that a column of amounts aligns: ¥130.00."""
    text = _("¥{figure}").format(figure=amount(abs(value)))
    return _MINUS + text if value < 0 else text


def aligned_headline(value: Decimal, unit: str = YUAN) -> str:
    """Return ``rounded_amount`` for a column. Yuan that are not rounded to 万 keep two decimals."""
    value, unit = _in_base_unit(value, unit)
    if unit != YUAN or _counts_in_wan():
        return rounded_amount(value, unit)
    return aligned_money(value)


def has_bare_columns() -> bool:
    """Return whether ``ledger_figure`` writes money as a bare number with two decimals."""
    return _counts_in_wan()


def signed_figure(value: Decimal, unit: str = YUAN) -> str:
    """Return a ``ledger_figure`` with a plus for money in, or a minus for money out."""
    figure = ledger_figure(abs(value), unit)
    if not value:
        return figure
    return ("+" if value > 0 else _MINUS) + figure


def join_sentences(first: str = "", second: str = "", *more: str) -> str:
    """Return sentences one after the other: Chinese leaves nothing between them, other languages do."""
    text = first
    for sentence in filter(None, (second, *more)):
        text = side_by_side(text, sentence) if text else sentence
    return text


def capitalised(text: str) -> str:
    """Return a phrase as it is written at the start of a line."""
    first = text[:1].upper()
    # Slicing would strip a lazy message of its template, and leave it in Chinese.
    return text if text.startswith(first) else first + text[1:]


def join_words(words: Sequence[str]) -> str:
    """Return a complete list; in English the last word follows "and"."""
    if len(words) < 2:
        return words[0] if words else ""
    return _("{words} and {last}").format(words=join_list(words[:-1]), last=words[-1])


def join_phrases(phrases: Sequence[str]) -> str:
    """Return the parts of one sentence; in English the last part follows "and"."""
    if len(phrases) < 2:
        return "".join(phrases)
    return _("{phrases} and {last}").format(phrases=join_clauses(phrases[:-1]), last=phrases[-1])


def labelled(label: str, figure: str) -> str:
    """Return a figure with its label, for a list within a sentence: 押金 1,500 元."""
    return _("{figure} ({label})").format(label=translate_term(label), figure=figure)


def rounded_amount(value: Decimal | None, unit: str = YUAN) -> str:
    """Return an amount for a headline: 12.3 万元 from ten thousand up, but exact in a language without 万."""
    if value is None:
        return _("unknown")
    value, unit = _in_base_unit(value, unit)
    if not is_rounded(value, unit):
        return in_unit(plain_amount(value), unit)
    for scale, in_yuan, in_other_unit in _SCALES:
        number = _tenth(value / scale)
        wording = in_yuan if unit == YUAN else in_other_unit
        if abs(number) < _WAN:
            break
    return translate_message(wording).format(
        number=f"{number:,}", unit=translate_term(unit), full=plain_amount(value)
    )


def is_rounded(value: Decimal, unit: str = YUAN) -> bool:
    """Return whether ``rounded_amount`` shortens this amount."""
    return abs(value * (money_factor(unit) or 1)) >= _WAN and _counts_in_wan()


def exact_figure(value: Decimal | None, unit: str = YUAN) -> str:
    """Return the figure that ``rounded_amount`` rounds, with its unit; "" if it rounds nothing."""
    if value is None or not is_rounded(value, unit):
        return ""
    value, unit = _in_base_unit(value, unit)
    return in_unit(plain_amount(value), unit)


def chart_scale(highest: Decimal) -> tuple[int, str]:
    """Return the number of yuan in the one unit of a chart's labels, and a caption that names it."""
    if highest < _WAN:
        return 1, _("In yuan")
    if _counts_in_wan():
        return int(_WAN), _("In tens of thousands of yuan")
    if highest < _MEGA:
        return _KILO, _("In thousands of yuan")
    return _MEGA, _("In millions of yuan")


def in_scale(value: Decimal, scale: int) -> str:
    """Return an amount of at least zero as a label in a ``chart_scale``. Only nothing is printed as 0."""
    step = Decimal(1) if scale == 1 else _TENTH
    if not value:
        return "0"
    if value / scale < step:
        return f"<{step}"
    return f"{(value / scale).quantize(step, ROUND_HALF_UP):,}"


def _tenth(value: Decimal) -> Decimal:
    return value.quantize(_TENTH, ROUND_HALF_UP)


def plain_amount(value: Decimal) -> str:
    """Return a number with thousands marks, and with decimals only where it has any: 88,200 but 304.50."""
    whole = value.to_integral_value()
    return f"{whole:,}" if value == whole else f"{value:,.2f}"


def dialled_digits(phone: str) -> str:
    """Return a phone number as it is dialled: digits and "+" only."""
    return _NOT_DIALLED.sub("", phone)


def size_text(size: int) -> str:
    """Return a file size such as 12 KB or 3.4 MB; kilobytes are rounded up, so a small file is not 0."""
    if size < _MEGA:
        # Negating before and after the floor division rounds up.
        return _("{size} KB").format(size=-(-size // _KILO))
    return _("{size} MB").format(size=_tenth(Decimal(size) / _MEGA))


@cached_per_language(4_096)
def day(value: date | None) -> str:
    """Return a date with its year: 2026年3月5日."""
    if value is None:
        return ""
    return _("{day} {month_name} {year}").format(
        year=value.year, month=value.month, day=value.day, month_name=month_name(value.month)
    )


def weekday(value: date) -> str:
    """Return the day of the week: 周一."""
    return translate_message(_WEEKDAYS[value.weekday()])


def month_of(value: date) -> str:
    """Return the month of a date: 3月."""
    return month_text(value.month)


@cached_per_language(64)
def month_text(month: int) -> str:
    """Return a month from 1 to 12 as it is written in a date: March, or 3月."""
    return pgettext("date", "{month_name}").format(month=month, month_name=month_name(month))


@cached_per_language(4_096)
def day_beside(value: date, year: int) -> str:
    """Return a date that stands beside a record of ``year``: with its own year only if that is another."""
    return month_day(value) if value.year == year else day(value)


@cached_per_language(4_096)
def month_day(value: date | None) -> str:
    """Return a date without its year: 3月5日."""
    if value is None:
        return ""
    return _("{day} {month_name}").format(
        month=value.month, day=value.day, month_name=month_name(value.month)
    )


@cached_per_language(4_096)
def short_day(value: date | None) -> str:
    """Return a date for a narrow column: 5 Mar. Only English months are known to have a short form."""
    language = current_language()
    if value is None or language is None or language.code != ENGLISH:
        return month_day(value)
    return _("{day} {month_name}").format(
        month=value.month, day=value.day, month_name=month_name(value.month)[:3]
    )


def qualified(text: str, phrases: Sequence[str]) -> str:
    """Return ``text`` with ``phrases`` in brackets behind it."""
    return with_qualifier(text, join_clauses(phrases)) if phrases else text
