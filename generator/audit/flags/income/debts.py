"""The red flag on loans and repayments that differ between the ledger and the table of debts.

The columns used are 种类 (kind) and 期末余额 (closing balance). See ``sum_flag`` for linked, guessed and
pooled entries.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal

from generator.audit.flags.income.other_payees import paid_to_others
from generator.audit.flags.income.sum_flag import SumFlag, subject_of_sum
from generator.audit.flags.red_flag import LARGE_EXPENSE
from generator.check.cross_checks.booked_sums import BookedSum, booked_sums
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.newest_rows import current_rows
from generator.check.cross_checks.table_sums import (
    BORROWED,
    COLLECTED,
    OWED_TO_US,
    REPAID,
)
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _, translate_term
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.nature import Nature
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry, Row


class DebtDiffers(SumFlag):
    """A loan or a repayment is in only one of the ledger and the table of debts."""

    name = "debt-differs"
    kind = N_("Loans differ from the ledger")
    title = N_("What was borrowed or repaid differs from the ledger")
    question = N_("Where did this loan or repayment come from, and where did it go?")
    rule = N_(
        "The change in a loan in the table of debts differs from the ledger by ¥{least:,} or more, "
        "or a payable fell by at least that much more than the ledger shows was paid. "
        "Amounts waived by a meeting are deducted. "
        "The rule also flags loans and repayments that are in the ledger but not in the period's table, "
        "repayments that exceed the debt, and payments to someone other than the party named in the table."
    )
    example = N_(
        "A debt to the credit union grew by ¥30,000.00, but none of the money appears in the ledger."
    )
    why = N_(
        "The collective bears the debt even if the borrowed money never reaches its books. "
        "Money can also be paid out as repayment of a loan that never existed."
    )
    innocent = N_(
        "The loan went straight to a supplier; a new loan replaced an old one; the creditor had someone else "
        "collect the money; interest and principal were booked as one entry; the debt was waived."
    )
    look_at = N_("The loan contract and proof of repayment; confirm the balance with the other party.")
    needs = (LEDGER, "debts")
    also_reads = ("meeting",)
    tables = ("debts",)

    def sums(self, books: Books, item: str) -> Sequence[BookedSum]:
        """Return what the village has borrowed and paid."""
        return [
            booked_sum for booked_sum in booked_sums(books, item) if booked_sum.stated.kind is not COLLECTED
        ]

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the differences, and the ledger's loans that no row has."""
        yield from super().find(books)
        counted: defaultdict[LedgerEntry, Decimal] = defaultdict(Decimal)
        for booked_sum in self.sums(books, "debts"):
            stated = booked_sum.stated
            is_loan = stated.kind in (BORROWED, REPAID)
            for shares in (
                booked_sum.linked,
                booked_sum.guessed,
                booked_sum.pooled,
                booked_sum.surplus if is_loan else {},
            ):
                for entry, share in shares.items():
                    counted[entry] += share
            if is_loan:
                yield from self.exceeding(books, booked_sum, stated.column, stated.amount)
            if stated.kind is REPAID:
                yield from paid_to_others(self, books, booked_sum, f"{subject_of_sum(stated)}/payee")
        links = links_of(books)
        loans = (
            entry
            for entry in books.ledger.net_entries
            if links[entry].nature in (Nature.BORROWED, Nature.REPAID)
        )
        left = {entry: rest for entry in loans if (rest := entry.amount - counted[entry]) > 0}
        yield from self._unlisted(books, left)
        yield from self._beyond_debts(books, left)

    def _unlisted(self, books: Books, left: dict[LedgerEntry, Decimal]) -> Iterator[Flag | NotCompared]:
        """Yield the loans and repayments that are missing from a table that states all its changes."""
        booked_places = {booked_sum.stated.row.place for booked_sum in booked_sums(books, "debts")}
        incomplete = {row.resource.period for row in books.rows("debts") if row.place not in booked_places}
        incomplete.update(resource.period for resource in books.unusable("debts"))
        for period in dict.fromkeys(resource.period for resource in books.resources("debts")):
            if period in incomplete:
                continue
            in_period = {
                entry: rest for entry, rest in left.items() if period.start <= entry.day <= period.end
            }
            # A loan that was taken and repaid within the period needs no row, so only the net counts.
            net = sum(rest if entry.is_income else -rest for entry, rest in in_period.items())
            for entry, rest in in_period.items():
                if min(rest, net if entry.is_income else -net) >= self.least:
                    yield self._lacks_row(books, entry, rest)

    def _lacks_row(self, books: Books, entry: LedgerEntry, amount: Decimal) -> Flag | NotCompared:
        link = links_of(books)[entry]
        if "nature" not in link.guessed:
            sentence = _("The period's table of debts does not include the ¥{amount} booked as {category}.")
            return self.flag(
                [entry.row],
                amount,
                sentence.format(category=translate_term(entry.category), amount=money(amount)),
            )
        sentence = _(
            "¥{amount} looks like a loan or a repayment, and the period's table of debts does not include it."
        ).format(amount=money(amount))
        # A small amount that is only described as a loan is usually an advance.
        if amount < LARGE_EXPENSE:
            return self.gap([entry.row], amount, sentence)
        return self.flag([entry.row], amount, sentence, is_likely=True)

    def _beyond_debts(self, books: Books, left: dict[LedgerEntry, Decimal]) -> Iterator[Flag]:
        """Yield the repayments since the last table that exceed their debts, or all debts if unlinked."""
        links = links_of(books)
        last = books.resources("debts")[-1].period.end
        later = [entry for entry in left if entry.day > last and books.covers(last + timedelta(1), entry.day)]
        debts = [row for row in current_rows(books, "debts") if row.text("种类") not in OWED_TO_US]
        groups: dict[tuple[Row, ...], list[LedgerEntry]] = {}
        for entry in later:
            if entry.is_income or books.unusable("debts"):
                continue
            debt_rows = [thing.row for thing in links[entry].stated_things if thing.item == "debts"]
            groups.setdefault(tuple(debt_rows or debts), []).append(entry)
        for rows, entries in groups.items():
            owed = sum((row.number("期末余额") or ZERO for row in rows), ZERO)
            owed += sum(left[loan] for loan in later if loan.is_income)
            if (excess := sum(left[entry] for entry in entries) - owed) >= self.least:
                sentence = _("¥{paid} was repaid but only ¥{owed} was owed, an overpayment of ¥{excess}.")
                sentence = sentence.format(paid=money(owed + excess), owed=money(owed), excess=money(excess))
                is_likely = any("nature" in links[entry].guessed for entry in entries)
                yield self.flag(
                    [*(entry.row for entry in entries), *rows], excess, sentence, is_likely=is_likely
                )
