"""The desk reads a village's one set of books, and claims no more than it has compared."""

from __future__ import annotations

import pytest

from tests.support.desk.clerks import Clerk
from tests.support.desk.questions import put_in

pytestmark = pytest.mark.slow


def test_cash_beside_bank_is_reconciled_account_by_account(clerk: Clerk):
    page = put_in(
        clerk,
        "2026-10-01,上月结转,村集体,,,650.40,,,612903.18",
        "2026-10-06,提现,村集体,3000,,3650.40,,3000,609903.18",
        "2026-10-09,付村部电费,村集体,,400,3250.40,,,609903.18",
        heading="日期,摘要,主体,现金收入,现金支出,现金余额,银行收入,银行支出,银行余额",
    )

    assert [text for text in ("都对上了", "3,250.40", "609,903.18") if text not in page.text] == [], page.text
