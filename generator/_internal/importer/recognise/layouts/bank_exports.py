"""Distinguishes a bank's export, in which 贷 is money coming in, from a book, in which 借 is."""

from __future__ import annotations

from collections.abc import Iterable

from generator._internal.system.lazy_regex import lazy_regex

_OF_BANKS = lazy_regex(
    "对方(?:户名|账号|帐号|账户|行名|开户)|对手|交易(?:金额|流水|渠道|明细)|流水号"
    "|对账单|银行流水|账户明细|起息日"
)
_OF_BANKS_ALONE = lazy_regex("借贷标[志识]")
_OF_BOOKS = lazy_regex("日记账|明细账|序时|科目|凭证字")


def is_bank_export(texts: Iterable[str]) -> bool:
    """Return whether headings and titles have words that only banks use, and none that only books do."""
    wordings = list(texts)
    if any(map(_OF_BANKS_ALONE.search, wordings)):
        return True
    return any(map(_OF_BANKS.search, wordings)) and not any(map(_OF_BOOKS.search, wordings))
