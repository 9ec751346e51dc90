"""What is shared and read aloud of a period's ledgers while a reader has chosen one owner."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.core.language import _
from generator.render.answers.ledger_wording import flows_sentence
from generator.render.answers.passing_money import passing_remarks, passing_sums
from generator.render.answers.remarks.carried_books import carried_remark
from generator.render.answers.time_spans import dated
from generator.render.data.money_sums import MoneySums
from generator.render.parts.number_text import rounded_amount
from generator.render.village.year.bill_parts import BillRow
from generator.render.village.year.month_books import OwnerMoney
from generator.subjects.finance.village_balance import VillageBalance


class OwnerSummary(NamedTuple):
    """One owner's period in words. ``balance`` is rounded, and is "" if it is unknown."""

    sentence: str
    balance: str
    dated_balance: str
    largest: Sequence[BillRow] = ()
    # The remarks that only repeat lines of the owner's sum.
    remarks_in_sum: tuple[str, ...] = ()
    # Says which of the owner's accounts keep an earlier period's balance.
    remark: str = ""


def owner_summary(
    money: OwnerMoney, span: str, largest: Sequence[BillRow], balance: VillageBalance
) -> OwnerSummary:
    """Return the words for the figures that the page shows of ``money``. ``balance`` is that of all books."""
    scope = _("{owner}, {span}").format(owner=money.name, span=span)
    rounded = ""
    dated_balance = ""
    for line in money.lines:
        if line.role == "closing":
            rounded = rounded_amount(line.value)
            dated_balance = f"{line.label} {line.figure}"
    if money.summary is None:
        return OwnerSummary(dated(_("no accounts were published."), scope), rounded, dated_balance)
    carried = [account for account in balance.carried if account.book.owner.name in money.owner_names]
    return OwnerSummary(
        sentence=dated(flows_sentence(MoneySums([money.summary])), scope),
        balance=rounded,
        dated_balance=dated_balance,
        largest=largest,
        remarks_in_sum=tuple(passing_remarks(passing_sums([money.summary]))),
        remark=carried_remark(balance, carried),
    )
