"""Proposes the payment that each invoice belongs to; a person confirms it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from generator.check.cross_checks.named_party import (
    has_legal_form,
    is_firm,
    is_go_between,
    payees_named,
    stands_in,
)
from generator.check.cross_checks.sameness import Sameness, sameness
from generator.check.figures import money
from generator.core.language import _, join_list, join_texts, ngettext
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.receipt import ROLE, receipts_in
from generator.importer.receipts.read_invoices import UploadedFile, numbers_of, with_invoices
from generator.importer.receipts.receipt_changes import key_of, row_words
from generator.importer.staging.table_csv import parse_table_rows
from generator.read.formats.invoices.invoice import Invoice
from generator.read.formats.invoices.invoice_text import amount_in, day_in
from generator.read.registers.invoice_file import Invoices
from generator.read.registers.party_file import EntryKey, fit_lines, read_party_lines

# The most days between an invoice and a payment that are matched by their amount alone.
_FARTHEST = 60
_FARTHEST_IF_NAMED = 366
# Of several matching payments, one must be this many days nearer than the others.
_NEARER = 7
_MOST_CHOICES = 100


@dataclass(frozen=True, slots=True)
class PayingRow:
    """A row of the table ``stem`` that paid money; ``numbers`` are the invoices that it has."""

    stem: str
    key: tuple[str, ...]
    title: str
    day: date
    amount: Decimal
    summary: str
    numbers: frozenset[str]
    payee: str = ""


@dataclass(frozen=True, slots=True)
class ReceiptProposal:
    """The ``payment`` proposed for a file, if any, and ``why``; ``choices`` have the likeliest first."""

    payment: PayingRow | None
    why: str
    choices: tuple[PayingRow, ...]
    is_attached: bool = False


def invoice_files(files: Sequence[UploadedFile]) -> tuple[list[UploadedFile], list[Finding]]:
    """Return the files that are invoices to be paid, and one finding for each of the others."""
    read, findings = with_invoices(files)
    kept = []
    for file in read:
        if not file.invoices:
            findings.append(Finding.of("invoice-unread", Place(file.shown_name)))
        elif any(invoice.is_red for invoice in file.invoices):
            findings.append(Finding.of("invoice-red", Place(file.shown_name)))
        else:
            kept.append(file)
    return kept, findings


def described(invoice: Invoice) -> str:
    """Return number, day and amount of an invoice in words; its parties are left out."""
    amount = _("amount unknown")
    if invoice.total is not None:
        amount = _("{amount} yuan with tax").format(amount=money(invoice.total))
    elif invoice.net is not None:
        amount = _("{amount} yuan before tax").format(amount=money(invoice.net))
    number = _("Invoice ending in {number}").format(number=invoice.short_number)
    return join_texts(" · ", (number, str(invoice.day or _("date unknown")), amount))


def payments_in(
    schema: TableSchema,
    stem: str,
    content: bytes,
    parties: bytes,
    known: Invoices,
    mappings: Sequence[ColumnMapping] = (),
) -> list[PayingRow]:
    """Return the uncancelled payments of a ledger's bytes; ``parties`` is its private file of payees."""
    names = [field.name for field in schema.fields]
    payments = list[PayingRow]()
    keys = []
    roles = ("date", "lead", "expense", ROLE, "entity", "category")
    alike = dict[object, list[int]]()
    cancelled = set[int]()
    for row in parse_table_rows(content, schema, f"{stem}.csv", mappings) or ():
        cells = dict(zip(names, row, strict=True))
        written, summary, paid, receipts, entity, category = (
            cells.get(schema.name_of(role) or "", "") for role in roles
        )
        day = day_in(written)
        amount = amount_in(paid)
        key = key_of(schema, cells)
        same = alike.setdefault((abs(amount or 0), entity, category), [])
        # Which of several equal payments was taken back is left to the clerk.
        if amount and amount < 0 and len(same) == 1:
            cancelled.add(same.pop())
        if day and amount and amount > 0 and key:
            same.append(len(payments))
            numbers = numbers_of(
                invoice for receipt in receipts_in(receipts) for invoice in known.get(receipt.sha256, ())
            )
            title = " · ".join(filter(None, (",".join(key), *row_words(schema, cells))))
            payments.append(
                PayingRow(
                    stem=stem, key=key, title=title, day=day, amount=amount, summary=summary, numbers=numbers
                )
            )
            keys.append(EntryKey(key[0], day, summary, amount))
    lines = read_party_lines(parties, payments[0].day.year) if parties and payments else None
    for index, named in fit_lines(lines or (), keys)[0].items():
        payments[index] = replace(payments[index], payee=named.payee)
    return [payment for index, payment in enumerate(payments) if index not in cancelled]


def propose(files: Sequence[Sequence[Invoice]], payments: Sequence[PayingRow]) -> list[ReceiptProposal]:
    """Return a proposal for the invoices of each file; no payment is proposed for two different ones."""
    proposals = [_proposal(invoices, payments) for invoices in files]
    claims = {
        (proposal.payment, numbers_of(invoices))
        for proposal, invoices in zip(proposals, files, strict=True)
        if proposal.payment
    }
    counts = Counter(payment for payment, _numbers in claims)
    rivalled = _("Another invoice also matches this payment; choose manually")
    for index, proposal in enumerate(proposals):
        if proposal.payment and counts[proposal.payment] > 1:
            proposals[index] = replace(proposal, payment=None, why=rivalled)
    return proposals


def _proposal(invoices: Sequence[Invoice], payments: Sequence[PayingRow]) -> ReceiptProposal:
    whole = invoices[0]
    numbers = numbers_of(invoices)
    if len(invoices) > 1:
        totals = [invoice.total for invoice in invoices if invoice.total is not None]
        whole = whole._replace(
            total=sum(totals, Decimal(0)) if len(totals) == len(invoices) else None, net=None
        )

    def distance(payment: PayingRow) -> tuple[bool, bool, bool, bool, int]:
        days = abs((payment.day - whole.day).days) if whole.day else 0
        return (
            not whole.is_for(payment.amount),
            any(_names_another(payment, invoice.seller) for invoice in invoices),
            not all(_names(payment, invoice.seller) for invoice in invoices),
            bool(payment.numbers),
            days,
        )

    choices = tuple(sorted(payments, key=distance)[:_MOST_CHOICES])
    if having := next((payment for payment in payments if numbers <= payment.numbers), None):
        return ReceiptProposal(
            None, _("Already attached to {row}").format(row=having.title), choices, is_attached=True
        )
    if doubted := next((invoice.doubted for invoice in invoices if invoice.doubts), ""):
        why = _("The invoice gives conflicting values for the {fields}; verify it first")
        return ReceiptProposal(None, why.format(fields=doubted), choices)
    if not choices or not whole.is_for(choices[0].amount):
        if len(invoices) > 1:
            why = _(
                "This file holds {count} invoices, and no payment equals their total; "
                "add them separately, or choose the payment manually"
            )
            return ReceiptProposal(None, why.format(count=len(invoices)), choices)
        why = _(
            "No payment has this amount; "
            "if the invoice was paid in instalments or together with others, choose the payment manually"
        )
        return ReceiptProposal(None, why, choices)
    _other_amount, names_another, is_unnamed, has_invoice, days = best = distance(choices[0])
    if names_another:
        why = _(
            "The amount is the same, but the seller differs from the ledger's; "
            "check it and choose the payment manually"
        )
        return ReceiptProposal(None, why, choices)
    # The second choice is as good in everything but its date, and is not clearly further away.
    if len(choices) > 1 and (second := distance(choices[1]))[:4] == best[:4] and second[4] - days < _NEARER:
        return ReceiptProposal(None, _("Several payments have this amount; choose one manually"), choices)
    if has_invoice:
        why = _("The payment of this amount already has another invoice; choose the payment manually")
        return ReceiptProposal(None, why, choices)
    if days > (_FARTHEST if is_unnamed else _FARTHEST_IF_NAMED):
        why = _(
            "The payment with this amount is {days} days from the invoice date; choose the payment manually"
        )
        return ReceiptProposal(None, why.format(days=days), choices)
    amount_reason = (
        _("same amount") if whole.total is not None else _("the amount may match once tax is added")
    )
    seller_reason = _("seller not compared") if is_unnamed else _("the seller matches")
    reasons = [amount_reason, seller_reason]
    if days:
        reasons.append(ngettext("{days} day apart", "{days} days apart", days).format(days=days))
    elif whole.day is not None:
        reasons.append(_("same day"))
    return ReceiptProposal(choices[0], join_list(reasons), choices)


def _names(payment: PayingRow, seller: str) -> bool:
    """Return whether the seller is the payee or, if the payee is not a firm, appears in the summary."""
    is_payee = any(sameness(payee, seller) is Sameness.CERTAIN for payee in payees_named(payment.payee))
    return is_payee or (not is_firm(payment.payee) and stands_in(seller, payment.summary))


def _names_another(payment: PayingRow, seller: str) -> bool:
    """Return whether the row has a firm that is not shown to be the seller, so that the clerk must choose."""
    in_summary = has_legal_form(payment.summary) and not stands_in(seller, payment.summary)
    as_payee = is_firm(payment.payee) and not _names(payment, seller)
    return bool(seller) and not is_go_between(seller) and (in_summary or as_payee)
