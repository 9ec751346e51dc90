"""Says which of the names, invoices and tables that a red flag compares the records lack."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from generator._internal.audit.flags.evidence.attached_invoices import read_invoices
from generator._internal.audit.flags.evidence.invoices import (
    InvoiceInDoubt,
    InvoiceLate,
    InvoiceOtherBuyer,
    InvoiceOtherSeller,
    InvoiceShort,
)
from generator._internal.audit.flags.evidence.overused_invoices import InvoiceOverused
from generator._internal.audit.flags.evidence.shown_payees import shown_payees
from generator._internal.audit.flags.income.other_payees import PaidToOther
from generator._internal.audit.flags.income.unbooked import FundNotBooked, IncomeNotBooked
from generator._internal.audit.flags.officers.own_interest import (
    OfficerBuilder,
    OfficerOnWelfare,
    OfficerTenant,
)
from generator._internal.audit.flags.officers.taken_money import HandlerApproves, OfficerDebtor
from generator._internal.audit.flags.payments.cash import CashAboveLimit
from generator._internal.audit.flags.payments.likeness import total_of
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.bank_marks.bank_ledger import undivided_months
from generator._internal.checks.books.officers import officers_of
from generator._internal.checks.books.parties import parties_of, signers_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.stated_sums import READERS, RENT
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.figures import money
from generator._internal.messages import _

_ON_OFFICERS = {OfficerBuilder, OfficerDebtor, OfficerTenant, OfficerOnWelfare}
_ON_PAYEES = {
    SplitSpending,
    PaidAgain,
    Hospitality,
    OfficerBuilder,
    OfficerDebtor,
    PaidToOther,
    InvoiceOtherSeller,
}
_ON_ANY_TABLE = {IncomeNotBooked, FundNotBooked}
_ON_INVOICES = {
    InvoiceOverused,
    InvoiceShort,
    InvoiceOtherBuyer,
    InvoiceOtherSeller,
    InvoiceLate,
    InvoiceInDoubt,
}


def missing_inputs(red_flag: RedFlag, books: Books) -> Iterator[str]:
    """Yield a sentence for each thing that ``red_flag`` lacks: officers, parties, invoices, tables."""
    kind = type(red_flag)
    if (
        kind in _ON_OFFICERS
        and not officers_of(books)
        and any(map(books.resources, kind.needs or kind.also_reads))
    ):
        yield _("没有干部名册、监督委员会或选举的记录，不知道谁是干部，没有比对姓名")
    if kind in (Hospitality, OfficerBuilder) and (shown := books.once(shown_payees)):
        yield from _without_payee(books, {entry for entry, names in shown.items() if names})
    elif kind in _ON_PAYEES:
        yield from books.once(_without_payee)
    if kind is HandlerApproves:
        yield from _without_approver(books)
    if kind in _ON_INVOICES:
        yield from books.once(_without_invoice)
    if kind is CashAboveLimit and books.once(undivided_months):
        yield _("账上没有分现金和银行的月份，没有比对")
    if kind is OfficerTenant:
        rents = [e for e in books.incomes if e.category in RENT.categories and not parties_of(books, e).payee]
        yield from _said_of(
            rents, _("{count} 笔收入（共 {amount} 元）没有记下交款人，不知道是谁交的：{rows}。")
        )
    if kind in _ON_ANY_TABLE and not any(books.resources(one) for one in kind.also_reads if one in READERS):
        yield _("没有可以和账对照的表，没有比对")


def _without_invoice(books: Books) -> list[str]:
    if not (known := books.once(read_invoices)):
        return [_("账上没有附读得出的发票，没有比对")] if books.payments else []
    lacking = [e for e in books.payments if not any(one.sha256 in known for one in e.row.receipts)]
    return _said_of(lacking, _("{count} 笔支出（共 {amount} 元）没有附读得出的发票，没有比对：{rows}。"))


def _without_payee(books: Books, shown: Collection[LedgerEntry] = ()) -> list[str]:
    if books.config.settings.private_content is None:
        return []
    lacking = [one for one in books.payments if not parties_of(books, one).payee and one not in shown]
    if (
        lacking
        and not shown
        and not any(parties_of(books, one).payee for one in books.entries if not one.is_income)
    ):
        return [_("没有记下收款方，付给了谁只看了摘要")]
    return _said_of(
        lacking, _("{count} 笔支出（共 {amount} 元）没有记下收款方，付给了谁只看了摘要：{rows}。")
    )


def _without_approver(books: Books) -> list[str]:
    lacking = [one for one in books.payments if not all(signers_of(books, one))]
    if lacking and len(lacking) == len(books.payments):
        return [_("没有记下经办人和审批人，没有比对")]
    return _said_of(lacking, _("{count} 笔支出（共 {amount} 元）没有记下经办人或审批人，没有比对：{rows}。"))


def _said_of(entries: Sequence[LedgerEntry], sentence: str) -> list[str]:
    rows = title_of_rows([one.row for one in sorted(entries, key=lambda one: -one.amount)])
    return (
        [sentence.format(count=len(entries), amount=money(total_of(entries)), rows=rows)] if entries else []
    )
