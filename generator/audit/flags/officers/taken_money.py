"""Red flags for money that an officer holds, or that one person both spends and approves."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal
from typing import NamedTuple

from generator.audit.flags.likeness import total_of
from generator.audit.flags.officers.officer_sums import largest_total
from generator.audit.flags.payments.advances import OWED_TO_US, advances_of
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.newest_rows import current_rows
from generator.check.cross_checks.officers import OFFICER_ITEMS, Officer, officer_in, persons_in
from generator.check.cross_checks.parties import officer_behind, parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _, ngettext
from generator.core.values.flag import Flag
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import LedgerEntry, Row


class _Debt(NamedTuple):
    officer: Officer
    amount: Decimal
    rows: Sequence[Row]


class OfficerDebtor(RedFlag):
    """An officer has taken an advance, or owes the village money."""

    name = "officer-debtor"
    kind = N_("Diverting funds")
    title = N_("An official has taken an advance or owes the village money")
    question = N_("Does an official hold this money, and what was it used for?")
    rule = N_(
        "A borrower, or a debtor in the latest table, has the same name as a serving official, "
        "and the amounts total at least ¥{least:,}. Debts settled within {days} days are excluded. "
        "A more recent debt is flagged only if it is ¥{large:,} or more."
    )
    example = N_("The chair borrows ¥3,000 in early March, and still owes it at the end of May.")
    why = N_(
        "An official who borrows from the village is both the person who approves the loan "
        "and the person who spends it."
    )
    innocent = N_(
        "It is a different person with the same name; "
        "the money was an advance for village business and was soon accounted for."
    )
    look_at = N_("Who wrote and who approved the IOU, and whose account received the money.")
    needs = ()
    also_reads = (LEDGER, "debts", "receivables", *OFFICER_ITEMS)
    names_persons = True

    least: Decimal = Decimal(500)
    large: Decimal = Decimal(10000)
    days: int = 60

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield one flag for each official; the ledger and the tables of debts may show the same money."""
        by_officer: dict[str, list[_Debt]] = defaultdict(list)
        for debt in (*self._advances(books), *self._debts(books)):
            by_officer[debt.officer.name].append(debt)
        for debts in by_officer.values():
            total = largest_total((debt.rows[0], debt.amount) for debt in debts)
            if total < self.least:
                continue
            rows = [debt.rows[0] for debt in debts]
            rows += [row for debt in debts for row in debt.rows[1:]]
            sentence = _(
                "A borrower or debtor has the same name as an official; ¥{amount} is involved."
            ).format(amount=money(total))
            yield self.flag(list(dict.fromkeys(rows)), total, sentence, is_likely=True)

    def _advances(self, books: Books) -> Iterator[_Debt]:
        for advance in books.once(advances_of):
            entry = advance.entry
            due = entry.day + timedelta(self.days)
            days = [repayment.day for repayment in advance.returns]
            days += [reversal.day for reversal in entry.row.reversals]
            if not advance.left and all(day <= due for day in days):
                continue
            is_due = entry.booked >= self.large or (due <= books.as_of and books.covers(entry.day, due))
            if is_due and (officer := officer_behind(books, entry)):
                yield _Debt(officer, advance.left or entry.booked, advance.rows)

    def _debts(self, books: Books) -> Iterator[_Debt]:
        lent = (row for row in current_rows(books, "debts") if row.text("种类") in OWED_TO_US)
        for row in (*lent, *current_rows(books, "receivables")):
            left = row.number("期末余额") or row.number("尚欠") or ZERO
            end = min(row.resource.period.end, books.as_of)
            is_soon_due = 0 < ((row.day("约定日") or end) - end).days <= self.days
            # A small debt that arose in this period and is due soon.
            is_fresh = is_soon_due and left < self.large and not row.number("期初余额")
            if left > 0 and not is_fresh and (officer := officer_in(books, row.text("对方"), end)):
                yield _Debt(officer, left, [row])


class HandlerApproves(RedFlag):
    """Payments that nobody but their handler approved."""

    name = "handler-approves"
    kind = N_("Diverting funds")
    title = N_("The handler and the approver are the same person")
    question = N_("Who besides the handler has seen these payments?")
    rule = N_(
        "The only approver of a payment is also the person who handled it. "
        "A name given as a surname and title, such as “Director Zhao”, is looked up in the roster. Each "
        "person's payments in a year are grouped into one flag; loans that have been repaid are excluded."
    )
    example = N_("The chair both handles and approves the purchase of a printer.")
    why = N_("When one person both handles and approves a payment, nobody else checks it.")
    innocent = N_(
        "Two people have the same name; another person signed the receipt but is not listed in the sheet."
    )
    look_at = N_("The signatures of the handler, approver and supervisors on the receipts.")
    needs = (LEDGER,)
    also_reads = OFFICER_ITEMS
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield one flag for each person and year; the largest payment comes first."""
        settled = {advance.entry.row.place for advance in books.once(advances_of) if not advance.left}
        by_person: dict[tuple[int, str], list[LedgerEntry]] = defaultdict(list)
        for entry in books.ledger.payments:
            _payee, handler, approver = parties_of(books, entry)
            if handler and approver and entry.row.place not in settled:
                handlers, approvers = (persons_in(books, cell, entry.day) for cell in (handler, approver))
                if len(approvers) == 1 and approvers <= handlers:
                    by_person[entry.day.year, min(approvers)].append(entry)
        for (year, _person), entries in by_person.items():
            rows = [payment.row for payment in sorted(entries, key=lambda payment: -payment.amount)]
            sentence = ngettext(
                "In {year}, one person both handled and approved {count} payment.",
                "In {year}, one person both handled and approved {count} payments.",
                len(rows),
            ).format(year=year, count=len(rows))
            yield self.flag(rows, total_of(entries), sentence)
