"""Writes ledgers row by row. A row is in the collective's bank book unless it names another."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import LedgerFile
from tests.support.subjects.records import read_records

COLLECTIVE = "村集体"
COMMITTEE = "村委会"
GROUP_1 = "一组"
GROUP_2 = "二组"

BANK = "银行"
CASH = "现金"
DEPOSIT = "定期存款"
SPECIAL = "专户"

BROUGHT_FORWARD = "上月结转"
RENT = "租赁收入"
INTEREST = "利息"
REPAIRS = "维修养护"
OFFICE = "办公费"
TRANSFER = "内部转账"
BORROWED = "借入款"
REPAID = "归还借款"
INVESTED = "存款投资"

_HEADINGS = {
    "number": "序号",
    "date": "日期",
    "voucher": "凭证号",
    "text": "摘要",
    "owner": "主体",
    "account": "账户",
    "category": "类别",
    "income": "收入",
    "expense": "支出",
    "balance": "结余",
    "remark": "备注",
    "link": "关联",
}

Amount = int | str | Decimal
Cells = Mapping[str, object]


def opening(balance: Amount, **cells: object) -> Cells:
    """Return the row that brings a balance forward."""
    return {"day": 1, "text": BROUGHT_FORWARD, "category": BROUGHT_FORWARD, "balance": balance, **cells}


def income(day: int | str, amount: Amount, **cells: object) -> Cells:
    """Return a receipt of rent. ``day`` is a day of the file's month, or a whole date."""
    return {"day": day, "text": "Receipt", "category": RENT, "income": amount, **cells}


def payment(day: int | str, amount: Amount, **cells: object) -> Cells:
    """Return a payment for repairs."""
    return {"day": day, "text": "Payment", "category": REPAIRS, "expense": amount, **cells}


def ledger_text(stem: str, rows: Sequence[Cells]) -> str:
    """Return the CSV text of the ledger with the file name ``stem``."""
    month = stem[:7] if stem[4:5] == "-" else f"{stem[:4]}-01"
    lines = [",".join(_HEADINGS.values())]
    for number, row in enumerate(rows, 1):
        day = row["day"]
        date = f"{month}-{day:02}" if isinstance(day, int) else day
        cells = {"number": f"{number:03}", "date": date, "owner": COLLECTIVE, "account": BANK, **row}
        lines.append(",".join(str(cells.get(column, "")) for column in _HEADINGS))
    return "\n".join(lines) + "\n"


def ledger_of(rows_by_stem: Mapping[str, Sequence[Cells]]) -> Ledger:
    """Return the ledger that has a file for each stem, such as ``2026-07``."""
    files = {f"finance/{stem}.csv": ledger_text(stem, rows) for stem, rows in rows_by_stem.items()}
    return Ledger(map(LedgerFile, read_records(files)))


def july(*rows: Cells) -> LedgerFile:
    """Return a village's only ledger file, which is that of July 2026."""
    [file] = ledger_of({"2026-07": rows}).files.values()
    return file
