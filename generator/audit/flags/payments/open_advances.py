"""The red flag for an advance or a loan that is not repaid."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta

from generator.audit.flags.payments.advances import OWED_TO_US, Advance, advances_of
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import words_in
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.subjects.finance.rows import Row

# The columns of the table of debts.
_DEBT_KIND = "种类"
_OPENING_BALANCE = "期初余额"
_CLOSING_BALANCE = "期末余额"
_AGREED_DUE_DATE = "约定日"


class OpenAdvance(RedFlag):
    """Money advanced or lent that has not come back."""

    name = "open-advance"
    kind = N_("Diverting funds")
    title = N_("An advance or loan remains unsettled")
    question = N_("Who has this money now, and when will it be returned?")
    rule = N_(
        "A loan or advance has not been repaid after {days} days, "
        "or stays in the table of debts for a whole period. It is not flagged before its due date. If it was "
        "not booked as a loan, and it has a receipt or has been partly repaid, it is noted but not flagged."
    )
    example = N_("An advance of ¥8,500.00 made on 10 February 2026 is still outstanding in June.")
    why = N_("Diverted money often appears in the books as a loan: the books balance, but the money is gone.")
    innocent = N_("The advance was soon accounted for, but the ledger does not say which entry settled it.")
    look_at = N_(
        "The IOU and who approved it, what the money was used for, "
        "and any proof that it was repaid or accounted for."
    )
    # Either the ledger or the table of debts is enough, so neither is required.
    needs = ()
    also_reads = (LEDGER, "debts")

    days: int = 60

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each open advance, with its rows in the ledger and in the debts."""
        advances = books.once(advances_of)
        yield from self._in_ledger(books, advances)
        yield from self._only_in_debts(books, advances)

    def _in_ledger(self, books: Books, advances: Sequence[Advance]) -> Iterator[Flag | NotCompared]:
        for advance in advances:
            entry = advance.entry
            debt = advance.debt
            due = entry.day + timedelta(self.days)
            if not advance.left or due > books.as_of or (debt and _is_running(books, debt)):
                continue
            sentence = _(
                "On {day}, ¥{amount} was advanced or lent; ¥{left} is still outstanding in the ledger."
            )
            sentence = sentence.format(day=entry.day, amount=money(entry.booked), left=money(advance.left))
            # An advance ``is_guessed`` if only its description suggests that it is a loan.
            may_be_spent = advance.is_guessed and (
                advance.returns or entry.row.reversals or entry.row.receipts
            )
            is_settled_in_debts = debt and not debt.number(_CLOSING_BALANCE)
            if may_be_spent or is_settled_in_debts or not books.covers(entry.day, due):
                # A gap is only a note for the auditor that no repayment was found. It is not a flag.
                yield self.gap(advance.rows, advance.left, sentence)
            else:
                # ``is_likely`` marks a flag as probable rather than certain.
                yield self.flag(advance.rows, advance.left, sentence, is_likely=advance.is_guessed)

    def _only_in_debts(self, books: Books, advances: Sequence[Advance]) -> Iterator[Flag]:
        """Yield a flag for each loan that stayed in the newest table of debts and has no ledger entry."""
        rows_with_entry = {advance.debt for advance in advances}
        # ``things_of`` indexes the village's contracts, projects, funds and debts.
        for debt in things_of(books).of_item("debts"):
            row = debt.row
            left = row.number(_CLOSING_BALANCE)
            is_lent = row.text(_DEBT_KIND) in OWED_TO_US and words_in(debt.name, "advance")
            is_in_newest_table = row.resource.period == books.resources("debts")[-1].period
            has_stayed = is_in_newest_table and row.number(_OPENING_BALANCE)
            if left and is_lent and has_stayed and row not in rows_with_entry and not _is_running(books, row):
                sentence = _(
                    "¥{left} of an advance or loan in the table of debts was still outstanding on {day}."
                )
                yield self.flag([row], left, sentence.format(day=row.resource.period.end, left=money(left)))


def _is_running(books: Books, debt: Row) -> bool:
    """Return whether the records end before the day that was agreed, or to which a meeting deferred it."""
    deferred = meetings_of(books).decided(things_of(books).of_row(debt)).deferred_to
    known_to = min(books.as_of, max(books.last_day, debt.resource.period.end))
    return any(day and day >= known_to for day in (debt.day(_AGREED_DUE_DATE), deferred))
