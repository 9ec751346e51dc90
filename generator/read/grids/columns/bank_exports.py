"""Distinguishes a bank's export, where 贷 (credit) is money in, from a cash book, where 借 (debit) is."""

from __future__ import annotations

from collections.abc import Iterable

from generator.core.system.lazy_regex import lazy_regex

# Typical of a bank's export: the other party's account, a transaction number, a value date.
_BANK_WORDS = lazy_regex(
    "对方(?:户名|账号|帐号|账户|行名|开户)|对手|交易(?:金额|流水|渠道|明细)|流水号"
    "|对账单|银行流水|账户明细|起息日"
)
# The heading "debit/credit flag", which decides even beside a bookkeeper's terms.
_BANK_ONLY_WORDS = lazy_regex("借贷标[志识]")
# Journal, subsidiary ledger, chronological register, account title and voucher type.
_CASH_BOOK_WORDS = lazy_regex("日记账|明细账|序时|科目|凭证字")


def is_bank_export(texts: Iterable[str]) -> bool:
    """Return whether the words in a table's headings and titles mark a bank export and not a cash book."""
    all_texts = list(texts)
    if any(map(_BANK_ONLY_WORDS.search, all_texts)):
        return True
    return any(map(_BANK_WORDS.search, all_texts)) and not is_cash_book(all_texts)


def is_cash_book(texts: Iterable[str]) -> bool:
    """Return whether a table's headings and titles use a bookkeeper's terms."""
    return any(map(_CASH_BOOK_WORDS.search, texts))
