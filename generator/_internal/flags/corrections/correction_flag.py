"""What the red flags on corrections share: one correction raises one flag, under its weightiest rule."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterator
from decimal import Decimal
from typing import ClassVar

from generator._internal.checks.books.village_books import Books
from generator._internal.checks.figures import money
from generator._internal.flags.corrections.changed_figures import changed_figures
from generator._internal.flags.corrections.corrected_books import CorrectedBooks
from generator._internal.flags.corrections.corrected_rows import corrected_rows
from generator._internal.flags.corrections.correction_cases import CorrectionCase
from generator._internal.flags.red_flag import RedFlag
from generator._internal.history.corrections.correction_kinds import Correction
from generator._internal.history.corrections.moved_money import (
    has_uncounted,
    is_remeasured,
    may_hide_money,
    moved_money,
)
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared, short_digest


class CorrectionFlag(RedFlag):
    """A mark that a correction may have; the audit site's page of corrections knows it by ``key``.

    That page lists every mark. A flag is raised only where money may have moved: without a reason, by at
    least ``least`` 元, or with an area, a quantity or a rate. Its question joins that of a rule which this
    one ``yields_to``.
    """

    key: ClassVar[str]
    yields_to: ClassVar[tuple[type[CorrectionFlag], ...]] = ()
    kind = N_("公开以后改账")
    look_at = N_("这份记录的「更正记录」，改动的那几行的原始凭证，重新张贴的照片")
    needs = ()

    least: Decimal = Decimal(1000)

    @property
    def stated_rule(self) -> str:
        """Return the rule, and which changes it leaves alone."""
        rest = _(
            "一次改动并成一个疑点，列在最重的一条下，各条的问题都写在里面。逐行登记的表只是添了新行、记了后来的进展的，不算改动。"
        )
        rates = _("单价、标准不算金额。面积、数量、单价或标准改了的，金额不明，写了原因也列。")
        return super().stated_rule + rest + rates

    @abstractmethod
    def marks(self, case: CorrectionCase) -> bool:
        """Return whether the correction has this mark."""

    def raises(self, case: CorrectionCase) -> bool:
        """Return whether the correction has this mark, and is worth a question."""
        correction = case.correction
        # Only a build knows of a page's change that is not published yet.
        if not self.marks(case) or (correction.shown and correction.is_waiting) or correction.is_update:
            return False
        amount = abs(moved_money(correction))
        if correction.reason or correction.shown:
            return amount >= self.least or is_remeasured(correction)
        return bool(amount) or may_hide_money(correction)

    def amount_of(self, case: CorrectionCase) -> Decimal:
        """Return the money by which its flag is ranked."""
        return abs(moved_money(case.correction))

    def said_beside(self, case: CorrectionCase) -> str:
        """Return what else its flag must say."""
        return ""

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each correction that has this mark and is worth a question."""
        if not isinstance(books, CorrectedBooks) or not books.corrections.has_history:
            yield self.not_compared(books, _("记录没有版本历史（不在 git 仓库里），公开以后的改动没有比对"))
        elif books.corrections.is_shallow:
            yield self.not_compared(books, _("这份克隆只有最近一段历史，更早的改动没有比对"))
        if isinstance(books, CorrectedBooks):
            yield from (self._flag_on(case, books) for case in books.cases if self.raises(case))

    def _flag_on(self, case: CorrectionCase, books: CorrectedBooks) -> Flag:
        correction = case.correction
        record, before = correction.subject, correction.before
        # What it replaced is known before the correction is published, and stays the same afterwards.
        version = f"{before.line}:{before.digest}" if before else "".join(correction.commits[:1])
        subject = f"{record.name}/{record.stem}/{correction.kind}/{version or correction.day}"
        message = _("{record}在 {day} 改过：{mark}。{moved}；{reason}。").format(
            record=record.title,
            day=correction.day,
            mark=_(self.title),
            moved=_moved(correction),
            reason=_("写的原因是「{reason}」").format(reason=correction.reason)
            if correction.reason
            else _("没有说明原因"),
        )
        shown, said = corrected_rows(case, books)
        message += said + changed_figures(correction, books) + self.said_beside(case)
        # A later change of the rows is a correction of its own, and does not open this one again.
        first, *others = (row._replace(digest="") for row in shown)
        rows = (first._replace(digest=_digest(case)), *others)
        ranked = self.amount_of(case) or None
        return Flag(self.name, books.village.slug, subject, correction.day, ranked, message, rows)


def _moved(correction: Correction) -> str:
    if not (amount := abs(moved_money(correction))):
        return _("金额不明")
    if has_uncounted(correction):
        return _("牵动 {amount} 元，另有不明（金额栏以外也有数变了）").format(amount=money(amount))
    return _("牵动 {amount} 元").format(amount=money(amount))


def _digest(case: CorrectionCase) -> str:
    """Return a digest of what was entered: until it is published, another change can take its place."""
    edits: list[object] = []
    for entered in (table.entered for table in case.correction.changes.tables):
        edits += (("added", row.cells) for row in entered.added)
        edits += (("removed", row.cells) for row in entered.removed)
        edits += ((row.before.cells, row.cells) for row in entered.changed)
    return short_digest(*map(repr, edits))
