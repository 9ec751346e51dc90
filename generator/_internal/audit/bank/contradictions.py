"""Says why lines whose amounts agree are yet not one matter, or are not shown to be one."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date
from functools import lru_cache

from generator._internal.audit.bank.shares import names_of, other_shares, too_few_paid
from generator._internal.checks.bank_marks.lines import (
    TRANSFER,
    Line,
    LineKind,
    days_apart,
    months_of,
    says_cash,
)
from generator._internal.checks.books.named_party import (
    firms_named,
    is_another,
    is_firm,
    is_for_many,
    is_go_between,
    is_same,
    may_be,
    names_another,
    omitted_trade,
    payees_named,
)
from generator._internal.checks.books.reversals import reversals_in
from generator._internal.checks.books.wording import are_alike, party_of, subject_of
from generator._internal.messages import N_
from generator._internal.system.lazy_regex import lazy_regex

_MOVED = lazy_regex("转账|内部|划转")
_DRAWN = lazy_regex("提现|取现|[提取]取?现金|备用金")
_FETCHED = lazy_regex("提现|取现|[提取领]取?(?:现金|备用金)")
_PAID_IN = lazy_regex("^(?:库存)?现金(?:[缴送]?存|解)|^[存缴]入?现")
BY_BANK = lazy_regex("冲正|冲销|冲回|红字|抹账|撤销|退汇|退票")
_OF_BANK = lazy_regex("手续费|银行.{0,4}费|利息|结息")
CHARGES = (LineKind.FEE, LineKind.INTEREST)
NEAR_DAYS, _CASH_DAYS, _TRANSFER_FEE = 10, 3, 200


def contradiction(lines: Iterable[Line]) -> str:
    """Return what speaks against matching ``lines``, untranslated, or "" if nothing does."""
    parts = [part for line in lines for part in line.parts or (line,) if part.kind is not LineKind.FEE]
    bank, book = [x for x in parts if not x.row], [x for x in parts if x.row]
    if not bank or not book:
        is_unclear = len(parts) == 2 and not _may_cancel(*parts)
        return N_("看不出冲销、退回的就是这一笔") if is_unclear else ""
    if any(map(_is_withdrawal, bank)) and not all(map(_is_to_cash, book)):
        return N_("银行是取现金，账上记的是付款")
    if any(_is_kept(row) and _is_paid_out(line) for row in book for line in bank):
        if bank[0].amount > 0:
            return N_("账上是存现或内部转账，银行是别人转来的")
        return N_("账上是提现或内部转账，银行是付给别人")
    if any(names_another(_on_payee(row), row.party, line.party) for row in book for line in bank):
        return N_("银行的对方不是账上写的那一个")
    if len({party_of(line.party) for line in bank}) > 1 and not _is_one_batch(bank, book[0]):
        return N_("银行的几笔对方不同，也不像同一批")
    return ""


def _on_payee(row: Line) -> str:
    """Return a row's summary, unless it repays its payee, and so names only the shop that he paid."""
    return "" if row.party and f"{row.party}垫" in row.text else row.text


def doubt(match: Sequence[Line], last_day: date) -> str:
    """Return why a person must confirm a match, untranslated; the statements end on ``last_day``."""
    bank, book = [x for x in match if not x.row], [x for x in match if x.row]
    if not bank:
        return N_("只是正好等于期初的差额，银行的这一笔没有见到") if len(book) == 1 else ""
    if not book:
        if bank[0].account != bank[-1].account:
            if len({party_of(x.party) for x in bank if x.party}) > 1:
                return N_("两个账户一出一进，转给的和转来的不是同一个户名")
            return "" if any(x.party for x in bank) else N_("两个账户一出一进，银行没有给出对方")
        is_undone = any(BY_BANK.search(line.text) for line in bank)
        is_undone &= len({x.party for x in bank if x.party and not is_go_between(x.party)}) < 2
        return "" if is_undone else N_("一出一进，没有对到账上，看不出是银行冲正的")
    bank = [x for x in bank if not _is_banks_fee(x)] or bank
    for row in book:
        if reason := _unsupported(row, bank, is_alone=len(book) == 1):
            return reason
    row, line = book[0], bank[0]
    if len(match) == 2 and (months := months_of(line)) and months.isdisjoint(months_of(row) or months):
        return N_("账上和银行的摘要写着不同的月份")
    if _is_kept(row) and days_apart(row, line) > NEAR_DAYS:
        return N_("存取现金或内部转账，账上和银行相隔十天以上")
    if len(match) > 2 or not _is_unnamed(row) or are_alike(row.text, line.text):
        return ""
    if row.day > last_day:
        return N_("账记在下个月，那个月的对账单还没有交来")
    return N_("相隔十天以上，摘要也不像") if days_apart(row, line) > NEAR_DAYS else ""


def is_shown(match: Sequence[Line]) -> bool:
    """Return whether the bank shows, for a match without a doubt, the party or the cash that its rows say."""
    bank, book = [x for x in match if not x.row], [x for x in match if x.row]
    if not bank or not book:
        return not bank
    paid = [x for x in bank if x.kind not in CHARGES or _is_paid_out(x)]
    if not paid:
        return all(row.kind in CHARGES for row in book)
    # A name proves neither each party's share, nor which account of the village it was.
    return len({line.party for line in paid}) == 1 and all(
        _is_its_party(row, line.party) if line.outsider else _is_its_cash(row, line)
        for row in book
        for line in paid
    )


def _is_its_cash(row: Line, line: Line) -> bool:
    return _is_kept(row) and _is_cash(line) and days_apart(row, line) <= _CASH_DAYS


def _is_its_party(row: Line, party: str) -> bool:
    """Return whether a row names ``party``; firms of any trade may share a short name."""
    own = [x for x in (*payees_named(row.party), *firms_named(row.text)) if is_same(x, party)]
    if own:
        return any(omitted_trade(name, party) in row.text for name in own)
    return any(is_same(seller, party) for seller in row.sellers)


def _is_unnamed(row: Line) -> bool:
    """Return whether a row gives nothing to hold against the bank's other party."""
    return not (names_of(row) or _is_kept(row) or row.kind in CHARGES)


def _unsupported(row: Line, bank: Sequence[Line], *, is_alone: bool) -> str:
    is_moved = bool(_MOVED.search(_category(row))) and not (firms_named(row.text) or row.sellers)
    if any(map(_is_withdrawal, bank)) and not is_moved and not _FETCHED.search(row.text):
        return N_("银行是取现金，看不出钱给了谁")
    if is_moved or (_is_kept(row) and not row.sellers and not any(map(is_firm, names_of(row)))):
        return (
            "" if all(_stays(row, x) for x in bank) else N_("账上是存取现金或内部转账，银行的这一笔看不出是")
        )
    others = [x for x in bank if _is_paid_out(x) and x.kind is not LineKind.INTEREST and not _is_banks_fee(x)]
    if others and row.is_own:
        return N_("银行的对方和账上的对方不完全一样")
    if not others and all(x.kind in CHARGES for x in (row, *bank)) and all(map(is_go_between, names_of(row))):
        return ""
    is_loan = bool(row.party) and bool(re.search("[借贷欠]", row.text))
    if (
        others
        and is_alone
        and _OF_BANK.search(row.text.partition("含")[0])
        and not (is_loan or firms_named(row.text))
    ):
        return N_("账上是手续费或利息，银行的对方却是别人")
    if row.amount < 0 and others and (reason := too_few_paid(row, others, len(bank) - len(others))):
        return reason
    return _other_party(row, bank) or (other_shares(row, bank) if is_alone else "")


def _other_party(row: Line, bank: Sequence[Line]) -> str:
    """Hold each source that names a party against the bank's; none speaks for another."""
    if not names_of(row):
        return ""
    # The bank's summary is the payer's own word, and proves nothing.
    cells = [[x.party] if x.party else x.more.split("｜") for x in bank]
    is_payroll = is_for_many(row.text) and len({x.party for x in bank}) > 1
    for names, is_open, reason in (
        (payees_named(row.party), "等" in row.party, N_("银行的对方和账上的对方不完全一样")),
        (() if is_payroll else firms_named(row.text), False, N_("银行的对方和摘要里的单位不完全一样")),
        (row.sellers, False, N_("银行的对方不是所附发票的销售方")),
    ):
        fits = [{name for name in names for cell in own if may_be(name, cell)} for own in cells]
        if names and not (set().union(*fits) == set(names) and (is_open or all(fits))):
            if not any(x.party for x in bank):
                return N_("账上或发票上写了对方，银行没有给出，或没有读出")
            if all(is_go_between(x.party) for x in bank):
                return N_("银行的对方是财政所、银行或支付平台，看不出是不是账上的那一个")
            return reason
    return ""


def is_others_charge(line: Line) -> bool:
    """Return whether a line that is called a charge is more than a trifle to or from an outsider."""
    is_internal = re.search("[利结]息|手续费", line.party)
    return (
        line.kind in CHARGES and abs(line.amount) > _TRANSFER_FEE and _is_paid_out(line) and not is_internal
    )


def _is_banks_fee(line: Line) -> bool:
    # Beside the fee for a transfer a bank may name its payee.
    return line.kind is LineKind.FEE and (-line.amount <= _TRANSFER_FEE or not _is_paid_out(line))


def _stays(row: Line, line: Line) -> bool:
    """Return whether both speak of cash, or neither does and the bank names a body of the village."""
    is_in_cash = says_cash(row.text) or bool(_DRAWN.search(row.text))
    if _is_cash(line) or (not line.outsider and _is_withdrawal(line)):
        return is_in_cash or bool(re.search("[缴送]存|存入?银行", row.text))
    return bool(line.party) and not (line.outsider or is_in_cash)


def _is_cash(line: Line) -> bool:
    return says_cash(line.more) or (says_cash(line.text) and not TRANSFER.search(line.text))


def _category(line: Line) -> str:
    return line.row.role("category") if line.row else ""


def _is_withdrawal(line: Line) -> bool:
    # Some banks call every transfer 转账支取.
    if line.kind is LineKind.CASH:
        return not TRANSFER.search(line.text) or _is_cash(line)
    return (
        line.kind is LineKind.REVERSAL
        and line.amount < 0
        and _is_cash(line)
        and not BY_BANK.search(line.text)
    )


def _is_to_cash(row: Line) -> bool:
    if _MOVED.search(_category(row)):
        return True
    is_to_firm = any(is_firm(name) and not is_go_between(name) for name in names_of(row))
    return row.kind in (LineKind.CASH, LineKind.REVERSAL) and (
        not is_to_firm or bool(_FETCHED.search(row.text))
    )


def _is_kept(row: Line) -> bool:
    """Return whether a row says that the money stayed with the village."""
    return _says_kept(row.text, _category(row), row.amount < 0)


@lru_cache(maxsize=8_192)
def _says_kept(text: str, category: str, is_payment: bool) -> bool:
    return bool((_DRAWN if is_payment else _PAID_IN).search(text) or _MOVED.search(category))


def _is_paid_out(line: Line) -> bool:
    # Beside cash a bank may name who fetched or brought it.
    is_fetched = (_is_withdrawal(line) or _is_cash(line)) and not is_firm(line.outsider)
    return bool(line.outsider) and not is_go_between(line.outsider) and not is_fetched


def _is_one_batch(bank: Sequence[Line], row: Line) -> bool:
    """Return whether lines have all persons or all firms as parties, and one wording or the row's matter."""
    return len({is_firm(line.party) for line in bank if line.party}) == 1 and (
        len({subject_of(line.text.replace(line.party, "")) for line in bank}) == 1
        or all(is_for_many(line.text) or are_alike(line.text, row.text) for line in bank)
    )


def _may_cancel(one: Line, other: Line) -> bool:
    """Return whether two lines of one side may be an entry and its reversal, or a transfer."""
    first, fix = (other, one) if one.kind is LineKind.REVERSAL else (one, other)
    if fix.kind is not LineKind.REVERSAL:
        return True
    if not first.row:
        return not is_another(first.party, fix.party)
    entries = [(abs(first.amount) * sign, "", "", x.text, x.day) for sign, x in ((1, first), (-1, fix))]
    # What is booked again below its reversal may be under another category.
    is_rebooked = first.day == fix.day and first.line > fix.line
    return (is_rebooked or _category(first) == _category(fix)) and (
        are_alike(first.text, fix.text) or bool(reversals_in(entries).cancelled)
    )
