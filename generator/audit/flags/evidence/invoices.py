"""Red flags on invoices that are too small, made out to someone else, late or contradictory."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal

from generator.audit.flags.accounted import accounted
from generator.audit.flags.evidence.attached_invoices import has_bill, invoiced
from generator.audit.flags.evidence.invoice_cover import lowest_readings
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.named_party import is_another, is_firm
from generator.check.cross_checks.parties import is_ours, may_be_ours, parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _, ngettext
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.nature import Nature
from generator.core.values.table import ZERO
from generator.read.formats.invoices.invoice import Invoice, joined
from generator.subjects.finance.rows import LedgerEntry

GENUINE = N_("The original invoice, and its number on the tax authority's verification site.")


def _share(entry: LedgerEntry, invoices: Iterable[Invoice]) -> Decimal:
    """Return how much of a payment rests on ``invoices``; all of it if the amount of one is unknown."""
    return min(entry.amount, sum((abs(invoice.most or entry.amount) for invoice in invoices), Decimal(0)))


class InvoiceShort(RedFlag):
    """A payment whose invoices are for less than was paid."""

    name = "invoice-short"
    kind = N_("Invented spending")
    title = N_("The invoice is for less than was paid")
    question = N_("What supports the rest of the payment?")
    rule = N_(
        "A payment exceeds the total of its invoices, including tax, by ¥{least:,} or more. If only the "
        "pre-tax amount could be read, a tax rate of 13% is assumed. The payment is noted but not flagged if "
        "it has another receipt whose amount could not be read, or if the difference is at most ¥{fee:,}."
    )
    example = N_("¥1,300 is paid on an invoice for ¥1,000.")
    why = N_("An invoice proves only the amount that it states.")
    innocent = N_(
        "Other invoices have not been attached yet; "
        "part of the money went to farmers, who do not issue invoices."
    )
    look_at = N_("All documents attached to the voucher, and what the payee really received.")
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    least: Decimal = Decimal(1)
    fee: Decimal = Decimal(50)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment."""
        for payment in books.once(invoiced):
            paid = payment.entry.amount
            most = lowest_readings([payment.limits])
            covered = paid if most is None else max(sum(most.values(), ZERO), ZERO)
            if (excess := paid - covered) >= self.least:
                sentence = ngettext(
                    "¥{paid} was paid; its {count} invoice covers at most ¥{covered}, ¥{excess} less.",
                    "¥{paid} was paid; its {count} invoices cover at most ¥{covered}, ¥{excess} less.",
                    len(payment.invoices),
                ).format(
                    paid=money(paid),
                    count=len(payment.invoices),
                    covered=money(covered),
                    excess=money(excess),
                )
                is_open = excess <= self.fee or has_bill(books, payment.unread)
                yield (self.gap if is_open else self.flag)([payment.entry.row], excess, sentence)


class InvoiceOtherBuyer(RedFlag):
    """An invoice that is made out to somebody other than the village."""

    name = "invoice-other-buyer"
    kind = N_("Costs shifted to the village")
    title = N_("The invoice is not made out to the village")
    question = N_("Why did the village pay somebody else's invoice?")
    rule = N_(
        "The buyer on an invoice is not the village committee, the collective, "
        "the party branch or a villagers' group. Each buyer produces one flag per year. "
        "Money collected or paid on behalf of others is excluded. "
        "Invoices attached only as photos are not checked, because the QR code does not contain the buyer."
    )
    example = N_("The village pays ¥1,000 on an invoice made out to a building supplier.")
    why = N_("The expenses of another organisation or an individual may have been charged to the village.")
    innocent = N_(
        "It was paid on another organisation's behalf; "
        "a meter or phone line is still registered to somebody else, "
        "or under the name from before villages or townships merged; the name was mistyped on the invoice."
    )
    look_at = N_("The buyer on the invoice, where the goods are and who uses them.")
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each other buyer and year, without its name: it may be a person's."""
        groups: dict[tuple[int, str], dict[LedgerEntry, list[Invoice]]] = {}
        for entry, invoice in _attached(books):
            if not invoice.buyer or is_ours(books, invoice.buyer) or may_be_ours(books, invoice.buyer):
                continue
            if not (links_of(books)[entry].nature is Nature.PASSED_ON and accounted(books, entry)):
                groups.setdefault((entry.day.year, invoice.buyer), {}).setdefault(entry, []).append(invoice)
        for group in groups.values():
            amount = sum(map(_share, group, group.values()), ZERO)
            first = next(iter(group.values()))[0]
            sentence = ngettext(
                "The buyer on the invoice ending in {number} is not the village; "
                "{count} payment totalling ¥{amount} has this buyer.",
                "The buyer on the invoice ending in {number} is not the village; "
                "{count} payments totalling ¥{amount} have this buyer.",
                len(group),
            )
            sentence = sentence.format(number=first.short_number, count=len(group), amount=money(amount))
            yield self.flag([entry.row for entry in group], amount, sentence)


class InvoiceOtherSeller(RedFlag):
    """An invoice from another firm than the one that its payment names."""

    name = "invoice-other-seller"
    kind = N_("Invented spending")
    title = N_("An invoice is not from the firm that was paid")
    question = N_("Why is a payment to one firm supported by an invoice from another?")
    rule = N_(
        "The payee in the ledger is an organisation, and the seller on the invoice is clearly a different "
        "one. The rule does not apply if the payee is an individual or is not recorded, "
        "or if a tax or finance office issued the invoice on the seller's behalf."
    )
    example = N_("A computer firm is paid, but the invoice is from a hotel.")
    why = N_("Spending that is not allowed may be booked under another name.")
    innocent = N_(
        "The wrong file was attached; "
        "the ledger uses the shop's trading name, while the invoice uses its registered name."
    )
    look_at = N_("The seller and goods on the invoice, and the payee on the bank's slip.")
    needs = (LEDGER,)
    parties_ahead = 0
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such payment, without the seller's name: it may be a person's."""
        for payment in books.once(invoiced):
            payee = parties_of(books, payment.entry).payee
            if not is_firm(payee):
                continue
            if others := [invoice for invoice in payment.invoices if is_another(payee, invoice.seller)]:
                sentence = _(
                    "The seller of the invoice ending in {number} is not the firm that the ledger names."
                ).format(number=others[0].short_number)
                yield self.flag([payment.entry.row], _share(payment.entry, others), sentence)


class InvoiceLate(RedFlag):
    """An invoice that is dated long after its payment."""

    name = "invoice-late"
    kind = N_("Invented spending")
    title = N_("The invoice is dated long after the payment")
    question = N_("What was the payment based on at the time?")
    rule = N_(
        "An invoice is dated more than {invoice_days} days after its payment, or after the last instalment."
    )
    example = N_("Money was paid on 10 January, and its invoice is dated 20 May.")
    why = N_("An invoice issued after the event may have been obtained only to balance the books.")
    innocent = N_(
        "The payment was made first and invoiced on completion or at the end of the year; "
        "an incorrect invoice was reissued."
    )
    look_at = N_("The contract, receipt and acceptance note from the time of payment.")
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    invoice_days: int = 90

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each payment with such an invoice."""
        last = {invoice.number: entry for entry, invoice in _attached(books)}
        for payment in books.once(invoiced):
            waits = {
                invoice: (invoice.day - payment.entry.day).days
                for invoice in payment.invoices
                if invoice.day and last[invoice.number] is payment.entry
            }
            if late := [invoice for invoice, days in waits.items() if days > self.invoice_days]:
                days, number = max((waits[invoice], invoice.short_number) for invoice in late)
                whose = self.whose("invoice_days", books.config)
                sentence = _(
                    "The invoice ending in {number} was issued {days} days after the payment, "
                    "more than {line} days ({whose})."
                )
                sentence = sentence.format(number=number, days=days, line=self.invoice_days, whose=whose)
                yield self.flag([payment.entry.row], _share(payment.entry, late), sentence)


class InvoiceInDoubt(RedFlag):
    """An invoice whose QR code, text and XML do not say the same."""

    name = "invoice-in-doubt"
    kind = N_("Invented spending")
    title = N_("An invoice contradicts itself")
    question = N_("Has this invoice been altered?")
    rule = N_(
        "The number, date, amount or name on an invoice differs between its QR code, printed text, "
        "amount in words and XML, or between copies of the invoice."
    )
    example = N_("The printed amount differs from that in the QR code.")
    why = N_(
        "When the printed text of an invoice is altered, "
        "the QR code often still contains the original figure."
    )
    innocent = N_("The layout is unusual, and the program misread it.")
    look_at = GENUINE
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each payment with such an invoice, and for each number whose copies differ."""
        sentence = _("The invoice ending in {number} gives conflicting values for the {fields}.")
        doubted = dict[LedgerEntry, Invoice]()
        copies = dict[str, dict[LedgerEntry, Invoice]]()
        for entry, invoice in _attached(books):
            if invoice.doubts:
                doubted.setdefault(entry, invoice)
            else:
                copies.setdefault(invoice.number, {}).setdefault(entry, invoice)
        for entry, doubtful in doubted.items():
            yield self.flag(
                [entry.row],
                entry.amount,
                sentence.format(number=doubtful.short_number, fields=doubtful.doubted),
            )
        for number, by_entry in copies.items():
            if len(by_entry) > 1 and (doubtful := joined(list(by_entry.values()))).doubts:
                amount = sum((_share(entry, [copy]) for entry, copy in by_entry.items()), ZERO)
                message = sentence.format(number=doubtful.short_number, fields=doubtful.doubted)
                yield self.flag([entry.row for entry in reversed(by_entry)], amount, message, subject=number)


def _attached(books: Books) -> Iterator[tuple[LedgerEntry, Invoice]]:
    return ((payment.entry, invoice) for payment in books.once(invoiced) for invoice in payment.invoices)
