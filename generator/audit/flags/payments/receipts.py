"""The red flag for a receipt that backs two payments.

A *use* is a row that cites receipts, and its *papers* are those receipts. A "standing_paper", such as a
contract, may rightly be attached to many rows.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from generator.audit.flags.evidence.attached_invoices import (
    excesses,
    is_counted,
    paid_in_parts,
    with_receipts,
)
from generator.audit.flags.evidence.packed_rows import (
    PackedRows,
    ReceiptUse,
    SharedUse,
    packed,
    shared_uses,
)
from generator.audit.flags.likeness import NEIGHBOURS, same_payee
from generator.audit.flags.red_flag import CountyRedFlag
from generator.check.cross_checks.links import links_of, same_matter, words_in, words_said
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared, without_covered
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry


class ReceiptTwice(CountyRedFlag[PackedRows]):
    """One stored receipt on two rows, of one village or of several."""

    name = "receipt-twice"
    kind = N_("Claiming twice")
    title = N_("The same receipt is attached in two places")
    question = N_("Why is one receipt attached to more than one row?")
    rule = N_(
        "The same receipt file is attached to two payments or projects, in any month or village. "
        "The rule excludes an invoice that is large enough to cover all the payments, "
        "rows split from a single voucher, and attached contracts or resolutions. "
        "Payments that look like instalments are noted but not flagged."
    )
    example = N_(
        "An invoice for cement bought in January is attached again to a payment for saplings in June."
    )
    why = N_("A receipt can support only one expense.")
    innocent = N_(
        "One invoice was paid in instalments; several villages made a joint purchase; "
        "the wrong file was attached."
    )
    look_at = N_("The amount, date and buyer on the original, and whether it covers these payments together.")
    needs = ()
    also_reads = (LEDGER,)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each receipt that one village has used twice; the last payment comes first."""
        by_receipt: dict[str, list[ReceiptUse]] = {}
        for use, papers in books.once(_uses):
            for digest, is_read in papers.items():
                if not (is_read and use.entry in books.once(paid_in_parts)):
                    by_receipt.setdefault(digest, []).append(use)
        flags = []
        for digest, uses in by_receipt.items():
            odd = [use for earlier, use in pairwise(uses) if not _is_same_money(books, earlier, use)]
            if not odd:
                continue
            last = odd[-1]
            amount = sum((use.amount for use in odd), ZERO)
            if last.entry and is_counted(books, digest):
                amount = min(amount, books.once(excesses).get(last.entry, amount))
            rows = [last.row, *(use.row for use in uses if use is not last)]
            sentence = _("One receipt is attached to {count} rows.").format(count=len(uses))
            if all(_may_be_parts(books, earlier.entry, later.entry) for earlier, later in pairwise(uses)):
                yield self.gap(rows, amount or None, sentence, subject=digest)
            else:
                flags.append(self.flag(rows, amount or None, sentence, subject=digest))
        yield from without_covered(flags)

    def facts(self, books: Books) -> Iterator[PackedRows]:
        """Yield the village's rows with receipts."""
        return packed(books, books.once(_uses))

    def compare(self, facts: Sequence[PackedRows], config: CountyConfig) -> Iterator[Flag]:
        """Yield a flag in each village that shares a receipt; read invoices are left to invoice-overused."""
        shared: dict[str, list[SharedUse]] = {}
        for use in shared_uses(facts):
            for digest in use.papers:
                shared.setdefault(digest, []).append(use._replace(row=use.row._replace(receipts=(digest,))))
        for digest, uses in shared.items():
            villages = {
                slug: list(village_uses) for slug, village_uses in groupby(uses, lambda use: use.row.village)
            }
            if len(villages) == 1 or all(use.papers[digest] for use in uses):
                continue
            sentence = _(
                "The same receipt is attached in the records of {count} villages or offices."
            ).format(count=len(villages))
            for slug, village_uses in villages.items():
                # A project's row and its payments are the same money.
                amount = (
                    sum(use.amount for use in village_uses if use.row.item == LEDGER)
                    or village_uses[0].amount
                )
                others = (use for use in uses[:NEIGHBOURS] if use.row.village != slug)
                rows = tuple(use.row for use in (*village_uses, *others))
                yield Flag(
                    name=self.name,
                    village=slug,
                    subject=digest,
                    day=village_uses[0].day,
                    amount=amount or None,
                    message=sentence,
                    rows=rows,
                    is_dated=rows[0].item == LEDGER,
                )


def _uses(books: Books) -> list[tuple[ReceiptUse, dict[str, str]]]:
    """Return projects and then payments, each with its receipts and whether these were read as invoices."""
    projects = (thing.row for thing in things_of(books).of_item("projects") if thing.row.receipts)
    uses = [ReceiptUse(row, row.resource.period.end, row.number("已付") or ZERO, None) for row in projects]
    uses += (payment.use for payment in books.once(with_receipts))
    receipt_uses = []
    for use in uses:
        papers = {}
        for receipt in use.row.receipts:
            if not words_in(receipt.caption, "standing_paper"):
                is_read = use.entry and is_counted(books, receipt.sha256)
                papers[receipt.sha256] = "read" if is_read else ""
        receipt_uses.append((use, papers))
    return receipt_uses


def _is_same_money(books: Books, first: ReceiptUse, second: ReceiptUse) -> bool:
    if second.entry and not first.entry:
        return things_of(books).of_row(first.row) in links_of(books)[second.entry].things
    is_one_voucher = first.day == second.day and first.row.role("voucher") == second.row.role("voucher") != ""
    return is_one_voucher and first.amount != second.amount


def _may_be_parts(books: Books, first: LedgerEntry | None, second: LedgerEntry | None) -> bool:
    if not first or not second:
        return second is not None
    if first.book.owner != second.book.owner or same_payee(books, first, second) is False:
        return False
    return same_matter(first, second) and words_said(first, "instalment") != words_said(second, "instalment")
