"""What the red flags on corrections share: one correction raises one flag, under its weightiest rule."""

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
from generator.check.books.village_books import Books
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
    """A mark that a correction may have; the audit site's page of corrections knows it by ``key``.

    That page lists every mark. A flag is raised only where money or a count may have changed: without a
    reason, by at least ``least`` 元, with an area, a quantity or a rate, or within a list of persons. Its
    question joins that of a rule which this one ``yields_to``.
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
        # Only a build knows of a page's change that is not published yet.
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
        """Return what else its flag must say."""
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
        reason = (
            _("The reason given is “{reason}”")
            if correction.reason
            else pgettext("red flag", "No reason given")
        )
        if correction.is_withheld and not correction.reason:
            reason = _("The table has an error and will be shown once it is fixed")
        elif correction.shown and correction.shown.is_same_file and not correction.reason:
            reason = _("The file has not changed, but the program now reads it differently")
        details = (
            self.title_for(correction) + _(". "),
            reason.format(reason=correction.reason) + _(". "),
            _(
                "Only the list's household count and totals were compared, "
                "so amounts moved between households cannot be detected"
            )
            + _(". ")
            if is_list_rewritten(correction)
            else "",
            sentences,
            changed_figures(correction, books),
            *(line + _(". ") for line in meaning_lines(correction.meanings)),
            self.said_beside(case),
        )
        # A later change of the rows is a correction of its own, and does not open this one again.
        first, *others = (row._replace(digest="") for row in shown)
        rows = (first._replace(digest=_digest(case)), *others)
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
    # What it replaced is known before the correction is published, and stays the same afterwards.
    version = f"{before.line}:{before.digest}" if before else "".join(correction.commits[:1])
    return f"{record.name}/{record.stem}/{kind}/{version or correction.day}"


def is_restated(correction: Correction) -> bool:
    """Return whether a published correction differs from the comparison of its file alone."""
    is_by_meaning = correction.file_digest or correction.meanings or correction.is_rearranged
    rows = (table.entered for table in correction.changes.tables)
    follows_in_part = any(
        entered.statement or entered.repeats or any(effect.agrees for effect in entered.effects)
        for entered in rows
    )
    return bool(is_by_meaning or correction.only_follows or follows_in_part) and not correction.is_waiting


def _moved(correction: Correction) -> str:
    if not (amount := abs(moved_money(correction))):
        is_only_count = is_recounted(correction) and not may_hide_money(correction)
        return _("no money involved") if is_only_count else _("amount unknown")
    is_open = is_list_rewritten(correction) or has_uncounted(correction)
    return (_("at least ¥{amount} involved") if is_open else _("¥{amount} involved")).format(
        amount=money(amount)
    )


def _digest(case: CorrectionCase) -> str:
    """Return a digest of what was entered: until it is published, another change can take its place."""
    return case.correction.file_digest or edits_digest(case.correction.changes)
