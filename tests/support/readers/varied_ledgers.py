"""Generates October's ledger in many layouts, often with a row that could be a total or a balance.

The generator does not know the right reading. It is for tests that compare two ways of reading one file.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from decimal import Decimal
from random import Random
from typing import NamedTuple

from tests.support.importer.habits import SEPTEMBER
from tests.support.readers.committing import as_csv


class Words(NamedTuple):
    """What the clerks of one language write. ``headings`` are by the name of an attribute of ``Row``."""

    headings: dict[str, tuple[str, ...]]
    titles: tuple[str, ...]
    entries: tuple[str, ...]
    openings: tuple[str, ...]
    closings: tuple[str, ...]
    totals: tuple[str, ...]
    # Labels that a total or a balance may have, and an entry too.
    unclear: tuple[str, ...]
    notes: tuple[str, ...]
    accounts: tuple[str, str]
    owners: tuple[str, str]


CHINESE = Words(
    headings={
        "number": ("序号",),
        "day": ("日期", "记账日期", "时间"),
        "voucher": ("凭证号",),
        "label": ("摘要", "事由", "项目"),
        "owner": ("主体",),
        "account": ("账户",),
        "income": ("收入", "收入金额（元）", "进账"),
        "expense": ("支出", "支出金额（元）", "开支"),
        "signed": ("收支金额",),
        "balance": ("余额", "结余"),
    },
    titles=("石桥村2026年10月收支明细", "现金日记账", "二组收支明细", "银行存款日记账"),
    entries=("收鱼塘承包费", "付电费", "付三组清淤误工补贴", "水泥", "路灯", "存款利息", "下乡车费", "茶叶"),
    openings=("上月结转", "期初余额", "上月余额"),
    closings=("本月结余", "期末余额", "结转下月"),
    totals=("合计", "本月合计", "小 计"),
    unclear=(
        "收入",
        "支出",
        "十月份",
        "月结",
        "电费合计",
        "库存现金",
        "银行",
        "家底",
        "其中：人工",
        "（1）沙",
    ),
    notes=("制表人：会计", "以下空白", "注：如有异议请向监委会反映"),
    accounts=("银行", "现金"),
    owners=("村集体", "村委会"),
)
ENGLISH = Words(
    headings={
        "number": ("No.",),
        "day": ("date", "Date"),
        "voucher": ("Voucher",),
        "label": ("description", "Details"),
        "owner": ("Entity",),
        "account": ("Account",),
        "income": ("income", "Money in", "Receipts"),
        "expense": ("expense", "Money out", "Payments"),
        "signed": ("Amount",),
        "balance": ("Balance",),
    },
    titles=("Accounts for October 2026", "Cash book", "Group 2 ledger"),
    entries=("Pond lease", "Electricity", "Gravel", "Hall hire", "Street lamps", "Paint", "Bank interest"),
    openings=("Opening balance", "Brought forward"),
    closings=("Closing balance", "Carried forward"),
    totals=("Total", "Total for October", "Subtotal"),
    unclear=("Income", "Expenses", "October", "All in", "Cash on hand", "Cash", "What is left", "a) sand"),
    notes=("Nothing follows", "Prepared by: the accountant"),
    accounts=("Bank", "Cash"),
    owners=("Village collective", "Village committee"),
)
_OPTIONAL_COLUMNS = ("number", "voucher", "owner", "account", "balance")


@dataclass
class Row:
    """A row's cells, whether or not the ledger has a column for them."""

    label: str
    day: str = ""
    income: Decimal | None = None
    expense: Decimal | None = None
    balance: Decimal | None = None
    number: str = ""
    voucher: str = ""
    owner: str = ""
    account: str = ""

    @property
    def signed(self) -> Decimal | None:
        """Return money in minus money out, if the row has either."""
        if self.income is None and self.expense is None:
            return None
        return (self.income or Decimal(0)) - (self.expense or Decimal(0))


def varied_ledger(seed: int) -> str:
    """Return the CSV text of a ledger."""
    chance = Random(seed)
    words = chance.choice((CHINESE, ENGLISH))
    columns = _columns(chance)
    opening = chance.choice((Decimal(str(SEPTEMBER)), Decimal(500), Decimal("8123.45")))
    entries = _entries(chance, words)
    if chance.random() < 0.2:
        _even_out(chance, words, entries)
    if chance.random() < 0.5:
        _add_lookalikes(chance, words, entries, opening)
    _name_books(chance, words, entries)
    closing = _fill_in(chance, entries, opening)

    rows = list(entries)
    if chance.random() < 0.9:
        first = _balance_row(chance.choice(words.openings), "2026-10-01", opening, columns)
        rows.insert(0, replace(first, owner=entries[0].owner, account=entries[0].account))
    if chance.random() < 0.3:
        rows.append(_total_row(chance, words, entries))
    if chance.random() < 0.8:
        stated = closing + chance.choice((0,) * 9 + (10,))
        day = chance.choice(("", "2026-10-31"))
        rows.append(_balance_row(chance.choice(words.closings), day, stated, columns))
    if chance.random() < 0.1:
        rows.reverse()

    sheet: list[list[object]] = [[chance.choice(words.titles)]] if chance.random() < 0.3 else []
    sheet.append([chance.choice(words.headings[column]) for column in columns])
    sheet += ([getattr(row, column) for column in columns] for row in rows)
    if chance.random() < 0.15:
        sheet.append([chance.choice(words.notes)])
    return as_csv(sheet)


def _columns(chance: Random) -> list[str]:
    left_out = {column for column in _OPTIONAL_COLUMNS if chance.random() < 0.7}
    left_out |= {"income", "expense"} if chance.random() < 0.1 else {"signed"}
    return [column for column in CHINESE.headings if column not in left_out]


def _entries(chance: Random, words: Words) -> list[Row]:
    # Round amounts add up to one another by chance.
    is_round = chance.random() < 0.5
    rows = []
    for day in sorted(chance.choices((1, 1, 5, 12, 12, 20, 31, 31), k=chance.randint(1, 9))):
        cents = 5_000 * chance.randint(1, 6) if is_round else chance.randint(100, 90_000)
        flow = chance.choice((1, -1)) * Decimal(cents).scaleb(-2)
        rows.append(_entry(chance.choice(words.entries), f"2026-10-{day:02}", flow))
    return rows


def _entry(label: str, day: str, flow: Decimal) -> Row:
    return Row(label, day, income=flow) if flow >= 0 else Row(label, day, expense=-flow)


def _net(rows: list[Row]) -> Decimal:
    return sum((row.signed or Decimal(0) for row in rows), Decimal(0))


def _sides(rows: list[Row]) -> tuple[Decimal, Decimal]:
    income = sum((row.income or Decimal(0) for row in rows), Decimal(0))
    return income, income - _net(rows)


def _even_out(chance: Random, words: Words, entries: list[Row]) -> None:
    """Add the entry that makes money in equal money out."""
    if net := _net(entries):
        entries.append(_entry(chance.choice(words.entries), entries[-1].day, -net))


def _add_lookalikes(chance: Random, words: Words, entries: list[Row], opening: Decimal) -> None:
    """Insert dated rows that repeat a sum or a balance of the other rows."""
    position = chance.choice((0, len(entries), len(entries), chance.randint(0, len(entries))))
    covered = entries[:position] or entries
    income, expense = _sides(covered)
    balance = opening + _net(covered)
    flows = chance.choice(
        ((income,), (-expense,), (income, -expense), (balance,), (-balance,), (opening,), (balance - 70, 70))
    )
    day = chance.choice((covered[-1].day, covered[0].day, "2026-10-31", ""))
    labels = chance.choice((words.entries, words.unclear, words.totals, ("",)))
    rows = [_entry(chance.choice(labels), day, Decimal(flow)) for flow in flows]
    if chance.random() < 0.15:
        rows = [Row(chance.choice(labels), day, income, expense)]
    entries[position:position] = rows


def _name_books(chance: Random, words: Words, entries: list[Row]) -> None:
    count = chance.choice((1, 1, 2))
    for row in entries:
        row.owner = chance.choice(words.owners[:count])
        row.account = chance.choice(words.accounts[:count])


def _fill_in(chance: Random, entries: list[Row], balance: Decimal) -> Decimal:
    """Number the rows and write their balances, with some gaps. Return the closing balance."""
    for number, row in enumerate(entries, 1):
        is_counted = chance.random() < 0.98
        balance += _net([row]) if is_counted else 0
        row.balance = balance if chance.random() < 0.95 else None
        row.number = str(number) if chance.random() < 0.97 else ""
        row.voucher = f"A-{number}" if chance.random() < 0.93 else ""
    return balance


def _balance_row(label: str, day: str, amount: Decimal, columns: list[str]) -> Row:
    return Row(label, day, balance=amount) if "balance" in columns else Row(label, day, income=amount)


def _total_row(chance: Random, words: Words, entries: list[Row]) -> Row:
    income, expense = _sides(entries)
    mistake = chance.choice((0,) * 9 + (1,))
    return Row(chance.choice(words.totals), chance.choice(("", "2026-10-31")), income + mistake, expense)
