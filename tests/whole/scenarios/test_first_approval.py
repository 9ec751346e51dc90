"""The desk of a county that was made a minute ago."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.clerks import Clerk, enrolled, git, hand_in, reviewed, waiting

SHEET = (
    "青石村村委会2026年9月银行存款收支明细表\n日期,凭证号,摘要,收入,支出,余额\n"
    "2026-09-01,,上月结转,,,500\n2026-09-03,记-001,购办公用纸,,100,400\n"
)


@pytest.mark.soak
def test_a_new_village_s_first_table_is_approved_without_a_command_of_git(empty_county: Path, tmp_path: Path):
    clerk = Clerk(empty_county, tmp_path / "home")
    enrolled(clerk)
    hand_in(clerk, clerk.put_in("账.csv", SHEET.encode()))

    reviewed(clerk, waiting(clerk))

    assert "400.00" in git(empty_county, "show", "main:content/qingxi/qingshi/finance/2026-09.csv")
    assert git(empty_county, "status", "--short") == ""


def test_a_script_commits_a_new_village_itself(empty_county: Path):
    git(empty_county, "add", "content")
    git(
        empty_county,
        "-c",
        "user.name=甲",
        "-c",
        "user.email=a@example.invalid",
        "commit",
        "--message",
        "建村",
    )

    assert "qingshi/village.yaml" in git(empty_county, "show", "--name-only", "HEAD")
