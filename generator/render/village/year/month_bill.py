"""The monthly statement: one period of a ledger with its sum, books and entries."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import _, pgettext
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer
from generator.render.answers.ledger_payments import Payment, file_of, listed_payments, standing
from generator.render.answers.passing_money import earmarked_remarks, passing_remarks, passing_sums
from generator.render.answers.remarks.carried_books import with_absent_books
from generator.render.answers.remarks.later_records import overdue_remarks
from generator.render.answers.time_spans import files_of, part_span
from generator.render.answers.village_answers import lead_answer
from generator.render.data.ledger_summary import balance_of, balance_scope, by_period, with_idle_books
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import (
    has_bare_columns,
    in_unit,
    month_day,
    rounded_amount,
)
from generator.render.parts.owner_scope import with_scope
from generator.render.village.year.bill_parts import (
    BillRow,
    category_name,
    payment_row,
    previous_balance,
    side_rows,
    yuan,
)
from generator.render.village.year.bill_rows import BillRows
from generator.render.village.year.ledger_charts import is_in_money
from generator.render.village.year.ledger_year import bill_of
from generator.render.village.year.money_kinds import money_kinds
from generator.render.village.year.month_books import MonthBooks, OwnerMoney, books_in, month_books
from generator.render.village.year.month_sum import SumLine, total_sum
from generator.render.village.year.owner_summary import OwnerSummary, owner_summary
from generator.subjects.finance.totals import SIDES

_LARGEST = 3


class MonthBill:
    """One period of a ledger of money, with all books added up.

    ``lines`` lead from the opening to the closing balance. ``balance`` is the closing one, rounded; it
    ``is_earlier`` if the item has a later period. ``year`` links to the annual statement. The ``rows`` count
    in ``unit``. The ``answer`` and the ``largest`` payments are what is shared and read aloud, with the
    remark that the next period is ``overdue``, without which the balance would pass for the current one.
    """

    def __init__(self, village_data: VillageData, files: Sequence[Resource], answer: Answer) -> None:
        """``files`` are either all of the period's published ledgers, or one of them."""
        resource = files[0]
        self._village_data = village_data
        self._files = files
        self._summaries = [village_data.summaries[file.path] for file in files]
        self._closing = balance_of(self._summaries).total
        self._year_url = bill_of(village_data, resource)
        self.sums = MoneySums(by_period(self._summaries))
        [self._summary] = self.sums.summaries
        self._last_day = village_data.covered_until(self._summary.resource)
        answer = answer._replace(
            lines=() if len(self._summary.accounts) > 1 else answer.lines, remarks=_remarks(answer, self.sums)
        )
        self.answer = with_absent_books(answer, village_data, files)
        self.labels = {side: self.sums.label(side) for side in SIDES}
        self.unit = self._summary.unit
        self.path = resource.path
        self.is_earlier = village_data.items[resource.item.name][-1].period > resource.period
        self.overdue = list(overdue_remarks(village_data, resource))

    @cached_property
    def lines(self) -> Sequence[SumLine]:
        """Return the sum of all books."""
        before = previous_balance(self._village_data, self._summary)
        summary = with_idle_books(self._summary)
        return total_sum(summary, self._last_day, before=before, closing=self._closing)

    @cached_property
    def books(self) -> MonthBooks | None:
        """Return the owners and their accounts; None for a single book."""
        first = self._files[0]
        if first.item.is_private:
            return None
        published = sum(
            resource.path in self._village_data.summaries for resource in files_of(self._village_data, first)
        )
        if len(self._files) < published or not first.item.is_ledger:
            return books_in(self._village_data, self._files)
        return month_books(self._village_data, first)

    @property
    def choices(self) -> Sequence[OwnerMoney]:
        """Return the owners with books in this period, if readers can choose among them."""
        return self.books.choices if self.books and self.books.has_choice else ()

    @cached_property
    def owner_summaries(self) -> dict[str, OwnerSummary]:
        """Return, by anchor, what is shared and read aloud for each choice of an owner."""
        balance = balance_of(self._summaries)
        books = {file.path: file_of(self._village_data, file).row_books for file in self._files}
        owners = [books[payment.resource.path][payment.row].owner.name for payment in self._payments]
        summaries = {}
        for money in (*self.choices, *(self.books.absent_groups if self.books else ())):
            names = money.owner_names
            owner_payments = [
                payment for payment, owner in zip(self._payments, owners, strict=True) if owner in names
            ]
            summaries[money.anchor] = owner_summary(
                money, self.answer.span, self._largest_of(owner_payments), balance
            )
        return summaries

    @cached_property
    def rows(self) -> BillRows | None:
        """Return the entries; None if the item shows its rows in another way."""
        item = self._files[0].item
        if item.layout != "ledger" or item.is_private or item.schema.row is not None:
            return None
        files = [file_of(self._village_data, file) for file in self._files]
        return BillRows(
            self.sums, files, self._kind_url, {choice.anchor: choice.owner_names for choice in self.choices}
        )

    @cached_property
    def _payments(self) -> Sequence[Payment]:
        return standing(listed_payments(self._village_data, self._summaries))

    @cached_property
    def largest(self) -> tuple[BillRow, ...]:
        """Return the largest payments."""
        return self._largest_of(self._payments)

    def _largest_of(self, payments: Sequence[Payment]) -> tuple[BillRow, ...]:
        largest = payments[:_LARGEST]
        return tuple(
            payment_row(self._village_data, payment, largest[0].amount, payment.note) for payment in largest
        )

    @cached_property
    def sides(self) -> tuple[BillRow, BillRow]:
        """Return the income and the spending."""
        return side_rows(self.sums)

    @property
    def balance(self) -> str:
        """Return the closing balance for a headline; "" if it is unknown."""
        return "" if self._closing is None else rounded_amount(self._closing)

    @property
    def dated_balance(self) -> str:
        """Return the closing balance with its date, for sharing and speech; "" if it is unknown."""
        if self._closing is None:
            return ""
        label = pgettext("short", "Closing balance")
        if self._last_day:
            label = _("Balance on {day}").format(day=month_day(self._last_day))
        first, *others = self._files
        if not others:
            label = part_span(label, first)
        if others or not first.owner:
            label = with_scope(label, balance_scope(self._summaries))
        return f"{label} {yuan(self._closing)}"

    @property
    def remarks_in_sum(self) -> tuple[str, ...]:
        """Return those of the answer's remarks that only repeat ``lines``."""
        return tuple(passing_remarks(passing_sums(self.sums.summaries)))

    @property
    def year(self) -> ListLink | None:
        """Return the link to the annual statement, if this ledger has one."""
        title = _("Accounts for {year}").format(year=self._summary.resource.period.end.year)
        return ListLink(title, "", None, self._year_url) if self._year_url else None

    @property
    def is_neutral(self) -> bool:
        """Return whether the sums are called money in and money out."""
        return self.sums.is_neutral

    @property
    def out_title(self) -> str:
        """Return the heading of the bars that show where the money went."""
        return self.sums.choose(
            pgettext("short", "Where it went"), pgettext("short, unclassified", "Where it went")
        )

    @property
    def largest_title(self) -> str:
        """Return the heading of the largest payments."""
        return self.sums.choose(_("The largest payments"), pgettext("unclassified", "The largest payments"))

    @property
    def figure_form(self) -> str:
        """Return the format in which a script writes an amount of the rows; "#" is the number."""
        return in_unit("#", self.unit) if has_bare_columns() else "#"

    @property
    def other_kinds(self) -> list[tuple[str, str]]:
        """Return the title and link of each category that the sums leave out, such as loans."""
        titles = {
            "income": _("See all money received under “{category}”"),
            "expense": _("See all payments under “{category}”"),
        }
        return [
            (titles[side].format(category=category_name(label)), url)
            for side, label, _value in passing_sums(self.sums.summaries)
            if (url := self._kind_url(side, label))
        ]

    def _kind_url(self, side: str, label: str) -> str:
        """Return the link to a category's page. Only the ledger of the annual statement has any."""
        target = money_kinds(self._village_data).label_url(side, label) if self._year_url else ""
        return target and f"../../{target.removeprefix(self._village_data.url)}"


def month_bill(village_data: VillageData, resource: Resource) -> MonthBill | None:
    """Return the bill of a published ledger of money with rows; None for any other table."""
    summary = village_data.summaries.get(resource.path)
    if summary is None or resource.path not in village_data.tables or not summary.accounts:
        return None
    if not resource.item.has_check(RunningBalance) or not is_in_money(summary):
        return None
    answer = lead_answer(village_data, resource)
    if answer is None:
        return None
    return MonthBill(village_data, [resource], answer)


def whole_period_bill(
    village_data: VillageData, files: Sequence[Resource], answer: Answer
) -> MonthBill | None:
    """Return one bill for a period's published ledgers; None unless they count money."""
    summaries = [village_data.summaries[file.path] for file in files]
    if not any(summary.accounts and is_in_money(summary) for summary in summaries):
        return None
    return MonthBill(village_data, files, answer)


def _remarks(answer: Answer, money: MoneySums) -> tuple[str, ...]:
    """Return the answer's note. No caveat displaces the one on an earmarked grant."""
    return tuple(dict.fromkeys((*earmarked_remarks(money.summaries), *answer.remarks)))
