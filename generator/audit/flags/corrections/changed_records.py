"""The red flags on changes after publication, the most serious first.

``correction.shown`` is None if the record's own file changed, and set if only its page did. See
``correction_flag`` for when a marked correction raises a flag.
"""

from __future__ import annotations

from decimal import Decimal

from generator.audit.flags.corrections.correction_cases import CorrectionCase
from generator.audit.flags.corrections.correction_flag import CorrectionFlag, is_unexplained_edit
from generator.check.figures import money
from generator.compare.changes.meanings import EntriesLeft
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.moved_money import moved_money
from generator.core.language import N_, NP_, _


class VanishedRows(CorrectionFlag):
    """Rows, or a whole record, that were published are gone."""

    name = "vanished-rows"
    key = "vanished"
    title = N_("Published rows disappeared")
    question = N_(
        "Published rows (or the whole record) were later removed. On what grounds were they deleted?"
    )
    rule = N_(
        "Published rows that involve money, or a whole record, were later removed. "
        "If a reason is given, this is flagged only if the amount is at least ¥{least:,}."
    )
    example = N_("A published payment of ¥1210 for pipes was later deleted.")
    why = N_(
        "Once an income or expense entry is deleted, "
        "later readers have no way of knowing that the money existed."
    )
    innocent = N_(
        "it was entered twice; it was in the wrong month or village and was moved; "
        "the table is being withheld because of an error"
    )

    least: Decimal = Decimal(100)

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether the record or one of its rows was removed, and not moved to another period."""
        correction = case.correction
        removed = sum(len(table.entered.removed) for table in correction.changes.tables)
        moved = sum(meaning.count for meaning in correction.meanings if isinstance(meaning, EntriesLeft))
        return correction.kind == CorrectionKind.REMOVED or (correction.shown is None and removed > moved)


class BackDatedRows(CorrectionFlag):
    """A row was added that is dated before the day on which its table was posted."""

    name = "back-dated-rows"
    key = "back-dated"
    yields_to = (VanishedRows,)
    title = N_("Backdated rows added after publication")
    question = N_(
        "A row was added after publication, but it is dated before the record was published. "
        "Why was this entry not listed at the time?"
    )
    rule = N_(
        "A row that involves money was added after the record was posted, but is dated before the posting. "
        "If a reason is given, it is flagged only if the amount is at least ¥{least:,}."
    )
    example = N_("After September's ledger was posted, a ¥420 freight charge dated 20 September was added.")
    why = N_("This entry was not in the table that villagers saw.")
    innocent = N_(
        "the receipt was submitted late; bank interest or fees were only discovered during reconciliation"
    )

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether an added row is older than the posting."""
        if case.posted_from is None or case.correction.shown is not None:
            return False
        for table in case.correction.changes.tables:
            name = table.schema.name_of("date")
            names = table.difference.columns.names
            if name in names:
                days = (row.cells[names.index(name)] for row in table.entered.own(table.difference).added)
                if any(day and day < case.posted_from.isoformat() for day in days):
                    return True
        return False


class ClosedPeriodChanged(CorrectionFlag):
    """A period was changed after the next one was posted."""

    name = "closed-period-changed"
    key = "closed"
    yields_to = (VanishedRows, BackDatedRows)
    title = N_("Earlier period changed after a later one was published")
    question = N_(
        "A later period was already published when an earlier one was changed. On what grounds? "
        "If an amount or account changed, were the later balances changed too?"
    )
    rule = N_(
        "A change that involves money was made to one period after the next period had been posted. "
        "If a reason is given, it is flagged only if the amount is at least ¥{least:,}."
    )
    example = N_("After October was posted, a September entry was changed from ¥1210 to ¥3210.")
    why = N_("Few people look at old ledgers, but changing one alters every later balance.")
    innocent = N_("a reconciliation or an audit found a figure that was miscopied")

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether the next period of the same item was posted before the change."""
        correction = case.correction
        return correction.shown is None and case.next_posted is not None and case.next_posted < correction.day


class LateCorrection(CorrectionFlag):
    """A record was changed after its posting had ended."""

    name = "late-correction"
    key = "late"
    yields_to = (*ClosedPeriodChanged.yields_to, ClosedPeriodChanged)
    title = N_("Changed only after the display period ended")
    question = N_(
        "The content was changed after the display period ended. Why was the mistake not found at the time? "
        "Was the record posted again after the change?"
    )
    rule = N_(
        "A change that involves money was made after the first posting had ended. "
        "If a reason is given, it is flagged only if the amount is at least ¥{least:,}."
    )
    example = N_("After the display period ended, a payment for pipes was changed from ¥1210 to ¥3210.")
    why = N_("The figure that villagers saw on the notice board differs from the one now in the books.")
    innocent = N_(
        "a villager queried the posted table, and checking the query took time; "
        "the corrected table has been posted"
    )

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether the first posting had ended. An update of a running register does not count."""
        correction = case.correction
        is_over = case.posted_to is not None and correction.day > case.posted_to
        return is_over and correction.shown is None and not correction.is_update


class RepeatedCorrection(CorrectionFlag):
    """One record was corrected several times."""

    name = "repeated-correction"
    key = "repeated"
    yields_to = (*LateCorrection.yields_to, LateCorrection)
    title = N_("The same record was changed several times")
    question = N_(
        "The same content was changed 2 or more times after publication. "
        "Why did the earlier correction not fix everything?"
    )
    rule = N_(
        "A record is corrected {times} or more times, and money is involved. "
        "If a reason is given, it is flagged only if the changes total at least ¥{least:,}."
    )
    example = N_(
        "During the display period, a payment for pipes was changed from ¥1210 to ¥1810, and then to ¥2410."
    )
    why = N_("A large change can be made in steps, none of which stands out.")
    innocent = N_("the mistakes were found one after another; a wrong correction was undone")

    times: int = 2

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether its file had been corrected before; the first correction repeats nothing."""
        return _is_edit(case.correction) and 1 + sum(map(_is_edit, case.earlier)) >= self.times

    def raises(self, case: CorrectionCase) -> bool:
        """Return whether it is worth a question, alone or with the small corrections before it."""
        return super().raises(case) or self._small_total(case) >= self.least

    def amount_of(self, case: CorrectionCase) -> Decimal:
        """Return the total of the small corrections if that raised the flag, else this correction's."""
        return super().amount_of(case) if super().raises(case) else self._small_total(case)

    def said_beside(self, case: CorrectionCase) -> str:
        """Return a sentence with the total of the small corrections, if that total raised the flag."""
        if super().raises(case):
            return ""
        return _("Including earlier small changes, ¥{amount} is involved. ").format(
            amount=money(self._small_total(case))
        )

    def _small_total(self, case: CorrectionCase) -> Decimal:
        if not (self.marks(case) and moved_money(case.correction)):
            return Decimal(0)
        edits = (correction for correction in (case.correction, *case.earlier) if _is_edit(correction))
        amounts = (abs(moved_money(correction)) for correction in edits)
        return sum((amount for amount in amounts if amount < self.least), Decimal(0))


class UnexplainedCorrection(CorrectionFlag):
    """A change has no reason."""

    name = "unexplained-correction"
    key = "unexplained"
    yields_to = (*RepeatedCorrection.yields_to, RepeatedCorrection)
    title = NP_("red flag", "No reason given")
    question = N_("No reason was given for this correction. Please add an explanation.")
    rule = N_(
        "A change that involves money was made after publication, "
        "and neither the commit nor the register gives a reason."
    )
    example = N_(
        "During the display period, a payment for pipes was changed from ¥1210 to ¥1120, "
        "and no reason was given."
    )
    why = N_("Without a reason, fixing a mistake looks the same as removing an unwelcome figure.")
    innocent = N_("the reason was left out by mistake; the reason is on the printed correction notice")

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether a file was changed without a reason."""
        return is_unexplained_edit(case.correction)

    def title_for(self, correction: Correction) -> str:
        """Return a title that does not deny the reason which another part of the correction has."""
        return _("A part of the change has no reason") if correction.reason else super().title_for(correction)


class LargeCorrection(CorrectionFlag):
    """A change moved much money or an unknown sum, and has no other mark."""

    name = "large-correction"
    key = "large"
    title = N_("A large or unknown amount was changed")
    question = N_(
        "Published content was changed by a large or unknown amount. "
        "Do the new figures agree with the vouchers?"
    )
    rule = N_(
        "A change after publication involves ¥{least:,} or more and is not covered by another rule. "
        "It is flagged even if it was made while the record was still posted and a reason was given."
    )
    example = N_(
        "During the display period, a payment for pipes was changed from ¥1210 to ¥3210, "
        "to fix a copying error."
    )
    why = N_(
        "Reducing an income entry to almost nothing is much like deleting it, "
        "and villagers who saw the table early may not look again."
    )
    innocent = N_("An extra or missing digit; a misplaced decimal point")

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether a file's change may be large, and no more serious rule marks it."""
        others = (*UnexplainedCorrection.yields_to, UnexplainedCorrection)
        return (
            _is_edit(case.correction)
            and not any(kind().marks(case) for kind in others)
            and self.may_be_large(case.correction)
        )


class IndirectChange(CorrectionFlag):
    """A published page changed although its file did not."""

    name = "indirect-change"
    key = "indirect"
    yields_to = (VanishedRows,)
    title = N_("The page changed but the table did not")
    question = N_(
        "Why did this published page change? Is its table being withheld because of an error, "
        "or did the register, a receipt, a list, a rule or the theme change?"
    )
    rule = N_("A published page changed by ¥{least:,} or more, although its file did not.")
    example = N_(
        "The ledger stayed the same, "
        "but the county changed its schema and the total income shown on the page changed."
    )
    why = N_(
        "Changing a rule or template can alter the figures that villagers see without any change "
        "to the table."
    )
    innocent = N_(
        "the county changed a calculation for all villages; "
        "blank balances were recalculated after an earlier period was corrected"
    )

    def marks(self, case: CorrectionCase) -> bool:
        """Return whether something other than the data file changed the page."""
        return case.correction.shown is not None and not case.correction.is_withheld


def _is_edit(correction: Correction) -> bool:
    """Return whether the record's own file was corrected, and not only brought up to date."""
    return correction.shown is None and not correction.is_update


# In the order of the audit site's page of corrections.
CORRECTION_FLAGS: tuple[type[CorrectionFlag], ...] = (
    LateCorrection,
    BackDatedRows,
    ClosedPeriodChanged,
    RepeatedCorrection,
    VanishedRows,
    UnexplainedCorrection,
    LargeCorrection,
    IndirectChange,
)
