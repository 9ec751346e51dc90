"""Holds the compensation that is not the collective's, paid out or undivided, against the ledger."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal
from typing import NamedTuple

from generator._internal.audit.flags.income.household_payees import is_to_business, not_to_households
from generator._internal.audit.flags.income.land_projects import LandProject, land_projects
from generator._internal.audit.flags.income.linked import likely_note
from generator._internal.audit.flags.income.other_hands import in_other_hands
from generator._internal.audit.flags.payments.likeness import total_of
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.newest_rows import current_rows
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter
from generator._internal.checks.figures import money
from generator._internal.messages import _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_NOT_YET = lazy_regex("[未没待].{0,2}[领发兑付]|暂[存缓扣]|分[期批]")
_NOT_HERE = lazy_regex(
    "[在存留于][^，,；;。村]{0,6}(?:财政|[县镇乡局]|街道|[农经]管?站)|[未没待]有?(?:到[账位]|拨)"
)
_TO_PAY = timedelta(61)
_MOST_SHOWN = 40


class _Gap(NamedTuple):
    """Where a table's ``rows`` differ from the ``counted`` entries; those ``aside`` may explain it."""

    subject: str
    rows: Sequence[Row]
    counted: Sequence[LedgerEntry]
    aside: Sequence[LedgerEntry]
    sums: str

    @property
    def message(self) -> str:
        """Return the sentence on the ``sums``, and one on what was not counted."""
        if not self.aside:
            return self.sums
        rows = title_of_rows([entry.row for entry in self.aside])
        return self.sums + _("{rows}像是提到了它，没有算。").format(rows=rows)

    def notes(self, red_flag: RedFlag, books: Books, amount: Decimal, doubt: str) -> Iterator[NotCompared]:
        """Yield that the difference is not proved."""
        named = [(self.rows[0], amount), *((entry.row, None) for entry in self.counted)]
        yield from red_flag.unproved(books, self.message + doubt, named)

    def flag(self, red_flag: RedFlag, missing: Decimal, wording: str) -> Flag:
        """Return the flag, whose ``wording`` tells what is ``missing``."""
        rows = [*self.rows, *(entry.row for entry in (*self.counted, *self.aside[:_MOST_SHOWN]))]
        message = self.message + wording.format(missing=money(missing)) + likely_note(True)
        return red_flag.flag(rows, missing, message, subject=self.subject, is_likely=True)


def shares_against_ledger(red_flag: RedFlag, books: Books, least: Decimal) -> Iterator[Flag | NotCompared]:
    """Yield where a project's payouts or receipts differ from its rows, and what was counted as neither."""
    loose: list[LedgerEntry] = []
    for project in books.once(land_projects):
        told: set[LedgerEntry] = set()
        if payouts := list(_payouts(red_flag, books, project, least)):
            told.update(project.perhaps_paid)
        # What is said of the payouts gives the receipts too.
        is_told = payouts and not project.total("未分配") and project.passed <= project.total("分配到户")
        if receipts := [] if is_told else list(_receipts(red_flag, books, project, least)):
            told.update(project.perhaps_received)
        yield from (*payouts, *receipts, *_payees(red_flag, books, project, least))
        loose += (entry for entry in project.loose if entry not in told)
    if total_of(loose) >= least:
        reason = _("账上还有写着征地或补偿的收支，看不出是表里的哪一笔钱，没有算进去。")
        yield from red_flag.unproved(books, reason, [(entry.row, entry.amount) for entry in loose])


def _payees(
    red_flag: RedFlag, books: Books, project: LandProject, least: Decimal
) -> Iterator[Flag | NotCompared]:
    """Yield a flag on the payouts that firms got, and a note on those of offices and officers."""
    asked = dict.fromkeys(entry for entry in project.paid if is_to_business(books, entry))
    if asked and (total := total_of(asked)) >= least:
        message = _(
            "像是付给农户的补偿费里，有 {count} 笔、共 {amount} 元，不公开的目录里记的收款方是公司或商店。"
        ).format(count=len(asked), amount=money(total))
        rows = [*(entry.row for entry in asked), *project.rows]
        yield red_flag.flag(rows, total, message, subject=f"{project.name}/payee", is_likely=True)
    rest = [entry for entry in project.paid if entry not in asked]
    yield from not_to_households(red_flag, books, rest)
    yield from in_other_hands(red_flag, books, rest)


def _payouts(
    red_flag: RedFlag, books: Books, project: LandProject, least: Decimal
) -> Iterator[Flag | NotCompared]:
    """Yield a flag or a note if the households' money is in the ledger, and they were paid another sum."""
    shares, paid, passed = project.total("分配到户"), total_of(project.paid), project.passed
    if abs(shares - paid) < least or (passed < least and not paid):
        return
    rows = [row for row in project.rows if row.number("分配到户")] or project.rows
    message = _(
        "{rows}的「分配到户」是 {stated} 元。账上收到的补偿费，集体留用以外有 {received} 元；"
        "找到付给农户的 {paid} 元。"
    ).format(rows=title_of_rows(rows), stated=money(shares), received=money(passed), paid=money(paid))
    missing = min(shares, passed) - paid
    gap = _Gap(f"{project.name}/分配到户", rows, project.counted, project.perhaps_paid, message)
    if doubt := _doubt(books, project, missing, least):
        yield from gap.notes(red_flag, books, abs(shares - paid), doubt)
    else:
        yield gap.flag(red_flag, missing, _("收进来的钱少付了 {missing} 元。"))


def _receipts(
    red_flag: RedFlag, books: Books, project: LandProject, least: Decimal
) -> Iterator[Flag | NotCompared]:
    """Yield a flag or a note if the ledger received another sum than is paid out and undivided."""
    shares, left = project.total("分配到户"), project.total("未分配")
    missing = shares + left - project.passed
    if abs(missing) < least:
        return
    rows = [row for row in project.rows if row.number("分配到户") or row.number("未分配")] or project.rows
    message = _(
        "{rows}里，分配到户 {shares} 元，未分配 {left} 元；账上收到的补偿费，集体留用以外找到 {received} 元。"
    ).format(rows=title_of_rows(rows), shares=money(shares), left=money(left), received=money(project.passed))
    gap = _Gap(f"{project.name}/未分配", rows, project.received, project.perhaps_received, message)
    if doubt := _doubt_of_receipts(books, project, missing, least):
        yield from gap.notes(red_flag, books, abs(missing), doubt)
    else:
        yield gap.flag(red_flag, missing, _("还有 {missing} 元没有找到。"))


def _doubt_of_receipts(books: Books, project: LandProject, missing: Decimal, least: Decimal) -> str:
    """Return why it is not sure that the ledger lacks ``missing`` of the undivided money; else ""."""
    if missing < 0:
        return _("多收的可能是别的补偿，或者是退回来的钱。")
    if missing > project.total("未分配"):
        return _("这些钱可能不经过村里的账，没有比对。")
    if not all(link.is_comparable(books) for link in project.links):
        return _("它可能记在的月份，有的账还没有或者暂不公开，所以没有比对。")
    # A later table may hand out what an earlier one left undivided.
    is_restated = len(set(project.days)) > 1 and project.total("分配到户")
    if project.is_guessed or is_restated or missing - total_of(project.perhaps_received) < least:
        return _("看不出哪一笔账是哪一行的钱，所以没有比对。")
    remarks = "；".join(kinds.note_of(row) for row in project.rows if row.number("未分配"))
    if (
        kinds.PAID_ELSEWHERE.search(remarks)
        or _NOT_HERE.search(remarks)
        or any(kinds.said_to_bypass(books, link.stated, missing) for link in project.links)
    ):
        return _("备注或会议记录像是说钱在别处，没有比对。")
    return ""


def _doubt(books: Books, project: LandProject, missing: Decimal, least: Decimal) -> str:
    """Return why it is not sure that the ledger holds back ``missing`` of the households' money; else ""."""
    shares, paid = project.total("分配到户"), total_of(project.paid)
    if paid > shares:
        return _("多付的可能是表公布以后才分的，或者是别的补偿。")
    whole = (shares, shares + project.total("未分配"), *(row.number("分配到户") for row in project.rows))
    if missing < least or project.is_guessed or project.passed not in whole:
        return _("看不出农户的钱是不是都经过村里的账。")
    days = [*project.days, *(entry.day for entry in project.counted)]
    if not books.covers(min(days), max(books.last_day, max(days) + _TO_PAY)):
        return _("其余的可能还在发，或者记在还没有、暂不公开的月份。")
    if not paid or missing - total_of(project.perhaps_paid) < least:
        return _("付给农户的钱可能用了别的说法。")
    remarks = "；".join(map(kinds.note_of, project.rows))
    if missing - _owed(books, project) < least or _NOT_YET.search(remarks):
        return _("备注或债权债务表说还有没有发的。")
    return ""


def _owed(books: Books, project: LandProject) -> Decimal:
    owed = (
        row.number("期末余额") or kinds.ZERO
        for row in current_rows(books, "debts")
        if row.text("种类") not in ("应收款", "其他债权")
        and (kinds.COMPENSATION.words.search(said := row.role("lead")) or names_matter(said, project.name))
    )
    return sum(owed, kinds.ZERO)
