"""The red flag for an invoice that is used beyond its amount, in one village or in several."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from operator import attrgetter

from generator.audit.flags.evidence.attached_invoices import invoiced
from generator.audit.flags.evidence.invoice_cover import overpaid
from generator.audit.flags.evidence.invoices import GENUINE
from generator.audit.flags.evidence.packed_rows import PackedRows, SharedUse, packed, shared_uses
from generator.audit.flags.likeness import total_of
from generator.audit.flags.red_flag import CountyRedFlag
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, ngettext
from generator.core.values.flag import Flag, FlaggedRow, NotCompared, short_digest
from generator.core.values.table import ZERO

_MOST_ROWS = 20


class InvoiceOverused(CountyRedFlag[PackedRows]):
    """One invoice number on payments that together exceed it, in one village or in several."""

    name = "invoice-overused"
    kind = N_("Claiming twice")
    title = N_("The claims on an invoice exceed its total")
    question = N_("Why do these payments use the same invoice?")
    rule = N_(
        "The same invoice number is attached to several payments, in any month or village, and together they "
        "exceed the invoice total. If only the pre-tax amount could be read, a tax rate of 13% is assumed."
    )
    example = N_("An invoice for ¥1,000 is claimed in full in January and again in March.")
    why = N_("An electronic invoice can be printed again and again, and each copy looks like the original.")
    innocent = N_(
        "The wrong file was attached; one payment has another invoice that has not been attached yet."
    )
    look_at = GENUINE
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each invoice that one village has overpaid; the last payment comes first."""
        uses = books.once(invoiced)
        amounts = [payment.entry.amount for payment in uses]
        limits = [payment.limits for payment in uses]
        for indexes, covered in overpaid(amounts, limits):
            entries = [uses[index].entry for index in reversed(indexes)]
            paid = total_of(entries)
            number = _most_shared(uses[index].limits for index in indexes)
            rows = [entry.row for entry in entries]
            sentence = _sentence(number, len(entries), paid, covered)
            report = self.gap if covered is None else self.flag
            yield report(rows, paid - (covered or 0), sentence, subject=number)

    def facts(self, books: Books) -> Iterator[PackedRows]:
        """Yield the payments with invoices."""
        return packed(books, ((payment.use, payment.limits) for payment in books.once(invoiced)))

    def compare(self, facts: Sequence[PackedRows], config: CountyConfig) -> Iterator[Flag]:
        """Yield a flag in each village whose invoice, with another village's payments, is exceeded."""
        uses = list(shared_uses(facts))
        limits = []
        for use in uses:
            limits.append({number: Decimal(most) if most else None for number, most in use.papers.items()})
        for indexes, covered in overpaid([use.amount for use in uses], limits):
            group = sorted((uses[index] for index in indexes), key=attrgetter("day"), reverse=True)
            paid = sum((use.amount for use in group), ZERO)
            number = _most_shared(use.papers for use in group)
            latest = {use.row.village: use for use in reversed(group)}
            if len(latest) == 1:
                continue
            for slug, latest_use in latest.items():
                others = [use for use in group[:_MOST_ROWS] if use is not latest_use]
                cited_number = number if number in latest_use.papers else min(latest_use.papers)
                yield Flag(
                    name=self.name,
                    village=slug,
                    subject=number,
                    day=latest_use.day,
                    amount=latest_use.amount if covered is None else paid - covered,
                    message=_sentence(cited_number, len(group), paid, covered),
                    rows=tuple(map(_cited, (latest_use, *others))),
                    is_likely=covered is None,
                )


def _most_shared(numbers: Iterable[Iterable[str]]) -> str:
    return Counter(number for invoice_numbers in numbers for number in invoice_numbers).most_common(1)[0][0]


def _cited(use: SharedUse) -> FlaggedRow:
    """Return the row, with a digest that covers its invoices too."""
    return use.row._replace(digest=short_digest(use.row.digest, *map("=".join, use.papers.items())))


def _sentence(number: str, count: int, paid: Decimal, covered: Decimal | None) -> str:
    if covered is None:
        sentence = ngettext(
            "{count} payment totals ¥{paid}; the amount of the invoices, one ending in {number}, is unknown.",
            "{count} payments total ¥{paid}; the amount of the invoices, one ending in {number}, is unknown.",
            count,
        )
    else:
        sentence = ngettext(
            "{count} payment totals ¥{paid}; the invoices, one ending in {number}, cover at most ¥{covered}.",
            "{count} payments total ¥{paid}; the invoices, one ending in {number}, cover at most ¥{covered}.",
            count,
        )
    return sentence.format(count=count, paid=money(paid), number=number[-8:], covered=money(covered or ZERO))
