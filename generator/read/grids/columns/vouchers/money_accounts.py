"""Recognises the cash and bank accounts among the bookkeeping accounts (科目) of a sheet."""

from __future__ import annotations

from generator.core.config.catalogue.chart import read_title
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.meanings.matcher import MeaningWords

MONEY_ACCOUNT = MeaningWords("money_account")
# The name in the statutory chart of each standard word for a book's account.
CHART_NAMES = {"现金": "库存现金", "银行": "银行存款"}
_NAMES = {
    "现金": lazy_regex(r"[0-9.\-_]*(?:库存)?现金(?:[-_/(—:].*)?"),
    "银行": lazy_regex(r"[0-9.\-_]*(?:银行存款.*|银行(?:[-_/(—:].*)?)"),
}
# The codes in the charts for collectives and for enterprises, with those of any sub-accounts.
_CODES = {
    "现金": lazy_regex(r"(?:101|1001)(?:\.?0[0-9]{1,2})*"),
    "银行": lazy_regex(r"(?:102|1002)(?:\.?[0-9]{2,3})*"),
}


def account_named(text: str) -> str:
    """Return 现金 or 银行 for the name of a cash or bank account, else ""."""
    return next((account for account, pattern in _NAMES.items() if pattern.fullmatch(text)), "")


def money_account(name: str, code: str) -> str:
    """Return 现金 or 银行 for a cash or bank account, else "".

    The ``code`` decides only if the chart lacks the name, as when a line names just its sub-account.
    """
    if account := account_named(name):
        return account
    if read_title(name):
        return ""
    return next((account for account, pattern in _CODES.items() if pattern.fullmatch(code)), "")
