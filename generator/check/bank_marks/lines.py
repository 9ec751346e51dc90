"""The types for bank reconciliation: a transaction (``MoneyLine``), an account, and a monthly statement."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple

from generator.core.language import WordedError, _, stored_word
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import Row

_LARGEST_FEE = 1_000
# Words for paying in or drawing cash, such as 现金, 取现 and 取款, or 现 alone between "|" separators.
_CASH = (
    "现金(?!管理)|现[支付存]|[取提领付存]现|[取提]款|[卡折柜现]取(?!消)"
    r"|(?<![a-z])(?:cash|cwd)|(?<![^|])现(?![^|])"
)
_SAYS_CASH = lazy_regex(_CASH)
# Words for a payment without cash: transfers, remittances, and online or phone banking.
_TRANSFER = lazy_regex(
    "转[账帐]|(?<!现金)转出|内部|划转|汇[出入款兑]|电汇|网银|(?:手机|网上|电话)银行|[大小]额支付"
)


class Override(StrEnum):
    """A fact that the program cannot verify, and that the person who imports a statement can confirm."""

    NEW_ACCOUNT = "new-account"
    WHOLE = "whole"
    REPLACE = "replace"


class BankError(WordedError):
    """A bank operation was refused and changed nothing. Confirming ``override``, if set, would allow it.

    ``columns`` maps each heading of a refused bank export to the column that it was read as.
    """

    def __init__(self, message: str, override: Override | None = None) -> None:
        super().__init__(message)
        self.override = override
        self.columns: dict[str, str] = {}


class ColumnsError(BankError):
    """A bank export could not be read, but may be readable once the user identifies its columns."""


class WhichBookError(BankError):
    """A bank export can be filed once the user says which of the ledger's books, ``choices``, it is for."""

    def __init__(self, message: str, choices: Iterable[str]) -> None:
        super().__init__(message)
        self.choices = tuple(choices)


class UndividedError(BankError):
    """A bank export cannot be compared, because the ledger mixes the bank's money with cash."""


class AlreadyFiledError(BankError):
    """A bank export is identical to the statements on file."""


class LineKind(StrEnum):
    """The type of a transaction, guessed from its description. The bank's own text is never displayed."""

    PLAIN = ""
    REVERSAL = stored_word("冲正", "reversal")
    FEE = stored_word("手续费", "fee")
    INTEREST = stored_word("利息", "interest")
    CASH = stored_word("现金支取", "cash withdrawal")


CHARGES = (LineKind.FEE, LineKind.INTEREST)
_WORDS = (
    (LineKind.REVERSAL, lazy_regex("冲正|冲销|冲回|红字|抹账|撤销|退汇|退回|退票|更正|记错|多记|少记|补记")),
    (
        LineKind.FEE,
        lazy_regex("手续费|工本费|账户(?:管理|维护)|年费|短信|收费|扣费|汇费|(?:网银|银行).{0,4}费"),
    ),
    # Interest, unless the text also mentions a principal, rent, a contract, a loan or another debt.
    (LineKind.INTEREST, lazy_regex("^(?!.*(?:本[金息]|租|承包|[借货欠还]款)).*(?:利息|结息|入息)")),
    (
        LineKind.CASH,
        lazy_regex(f"{_CASH}|支取|备用金|(?<![a-z])atm"),
    ),
)


@dataclass(slots=True, eq=False)
class MoneyLine:
    """One transaction in the ledger or in a bank statement. A negative ``amount`` is money paid out."""

    day: date
    amount: Decimal
    # The description and the other party. Both may contain personal names.
    text: str = ""
    party: str = ""
    kind: LineKind = LineKind.PLAIN
    # The row of a ledger transaction.
    row: Row | None = None
    # The number of a bank transaction's account, and its line in the stored statement.
    account: int = 0
    line: int = 0
    # The transactions that this one is the sum of, if any.
    parts: tuple[MoneyLine, ...] = ()
    # The party, unless that is a body of the village, a bank or a finance office.
    outsider: str = ""
    # The text of a bank transaction's unrecognised columns, separated by ｜.
    more: str = ""
    # The sellers on a ledger transaction's invoices.
    sellers: tuple[str, ...] = ()

    def cell(self, role: str) -> str:
        """Return the ledger row's cell in the column with ``role``; "" for a bank transaction."""
        return self.row.role(role) if self.row else ""

    @property
    def is_cash(self) -> bool:
        """Return whether the bank describes this as cash. Its party may then be whoever carried the cash."""
        is_said = says_cash(self.more) or (says_cash(self.text) and not _TRANSFER.search(self.text))
        return is_said or self.shown_kind is LineKind.CASH

    @property
    def shown_kind(self) -> LineKind:
        """Return the kind to display. A possible transfer is never labelled as a cash withdrawal."""
        is_cash = says_cash(self.more) or not (_TRANSFER.search(self.text) or self.outsider)
        return self.kind if is_cash or self.kind is not LineKind.CASH else LineKind.PLAIN


# Transactions of the ledger and of the bank that were matched with each other.
Match = tuple[MoneyLine, ...]


def days_apart(first: MoneyLine, second: MoneyLine) -> int:
    """Return the number of days between two transactions."""
    return abs((first.day - second.day).days)


def says_cash(text: str) -> bool:
    """Return whether ``text`` clearly describes a cash deposit or withdrawal."""
    return bool(text and _SAYS_CASH.search(plain(text)))


def kind_of(text: str, amount: Decimal, more: str = "") -> LineKind:
    """Classify a transaction by its description. A large payment is never a fee, whatever it is called."""
    for kind in _kinds_named(text):
        fits = {LineKind.FEE: -_LARGEST_FEE <= amount < 0, LineKind.INTEREST: amount > 0}
        if fits.get(kind, kind is LineKind.REVERSAL or amount < 0):
            return kind
    return LineKind.CASH if amount < 0 and says_cash(more) else LineKind.PLAIN


@lru_cache(maxsize=8_192)
def _kinds_named(text: str) -> tuple[LineKind, ...]:
    return tuple(kind for kind, words in _WORDS if words.search(plain(text)))


class BankAccount(NamedTuple):
    """One of a village's bank accounts. ``number`` is its position among them.

    The real account number is not stored, only its last digits (``tail``) and a short ``digest``.
    """

    number: int
    entity: str
    tail: str = ""
    digest: str = ""

    @property
    def title(self) -> str:
        """Return the account's name in the bank reconciliation report."""
        if self.tail:
            return _("account ending in {tail}").format(tail=self.tail)
        return _("account {number}").format(number=self.number)


class Statement(NamedTuple):
    """All transactions of one bank account in one month.

    ``has_open_end`` means that no figure confirms that the transactions reach the end of the month.
    """

    account: BankAccount
    month: Period
    opening: Decimal
    lines: tuple[MoneyLine, ...]
    has_open_end: bool = False

    @property
    def closing(self) -> Decimal:
        """Return the balance at the month's end."""
        return self.opening + total(self.lines)


def size_of(match: Sequence[MoneyLine]) -> Decimal:
    """Return the larger of the money in and the money out in a group of matched transactions.

    Money that left and came back thus counts once. If the group has bank transactions, only those count.
    """
    bank = [line for line in match if not line.row] or list(match)
    return max(abs(total([line for line in bank if line.amount * sign > 0])) for sign in (1, -1))


def surplus(lines: Iterable[MoneyLine]) -> Decimal:
    """Return the sum of the bank's transactions in ``lines``, minus the sum of the ledger's."""
    return sum((-line.amount if line.row else line.amount for line in lines), ZERO)


def total(lines: Iterable[MoneyLine]) -> Decimal:
    """Return the net amount of the transactions."""
    return sum((line.amount for line in lines), ZERO)
