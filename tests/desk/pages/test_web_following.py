"""At the desk, later months follow a correction and its revert, and everybody is told beforehand."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    PASSPHRASE,
    TITLE,
    Clerk,
    Page,
    enrolled,
    git,
    hand_in,
    ledger,
    reviewed,
)

pytestmark = pytest.mark.slow

NOVEMBER = "content/qingxi/qingshi/finance/2026-11.csv"
CORRECTED = ledger(OPENING, INCOME, EXPENSE.replace("1200.00,614703.18", "1110.00,614793.18"))


def november(opening: str = "614703.18") -> bytes:
    row = f"001,2026-11-01,,上月结转,村集体,银行,上月结转,,,{opening},"
    return ledger(row, title=TITLE.replace("10月", "11月"))


def submit(clerk: Clerk, content: bytes, **form: str) -> str:
    """Hand a sheet in, and return the address at which it is reviewed."""
    return hand_in(clerk, clerk.put_in("账.csv", content), **form).onward


def publish(clerk: Clerk, content: bytes, **form: str) -> str:
    address = submit(clerk, content, **form)
    assert reviewed(clerk, address).status == 302
    return address


def revert(clerk: Clerk, address: str, **form: str) -> Page:
    signed = {"reviewer": clerk.context.office.keys.reviewers()[0].name, "passphrase": PASSPHRASE}
    sent = {"role": "报账员", "reason": "改错了", **signed, **form}
    return clerk.post(f"{address.replace('review', 'done')}/undo", sent)


def last_line(county: Path) -> str:
    return (county / "content/qingxi/qingshi/publications.csv").read_text("utf-8").splitlines()[-1]


def test_a_correction_that_was_overtaken_by_the_next_month_is_not_approved(clerk, county):
    enrolled(clerk)
    publish(clerk, ledger())
    correction = submit(clerk, CORRECTED, reason="金额抄错")
    (county / NOVEMBER).write_text(november().decode("gbk").partition("\n")[2], "utf-8")
    git(county, "add", "--all")
    git(county, "commit", "--quiet", "--message=十一月")

    refused = reviewed(clerk, correction)

    assert refused.status == 409
    assert "「2026年11月 财务收支」会接不上" in refused.text


def test_a_revert_says_which_month_follows_and_then_carries_it(clerk, county):
    enrolled(clerk)
    publish(clerk, ledger())
    correction = publish(clerk, CORRECTED, reason="金额抄错")
    publish(clerk, november("614793.18"))

    asked = revert(clerk, correction)

    assert "期初 614,793.18 → 614,703.18" in asked.text
    assert asked.has_field("following")
    assert "614793.18" in (county / NOVEMBER).read_text("utf-8")
    assert revert(clerk, correction, following="1").status == 302
    assert "614703.18" in (county / NOVEMBER).read_text("utf-8")
    assert last_line(county).startswith("财务收支,2026-11,2,更正,")
