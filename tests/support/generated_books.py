"""Generates a village's books over a few months, with their true figures. It imports nothing from cunwu.

Each month's sheets list some of the books. A book that they leave out is idle, or was renamed, merged into
the bank account's opening, closed by a transfer, or paid into the bank without a row of its own.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from random import Random
from typing import NamedTuple

VILLAGE = "柳河村"
MONTHS = (6, 7, 8, 9)
FATES = ("renamed", "merged", "closed", "emptied")
_NEW_NAMES = {"现金": "备用金", "定期存款": "存单"}
_TITLES = {"现金": "现金日记账", "银行": "银行存款日记账"}
_COLUMNS = ("日期", "摘要", "类别", "收入", "支出", "结余")


class Book(NamedTuple):
    owner: str
    account: str


BANK = Book("村委会", "银行")
_OTHERS = (Book("村委会", "现金"), Book("村委会", "定期存款"), Book("东三组", "现金"), Book("西三组", "现金"))


@dataclass
class Month:
    """A month's rows by book, and the truth. ``closings`` has the listed books, and ``total`` all of them.

    ``idle`` has the balances of the open books that are not listed, and ``emptied`` the last reported money
    of those that were emptied without a row of their own.
    """

    number: int
    rows: dict[Book, list[tuple[object, ...]]] = field(default_factory=dict)
    closings: dict[Book, int] = field(default_factory=dict)
    money_in: int = 0
    money_out: int = 0
    total: int = 0
    idle: dict[Book, int] = field(default_factory=dict)
    emptied: dict[Book, int] = field(default_factory=dict)

    def open(self, book: Book, balance: int) -> None:
        self.rows[book] = [(self._day(1), "上月结转", "上月结转", "", "", balance)]
        self.closings[book] = balance

    def enter(self, book: Book, day: int, words: tuple[str, str], amount: int) -> None:
        """Add an entry with a description and a category. A payment's ``amount`` is negative."""
        self.closings[book] += amount
        sides = (amount, "") if amount > 0 else ("", -amount)
        self.rows[book].append((self._day(day), *words, *sides, self.closings[book]))
        if words[1] != "内部转账":
            self.money_in += max(amount, 0)
            self.money_out += max(-amount, 0)

    def sheets(self, *, by_book: bool) -> list[str]:
        """Return one CSV text for all books, or one ``by_book``, whose title names the book where it can."""
        when = f"2026年{self.number}月"
        if not by_book:
            return [self._with_book_columns(f"{VILLAGE}{when}财务收支明细表", list(self.rows))]
        sheets = []
        for book, rows in self.rows.items():
            if book.account in _TITLES:
                sheets.append(_csv([f"{VILLAGE}{book.owner}{when}{_TITLES[book.account]}"], _COLUMNS, *rows))
            else:
                sheets.append(self._with_book_columns(f"{VILLAGE}{when}收支明细", [book]))
        return sheets

    def _with_book_columns(self, title: str, books: list[Book]) -> str:
        rows = [(*book, *row) for book in books for row in self.rows[book]]
        return _csv([title], ("主体", "账户", *_COLUMNS), *rows)

    def _day(self, day: int) -> str:
        return f"2026-{self.number:02}-{day:02}"


def _csv(*rows: tuple[object, ...] | list[str]) -> str:
    return "".join(",".join(map(str, row)) + "\n" for row in rows)


def generate(random: Random, fate: str) -> list[Month]:
    """Return the months of a village in which one of the committee's books meets ``fate``."""
    # The balances are far apart and larger than all ordinary entries, so that no amounts agree by chance.
    sizes = random.sample([3_000, 10_000, 33_000, 110_000, 370_000], k=5)
    victim = random.choice(_OTHERS[:2])
    books = [BANK, *(book for book in _OTHERS if book == victim or random.random() < 0.7)]
    balances = {book: size + random.randrange(100) for book, size in zip(books, sizes, strict=False)}
    fateful = random.choice(MONTHS[1:])
    months = []
    emptied: dict[Book, int] = {}
    for number in MONTHS:
        month = Month(number)
        last = balances.pop(victim) if number == fateful else 0
        if last and fate == "merged":
            balances[BANK._replace(account="基本户")] = balances.pop(BANK) + last
        bank = next(book for book in balances if book.account in ("银行", "基本户"))
        for book, balance in balances.items():
            if book == bank or number == MONTHS[0] or random.random() < 0.4:
                month.open(book, balance)
                _ordinary_entries(random, month, book)
        if last:
            _meet_fate(random, month, fate, victim=victim, bank=bank, balance=last)
        if last and fate == "emptied":
            emptied = {victim: last}
        balances |= {book: closing for book, closing in month.closings.items() if closing}
        month.total = sum(balances.values())
        month.idle = {book: balance for book, balance in balances.items() if book not in month.closings}
        month.emptied = emptied
        months.append(month)
    return months


def _ordinary_entries(random: Random, month: Month, book: Book) -> None:
    if book.account in ("定期存款", "存单"):
        return
    # Receipts are even and payments odd, so that no two of them look like a transfer.
    if random.random() < 0.7:
        month.enter(book, random.randrange(2, 10), ("收摊位租金", "租赁收入"), random.randrange(20, 100, 2))
    if random.random() < 0.7:
        month.enter(book, random.randrange(10, 20), ("付电费", "水电费"), -random.randrange(21, 100, 2))


def _meet_fate(random: Random, month: Month, fate: str, *, victim: Book, bank: Book, balance: int) -> None:
    """Write what became of a book."""
    if fate == "renamed":
        month.open(victim._replace(account=_NEW_NAMES[victim.account]), balance)
    if fate == "closed":
        month.open(victim, balance)
        month.enter(victim, 25, ("销户转出", "内部转账"), -balance)
        month.enter(bank, 25, ("销户转入", "内部转账"), balance)
    if fate == "emptied":
        category = random.choice(["内部转账", "其他收入", "利息", ""])
        # An entry without a category may have any other money in it, and not only interest.
        extra = random.choice([0, balance // 30]) if category else balance // 2
        month.enter(bank, 25, ("收款", category), balance + extra)
