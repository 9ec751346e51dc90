"""Recognises the currency that an amount or a heading states, by its sign, ISO 4217 code or name."""

from __future__ import annotations

import unicodedata
from collections.abc import Collection, Iterable, Iterator
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.units import money_factor

CURRENCY = MeaningWords("currency")
YUAN = MeaningWords("yuan")
YUAN_SIGNS = frozenset(("¥", "￥", "CNY", "RMB"))
_CODE = lazy_regex(r"(?<![A-Za-z])[A-Z]{3}(?![A-Za-z])")
# Groups: a minus, plus or bracket; a currency in front; the figure; a currency behind; a closing bracket.
_SIGNED_FIGURE = lazy_regex(
    r"([-−+( ]*)([^-−+() 0-9]{0,3})([-−+() 0-9.,]{1,40})((?:[^-−+() 0-9][^-−+()0-9]{0,24})?)(\)?)"
)


def split_currency(text: str) -> tuple[str, str]:
    """Return an amount without its currency, and that currency: "$ (5.00)" gives "(5.00)" and "$"."""
    match = _SIGNED_FIGURE.fullmatch(" ".join(text.split()))
    # The currency must be on exactly one side of the figure.
    if match is None or bool(match[2]) == bool(match[4]):
        return text, ""
    sign = match[2] or match[4]
    if not _is_currency(sign):
        return text, ""
    return match[1].strip() + match[3].strip() + match[5], sign


def currencies_in(heading: str) -> list[str]:
    """Return the currencies that a heading states, codes first."""
    codes = _CODE.findall(heading)
    if heading.isupper():
        # Some words are also codes, as in ALL INCOME. A unit comes last.
        codes = [code for code in codes if heading.rstrip(")]） ").endswith(code)]
    names = [words for _before, words, _after in CURRENCY.split(heading)]
    signs = filter(_is_sign, CURRENCY.removed_from(heading))
    return [*filter(_is_currency, codes), *names, *signs]


def may_name_currency(texts: Iterable[str]) -> bool:
    """Return whether a column may have the name or sign of another currency. This is a quick first test."""
    column = "\n".join(texts)
    return bool(CURRENCY.candidates([column])) or any(map(_is_sign, set(column) - YUAN_SIGNS))


def split_at_currencies(text: str, *, any_code: bool = False) -> Iterator[tuple[str, str, str]]:
    """Yield each name or sign of a currency other than yuan, between the texts before and after it.

    With ``any_code``, also yield each ISO 4217 code that the vocabulary lacks.
    """
    names = list(CURRENCY.split(text))
    yield from names
    if names:
        return
    codes = _CODE.findall(text) if any_code else []
    for sign in (*codes, *filter(_is_sign, dict.fromkeys(text))):
        if is_foreign_currency(sign):
            yield text.partition(sign)


@lru_cache(maxsize=256)
def means_unit(sign: str, unit: str) -> bool:
    """Return whether a currency's sign, code or name can mean a field's ``unit``, such as 元 or USD."""
    if money_factor(unit):
        return _is_yuan(sign)
    from babel.numbers import get_currency_name, get_currency_symbol

    meaning = CURRENCY.value_of(sign)
    if meaning is not None:
        return meaning == unit or meaning in get_currency_name(unit, locale="en").lower()
    symbol = get_currency_symbol(unit, "en")
    # Canadians write CA$ as $.
    return sign in (unit, symbol, symbol[-1:], get_currency_name(unit, locale="zh"))


@lru_cache(maxsize=256)
def currency_code(sign: str) -> str:
    """Return the ISO 4217 code that a sign, code or name usually means; "" if there is none."""
    if _is_yuan(sign):
        return "CNY"
    if (meaning := CURRENCY.value_of(sign) or "").isupper():
        return meaning
    from babel import Locale
    from babel.numbers import is_currency

    if is_currency(sign):
        return sign
    names = (*Locale("en").currency_symbols.items(), *Locale("zh").currencies.items())
    return next((str(code) for code, name in names if name == sign), "")


def are_currencies(texts: Collection[str]) -> bool:
    """Return whether there are any ``texts``, and each is only a currency's sign, code or name."""
    return bool(texts) and all(texts) and all(map(_is_currency, texts))


def is_foreign_currency(unit: str) -> bool:
    """Return whether a field's unit or a cell is a currency other than yuan."""
    return bool(unit) and money_factor(unit) is None and not _is_yuan(unit) and _is_currency(unit)


def _is_yuan(sign: str) -> bool:
    return sign in YUAN_SIGNS or (YUAN.find(sign) == sign and money_factor(sign) is None)


def _is_sign(character: str) -> bool:
    # "Sc" is Unicode's category of currency symbols.
    return unicodedata.category(character) == "Sc"


@lru_cache(maxsize=1024)
def _is_currency(sign: str) -> bool:
    if _is_yuan(sign) or CURRENCY.value_of(sign) is not None:
        return True
    if not _CODE.fullmatch(sign):
        # A symbol, alone or after capitals, as in US$.
        return _is_sign(sign[-1]) and (len(sign) == 1 or sign[:-1].isupper())
    # Imported late, because Babel's data is slow to load and few sheets have such a word.
    from babel.numbers import is_currency

    return is_currency(sign)
