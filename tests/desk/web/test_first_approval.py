"""The desk of a county that was made a minute ago."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.clerks import Clerk, enrolled, git, hand_in, reviewed, waiting

SHEET = (
    "青石村村委会2026年9月银行存款收支明细表\n日期,凭证号,摘要,收入,支出,余额\n"
    "2026-09-01,,上月结转,,,500\n2026-09-03,记-001,购办公用纸,,100,400\n"
)


@pytest.mark.soak
def test_a_new_village_s_first_table_is_approved_without_a_command_of_git(tmp_path: Path):
    root = tmp_path / "county"
    cunwu("init", root, "--code", "999900", "--name", "安和县", "--township", "清溪镇=999901000000")
    cunwu("new-village", "qingxi", "qingshi", "青石村", "999901201000", "--root", root)
    clerk = Clerk(root, tmp_path / "home")
    enrolled(clerk)
    hand_in(clerk, clerk.put_in("账.csv", SHEET.encode()))

    reviewed(clerk, waiting(clerk))

    assert "400.00" in git(root, "show", "main:content/qingxi/qingshi/finance/2026-09.csv")
    assert git(root, "status", "--short") == ""


def test_a_script_commits_a_new_village_itself(tmp_path: Path):
    root = tmp_path / "county"
    cunwu("init", root, "--code", "999900", "--name", "安和县", "--township", "清溪镇=999901000000")
    cunwu("new-village", "qingxi", "qingshi", "青石村", "999901201000", "--root", root)

    git(root, "add", "content")
    git(root, "-c", "user.name=甲", "-c", "user.email=a@example.invalid", "commit", "--message", "建村")

    assert "qingshi/village.yaml" in git(root, "show", "--name-only", "HEAD")
