"""Red flags on money that a table states and the ledger lacks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal

from generator.audit.flags.income.sum_flag import SumFlag, is_listed_as_owed, subject_of_sum
from generator.audit.flags.likeness import total_of
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.booked_sums import BookedSum, booked_sums, total
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.table_sums import (
    COLLECTED,
    TO_HOUSEHOLDS,
)
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.nature import Nature

# Money that is passed on this soon after the ledger begins may have been received before it.
_HELD = timedelta(62)


class IncomeNotBooked(SumFlag):
    """Rent, a collected debt or the price of an asset is not in the ledger."""

    name = "income-not-booked"
    kind = N_("Income not booked")
    title = N_("Money reported as received is missing from the ledger")
    question = N_("When was this money received, and which ledger entry records it?")
    rule = N_(
        "The rent received under a contract, "
        "a collected debt or the proceeds from selling an asset exceed the amount "
        "in the ledger by ¥{least:,} or more. The ledger amount includes all unlinked income in the same "
        "category, with each entry counted only once per table. Any amount waived by a meeting is deducted."
    )
    example = N_(
        "Only part of the rent for a pond is booked. "
        "The table shows ¥8,000.00 received, but the ledger shows ¥5,000.00, which is 3,000.00 less."
    )
    why = N_(
        "A ledger still balances when rent is left out, "
        "so the omission shows only when the ledger is compared with the contracts."
    )
    innocent = N_(
        "The money was received in advance last year; several amounts were booked as one entry; "
        "it was offset against construction costs or wages; the table is wrong."
    )
    look_at = N_("The tenant's receipts, the receipt stubs and the bank statement.")
    needs = (LEDGER,)
    tables = ("contracts", "receivables", "assets", "debts")
    also_reads = ("meeting", *tables)

    def sums(self, books: Books, item: str) -> Sequence[BookedSum]:
        """Return the sums of a table; for debts, only the amounts that the village collected."""
        return [
            booked_sum
            for booked_sum in booked_sums(books, item)
            if item != "debts" or booked_sum.stated.kind is COLLECTED
        ]


class CompensationNotBooked(SumFlag):
    """The ledger lacks the collective's part of a land compensation, or keeps some of the households'."""

    name = "compensation-not-booked"
    kind = N_("Money spent or kept outside the books")
    title = N_("Compensation not booked, or not paid to households in full")
    question = N_("In which account is the missing compensation now, or to whom was it paid?")
    rule = N_(
        "The collective's share of a land compensation payment, "
        "less amounts handled outside the village's books, "
        "exceeds the amount in the ledger by ¥{least:,} or more. The ledger is checked from six months "
        "before publication to three months after. The rule also flags money for households that entered the "
        "village's accounts and, two months later, has been neither paid in full nor listed as payable."
    )
    example = N_(
        "The collective kept ¥30,000.00 of compensation for land taken for a county road, "
        "but none of it appears in the ledger."
    )
    why = N_(
        "Compensation payments are large and infrequent. "
        "If kept off the books, they can be spent without approval or held in a private account."
    )
    innocent = N_(
        "The money was booked before the first month on record; the township holds it; "
        "it has not been transferred yet; some households have not collected their share."
    )
    look_at = N_(
        "The requisition agreement, the payment vouchers, the bank statements, "
        "the township's custody account and the households' signed receipts."
    )
    needs = (LEDGER, "land_compensation")
    also_reads = ("debts",)
    tables = ("land_compensation",)

    def sums(self, books: Books, item: str) -> Sequence[BookedSum]:
        """Return the retained parts, and the payouts of that money for households which came in."""
        sums = booked_sums(books, item)
        # 分配到户 is the households' share, and 集体留用 the part that the collective keeps.
        shares = [booked_sum for booked_sum in sums if booked_sum.stated.column == "分配到户"]
        held = {share.stated.row for share in shares if share.stated.kind.is_income and not share.missing}
        due = (share for share in shares if share.stated.kind is TO_HOUSEHOLDS and share.stated.row in held)
        retained = (booked_sum for booked_sum in sums if booked_sum.stated.column == "集体留用")
        return [*retained, *(booked_sum for booked_sum in due if not is_listed_as_owed(books, booked_sum))]


class FundNotBooked(SumFlag):
    """A grant or a donation is not in the ledger, or more was passed on than came in."""

    name = "fund-not-booked"
    kind = N_("Slush fund")
    title = N_("A grant or donation is missing from the ledger")
    question = N_("Which account did this grant or donation go to?")
    rule = N_(
        "The grants or donations received in a period, less amounts handled outside the village's books, "
        "exceed the amount in the ledger by ¥{least:,} or more. The ledger is checked for that period "
        "and one month on either side, including all unlinked income in the same category. "
        "For money handled on behalf of others, the rule also flags paying out more than was received."
    )
    example = N_(
        "The table of special funds shows a flood repair grant of ¥9,000.00, "
        "but none of it appears in the ledger."
    )
    why = N_("Nobody reviews money outside the books, and its use is never disclosed.")
    innocent = N_(
        "The township paid the builder or the households directly; "
        "the money was booked in another quarter or under another name."
    )
    look_at = N_("The grantor's vouchers, donation receipts and the bank statement.")
    needs = (LEDGER,)
    tables = ("special_funds", "donations", "operating_funds", "assist_government", "relief_funds")
    also_reads = tables

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the missing sums, and the money that was passed on without coming in."""
        yield from super().find(books)
        yield from _passed_on_beyond_receipts(self, books, self.least)

    def lacking(self, books: Books, booked_sum: BookedSum, missing: Decimal) -> Flag | NotCompared:
        """Return only a gap for relief, because the provider often pays it out directly."""
        if booked_sum.stated.row.resource.item.name != "relief_funds":
            return super().lacking(books, booked_sum, missing)
        missing += total(booked_sum.pooled)
        sentence = _(
            "¥{amount} of relief was not found in the ledger; the provider may have paid it out directly."
        ).format(amount=money(missing))
        return self.gap([booked_sum.stated.row], missing, sentence, subject=subject_of_sum(booked_sum.stated))


class ProjectPaymentNotBooked(SumFlag):
    """What a project was paid is not in the ledger."""

    name = "project-payment-not-booked"
    kind = N_("Money spent or kept outside the books")
    title = N_("A project payment is missing from the ledger")
    question = N_("Which funds paid for this project?")
    rule = N_(
        "The amount paid for a project, less payments outside the village's books, "
        "exceeds the ledger total since work began by ¥{least:,} or more. "
        "The ledger total includes all construction spending that is not linked to a project."
    )
    example = N_(
        "¥50,000.00 was paid for a road, "
        "but the payment is neither in the ledger nor stated as paid elsewhere."
    )
    why = N_(
        "If a payment is not in the ledger, "
        "either it was made with money kept off the books or the builder never received it."
    )
    innocent = N_(
        "A higher authority paid the builder directly; the payment was made long before work began; "
        "retention money that is still owed was counted as paid."
    )
    look_at = N_("The builder's records of payment and the payer's vouchers.")
    needs = (LEDGER, "projects")
    tables = ("projects",)


def _passed_on_beyond_receipts(
    red_flag: RedFlag, books: Books, least: Decimal
) -> Iterator[Flag | NotCompared]:
    """Yield one flag if more money was booked as passed on than came in for that purpose."""
    paid = [
        entry
        for entry in books.ledger.payments
        if entry.row.resource.item.category_rules.natures.get(entry.category) is Nature.PASSED_ON
    ]
    if not paid:
        return
    links = links_of(books)
    things = {thing for entry in paid for thing in links[entry].things}
    received = [
        entry
        for entry in books.ledger.incomes
        if links[entry].nature is Nature.PASSED_ON or things & {*links[entry].things}
    ]
    if (excess := total_of(paid) - total_of(received)) < least:
        return
    amounts = {entry.amount for entry in received}
    asked = [entry for entry in paid if entry.amount not in amounts] or paid
    sentence = _(
        "¥{paid} was paid out on behalf of others but only ¥{received} was received, "
        "an overpayment of ¥{excess}."
    ).format(paid=money(total_of(paid)), received=money(total_of(received)), excess=money(excess))
    early = [entry for entry in asked if not books.covers(entry.day - _HELD, entry.day)]
    report = red_flag.gap if books.gaps or excess - total_of(early) < least else red_flag.flag
    yield report([entry.row for entry in asked], excess, sentence, subject=Nature.PASSED_ON.value)
