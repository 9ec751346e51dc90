"""Rent that is still owed after the agreed day."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal

from generator.audit.flags.flagged_rows import lasting_name
from generator.audit.flags.land.owed_rents import OwedRent, owed_rents, paid_since, unasked_rents
from generator.audit.flags.red_flag import RedFlag, title_of_rows
from generator.check.calendar.dates import reporting_day
from generator.check.cross_checks.meetings import Result, meetings_of
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.subjects.finance.rows import Row


class UnpaidRent(RedFlag):
    """Rent is unpaid after the agreed day, and no meeting allowed the delay."""

    name = "unpaid-rent"
    kind = N_("Rent not collected")
    title = N_("Rent is unpaid after the due date")
    question = N_("Why has it not been collected? Has the tenant been reminded?")
    rule = N_(
        "Rent is still owed after its due date (or, if there is none, after the end of its year), "
        "and the ledger has no later payment. "
        "A deferral lasts until its stated date, or {days} days if it has none; waivers are deducted."
    )
    example = N_(
        "¥6,000.00 of the rent for a pond, due on 30 June 2026, is still owed, "
        "and no meeting agreed to defer it."
    )
    why = N_(
        "Not collecting rent amounts to giving the use of the property away. "
        "The rent may also have been collected but not booked."
    )
    innocent = N_(
        "A meeting deferred it, but its decision was not entered; it was paid and the table is out of date."
    )
    look_at = N_("Ask the tenant whether it was paid and to whom, and check the payment demands.")
    needs = ()
    also_reads = ("contracts", "receivables", "meeting", "finance")

    days: int = 366

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each debt that is overdue; one that both tables show gives one."""
        if books.village.kind == "village" and not (
            books.resources("contracts") or books.resources("receivables")
        ):
            yield self.not_compared(books, _("There is no usable table of contracts or receivables"))
        # The part of each waiver and ledger entry that is used up, so that none settles two debts.
        used: defaultdict[object, Decimal] = defaultdict(Decimal)
        for debt in books.once(owed_rents):
            if debt.due >= books.as_of:
                continue
            decided = {thing: meetings_of(books).decided(thing) for thing in debt.things}
            decisions = sorted(
                {row: None for decision in decided.values() for row in decision.rows}, key=_day
            )
            owed = debt.amount
            due = max(debt.due, self._deferred_to(decisions))
            waived = ((thing, decision.waived) for thing, decision in decided.items())
            for source, amount in (*waived, *paid_since(books, debt)):
                share = min(owed, amount - used[source])
                owed -= share
                used[source] += share
            if owed > 0 and due < books.as_of:
                yield self._ask(books, debt._replace(amount=owed, due=due), decisions)
        for row, less in unasked_rents(books):
            sentence = _(
                "The rent due for the year is ¥{amount} less than the annual rent, "
                "and no decision to waive it was found."
            ).format(amount=money(less))
            yield self.gap(
                [row], less, sentence, subject=f"{lasting_name(row)}/{row.resource.period.text}/本年应收"
            )

    def standing(self, books: Books) -> Iterator[tuple[str, str]]:
        """Yield what the tables show as owed."""
        for debt in books.once(owed_rents):
            sentence = _("{row} still shows ¥{amount} as owed. ").format(
                row=title_of_rows(debt.rows[:1]), amount=money(debt.amount)
            )
            if debt.is_dated and debt.due >= books.as_of:
                sentence += _("The due date is now {day}, which is still in the future. ").format(
                    day=debt.due
                )
            yield debt.subject, sentence

    def _deferred_to(self, decisions: Sequence[Row]) -> date:
        until = date.min
        for row in decisions:
            if row.role("result") == Result.DEFERRED:
                until = row.day(row.table.schema.name_of("until")) or _day(row) + timedelta(self.days)
            elif row.role("result") == Result.REVOKED:
                until = date.min
        return until

    def _ask(self, books: Books, debt: OwedRent, decisions: Sequence[Row]) -> Flag | NotCompared:
        shown = reporting_day(debt.rows[0].resource, books.as_of)
        if shown < debt.due and not books.covers(shown + timedelta(1), debt.due):
            sentence = _(
                "The debt of {row} fell due after the table was drawn up; "
                "the ledger of those months is missing, so it may have been paid."
            )
            return self.not_compared(books, sentence.format(row=title_of_rows(debt.rows)), debt.amount)
        sentence = _("The table still shows ¥{amount} owed that was due on {day}.")
        if decisions and decisions[-1].role("result") == Result.REVOKED:
            sentence = _(
                "The table still shows ¥{amount} owed that was due on {day}; "
                "the meeting's earlier decision was revoked."
            )
        cited_decisions = [row for row in decisions if row.role("result") != Result.APPROVED]
        is_uncertain = not debt.is_dated or shown < debt.due or meetings_of(books).lacks_minutes(books.as_of)
        return self.flag(
            [*debt.rows, *cited_decisions],
            debt.amount,
            sentence.format(day=debt.due, amount=money(debt.amount)),
            day=debt.due if debt.is_dated else shown,
            subject=debt.subject,
            is_likely=is_uncertain,
            is_dated=debt.is_dated,
        )


def _day(decision: Row) -> date:
    return decision.resource.period.end
