"""Red flags for one expense that is paid twice."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from generator.audit.flags.accounted import REGULAR_MONTHS, accounted, is_decided
from generator.audit.flags.evidence.attached_invoices import paid_in_parts
from generator.audit.flags.likeness import (
    NEIGHBOURS,
    are_distinct,
    equal_amounts,
    same_payee,
    total_of,
)
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import links_of, matter_of, same_matter, words_said
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import LedgerEntry

# Smaller amounts agree by chance too often.
_STRIKING = 1000


def _equal_payments(books: Books) -> list[list[LedgerEntry]]:
    parts = books.once(paid_in_parts)
    return equal_amounts(entry for entry in books.ledger.payments if entry not in parts)


def _as_written(entry: LedgerEntry) -> tuple[date, str]:
    return entry.day, plain(entry.row.role("lead"))


class PaidTwice(RedFlag):
    """Payments of one day with the same words and amount."""

    name = "paid-twice"
    kind = N_("Claiming twice")
    title = N_("Same date, description and amount")
    question = N_("Is this one expense, booked twice?")
    rule = N_(
        "Two or more payments on the same day have the same description and differ by at most ¥1. "
        "They are not flagged if they have different payees, periods or links, "
        "if one invoice covers them all, or if the same pair of payments occurs in three months."
    )
    example = N_("A pump repair costing ¥1,980.00 is booked twice on 5 March 2026.")
    why = N_("Claiming the same bill twice is the easiest way to overclaim.")
    innocent = N_(
        "Two people got the same sum that day; one sum went out in two transfers; "
        "a duplicate entry has not been reversed yet."
    )
    look_at = N_("Each payment's own voucher and bank slip: whether there are two, and who was paid.")
    needs = (LEDGER,)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each set of such payments; the last of them comes first."""
        for equal in books.once(_equal_payments):
            alike: dict[tuple[date, str], list[list[LedgerEntry]]] = {}
            for entry in equal:
                sets = alike.setdefault(_as_written(entry), [])
                recent_sets = sets[-NEIGHBOURS:]
                fitting = (
                    twin_set for twin_set in recent_sets if not are_distinct(books, twin_set[0], entry)
                )
                if twin_set := next(fitting, None):
                    twin_set.append(entry)
                else:
                    sets.append([entry])
            twins = [twin_set for sets in alike.values() for twin_set in sets if len(twin_set) > 1]
            occurrences = {(matter_of(twin_set[0]), twin_set[0].day.month) for twin_set in twins}
            months = Counter(matter for matter, _month in occurrences)
            for twin_set in twins:
                first = twin_set[0]
                if months[matter_of(first)] >= REGULAR_MONTHS:
                    continue
                sentence = _("On {day}, {count} payments have the same description; the first is ¥{amount}.")
                sentence = sentence.format(day=first.day, count=len(twin_set), amount=money(first.amount))
                rows = [twin.row for twin in reversed(twin_set)]
                yield self.flag(rows, total_of(twin_set[1:]), sentence)


class PaidAgain(RedFlag):
    """A payment with the amount of an earlier one, for what seems the same thing."""

    name = "paid-again"
    kind = N_("Claiming twice")
    title = N_("The same amount appears to have been paid again")
    question = N_("Are the two payments for the same thing?")
    rule = N_(
        "Two payments of at least ¥{least:,} are made within {days} days ({small_days} days if they are "
        "under ¥1,000) and differ by at most ¥1. They are flagged if their descriptions are similar. "
        "They are also flagged if they are within {odd_days} days, are in the same category, and have the "
        "same payee or a non-round amount. The rule excludes payments with different payees, periods or "
        "instalment numbers, monthly payments, and payments whose total is set by a meeting or another table."
    )
    example = N_(
        "A roof repair is paid for in March, and again in April under a different description. "
        "On 9 April 2026, ¥3,600.00 was paid; ¥3,600.00 had been paid on 5 March 2026."
    )
    why = N_(
        "A claim repeated weeks later under a different description is easily missed "
        "when reading month by month; two different things seldom cost exactly the same."
    )
    innocent = N_("Instalments; monthly wages; the same thing bought again.")
    look_at = N_(
        "Each payment's invoice, delivery note or acceptance record: "
        "whether the dates and numbers differ, and whether the goods were delivered twice."
    )
    needs = (LEDGER,)
    also_reads = ("projects",)

    days: int = 120
    small_days: int = 45
    odd_days: int = 60
    least: Decimal = Decimal(200)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each payment that others repeat, or a gap if small; the last comes first."""
        for equal in books.once(_equal_payments):
            if equal[0].amount < self.least:
                continue
            chains: dict[LedgerEntry, list[LedgerEntry]] = {}
            for index, later in enumerate(equal):
                before = reversed(equal[max(index - NEIGHBOURS, 0) : index])
                if earlier := next((entry for entry in before if self._repeats(books, entry, later)), None):
                    chains[later] = chains.pop(earlier, [earlier])
                    chains[later].append(later)
            for last, chain in chains.items():
                sentence = _("On {day}, ¥{amount} was paid; ¥{before} had been paid on {earlier}.").format(
                    day=last.day,
                    amount=money(last.amount),
                    earlier=chain[-2].day,
                    before=money(chain[-2].amount),
                )
                rows = [entry.row for entry in reversed(chain)]
                amount = total_of(chain[1:])
                if last.amount >= _STRIKING or last.amount % 10:
                    yield self.flag(rows, amount, sentence, is_likely=True)
                else:
                    yield self.gap(rows, amount, sentence)

    def _repeats(self, books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
        days = (second.day - first.day).days
        amount = second.amount
        links = links_of(books)
        most_days = self.days if amount >= _STRIKING else self.small_days
        if days > most_days or _as_written(first) == _as_written(second):
            return False
        if are_distinct(books, first, second):
            return False
        if words_said(first, "instalment") != words_said(second, "instalment"):
            return False
        if accounted(books, second):
            # A regular payment is a repeat only if both payments name the same month.
            period = links[first].period
            is_month = period is not None and period.start.month == period.end.month
            return (
                is_month
                and period == links[second].period
                and days > 0
                and matter_of(first) == matter_of(second)
            )
        is_rare = amount % 50 != 0 or bool(same_payee(books, first, second))
        is_odd = is_rare and amount >= _STRIKING and days <= self.odd_days
        is_alike = same_matter(first, second) or (is_odd and first.category == second.category != "")
        return is_alike and not (links[second].nature or is_decided(books, second))
