"""The natures of money that passes through a ledger and is neither earned nor spent."""

from __future__ import annotations

from enum import StrEnum


class Nature(StrEnum):
    """What a schema's ``natures`` may say of a category. The last four apply to money in and money out."""

    BORROWED = "borrowed"
    REPAID = "repaid"
    LENT = "lent"
    RECOVERED = "recovered"
    DEPOSIT = "deposit"
    PASSED_ON = "passed_on"
    INVESTED = "invested"
    # Money that is owed to or by somebody, for a reason that the account does not give.
    UNSETTLED = "unsettled"
