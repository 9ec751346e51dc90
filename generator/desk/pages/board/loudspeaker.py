"""Words a ledger's month for the village's loudspeaker: one minute, without names."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import ROUND_HALF_UP, Decimal

from generator.core.language import _, pgettext, translate_term
from generator.core.language.translate import current_language
from generator.core.values.resource import Resource
from generator.read.formats.cells.numerals import chinese_digits, chinese_number
from generator.render.answers.time_spans import part_span
from generator.render.answers.village_answers import resource_answers
from generator.render.data.ledger_summary import with_idle_books
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, in_unit, plain_amount
from generator.render.parts.place_names import place_name
from generator.render.village.year.ledger_charts import in_yuan
from generator.render.village.year.month_bill import MonthBill

# The ordinary Chinese numerals (一二三), as opposed to those written on cheques.
_PLAIN = "1"
_YEAR = re.compile(r"\d{4}(?=年)")
_AMOUNT = re.compile(r"(?<![\d.,])(?P<sign>[-−]?)(?P<number>\d[\d,]*(?:\.\d+)?)(?P<scale>[万亿]?)(?=元)")
_SCALES = {"": 1, "万": 10**4, "亿": 10**8}
# Spaces next to a non-ASCII character, such as a Chinese one.
_BLANK = re.compile(r"(?<=[^\x00-\x7f]) +| +(?=[^\x00-\x7f])")
# Written numerals and their spoken forms: 一十五 is read 十五, and 二千 is read 两千.
_SHORTER = (("^一十", "十"), ("^二$|^二(?=[万亿])|二(?=千)", "两"), ("〇", "零"))

# What is read in a minute, slowly: in Chinese characters, and in the letters of an alphabet.
_CHARACTERS = 240
_LETTERS = 720


def loudspeaker_text(
    village_data: VillageData, resource: Resource, bill: MonthBill, days: Sequence[tuple[str, str]]
) -> str:
    """Return the totals with what they leave out, and as many payments and ``days`` as fit a minute."""
    summary = village_data.summaries[resource.path]
    total = in_yuan(with_idle_books(summary))
    balance = next(
        (answer for answer in resource_answers(village_data, resource) if answer.name == "balance"), None
    )
    left = ""
    if balance is not None and total.closing is not None:
        left = _("{span}, the accounts hold {amount}. ").format(
            span=part_span(balance.span, resource), amount=_about(total.closing)
        )
    flows = bill.sums.choose(
        _("Income was {income}, spending {expense}. "), _("{income} came in and {expense} went out. ")
    )
    opening = [
        _("Attention, please: {village}, {item}, {span}. ").format(
            village=place_name(village_data.village),
            span=bill.answer.span,
            item=translate_term(resource.item.title),
        ),
        flows.format(income=_about(bill.sums.total("income")), expense=_about(bill.sums.total("expense"))),
        left,
        *bill.answer.remarks,
    ]
    closing = _("Every entry is on the village's public pages. Please put any question to the village.")
    wordings = (
        bill.sums.choose(
            _("The largest payment was {what}, {amount}. "),
            pgettext("unclassified", "The largest payment was {what}, {amount}. "),
        ),
        _("Next came {what}, {amount}. "),
        _("Then {what}, {amount}. "),
    )
    payments = [
        wording.format(what=row.neutral_label or row.label, amount=row.figure)
        for wording, row in zip(wordings, bill.largest, strict=False)
    ]
    reminders = [_("{when}: {what}. ").format(when=when, what=what) for when, what in days]
    if reminders:
        reminders[0] = _("From today on, remember: ") + reminders[0]
    again = [_("Once more: ") + left] if left else []
    counts = [0, 0, 0]
    language = current_language()
    is_chinese = language is None or language.code.partition("-")[0] == "zh"

    def text() -> str:
        chosen = (
            part
            for parts, count in zip((payments, reminders, again), counts, strict=True)
            for part in parts[:count]
        )
        sentences = (*opening, *chosen, closing)
        if is_chinese:
            return spoken_figures("".join(sentences))
        return " ".join(sentence.strip() for sentence in sentences if sentence)

    # Add payments (0), dates (1) and the repetition (2) in turn, so that the first payment and the first date
    # fit even if labels are long.
    for kind in (0, 1, 0, 1, 0, 1, 1, 2):
        counts[kind] += 1
        if len(text()) > (_CHARACTERS if is_chinese else _LETTERS):
            counts[kind] -= 1
    return text()


def _about(value: Decimal) -> str:
    """Return an amount in whole 元, and say so if that is not all of it."""
    # Adding 0 turns a negative zero into 0.
    whole = value.quantize(Decimal(1), ROUND_HALF_UP) + 0
    figure = in_unit(plain_amount(whole), YUAN)
    return figure if whole == value else _("about {amount}").format(amount=figure)


def spoken_figures(text: str) -> str:
    """Return ``text`` without blanks, its years digit by digit and its amounts in characters.

    Small counts and days stay digits, which people and machines read alike.
    """
    text = _YEAR.sub(lambda year: chinese_digits(year[0], _PLAIN).replace("〇", "零"), _BLANK.sub("", text))
    return _AMOUNT.sub(_amount, text)


def _amount(match: re.Match[str]) -> str:
    whole, point, fraction = chinese_number(
        Decimal(match["number"].replace(",", "")) * _SCALES[match["scale"]], _PLAIN
    ).partition(".")
    for written, spoken in _SHORTER:
        whole = re.sub(written, spoken, whole)
    return f"{'负' * bool(match['sign'])}{whole}{'点' * bool(point)}{fraction.replace('〇', '零')}"
