"""The red flag for festival money."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from datetime import date

from generator.audit.flags.accounted import regular
from generator.audit.flags.likeness import equal_amounts, total_of
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import links_of, says, words_said
from generator.check.cross_checks.officers import may_be_in_office
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _, ngettext
from generator.core.values.flag import Flag
from generator.subjects.finance.rows import LedgerEntry


class FestivalPayouts(RedFlag):
    """Equal allowances shortly before a public holiday."""

    name = "festival-payouts"
    kind = N_("Improper allowances")
    title = N_("Holiday bonuses, gratuities or pre-holiday allowances")
    question = N_("On what basis were these allowances paid, and who did the work?")
    rule = N_(
        "A description mentions a term such as holiday bonus or gift card, "
        "or a holiday allowance for officials. The rule also flags several equal allowances paid to "
        "officials in the {days} days before a public holiday. It excludes allowances for elderly people or "
        "households in need, monthly allowances, and those listed in the pay table or approved by a meeting."
    )
    example = N_(
        "Before the Spring Festival, three officials each receive a “duty allowance” of ¥800, "
        "¥2,400.00 in total."
    )
    why = N_(
        "People rarely work exactly the same hours, "
        "so equal payments before a festival are often holiday bonuses under another name."
    )
    innocent = N_(
        "There really was a holiday duty rota; "
        "work done in another quarter was not paid until just before the holiday."
    )
    look_at = N_(
        "The rota, the record of work and the recipients' signatures, "
        "and which meeting or document set the rate."
    )
    needs = (LEDGER,)
    also_reads = ("cadre_pay", "meeting")

    days: int = 30

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such payment, or round of equal ones."""
        holidays = sorted(books.config.workdays.off)
        rounds = dict[date, list[LedgerEntry]]()
        for entry in books.ledger.payments:
            if entry.amount > 0 and _is_allowance(books, entry):
                position = bisect_left(holidays, entry.day)
                is_near = position < len(holidays) and (holidays[position] - entry.day).days <= self.days
                if is_near or _festive_words(entry):
                    rounds.setdefault(holidays[position] if is_near else entry.day.replace(day=1), []).append(
                        entry
                    )
        for entries in rounds.values():
            payouts = equal_amounts(entries)
            taken = {entry for paid in payouts for entry in paid}
            singles = [[payment] for payment in entries if payment not in taken and _festive_words(payment)]
            for paid in (*payouts, *singles):
                if not says(paid[0], "festival_money") and _is_granted(books, paid):
                    continue
                words = _festive_words(paid[0])
                total = total_of(paid)
                if words:
                    sentence = ngettext(
                        "{count} payment totalling ¥{amount} has “{word}” in the description.",
                        "{count} payments totalling ¥{amount} have “{word}” in the description.",
                        len(paid),
                    )
                else:
                    sentence = _(
                        "Before a holiday, officials received {count} equal allowances totalling ¥{amount}."
                    )
                sentence = sentence.format(count=len(paid), amount=money(total), word="".join(words[:1]))
                yield self.flag([payment.row for payment in paid], total, sentence)


def _festive_words(entry: LedgerEntry) -> Sequence[str]:
    return words_said(entry, "festival_money") or words_said(entry, "festival")


def _is_allowance(books: Books, entry: LedgerEntry) -> bool:
    if says(entry, "festival_money"):
        return says(entry, "post") or not says(entry, "in_need")
    if not says(entry, "allowance") or says(entry, "in_need") or entry in books.once(regular):
        return False
    return says(entry, "post") or may_be_in_office(books, parties_of(books, entry).payee, entry.day)


def _is_granted(books: Books, paid: Sequence[LedgerEntry]) -> bool:
    """Return whether a meeting passed the sums, or a pay table of about that time lists them."""
    first = paid[0]
    if any(meeting.passed for meeting in links_of(books)[first].meetings):
        return True
    sums = (total_of(paid), first.amount)
    # The pay tables whose period ends at most 200 days before the payment, or 100 days after it.
    rows = (
        row for row in books.rows("cadre_pay") if -100 <= (first.day - row.resource.period.end).days <= 200
    )
    return any(row.number("发放金额") in sums for row in rows)
