"""Works out from the amounts of a voucher which accounts its cash and bank lines were booked against.

A voucher (凭证) has a line for each bookkeeping account (科目). A *money line* is on a cash or bank account.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple


class VoucherLine(NamedTuple):
    """One line of a voucher.

    ``account`` is written in full, and ``title`` is what may be published of it. ``book`` is 现金 or 银行
    for a money line. ``is_plain`` is false if a colour or a unit in the cell may change the amount.
    """

    row: int
    debit: Decimal
    credit: Decimal
    account: str = ""
    title: str = ""
    book: str = ""
    is_plain: bool = True

    @property
    def net(self) -> Decimal:
        """Return the debit less the credit."""
        return self.debit - self.credit


class VoucherEntry(NamedTuple):
    """An entry of the ledger: a ``money`` line, or a part of it, and the lines that explain it.

    ``others`` share one title. There are none if the voucher does not show which lines they are.
    """

    money: VoucherLine
    others: Sequence[VoucherLine] = ()
    is_part: bool = False

    @property
    def row(self) -> int:
        """Return the entry's row. A part takes the row of its other line, unless that is an entry too."""
        if self.is_part and not self.others[0].book:
            return self.others[0].row
        return self.money.row

    @property
    def other_account(self) -> str:
        """Return the account on the other side; "" if it is not known."""
        if not self.others:
            return ""
        first = self.others[0]
        if all(line.account == first.account for line in self.others):
            return first.account
        return first.title


def imbalance(lines: Sequence[VoucherLine]) -> Decimal:
    """Return the debits of ``lines`` less their credits."""
    return sum((line.net for line in lines), Decimal(0))


def balanced_runs(lines: Sequence[VoucherLine]) -> Iterator[list[VoucherLine]]:
    """Split a voucher wherever its lines so far balance. Only the last run may be out of balance."""
    run: list[VoucherLine] = []
    difference = Decimal(0)
    for line in lines:
        run.append(line)
        difference += line.net
        if not difference:
            yield run
            run = []
    if run:
        yield run


def entries_of(voucher: Sequence[VoucherLine]) -> Iterator[VoucherEntry]:
    """Yield the entries of a voucher, which may record several transactions one after another."""
    for run in balanced_runs(voucher):
        is_balanced = not imbalance(run)
        for money in (line for line in run if line.book):
            if is_balanced:
                yield from _explained(money, run)
            else:
                yield VoucherEntry(money)


def _explained(money: VoucherLine, run: Sequence[VoucherLine]) -> list[VoucherEntry]:
    """Return the entries of one money line of a balanced ``run``."""
    same_side = [line for line in run if line.net * money.net > 0]
    other_side = [line for line in run if line.net * money.net < 0]
    by_title: dict[str, list[VoucherLine]] = {}
    for line in other_side:
        by_title.setdefault(line.title, []).append(line)
    if len(by_title) == 1:
        return [VoucherEntry(money, other_side)]
    if len(same_side) == 1 and _can_divide(money, other_side):
        return [VoucherEntry(money, lines, is_part=True) for lines in by_title.values()]
    if _pair_off(same_side, other_side):
        return [VoucherEntry(money, [line for line in other_side if line.net == -money.net])]
    return [VoucherEntry(money)]


def _can_divide(money: VoucherLine, other_side: Sequence[VoucherLine]) -> bool:
    """Return whether each part of a money line has a certain amount, and a row of its own."""
    if money.debit and money.credit:
        return False
    books = {line.book for line in other_side if line.book}
    return len(books) < 2 and all(line.is_plain for line in (money, *other_side))


def _pair_off(one_side: Sequence[VoucherLine], other_side: Sequence[VoucherLine]) -> bool:
    """Return whether each line has exactly one line with the same amount on the other side."""
    amounts = {line.net for line in one_side}
    opposites = {-line.net for line in other_side}
    return amounts == opposites and len(amounts) == len(one_side) == len(other_side)
