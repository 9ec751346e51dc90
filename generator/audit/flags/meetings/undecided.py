"""Red flags on large payments that no meeting on record decided.

A *matter* is a group of payments that need one approval; see ``matters``.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from decimal import Decimal

from generator.audit.flags.accounted import is_decided, is_due, regular
from generator.audit.flags.likeness import equal_amounts, total_of
from generator.audit.flags.meetings.matters import (
    OVERRUN,
    Matter,
    allowed_by,
    matters_of,
    may_cover,
    paid_under,
)
from generator.audit.flags.red_flag import LARGE_EXPENSE, RedFlag
from generator.check.cross_checks.links import is_about, links_of
from generator.check.cross_checks.meetings import RATIFIED_WITHIN, meetings_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.check.phrases.named_times import days_named
from generator.core.language import N_, _, ngettext
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.nature import Nature
from generator.core.values.table import ZERO

# The time that a village has to publish the minutes of a meeting.
_PUBLISHED_WITHIN = timedelta(15)


class _Undecided(RedFlag):
    """A rule on the matters above ``large_expense``."""

    kind = N_("Not approved by a meeting")
    why = N_(
        "Large payments should be approved by a meeting. "
        "A remark is not proof of approval, so it is compared with the minutes."
    )
    look_at = N_("The minute book, the attendance list and the vote.")
    needs = (LEDGER,)
    also_reads = ("meeting", "projects", "debts", "distribution", "land_compensation")

    large_expense: Decimal = LARGE_EXPENSE

    def large(self, books: Books) -> Iterator[Matter]:
        """Yield the matters above the threshold."""
        return (matter for matter in books.once(matters_of) if matter.total > self.large_expense)


class NoMeetingNamed(_Undecided):
    """A large payment names no meeting, and none on record decided it."""

    name = "no-meeting-named"
    title = N_("A large payment does not cite a meeting")
    question = N_("Which meeting approved this payment?")
    rule = N_(
        "A payment or project exceeds ¥{large_expense:,} and cites no meeting, and no meeting held "
        "in the preceding two years or the following four months approved enough money to cover it. If a "
        "meeting did approve enough, or the payment is monthly, it is noted but not flagged. Pay, utilities, "
        "tax, amounts due under another table, and money received and then passed on to others are excluded."
    )
    example = N_(
        "The village pays ¥28,600.00 for office furniture, above the default threshold of ¥10,000.00"
        ", without citing a meeting. The only meeting on record approved ¥15,000 for street lamps."
    )
    innocent = N_("An emergency left no time for a meeting; the minutes are not yet published.")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each matter that no meeting can cover, and a gap for the others that name none."""
        meetings = meetings_of(books)
        for matter in self.large(books):
            if matter.named or matter.meetings:
                continue
            first = matter.entries[0]
            link = links_of(books)[first]
            sentence = _(
                "¥{amount} was paid, which exceeds the threshold of ¥{line} ({whose}), "
                "and no meeting is cited."
            ).format(
                amount=money(matter.total),
                line=money(self.large_expense),
                whose=self.whose("large_expense", books.config),
            )
            is_unknown = books.has_only_ledger or meetings.lacks_minutes(first.day)
            # The meeting that approved a repayment or a deposit may be older than the ledger.
            may_need_none = link.nature not in (None, Nature.LENT)
            if (
                is_unknown
                or may_need_none
                or any(may_cover(books, meeting, matter) for meeting in meetings.in_time(first.day))
            ):
                yield self.gap(matter.rows, matter.total, sentence)
            else:
                yield self.flag(matter.rows, matter.total, sentence, is_likely=matter.is_guessed)
        monthly = (
            payment
            for payment in books.ledger.payments
            if payment.amount > self.large_expense and payment in books.once(regular)
        )
        for instalments in equal_amounts(entry for entry in monthly if not is_due(books, entry)):
            if not any(is_decided(books, entry) for entry in instalments):
                sentence = ngettext(
                    "{count} payment of ¥{amount} does not cite a meeting.",
                    "{count} payments of ¥{amount} each do not cite a meeting.",
                    len(instalments),
                ).format(count=len(instalments), amount=money(instalments[0].amount))
                yield self.gap([entry.row for entry in instalments], total_of(instalments), sentence)


class MeetingNotOnRecord(_Undecided):
    """A large payment names a meeting of which there is no record."""

    name = "meeting-not-on-record"
    title = N_("A large payment cites a meeting that is not on record")
    question = N_("Where are this meeting's minutes?")
    rule = N_(
        "Payments that cite the same meeting total more than ¥{large_expense:,}, "
        "but there are no minutes for that meeting. If the meeting was in the last half month, "
        "or before disclosure began, the payments are noted but not flagged."
    )
    example = N_(
        "A payment of ¥28,600.00 cites a meeting on 20 March 2026, but there are no minutes for that date."
    )
    innocent = N_("The minutes are not yet published; the date is wrong.")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each matter whose meeting should be on record by now."""
        start = books.resources(LEDGER)[0].period.start
        for matter in self.large(books):
            if not matter.named or matter.meetings:
                continue
            paid = matter.entries[0].day
            days = days_named(matter.named.partition("--")[0], paid + RATIFIED_WITHIN)
            is_due = any(start <= day <= books.as_of - _PUBLISHED_WITHIN for day in days)
            sentence = _("¥{amount} was paid; no record of the named meeting was found.").format(
                amount=money(matter.total)
            )
            if is_due and not (books.has_only_ledger or meetings_of(books).lacks_minutes(paid)):
                yield self.flag(matter.rows, matter.total, sentence, is_likely=matter.is_guessed)
            else:
                yield self.gap(matter.rows, matter.total, sentence)


class MeetingOnOtherMatter(_Undecided):
    """A large payment cites a meeting whose minutes do not appear to approve it."""

    name = "meeting-on-other-matter"
    title = N_("No approval of a large payment, or of its full amount, was found in the cited minutes")
    question = N_("Which of this meeting's decisions approved the payment?")
    rule = N_(
        "More than ¥{large_expense:,} was paid on the authority of a meeting, but the motion did not pass, "
        "the decision was revoked, or the payments exceed the approved amount by more than 10 percent. "
        "If the only problem is that the description does not match the minutes, "
        "the payment is noted but not flagged."
    )
    example = N_("A meeting approves up to ¥15,000 for street lamps, but ¥28,600 is paid.")
    innocent = N_(
        "The matter was discussed but left out of the minutes; "
        "the ledger and the minutes describe the same matter differently."
    )

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each matter that its meetings refused, or for which they allowed less."""
        for matter in self.large(books):
            if not matter.meetings:
                continue
            allowed, is_read = _allowed(books, matter)
            rows = matter.rows
            total = matter.total
            # A small amount in the text of the minutes is probably a rate, not a total.
            is_whole = allowed is not None and allowed > self.large_expense
            if allowed is not None and total > allowed * OVERRUN and (is_whole or not is_read):
                if is_read:
                    sentence = _("¥{amount} was paid; the sums in the minutes total ¥{limit}.")
                elif allowed:
                    sentence = _("¥{amount} was paid; the meeting approved ¥{limit}.")
                else:
                    sentence = _(
                        "¥{amount} was paid; "
                        "the named meeting did not approve it, or its decision was revoked."
                    )
                sentence = sentence.format(amount=money(total), limit=money(allowed))
                if is_read and not _is_alone(books, matter):  # the sum may be another matter's
                    yield self.gap(rows, total, sentence)
                else:
                    yield self.flag(rows, total, sentence, is_likely=is_read or matter.is_guessed)
            elif not matter.projects:
                yield from self._unmentioned(matter)

    def _unmentioned(self, matter: Matter) -> Iterator[NotCompared]:
        """Yield a gap for each large payment that none of the cited minutes mention."""
        for entry in matter.entries:
            if entry.amount <= self.large_expense:
                continue
            if not any(is_about(entry, meeting) for meeting in matter.meetings):
                sentence = _(
                    "¥{amount} was paid, but it is unclear which of the meeting's decisions covers it."
                ).format(amount=money(entry.amount))
                rows = [entry.row, *(meeting.row for meeting in matter.meetings)]
                yield self.gap(rows, entry.amount, sentence)


def _allowed(books: Books, matter: Matter) -> tuple[Decimal | None, bool]:
    """Return the most that was allowed for ``matter``, and whether that was read from the minutes' words."""
    meetings = meetings_of(books)
    last = matter.entries[-1]
    stated = [
        ZERO if decision.is_refused else decision.approved
        for decision in map(meetings.decided, matter.projects)
    ]
    if stated and None not in stated:
        return sum(filter(None, stated), ZERO), False
    related_meetings = {
        *matter.meetings,
        *(meeting for thing in matter.projects for meeting in meetings.of_thing(thing)),
    }
    if any(allowed_by(meeting) and not meeting.decisions for meeting in related_meetings):
        # An amount in the text of the minutes may have been increased by the text of other minutes.
        related_meetings |= {meeting for meeting in meetings.in_time(last.day) if is_about(last, meeting)}
    sums = {meeting: allowed_by(meeting, matter.projects) for meeting in related_meetings}
    is_read = any(allowed and not meeting.decisions for meeting, allowed in sums.items())
    if None in sums.values():
        return None, is_read
    return sum(filter(None, sums.values()), ZERO), is_read


# Returns whether a matter is one project or category, and its meetings are cited for no other matter.
def _is_alone(books: Books, matter: Matter) -> bool:
    is_one_thing = bool(matter.projects) or len({entry.category for entry in matter.entries}) == 1
    return is_one_thing and all(books.once(paid_under)[meeting] == [matter] for meeting in matter.meetings)
