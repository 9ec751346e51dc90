"""Formats numbers and dates in everyday wording, in the language of the page."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import ROUND_HALF_UP, Decimal

from generator._internal.formats.cells.units import money_factor
from generator._internal.messages import N_, NP_, _, npgettext, pgettext, translate_message, translate_term
from generator._internal.messages.translate import cached_per_language
from generator._internal.model.period import month_name

_WAN = Decimal(10_000)
_YI = Decimal(100_000_000)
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


def in_unit(figure: str, unit: str) -> str:
    """Return a figure with its unit: 12,345.60 元."""
    if unit == YUAN:
        return _("¥{figure}").format(figure=figure)
    return _("{figure} {unit}").format(figure=figure, unit=translate_term(unit, figure))


def close_to_unit(figure: str, unit: str) -> str:
    """Return a figure with its unit as a cell has it, in Chinese without a space: 3个月."""
    if unit == YUAN:
        return pgettext("unspaced", "¥{figure}").format(figure=figure)
    return (
        pgettext("unspaced", "{figure} {unit}").format(figure=figure, unit=measure_word(figure, unit)).strip()
    )


def measure_word(figure: str, unit: str) -> str:
    """Return the unit of a row's quantity as it follows ``figure``: 个月 for 月."""
    if unit != "月":
        return translate_term(unit, figure)
    return npgettext("duration", "month", "months", int(figure) if figure.isdecimal() else 0)


def ledger_figure(value: Decimal, unit: str) -> str:
    """Return a sum of a ledger: money as 130.00, anything else as 130分."""
    return amount(value) if money_factor(unit) else close_to_unit(f"{value.normalize():,f}", unit)


def join_sentences(first: str = "", second: str = "", *more: str) -> str:
    """Return sentences one after the other: Chinese leaves nothing between them, other languages do."""
    text = first
    for sentence in filter(None, (second, *more)):
        text = _("{first} {second}").format(first=text, second=sentence) if text else sentence
    return text


def join_words(words: Sequence[str]) -> str:
    """Return a complete list; in English the last word follows "and"."""
    if len(words) < 2:
        return "".join(words)
    return _("{words} and {last}").format(words=_(", ").join(words[:-1]), last=words[-1])


def join_phrases(phrases: Sequence[str]) -> str:
    """Return the parts of one sentence; in English the last part follows "and"."""
    if len(phrases) < 2:
        return "".join(phrases)
    return _("{phrases} and {last}").format(
        phrases=pgettext("clauses", ", ").join(phrases[:-1]), last=phrases[-1]
    )


def labelled(label: str, figure: str) -> str:
    """Return a figure with its label, for a list within a sentence: 押金 1,500 元."""
    return _("{figure} ({label})").format(label=translate_term(label), figure=figure)


def rounded_amount(value: Decimal | None, unit: str = YUAN) -> str:
    """Return a number in everyday form: 12.3 万元 from ten thousand up, else unrounded.

    Rounding is the same in every language: in a language without 万, 12.3 万元 is ¥123,000.
    """
    if value is None:
        return _("unknown")
    if factor := money_factor(unit):
        value = value * factor
        unit = YUAN
    if abs(value) < _WAN:
        return in_unit(plain_amount(value), unit)
    tenths = _tenth(value / _WAN)
    scale = _WAN
    message = (
        NP_("ten thousands", "about ¥{full}") if unit == YUAN else NP_("ten thousands", "about {full} {unit}")
    )
    if abs(tenths) >= _WAN:
        tenths = _tenth(value / _YI)
        scale = _YI
        message = (
            NP_("hundred millions", "about ¥{full}")
            if unit == YUAN
            else NP_("hundred millions", "about {full} {unit}")
        )
    if abs(tenths) >= _WAN:
        tenths = _tenth(value / _YI / _WAN)
        scale = _YI * _WAN
        message = (
            NP_("trillions", "about ¥{full}") if unit == YUAN else NP_("trillions", "about {full} {unit}")
        )
    return translate_message(message).format(
        number=f"{tenths:,}", unit=translate_term(unit), full=f"{tenths * scale:,.0f}"
    )


def exact_figure(value: Decimal | None, unit: str = YUAN) -> str:
    """Return the figure that ``rounded_amount`` rounds, with its unit; "" if it rounds nothing."""
    if value is None:
        return ""
    if factor := money_factor(unit):
        value = value * factor
        unit = YUAN
    return in_unit(plain_amount(value), unit) if abs(value) >= _WAN else ""


def _tenth(value: Decimal) -> Decimal:
    return value.quantize(Decimal("0.1"), ROUND_HALF_UP)


def plain_amount(value: Decimal) -> str:
    """Return a number with thousands marks, and with decimals only where it has any: 88,200 but 304.50."""
    whole = value.to_integral_value()
    return f"{whole:,}" if value == whole else f"{value:,.2f}"


def plain_yuan(value: Decimal) -> str:
    """Return a ``plain_amount`` with its unit: 88,200 元."""
    return in_unit(plain_amount(value), YUAN)


def dialled_digits(phone: str) -> str:
    """Return a phone number as it is dialled: digits and "+" only."""
    return "".join(character for character in phone if character.isdigit() or character == "+")


def size_text(size: int) -> str:
    """Return a file size such as 12 KB or 3.4 MB; kilobytes are rounded up, so a small file is not 0."""
    if size < _MEGA:
        return _("{size} KB").format(size=-(-size // _KILO))
    return _("{size} MB").format(size=(Decimal(size) / _MEGA).quantize(Decimal("0.1"), ROUND_HALF_UP))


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
    return pgettext("date", "{month_name}").format(month=value.month, month_name=month_name(value.month))


@cached_per_language(4_096)
def day_beside(value: date, year: int) -> str:
    """Return a date that stands beside a record of ``year``: with its own year only if that is another."""
    return month_day(value) if value.year == year else day(value)


def month_day(value: date | None) -> str:
    """Return a date without its year: 3月5日."""
    if value is None:
        return ""
    return _("{day} {month_name}").format(
        month=value.month, day=value.day, month_name=month_name(value.month)
    )


def qualified(text: str, phrases: Sequence[str]) -> str:
    """Return ``text`` with ``phrases`` in brackets behind it."""
    return (
        _("{text} ({qualifiers})").format(text=text, qualifiers=pgettext("clauses", ", ").join(phrases))
        if phrases
        else text
    )
