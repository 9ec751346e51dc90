"""The base class of the red flags on corrections. A correction raises one flag, for its most serious rule.

A rule *marks* every correction that fits it, and *raises* a flag only on those that are worth a question.
``correction.shown`` is None if the record's own file changed, and set if only its page did.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterator
from decimal import Decimal
from typing import ClassVar

from generator.audit.flags.corrections.changed_figures import changed_figures
from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.corrections.corrected_rows import corrected_rows
from generator.audit.flags.corrections.correction_cases import CorrectionCase
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.compare.changes.record_change import edits_digest
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.moved_money import (
    has_uncounted,
    is_list_rewritten,
    is_recounted,
    is_remeasured,
    may_hide_money,
    moved_money,
)
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.language import N_, _, pgettext, translate_message
from generator.core.values.flag import Flag, NotCompared


def is_unexplained_edit(correction: Correction) -> bool:
    """Return whether a record's own file was changed without a reason.

    A change through a mapping or words.csv is flagged by its amount; stored answers depend on that.
    """
    return correction.shown is None and correction.is_unexplained


class CorrectionFlag(RedFlag):
    """A mark that a correction may have. The audit site's page of corrections lists all marks by ``key``.

    A flag is raised only if money or a count may have changed, and the change has no reason, is at least
    ``least`` yuan, affects an area, quantity or rate, or is in a list of persons. If a rule in ``yields_to``
    flags the same correction, the two flags are merged.
    """

    key: ClassVar[str]
    yields_to: ClassVar[tuple[type[CorrectionFlag], ...]] = ()
    kind = N_("Changes after publication")
    look_at = N_(
        "The record's corrections, the vouchers of the changed rows, and a photograph of the new posting"
    )
    needs = ()

    least: Decimal = Decimal(1000)

    @property
    def stated_rule(self) -> str:
        """Return the rule, and the changes whose money is not known."""
        return super().stated_rule + _(
            " A change to an area, quantity, price, rate or household list has no calculable amount, "
            "so it is flagged even if a reason is given."
        )

    def title_for(self, correction: Correction) -> str:
        """Return the sentence with which the details of a flag begin."""
        return translate_message(self.title)

    @abstractmethod
    def marks(self, case: CorrectionCase) -> bool:
        """Return whether the correction has this mark."""

    def raises(self, case: CorrectionCase) -> bool:
        """Return whether the correction has this mark, and is worth a question."""
        correction = case.correction
        # Only a build sees a page's unpublished change; ignore it, so that all reports agree.
        if not self.marks(case) or (correction.shown and correction.is_waiting) or correction.is_update:
            return False
        if not is_unexplained_edit(correction):
            return self.may_be_large(correction)
        return bool(moved_money(correction)) or may_hide_money(correction) or is_recounted(correction)

    def may_be_large(self, correction: Correction) -> bool:
        """Return whether a correction moved ``least`` 元, or a sum that has no known limit."""
        is_open_ended = is_remeasured(correction) or is_list_rewritten(correction)
        return is_open_ended or abs(moved_money(correction)) >= self.least

    def amount_of(self, case: CorrectionCase) -> Decimal:
        """Return the money by which its flag is ranked."""
        return abs(moved_money(case.correction))

    def said_beside(self, case: CorrectionCase) -> str:
        """Return an extra sentence for the details of the flag, if any."""
        return ""

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each correction that has this mark and is worth a question."""
        if not isinstance(books, CorrectedBooks) or not books.corrections.has_history:
            yield self.not_compared(
                books,
                _(
                    "The records have no history (they are not in a git repository), "
                    "so changes after publication were not compared"
                ),
            )
        elif books.corrections.is_shallow:
            yield self.not_compared(
                books, _("This clone has only recent history, so earlier changes were not compared")
            )
        if isinstance(books, CorrectedBooks):
            yield from (self._flag_on(case, books) for case in books.cases if self.raises(case))

    def _flag_on(self, case: CorrectionCase, books: CorrectedBooks) -> Flag:
        correction = case.correction
        record = correction.subject
        subject = flag_subject(correction, correction.kind)
        message = _("{record} was changed on {day}: {money}. ").format(
            record=record.title, day=correction.day, money=_moved(correction)
        )
        shown, sentences = corrected_rows(case, books)
        if correction.reason:
            reason = _("The reason given is “{reason}”")
        elif correction.is_withheld:
            reason = _("The table has an error and will be shown once it is fixed")
        elif correction.shown and correction.shown.is_same_file:
            reason = _("The file has not changed, but the program now reads it differently")
        else:
            reason = pgettext("red flag", "No reason given")
        list_caveat = ""
        if is_list_rewritten(correction):
            list_caveat = _(
                "Only the list's household count and totals were compared, "
                "so amounts moved between households cannot be detected"
            ) + _(". ")
        details = (
            self.title_for(correction) + _(". "),
            reason.format(reason=correction.reason) + _(". "),
            list_caveat,
            sentences,
            changed_figures(correction, books),
            *(line + _(". ") for line in meaning_lines(correction.meanings)),
            self.said_beside(case),
        )
        # Digest the edits, because they can still be replaced until the correction is published.
        digest = correction.file_digest or edits_digest(correction.changes)
        # Leave the rows out of the digest: a later change is a new correction, and must not reopen this flag.
        first, *others = (row._replace(digest="") for row in shown)
        rows = (first._replace(digest=digest), *others)
        ranked = self.amount_of(case) or None
        folded = tuple(dict.fromkeys(filter(None, details)))
        return Flag(
            name=self.name,
            village=books.village.slug,
            subject=subject,
            day=correction.day,
            amount=ranked,
            message=message,
            rows=rows,
            details=folded,
            is_settled=is_restated(correction),
        )


def flag_subject(correction: Correction, kind: CorrectionKind) -> str:
    """Return what identifies the flags on a correction of this ``kind``."""
    record = correction.subject
    before = correction.before
    # Use the replaced version, which is known before the correction is published and never changes.
    version = f"{before.line}:{before.digest}" if before else "".join(correction.origin.commits[:1])
    return f"{record.name}/{record.stem}/{kind}/{version or correction.day}"


def is_restated(correction: Correction) -> bool:
    """Return whether a published correction differs from the comparison of its file alone."""
    if correction.is_waiting:
        return False
    if (
        correction.file_digest
        or correction.meanings
        or correction.is_rearranged
        or correction.chain.only_follows
    ):
        return True
    for table in correction.changes.tables:
        edits = table.entered
        if edits.statement or edits.repeats or any(effect.agrees for effect in edits.effects):
            return True
    return False


def _moved(correction: Correction) -> str:
    if not (amount := abs(moved_money(correction))):
        is_only_count = is_recounted(correction) and not may_hide_money(correction)
        return _("no money involved") if is_only_count else _("amount unknown")
    if is_list_rewritten(correction) or has_uncounted(correction):
        return _("at least ¥{amount} involved").format(amount=money(amount))
    return _("¥{amount} involved").format(amount=money(amount))
