"""The red flag on a project's price that went to another party than its builder."""

from __future__ import annotations

from collections.abc import Iterator

from generator.audit.flags.income.sum_flag import subject_of_sum
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.booked_sums import BookedSum, booked_sums, total
from generator.check.cross_checks.named_party import is_another, is_go_between, payees_named
from generator.check.cross_checks.newest_rows import NO_PARTY
from generator.check.cross_checks.parties import is_ours, parties_of
from generator.check.cross_checks.sameness import Sameness, sameness
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.check.phrases.wording import is_description, party_of
from generator.core.language import N_, ngettext
from generator.core.values.flag import Flag, NotCompared


class PaidToOther(RedFlag):
    """The ledger paid a project's price to a party that the table does not have as its builder."""

    name = "paid-to-other"
    kind = N_("Work done by someone other than the winning bidder")
    title = N_("A project payment did not go to the builder")
    question = N_(
        "How is the payee related to the builder? Did the builder authorise the payee to collect the money?"
    )
    rule = N_(
        "The recorded payee of a project's payment is clearly not its builder. "
        "Similar names, and payments through a finance office, a bank or the village, are not flagged."
    )
    example = N_("A construction crew built the road, but the ¥50,000.00 was paid to a trading company.")
    why = N_(
        "If the table names the winning bidder but someone else is paid, "
        "the actual builder may have borrowed the winning bidder's licence."
    )
    innocent = N_(
        "The builder had someone else collect the money; the payee heads the crew; "
        "the village paid wages or materials on the builder's behalf."
    )
    look_at = N_(
        "The account in the contract, the letter that authorises another payee, "
        "the invoice's seller and the bank slip."
    )
    needs = (LEDGER, "projects")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project of which others got a part."""
        for booked_sum in booked_sums(books, "projects"):
            yield from paid_to_others(self, books, booked_sum, subject_of_sum(booked_sum.stated))


def paid_to_others(
    red_flag: RedFlag, books: Books, booked_sum: BookedSum, subject: str
) -> Iterator[Flag | NotCompared]:
    """Yield a flag on the payments of a sum whose recorded payee is plainly not its party."""
    party = booked_sum.stated.things[0].party
    if NO_PARTY.fullmatch(party_of(party)) or is_description(party) or party.startswith("本村"):
        return
    # Skip a guessed entry that was only partly matched, because it may be a separate cost of the project.
    paid = booked_sum.linked | {
        entry: share for entry, share in booked_sum.guessed.items() if share == entry.amount
    }
    asked = {
        entry: share
        for entry, share in paid.items()
        if _is_other(books, parties_of(books, entry).payee, party)
    }
    if total(asked) > 0:
        sentence = ngettext(
            "{count} payment totalling ¥{amount} went to someone other than the party named in the table.",
            "{count} payments totalling ¥{amount} went to someone other than the party named in the table.",
            len(asked),
        ).format(count=len(asked), amount=money(total(asked)))
        rows = [*(entry.row for entry in asked), booked_sum.stated.row]
        is_likely = not asked.keys() <= booked_sum.linked.keys()
        # If other payments went to the right party, a different payee suggests that the guess was wrong.
        if len(asked) < len(paid) and asked.keys().isdisjoint(booked_sum.linked):
            yield red_flag.gap(rows, total(asked), sentence, subject=subject)
        else:
            yield red_flag.flag(rows, total(asked), sentence, subject=subject, is_likely=is_likely)


def _is_other(books: Books, payee: str, party: str) -> bool:
    if not payees_named(payee) or is_go_between(payee) or is_ours(books, payee):
        return False
    return sameness(payee, party) is Sameness.OTHER and is_another(payee, party)
