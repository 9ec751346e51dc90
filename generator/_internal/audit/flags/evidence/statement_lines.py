"""Cites the bank's lines in a flag, without their words."""

from __future__ import annotations

from collections.abc import Sequence

from generator._internal.audit.bank.bank_change import bank_folder
from generator._internal.audit.bank.bank_files import statement_name
from generator._internal.audit.bank.reconcile import reconciliations
from generator._internal.audit.flags.flagged_rows import flagged_row
from generator._internal.checks.bank_marks.lines import Line, Statement
from generator._internal.checks.books.officers import officers_named
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.messages import _
from generator._internal.model.flag import FlaggedRow, short_digest


def said_of_officer(books: Books, lines: Sequence[Line]) -> tuple[str, ...]:
    """Return the sentence that the bank names somebody like an officer of any time, if it does."""
    said = _("对账单上的对方户名里，有和现任或曾任村干部相同的姓名；同名的不一定是本人。")
    return (said,) * any(x.party and not x.row and officers_named(books, x.party, None) for x in lines)


def row_of(books: Books, line: Line) -> FlaggedRow:
    """Return where a line of either side stands."""
    if line.row:
        return flagged_row(line.row)
    statements = (one for result in books.once(reconciliations) for one in result.statements)
    own = (one for one in statements if one.account.number == line.account and line.day <= one.month.end)
    return statement_row(books, next(own), line)


def statement_row(books: Books, statement: Statement, line: Line | None = None) -> FlaggedRow:
    """Return a line of a statement, or its balance, without the bank's words."""
    cells = [("余额", f"{statement.closing:.2f}")]
    if line is not None:
        cells = [("日期", str(line.day)), ("收入" if line.amount > 0 else "支出", f"{abs(line.amount):.2f}")]
        cells += [("摘要", line.shown_kind.value)] if line.shown_kind else []
    return FlaggedRow(
        books.village.slug,
        LEDGER,
        statement.month.text,
        books.config.display_path(bank_folder(books) / statement_name(statement)),
        line.line if line else 0,
        "",
        _("{period} {what}").format(period=statement.month.title, what=_("银行对账单")),
        short_digest(*(text for _column, text in cells), *((line.text, line.party) if line else ())),
        tuple(cells),
        lead_column=cells[-1][0] if line and line.shown_kind else "",
    )
