"""The red flag on a balance that appears from nowhere, or vanishes.

The columns used are 种类 (kind), 对方 (other party), 合同号 (contract number) and 本期减少 (decrease in the
period).
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.audit.flags.balances import balance_breaks as breaks
from generator.audit.flags.flagged_rows import lasting_name
from generator.audit.flags.likeness import total_of
from generator.audit.flags.payments.advances import OWED_TO_US
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.subjects.finance.citations import ITEM_OF
from generator.subjects.finance.rows import Row


class BalanceNotCarried(RedFlag):
    """A debt appears with an opening balance and is repaid, or a balance is gone from the next table."""

    name = "balance-not-carried"
    kind = N_("Loans differ from the ledger")
    title = N_("A balance does not match the previous table")
    question = N_("Where did this balance come from, or where did it go?")
    rule = N_(
        "This rule flags a village debt that appears with an opening balance although it was not "
        "in the previous table, if ¥{least:,} or more is then repaid. "
        "It also flags a balance that disappears from later tables while ¥{least:,} "
        "or more is still outstanding, after allowing for later ledger entries and waivers."
    )
    example = N_(
        "An old debt of ¥23,000 first appears in the second quarter's table, "
        "and ¥6,500 is repaid in the same quarter."
    )
    why = N_(
        "An invented debt allows money to be paid out as a repayment. "
        "A receivable that is removed from the table is never collected."
    )
    innocent = N_(
        "An old debt was discovered during a review of the books; an unchanged row was not copied over; "
        "the number or name changed."
    )
    look_at = N_("The original loan notes, IOUs and vouchers; confirm the balance with the other party.")
    needs = (LEDGER,)
    also_reads = (*breaks.CARRIED, "receivables", "meeting")

    least: Decimal = Decimal(100)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such balance, or a gap if it may be a clerical mistake."""
        gone = list(breaks.dropped(books))
        for dropped_row in gone:
            # Rent that an old table shows as owed is left to the red flag on unpaid rent.
            if not dropped_row.row.text("合同号") and not breaks.goes_on(books, dropped_row):
                yield from self._of_dropped(books, dropped_row)
        for row, opening in breaks.appeared(books):
            is_known = any(
                dropped_row.balance == opening and breaks.is_same_balance(dropped_row.row, row)
                for dropped_row in gone
            )
            if opening >= self.least and not is_known:
                yield self._of_appeared(books, row, opening)

    def _of_appeared(self, books: Books, row: Row, opening: Decimal) -> Flag | NotCompared:
        is_owed = row.resource.item.name == "debts" and row.text("种类") not in OWED_TO_US
        thing_rows = things_of(books).of_row(row).rows if is_owed else ()
        repaying = [
            thing_row
            for thing_row in thing_rows
            if thing_row.resource.period >= row.resource.period and thing_row.number("本期减少")
        ]
        repaid = min(opening, sum((repayment.number("本期减少") or ZERO for repayment in repaying), ZERO))
        subject = f"{row.resource.stem}/{lasting_name(row)}/opening"
        if repaid < self.least:
            sentence = _("The previous table does not include this opening balance of ¥{opening}.").format(
                opening=money(opening)
            )
            return self.gap([row], opening, sentence, subject=subject)
        sentence = _(
            "The previous table does not include this debt of ¥{opening}, yet ¥{amount} was repaid."
        ).format(opening=money(opening), amount=money(repaid))
        return self.flag(
            list(dict.fromkeys((row, *repaying))), repaid, sentence, subject=subject, is_dated=False
        )

    def _of_dropped(self, books: Books, gone: breaks.Dropped) -> Iterator[Flag | NotCompared]:
        row, balance, table = gone
        links = links_of(books)
        item = row.resource.item.name
        thing = things_of(books).of_row(row) if item in ITEM_OF.values() else None
        is_owed_to_village = item == "receivables" or row.text("种类") in OWED_TO_US
        side = books.ledger.incomes if is_owed_to_village else books.ledger.payments
        later = [entry for entry in side if entry.day > row.resource.period.end]
        linked_entries = [entry for entry in later if thing in links[entry].things]
        waived = meetings_of(books).decided(thing).waived if thing else ZERO
        missing = balance - total_of(linked_entries) - waived
        if missing < self.least:
            return
        # A fund may be spent under any category.
        pool = set(links.pool(thing) if thing and row.text("对方") else later)
        # Entries that are not linked to the row, but may have settled it.
        loose = [
            entry
            for entry in later
            if entry in pool and entry not in linked_entries and entry.day <= table.period.end
        ]
        sentence = _(
            "A balance of ¥{amount} was outstanding, but this row is no longer in “{table}”."
        ).format(amount=money(balance), table=table.title)
        rows = [row, *(entry.row for entry in linked_entries)]
        subject = f"{row.resource.stem}/{lasting_name(row)}/closing"
        if (
            missing - total_of(loose) < self.least
            or not books.covers(table.period.start, min(table.period.end, books.last_day))
            or books.last_day < table.period.start
        ):
            yield self.gap(rows, missing, sentence, subject=subject)
        else:
            yield self.flag(
                rows,
                missing,
                sentence,
                subject=subject,
                is_likely=bool(linked_entries or loose),
                is_dated=False,
            )
