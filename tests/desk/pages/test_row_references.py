"""A question or a payment that points to a number never comes to stand on another row unannounced."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD
from tests.support.desk.clerks import EXPENSE, INCOME, OPENING, git, hand_in, ledger, waiting
from tests.support.desk.rows import VILLAGE, register_county, rows_of

pytestmark = pytest.mark.slow


SIGNED = {"passphrase": PASSWORD}
OTHER = "003,2026-10-20,记-009,付招待费,村集体,银行,维修养护,,1500.00,614403.18,"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a county with a question on row 3 of October, and a payment for the unlisted project 2026-05."""
    root = register_county(tmp_path / "county")
    with (root / VILLAGE / "petitions/2026.csv").open("a", encoding="utf-8") as file:
        file.write(
            "Q-2026-099,2026-10-15,来访,道路交通,付给了谁,村委会,2026-10-30,,,,,qingshi-finance-2026-10-003\n"
        )
    changed(
        root, f"{VILLAGE}/finance/2026-09.csv", ("第二次付款（项目 2026-02）", "首次付款（项目 2026-05）")
    )
    git(root, "commit", "--quiet", "--all", "--message=提问")
    return root


def passed(clerk, supervisor, draft, **form: str) -> str:
    hand_in(clerk, draft, **form)
    address = supervisor.post(waiting(supervisor), {"act": "pass", **SIGNED}).onward
    clerk.desk.wait(minutes=3)
    return str(address)


def test_a_later_correction_does_not_give_out_the_number_of_a_questioned_last_row(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    for rows in ((EXPENSE,), (), (OTHER,)):
        passed(clerk, supervisor, clerk.put_in("账.csv", ledger(OPENING, INCOME, *rows)), reason="记错")

    assert [row["序号"] for row in rows_of(county, "finance", "2026-10")] == ["001", "002", "004"]
