"""Reads and writes a village's accounts, statements and explanations, in the private content folder."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.check.bank_marks.lines import BankAccount, BankError, MoneyLine, Statement, kind_of
from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.system.lazy_regex import lazy_regex
from generator.core.system.shown_names import mask_digits
from generator.core.values.book_kinds import UNNAMED_OWNER
from generator.core.values.names import names_in
from generator.core.values.period import read_stem
from generator.core.values.resource import Package
from generator.privacy.detectors.detect_personal_data import detect_row
from generator.read.formats.cells.date_parser import read_stored_day
from generator.read.formats.side_files import language_of_file, named_cells, side_file
from generator.read.registers.marks_file import stored_owner

ACCOUNTS = "accounts.csv"
EXPLANATIONS = "explanations.csv"
# Number, owner, last digits of the account number, and digest.
_ACCOUNT_HEADER = ("编号", "主体", "尾号", "校验值")
# Date, description, other party, other text, amount and balance.
_STATEMENT_HEADER = ("日期", "摘要", "对方", "其他", "金额", "余额")
# "End not confirmed": the export had no closing balance, totals or count to show that it is complete.
_OPEN_END = "末尾未证实"
# Reference, explanation, the role of who gave it, and date.
_EXPLANATION_HEADER = ("编号", "说明", "身份", "日期")
# Matches seven or more digits, which may be grouped or partly starred, but not an ISO date.
LONG_NUMBER = lazy_regex(r"(?!\d{4}-\d\d-\d\d(?![\d-]))[\d*＊](?:[ -]?[\d*＊]){6,}")
_LONGEST_TEXT = 200


class Explanation(NamedTuple):
    """Why the line with this ``reference`` has no match; ``by`` is a role."""

    reference: str
    text: str
    by: str
    day: date


@dataclass(slots=True)
class BankFiles:
    """The stored files about a village's bank accounts."""

    accounts: dict[int, BankAccount] = field(default_factory=dict)
    statements: list[Statement] = field(default_factory=list)
    explanations: list[Explanation] = field(default_factory=list)


def read_bank_files(package: Package) -> BankFiles:
    """Return the village's bank files, rechecking the balances; raises BankError for a damaged file."""
    bank_files = BankFiles()
    files = package.bank_files
    for name in sorted(files, key=lambda name: (name != ACCOUNTS, name)):
        try:
            if name == ACCOUNTS:
                rows = _rows(files[name], _ACCOUNT_HEADER)
                bank_files.accounts = {
                    int(number): BankAccount(int(number), entity or UNNAMED_OWNER, tail, digest)
                    for _line, (number, entity, tail, digest) in rows
                }
            elif name == EXPLANATIONS:
                rows = _rows(files[name], _EXPLANATION_HEADER)
                bank_files.explanations = [
                    Explanation(reference, text, role, read_stored_day(day))
                    for _line, (reference, text, role, day) in rows
                ]
            else:
                bank_files.statements.append(
                    _statement(name, _rows(files[name], _STATEMENT_HEADER), bank_files)
                )
        except (ValueError, ArithmeticError, LookupError, TypeError):
            problem = _(
                "The stored {name} was edited, or not written by the program, so nothing was reconciled; "
                "restore it, or delete it and import the statement again"
            )
            raise BankError(problem.format(name=mask_digits(name))) from None
    return bank_files


def _statement(name: str, rows: Sequence[tuple[int, list[str]]], bank_files: BankFiles) -> Statement:
    month, number = read_stem(name.removesuffix(".csv"))
    account = bank_files.accounts[int(number)]
    lines = []
    balance = opening = Decimal(rows[0][1][-1])
    for line, (written, text, party, more, figure, stated) in rows[1:]:
        day = read_stored_day(written)
        amount = Decimal(figure)
        balance += amount
        if balance != Decimal(stated) or not month.start <= day <= month.end or not amount:
            raise ValueError
        kind = kind_of(text, amount, more)
        lines.append(
            MoneyLine(
                day=day,
                amount=amount,
                text=text,
                party=party,
                kind=kind,
                row=None,
                account=account.number,
                line=line,
                more=more,
            )
        )
    if month.kind != "month" or not balance.is_finite():
        raise ValueError
    has_open_end = not {_OPEN_END, names_in(ENGLISH).choice(_OPEN_END)}.isdisjoint(rows[0][1])
    return Statement(account, month, opening, tuple(lines), has_open_end)


def _rows(content: bytes, header: Sequence[str]) -> list[tuple[int, list[str]]]:
    rows = named_cells(content, header)
    if rows is None:
        raise ValueError
    return rows


def statement_name(statement: Statement) -> str:
    """Return the name of a statement's file."""
    return f"{statement.month.text}--{statement.account.number}.csv"


def statement_content(statement: Statement, stored: Mapping[str, bytes], county_language: str) -> bytes:
    """Return a statement's file: the opening, then each line with its balance.

    Like the village's other bank files, it keeps the language that it has among the ``stored`` ones.
    """
    language = language_of_file(stored.get(statement_name(statement)), "日期", county_language)
    names = names_in(language)
    balance = statement.opening
    open_end = names.choice(_OPEN_END) if statement.has_open_end else ""
    rows = [(statement.month.start, names.choice("期初"), "", open_end, "", f"{balance:.2f}")]
    for line in statement.lines:
        balance += line.amount
        rows.append((line.day, line.text, line.party, line.more, f"{line.amount:.2f}", f"{balance:.2f}"))
    return side_file(_STATEMENT_HEADER, rows, language)


def accounts_content(
    accounts: Iterable[BankAccount], stored: Mapping[str, bytes], county_language: str
) -> bytes:
    """Return the file of accounts."""
    language = language_of_file(stored.get(ACCOUNTS), "编号", county_language)
    rows = (
        (account.number, stored_owner(account.entity, language), account.tail, account.digest)
        for account in accounts
    )
    return side_file(_ACCOUNT_HEADER, rows, language)


def explanations_content(
    explanations: Iterable[Explanation], stored: Mapping[str, bytes], county_language: str
) -> bytes:
    """Return the file of explanations."""
    language = language_of_file(stored.get(EXPLANATIONS), "编号", county_language)
    return side_file(_EXPLANATION_HEADER, explanations, language)


def stored_words(text: str, party: str, more: str) -> tuple[str, str, str]:
    """Return a line's text cells without long numbers, and without cells that the privacy scan reports."""
    cells = [
        LONG_NUMBER.sub("…", " ".join(cell.split()))[:_LONGEST_TEXT].lstrip("=+-@ ").replace("*", "…")
        for cell in (text, party, more)
    ]
    while hits := detect_row(list(zip(_STATEMENT_HEADER[1:], cells, strict=False))):
        # Empty the reported cell. If it is already empty, the hit comes from another cell of the row.
        filled = next(index for index in (hits[0][0], 2, 0, 1) if cells[index])
        cells[filled] = ""
    return cells[0], cells[1], cells[2]
