"""Ledgers as clerks save them, generated from a seed. This model imports nothing from the package.

A command that changes a ledger's facts should leave the file that the clerk would have saved for the new
facts, apart from a column of receipts or row numbers that it may have to add.
"""

from __future__ import annotations

import csv
import io
import re
from dataclasses import dataclass, replace
from decimal import Decimal
from random import Random

_WORDS = {
    "zh": {
        "headings": ["日期", "摘要", "收入", "支出", "余额", "存放处"],
        "title": "{year}年{month}月财务收支明细",
        "opening": "上月结转",
        "total": "本月合计",
        "closing": "期末余额",
        "signature": "制表：报账员",
        "income": ["鱼塘承包费", "摊位租金", "林地租金", "存款利息", "门面租金"],
        "expense": ["修水渠", "路灯电费", "买打印纸", "清运垃圾", "买砂石"],
        "note": "蓝盒{number}",
        "comment": "已核对{number}",
    },
    "en": {
        "headings": ["date", "description", "income", "expense", "balance", "Folder"],
        "title": "Income and expenses",
        "opening": "Opening balance",
        "total": "Total",
        "closing": "Closing balance",
        "signature": "Prepared by: bookkeeper",
        "income": ["Fish pond rent", "Stall fees", "Woodland rent", "Bank interest", "Shop rent"],
        "expense": ["Canal repair", "Street lights", "Printer paper", "Waste collection", "Gravel"],
        "note": "blue box {number}",
        "comment": "checked {number}",
    },
}
_ADDED = ("票据", "attached_receipts", "序号", "number")


@dataclass(frozen=True)
class Entry:
    """An entry; a negative ``amount`` is an expense. ``mark`` gives it an extra cell and a comment."""

    day: int
    description: str
    amount: Decimal
    mark: int | None = None


@dataclass(frozen=True)
class Habits:
    """How a clerk saves her files. ``form`` is "csv", or "block" or "flow" for YAML."""

    language: str
    form: str
    separator: str
    end: str
    encoding: str
    date_form: str
    number_form: str
    has_title: bool
    has_balances: bool
    has_total: bool
    has_signature: bool


@dataclass(frozen=True)
class Ledger:
    """One month of one book."""

    habits: Habits
    year: int
    month: int
    opening: Decimal
    entries: tuple[Entry, ...]

    @property
    def name(self) -> str:
        """Return the name of the file."""
        return f"{self.year}-{self.month:02}.{'csv' if self.habits.form == 'csv' else 'yaml'}"

    @property
    def closing(self) -> Decimal:
        """Return the closing balance."""
        return self.opening + sum(entry.amount for entry in self.entries)

    def content(self) -> bytes:
        """Return the file as the clerk saves it."""
        return self.text().encode(self.habits.encoding)

    def text(self) -> str:
        """Return the text of the file."""
        return self._csv() if self.habits.form == "csv" else self._yaml()

    def as_sheet(self) -> bytes:
        """Return the same facts as a plain sheet to import, without titles, totals and extra cells."""
        plain = Habits(
            self.habits.language, "csv", ",", "\n", "utf-8", "{y}-{m:02}-{d:02}", ".2f", *[False] * 4
        )
        entries = tuple(replace(entry, mark=None) for entry in self.entries)
        return replace(self, habits=plain, entries=entries).content()

    def without_added_columns(self, content: bytes) -> str:
        """Return the text of an edited file without the columns of receipts and row numbers."""
        text = content.decode(self.habits.encoding)
        names = "|".join(_ADDED)
        if self.habits.form == "block":
            return re.sub(rf" +(?:{names}): .*\n", "", text)
        if self.habits.form == "flow":
            return re.sub(rf", (?:{names}): [^,}}]*", "", text)
        rows = list(csv.reader(io.StringIO(text, newline=""), delimiter=self.habits.separator))
        added = {index for row in rows for index, cell in enumerate(row) if cell in _ADDED}
        return self._joined([[cell for index, cell in enumerate(row) if index not in added] for row in rows])

    def _rows(self) -> list[tuple[list[str], int | None]]:
        """Return each row below the headings, with its mark."""
        words = _WORDS[self.habits.language]
        rows = [self._balance_row(1, words["opening"], self.opening)]
        balance = self.opening
        for entry in self.entries:
            balance += entry.amount
            amount = self._number(abs(entry.amount))
            sides = [amount, ""] if entry.amount > 0 else ["", amount]
            note = "" if entry.mark is None else words["note"].format(number=entry.mark)
            rows.append(
                ([self._date(entry.day), entry.description, *sides, self._number(balance), note], entry.mark)
            )
        if self.habits.has_total:
            income = sum(entry.amount for entry in self.entries if entry.amount > 0)
            expense = income - (self.closing - self.opening)
            rows.append((["", words["total"], self._number(income), self._number(expense), "", ""], None))
        rows.append(self._balance_row(28, words["closing"], self.closing))
        return rows

    def _balance_row(self, day: int, label: str, amount: Decimal) -> tuple[list[str], None]:
        number = self._number(amount)
        return [self._date(day), label, "" if self.habits.has_balances else number, "", number, ""], None

    def _own_columns(self, cells: list[str]) -> list[str]:
        return cells if self.habits.has_balances else [*cells[:4], cells[5]]

    def _csv(self) -> str:
        words = _WORDS[self.habits.language]
        rows = [words["headings"], *(cells for cells, _mark in self._rows())]
        if self.habits.has_title:
            rows.insert(0, [words["title"].format(year=self.year, month=self.month), *[""] * 5])
        if self.habits.has_signature:
            rows += [[""] * 6, [words["signature"], *[""] * 5]]
        return self._joined(list(map(self._own_columns, rows)))

    def _joined(self, rows: list[list[str]]) -> str:
        text = io.StringIO(newline="")
        csv.writer(text, delimiter=self.habits.separator, lineterminator=self.habits.end).writerows(rows)
        return text.getvalue()

    def _yaml(self) -> str:
        words = _WORDS[self.habits.language]
        keys = self._own_columns(words["headings"])
        lines = ["# " + words["signature"]]
        indent = "  " if self.habits.has_title else ""
        if self.habits.has_title:
            lines.append(words["title"].format(year=self.year, month=self.month) + ":")
        for cells, mark in self._rows():
            pairs = [
                f"{key}: {cell}" for key, cell in zip(keys, self._own_columns(cells), strict=True) if cell
            ]
            comment = "" if mark is None else "  # " + words["comment"].format(number=mark)
            if self.habits.form == "flow":
                lines.append(f"{indent}- {{{', '.join(pairs)}}}{comment}")
            else:
                lines += [f"{indent}- {pairs[0]}{comment}", *(f"{indent}  {pair}" for pair in pairs[1:])]
        return "".join(line + self.habits.end for line in lines)

    def _date(self, day: int) -> str:
        return self.habits.date_form.format(y=self.year, m=self.month, d=day)

    def _number(self, amount: Decimal) -> str:
        return format(amount, self.habits.number_form)


def random_habits(random: Random, language: str, form: str) -> Habits:
    """Return the habits of a clerk who writes ``form`` in ``language``."""
    is_csv = form == "csv"
    dates = ["{y}-{m:02}-{d:02}", "{y}/{m}/{d}", *(["{m}月{d}日"] if language == "zh" else [])]
    return Habits(
        language,
        form,
        separator=random.choice(",,;"),
        end=random.choice(["\n", "\r\n"]),
        encoding=random.choice(["utf-8", "utf-8-sig", *(["gbk"] if is_csv else [])]),
        date_form=random.choice(dates),
        number_form=random.choice(["f", ".2f", *([",.2f"] if is_csv else [])]),
        has_title=random.random() < 0.7,
        has_balances=random.random() < 0.5,
        has_total=random.random() < 0.7,
        has_signature=random.random() < 0.5,
    )


def random_ledger(random: Random, habits: Habits, month: int, opening: Decimal) -> Ledger:
    """Return a month of 2026 with at least two incomes and two expenses, each with a mark."""
    words = _WORDS[habits.language]
    signs = [1, 1, -1, -1, *random.choices([1, -1], k=random.randrange(3))]
    random.shuffle(signs)
    days = sorted(random.sample(range(2, 27, 2), len(signs)))
    unused = {1: random.sample(words["income"], 5), -1: random.sample(words["expense"], 5)}
    entries = (
        Entry(day, unused[sign].pop(), sign * _amount(random), mark)
        for mark, (day, sign) in enumerate(zip(days, signs, strict=True), 1)
    )
    return Ledger(habits, 2026, month, opening, tuple(entries))


def corrected(random: Random, ledger: Ledger) -> Ledger:
    """Return the ledger with another amount in one entry, and perhaps with an entry more or less."""
    entries = list(ledger.entries)
    if random.random() < 0.5:
        del entries[random.randrange(len(entries))]
    index = random.randrange(len(entries))
    entries[index] = replace(entries[index], amount=_amount(random).copy_sign(entries[index].amount))
    if random.random() < 0.5:
        description = {"zh": "买扫帚", "en": "Brooms"}[ledger.habits.language]
        entries.append(Entry(random.randrange(3, 28, 2), description, -_amount(random)))
    return replace(ledger, entries=tuple(sorted(entries, key=lambda entry: entry.day)))


def _amount(random: Random) -> Decimal:
    return Decimal(random.randrange(1001, 4000))
