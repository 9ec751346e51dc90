"""Decides which scale and which currency a title, a note, a heading or a cell states for a table's amounts.

A text that only mentions money states nothing. That is the case if the words belong to a sum ("a grant of 5
万元"), or if they are part of a sentence about something else ("exchange of US dollars").

A *scale* is a word or a figure that multiplies the amounts, such as "thousands" or 10,000, and its *factor*
is the multiplier. A *lead* is the words that introduce it, such as "in units of".
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from functools import lru_cache
from itertools import takewhile
from typing import NamedTuple

from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.formats.cells.units import chinese_factors, money_factor, split_scale
from generator.read.formats.money.currencies import CURRENCY, YUAN, split_at_currencies

_SCALE = MeaningWords("unit")
_LEAD = MeaningWords("unit_lead")
_ALL_AMOUNTS = MeaningWords("all_amounts")
_SIDE = MeaningWords("money_side")
_EXCHANGE = MeaningWords("exchange")
_CLAUSE_ENDS = str.maketrans(dict.fromkeys("，；。、！？（）【】!?()[]|/—–\n", ";") | {"_": " "})
_FIGURE_CHARACTERS = "0123456789.,-"
_YEARS = range(1990, 2100)
# A word of up to this many letters, such as "wan" or 分, is more often a name or a part of another word.
_SHORT_WORD = 3
# A smaller figure is more often a banknote or a door number than a unit.
_ROUND_FIGURE = 1000


class StatedMoney(NamedTuple):
    """What one text says about the amounts of its table.

    ``factors`` convert them to yuan, and ``doubtful`` are factors that the text may or may not mean.
    ``currency`` is another currency, in the text's own words. A text that ``names_currency`` may only mention
    one.
    """

    factors: tuple[Decimal, ...] = ()
    doubtful: tuple[Decimal, ...] = ()
    currency: str = ""
    names_currency: bool = False


@lru_cache(maxsize=4096)
def stated_money(text: str, *, is_title: bool = False) -> StatedMoney:
    """Return what ``text`` states. A title or a heading is about the whole table, so fewer words suffice."""
    factors = chinese_factors(text) if "元" in text or "万" in text else []
    doubtful = []
    if is_title and (factor := money_factor(split_scale(text, or_sum=True)[1])):
        doubtful.append(factor)
    names_currency = any(split_at_currencies(text, any_code=True))
    if not (names_currency or has_scale_word(text) or YUAN.find(text)):
        return StatedMoney(tuple(factors), tuple(doubtful))
    clauses = _clauses(text)
    for clause in clauses:
        for factor, is_certain in _scales_in(clause, is_title=is_title):
            (factors if is_certain else doubtful).append(factor)
    is_in_yuan = any(map(_states_yuan, clauses))
    if is_in_yuan and not factors and not doubtful:
        factors.append(Decimal(1))
    is_changed = is_in_yuan or bool(_EXCHANGE.find(text))
    currencies = (_currency_in(clause, is_title=is_title, is_changed=is_changed) for clause in clauses)
    currency = next(filter(None, currencies), "")
    if currency and factors == [1] and not is_in_yuan:
        # The 元 in 单位：美元 (in US dollars) is not the yuan.
        factors = []
    return StatedMoney(
        tuple(dict.fromkeys(factors)),
        tuple(factor for factor in dict.fromkeys(doubtful) if factor not in factors),
        currency,
        names_currency,
    )


def stated_factor(text: str) -> Decimal | None:
    """Return the factor of the first unit of money that a title states, or None."""
    return next(iter(stated_money(text, is_title=True).factors), None)


def has_scale_word(text: str) -> bool:
    """Return whether ``text`` has a word for a scale, whatever the word means there."""
    return bool(_SCALE.find(text))


@lru_cache(maxsize=4096)
def is_label(text: str) -> bool:
    """Return whether a text such as "Unit:" announces a unit or a currency in the next cell."""
    return text.rstrip(":： ").endswith("单位") or _ALL_AMOUNTS.is_all_of(text)


def names_yuan(text: str) -> bool:
    """Return whether ``text`` names the yuan. The 元 of 美元 (US dollar) does not."""
    return bool(YUAN.find(CURRENCY.removed_from(text)))


def foreign_sums(text: str) -> Iterator[tuple[Decimal, str]]:
    """Yield the figure and the currency of each sum in another currency, as in "Gift of US$500"."""
    for before, currency, after in split_at_currencies(text):
        if figure := _figure_beside(before, after):
            yield figure, currency


def _clauses(text: str) -> list[str]:
    words = readable_label(text.translate(_CLAUSE_ENDS)).replace("U.S.", "US")
    for separator in (", ", ". ", " - "):
        words = words.replace(separator, ";")
    return [clause for clause in words.split(";") if clause.strip()]


def _scales_in(clause: str, *, is_title: bool) -> Iterator[tuple[Decimal, bool]]:
    """Yield each scale that a clause may state, and whether it certainly does."""
    for before, words, after in _SCALE.split(clause):
        if _continues_figure(before, after):
            continue
        factor = Decimal(_SCALE.value_of(words) or 1)
        lead = _lead_in(before)
        if words[0] != "0" and words.replace(",", "").replace(" ", "").isdigit():
            is_certain = _is_figure_a_unit(before, factor, after, lead)
        else:
            is_certain = _is_word_a_unit(before, words, after, lead, is_title=is_title)
        if is_certain is not None:
            yield factor, is_certain


def _is_figure_a_unit(before: str, factor: Decimal, after: str, lead: str) -> bool | None:
    """Return True if a figure such as 10,000 is a unit, False if it may be one, and None if it is not."""
    is_money = bool(YUAN.find(before + after) or CURRENCY.find(before + after))
    if lead == "label":
        is_announced = _is_bare(before) or ":" in before
    else:
        is_announced = lead == "preposition" and bool(_ALL_AMOUNTS.find(before) or _LEAD.is_all_of(before))
    if not is_announced:
        return None
    is_labelled_money = is_money and lead == "label"
    if factor < _ROUND_FIGURE and not is_labelled_money:
        return None
    if _is_bare(after):
        return lead == "label" or _is_bare(before)
    return False if is_money else None


def _is_word_a_unit(before: str, words: str, after: str, lead: str, *, is_title: bool) -> bool | None:
    """Return True if a word such as "thousands" is a unit, False if it may be one, and None if it is not."""
    is_short = words.isalpha() and len(words) <= _SHORT_WORD
    is_last = _is_bare(after)
    is_alone = is_last and _is_bare(before)
    if not lead:
        is_rare = not is_short or (is_title and words.lower() != "k") or bool(YUAN.find(before + after))
        return False if is_alone and is_rare else None
    has_yuan = bool(YUAN.find_at_start(after.strip().removeprefix("of")))
    is_distinctive = has_yuan or not is_short
    is_announced = lead == "label" or (is_title and is_distinctive)
    if is_alone or (is_last and is_announced):
        return True
    is_about_all = bool(_ALL_AMOUNTS.find(before)) or (is_title and lead != "words_only")
    if is_last and not is_short and (has_yuan or _SIDE.find(before)):
        return False
    return False if is_about_all and is_distinctive else None


def _continues_figure(before: str, after: str) -> bool:
    """Return whether the words for a scale are part of a larger figure, such as 2 million or 10,000,500."""
    return before.rstrip(" ,.")[-1:].isdigit() or after.lstrip(",.")[:1].isdigit()


def _lead_in(before: str) -> str:
    """Return the kind of the words, such as "in units of", with which ``before`` ends; "" if it has none."""
    for _start, words, rest in _LEAD.split(_without_money(before)):
        if not any(map(str.isalpha, rest)):
            return _LEAD.value_of(words) or ""
    return ""


def _without_money(text: str) -> str:
    return YUAN.removed_from(CURRENCY.removed_from(text))


def _is_bare(text: str) -> bool:
    """Return whether ``text`` has only currencies, and the words of a statement about all amounts."""
    return _ALL_AMOUNTS.has_only_fillers(_ALL_AMOUNTS.removed_from(_without_money(text)))


def _states_yuan(clause: str) -> bool:
    """Return whether a clause says only that the amounts are in yuan."""
    has_figure = any(map(str.isdigit, clause.lstrip("0123456789")))
    is_announced = _ALL_AMOUNTS.find(clause) or _LEAD.find(clause)
    return bool(is_announced) and not has_figure and _is_bare(clause) and names_yuan(clause)


def _currency_in(clause: str, *, is_title: bool, is_changed: bool) -> str:
    """Return the other currency that a clause states, or "".

    ``is_changed`` means that the text also speaks of yuan or of an exchange, which may explain the mention.
    """
    if names_yuan(clause):
        return ""
    is_about_all = bool(_ALL_AMOUNTS.find(clause))
    for before, currency, after in split_at_currencies(clause, any_code=True):
        is_alone = _is_bare(_SCALE.removed_from(before)) and _is_bare(_SCALE.removed_from(after))
        # A code that is not in the vocabulary may be a word or an abbreviation, such as ALL or TOP.
        is_code = currency.isalpha() and not CURRENCY.find(currency)
        if is_code and _is_bare(currency):
            continue
        if is_code and not is_alone and not _lead_in(before):
            continue
        is_scaled = is_alone and any(_scales_in(clause, is_title=True))
        is_explained = _EXCHANGE.find(clause) and not (_ALL_AMOUNTS.find(before) and _is_bare(before))
        if is_explained or (_figure_beside(before, after) and not is_scaled):
            continue
        is_about_side = _SIDE.find(before) and _is_bare(after)
        is_prominent = is_alone or is_title or is_about_side
        if is_about_all or (is_prominent and not is_changed):
            return currency
    return ""


def _figure_beside(before: str, after: str) -> Decimal | None:
    """Return the figure of the sum to which a currency between two texts belongs. A date is not a figure."""
    scaled = before.rstrip()
    for start, _words, rest in _SCALE.split(scaled):
        if not rest and start.rstrip()[-1:].isdigit():
            scaled = start.rstrip()
    leading = "".join(takewhile(_FIGURE_CHARACTERS.__contains__, reversed(scaled)))[::-1]
    # The figure in "Q1 USD" is a quarter.
    if scaled.removesuffix(leading).endswith("Q"):
        leading = ""
    trailing = "".join(takewhile(_FIGURE_CHARACTERS.__contains__, after.lstrip()))
    for text in (leading, trailing):
        amount = read_amount(text.strip(".,"))
        if amount and amount.number and not (text.isdigit() and int(text) in _YEARS):
            return amount.number
    return None
