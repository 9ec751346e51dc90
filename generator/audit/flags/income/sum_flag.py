"""The base class of the red flags that compare a table's sums with the ledger.

Each sum comes with the ledger entries that account for it. These are ``linked`` if they cite its row,
``guessed`` if they match it by name, party or amount, and ``pooled`` if they are only unlinked entries of
the same category.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import ClassVar

from generator.audit.flags.flagged_rows import lasting_name
from generator.audit.flags.likeness import total_of
from generator.audit.flags.red_flag import RedFlag, title_of_rows
from generator.check.calendar.dates import reporting_day
from generator.check.cross_checks.booked_sums import BookedSum, booked_sums, total
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.newest_rows import current_rows
from generator.check.cross_checks.table_sums import (
    TO_HOUSEHOLDS,
    TableSum,
    off_books,
)
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import _, translate_term
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row

# An excess from guessed links may be a separate cost, such as a design fee, if it is below this share.
_TELLING = Decimal("0.1")
_Rows = list[tuple[Row, Decimal]]


class SumFlag(RedFlag):
    """The ledger differs by at least ``least`` 元 from a sum of one of the ``tables``."""

    tables: ClassVar[tuple[str, ...]]

    least: Decimal = Decimal(100)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the sums that the ledger lacks, each once, and notes on the matches that were assumed."""
        asked: dict[object, str] = {}
        for item in self.tables:
            sums = self.sums(books, item)
            unknown = _Rows()
            again = _Rows()
            for booked_sum in sums:
                missing = booked_sum.missing - self.excused(books, booked_sum)
                pooled = total(booked_sum.pooled)
                unlinked = missing + (pooled if booked_sum.stated.things else ZERO)
                if unlinked <= 0 or unlinked < self.least:
                    continue
                if not booked_sum.is_comparable(books):
                    unknown.append((booked_sum.stated.row, unlinked))
                elif missing <= 0 or missing < self.least:
                    yield self._unlinked(booked_sum)
                elif asked.setdefault((missing, booked_sum.stated.end), item) == item:
                    yield self.lacking(books, booked_sum, missing)
                else:
                    again.append((booked_sum.stated.row, missing))
            yield from self._notes(books, item, sums, unknown=unknown, again=again)

    def _notes(
        self, books: Books, item: str, sums: Sequence[BookedSum], *, unknown: _Rows, again: _Rows
    ) -> Iterator[NotCompared]:
        """Yield notes on a table's sums that were not compared, or were matched only by assumption."""
        # A missing link is worth a note only if the clerk could have stated it.
        guessed = [
            (entry.row, share)
            for booked_sum in sums
            if booked_sum.stated.things
            for entry, share in booked_sum.guessed.items()
        ]
        elsewhere = [(row, off_books(row)) for row in books.rows(item) if off_books(row)]
        if unknown:
            sentence = _(
                "¥{amount} from {rows} was not found in the ledger. The ledgers "
                "for the months in which it may have been booked are missing, so it was not compared."
            )
            yield self._note(books, item, sentence, unknown)
        if again:
            sentence = _(
                "{rows} are also short by ¥{amount}, "
                "which is assumed to be the money already flagged in another table."
            )
            yield self._note(books, item, sentence, again)
        if guessed:
            sentence = _(
                'The ¥{amount} in {rows} has no link, and was matched to "{table}" by name, party or amount.'
            )
            yield self._note(books, item, sentence, guessed)
        if elsewhere:
            sentence = _(
                "{rows} state that ¥{amount} bypassed the village's books; "
                "check with the body that paid or holds it."
            )
            yield self._note(books, item, sentence, elsewhere)

    def sums(self, books: Books, item: str) -> Sequence[BookedSum]:
        """Return the sums of a table that this red flag asks about."""
        return booked_sums(books, item)

    def excused(self, books: Books, booked_sum: BookedSum) -> Decimal:
        """Return how much of a sum the ledger may lack: a debt also shrinks by what a meeting waives."""
        debts = (thing for thing in booked_sum.stated.things if thing.item in ("debts", "receivables"))
        return sum((meetings_of(books).decided(thing).waived for thing in debts), ZERO)

    def lacking(self, books: Books, booked_sum: BookedSum, missing: Decimal) -> Flag | NotCompared:
        """Return the flag that the ledger has less than a sum."""
        stated = booked_sum.stated
        if booked_sum.pooled:
            sentence = _(
                "{stated}; even including unlinked entries in the same category, "
                "the ledger shows only ¥{booked}, which is ¥{missing} less."
            )
        else:
            sentence = _("{stated}; the ledger shows ¥{booked}, which is ¥{missing} less.")
        sentence = sentence.format(
            stated=_figure(stated.column, stated.amount, stated.elsewhere + booked_sum.missing - missing),
            booked=money(booked_sum.booked + total(booked_sum.pooled)),
            missing=money(missing),
        )
        # The date on which the money was received, if the table states it.
        moved = stated.row.day("收到日") or stated.row.day("接收日")
        entries = (*booked_sum.entries, *booked_sum.pooled)
        rows = [stated.row, *(entry.row for entry in entries)]
        return self.flag(
            rows,
            missing,
            sentence,
            day=moved or min(reporting_day(stated.row.resource, books.as_of), books.last_day),
            is_dated=moved is not None,
            subject=subject_of_sum(stated),
            is_likely=bool(booked_sum.guessed or booked_sum.pooled),
        )

    def exceeding(
        self, books: Books, booked_sum: BookedSum, column: str, limit: Decimal
    ) -> Iterator[Flag | NotCompared]:
        """Yield a flag if the ledger shows more than ``limit``, citing the likeliest extra entry first."""
        excess = booked_sum.booked + booked_sum.stated.elsewhere - limit
        links = links_of(books)
        if excess < self.least or not booked_sum.entries:
            return
        times = Counter(entry.amount for entry in booked_sum.entries)
        first = max(
            reversed(booked_sum.entries), key=lambda entry: (entry.amount == excess, times[entry.amount] > 1)
        )
        rows = [
            first.row,
            booked_sum.stated.row,
            *(entry.row for entry in booked_sum.entries if entry is not first),
        ]
        sentence = _("{stated}; the ledger shows ¥{booked}, which is ¥{excess} more.").format(
            stated=_figure(column, limit, booked_sum.stated.elsewhere),
            booked=money(booked_sum.booked),
            excess=money(excess),
        )
        guessed = total_of([entry for entry in booked_sum.entries if not links[entry].stated_things])
        if excess <= guessed and excess < limit * _TELLING and times[excess] < 2:
            yield self.gap(rows, excess, sentence, subject=subject_of_sum(booked_sum.stated))
        else:
            yield self.flag(
                rows, excess, sentence, subject=subject_of_sum(booked_sum.stated), is_likely=bool(guessed)
            )

    def _unlinked(self, booked_sum: BookedSum) -> NotCompared:
        stated = booked_sum.stated
        pooled = total(booked_sum.pooled)
        sentence = _(
            '¥{amount} of "{column}" cannot be traced to specific ledger entries, '
            "because the entries in that category have no links."
        )
        sentence = sentence.format(column=translate_term(stated.column), amount=money(pooled))
        rows = [*(entry.row for entry in booked_sum.pooled), stated.row]
        return self.gap(rows, pooled, sentence, subject=subject_of_sum(stated))

    def _note(self, books: Books, item: str, sentence: str, rows: _Rows) -> NotCompared:
        amount = sum((amount for _row, amount in rows), ZERO)
        table = books.resources(item)[0].item.title
        title = title_of_rows(
            [row for row, _amount in sorted(rows, key=lambda row_and_amount: -row_and_amount[1])], len(rows)
        )
        sentence = sentence.format(rows=title, amount=money(amount), table=translate_term(table))
        return self.not_compared(books, sentence, amount)


def _figure(column: str, amount: Decimal, less: Decimal) -> str:
    if less:
        sentence = _('"{column}" is ¥{amount} (of which ¥{less} need not be in these ledgers)')
    else:
        sentence = _('"{column}" is ¥{amount}')
    return sentence.format(column=translate_term(column), amount=money(amount), less=money(less))


def subject_of_sum(stated: TableSum) -> str:
    """Return the subject of a flag on this sum, which does not depend on the entries that it cites."""
    row = stated.row
    if stated.kind is TO_HOUSEHOLDS:
        return f"{row.role('lead')}/{stated.column}"
    stem = "" if row.resource.item.name == "projects" else row.resource.stem
    return f"{stem}/{lasting_name(row)}/{stated.column}"


def is_listed_as_owed(books: Books, booked_sum: BookedSum) -> bool:
    """Return whether the newest table of debts lists a payable of exactly the unpaid part of a sum."""
    owed = (row for row in current_rows(books, "debts") if row.text("种类") in ("应付款", "其他债务"))
    return booked_sum.missing + total(booked_sum.pooled) in (row.number("期末余额") for row in owed)
