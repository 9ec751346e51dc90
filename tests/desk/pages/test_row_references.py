"""A question or a payment that points to a number never comes to stand on another row unannounced."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD
from tests.support.desk.clerks import EXPENSE, INCOME, OPENING, git, hand_in, ledger, waiting, work_of
from tests.support.desk.rows import VILLAGE, register_county, rows_of, send

pytestmark = pytest.mark.soak


SIGNED = {"passphrase": PASSWORD}
OTHER = "003,2026-10-20,记-009,付招待费,村集体,银行,维修养护,,1500.00,614403.18,"
PROJECT = {
    "主体": "村集体",
    "项目": "广场路灯",
    "预算": "6000",
    "资金来源": "村集体",
    "已付": "0",
    "进度": "未开工",
}
PROJECTS = "/rows/qingshi/projects/form"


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


def test_a_typed_project_does_not_get_the_number_that_a_payment_cites(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")

    passed(clerk, supervisor, send(clerk, clerk.get(PROJECTS), PROJECT))

    assert rows_of(county, "projects")[-1]["项目号"] == "2026-06"


def test_an_unnumbered_project_in_a_sheet_does_not_get_it_either(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    sheet = (county / VILLAGE / "projects/2026.csv").read_text("utf-8")
    sheet += ",村集体,广场路灯,6000.00,村集体,,,,,,0.00,,,,,未开工,,\n"

    draft = clerk.put_in("青石村2026年工程.csv", sheet.encode(), item="projects", period="2026")
    passed(clerk, supervisor, draft, reason="补一项")

    assert rows_of(county, "projects")[-1]["项目号"] == "2026-06"


def test_a_cited_number_that_the_clerk_types_is_pointed_out_and_so_is_its_revert(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    reminded = send(clerk, clerk.get(PROJECTS), PROJECT | {"项目号": "2026-05"})
    assert "请核对提醒" in reminded.text  # The ledger has paid on that number, unlike the row.
    draft = send(clerk, reminded)
    hand_in(clerk, draft)

    for text in (draft.text, supervisor.get(waiting(supervisor)).text):
        assert re.search("首次付款（项目 2026-05）」指着.*以后它指的就是「广场路灯」", text)

    address = supervisor.post(waiting(supervisor), {"act": "pass", **SIGNED}).onward
    desk.wait(minutes=3)
    clerk.post(f"{address}/undo", {"reason": "交错了"})
    assert re.search("第 2026-05 号没有了，而.*首次付款.*同意撤回", supervisor.get(waiting(supervisor)).text)


def test_a_later_correction_does_not_give_out_the_number_of_a_questioned_last_row(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    for rows in ((EXPENSE,), (), (OTHER,)):
        passed(clerk, supervisor, clerk.put_in("账.csv", ledger(OPENING, INCOME, *rows)), reason="记错")

    assert [row["序号"] for row in rows_of(county, "finance", "2026-10")] == ["001", "002", "004"]


def test_a_ledger_submitted_after_a_revert_is_a_correction(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    address = passed(clerk, supervisor, clerk.put_in("账.csv", ledger()))
    clerk.post(f"{address}/undo", {"reason": "交错了"})
    assert "第 3 号没有了，而村民问的「付给了谁」还指着这一行" in supervisor.get(waiting(supervisor)).text
    supervisor.post(waiting(supervisor), SIGNED)

    draft = clerk.put_in("账.csv", ledger(OPENING, INCOME, OTHER))
    page = clerk.get(f"{work_of(draft)}/submit")
    assert page.has_field("reason")
    assert hand_in(clerk, draft).status == 422
    hand_in(clerk, draft, reason="上次拿错了表")

    for text in (page.text, supervisor.get(waiting(supervisor)).text):
        assert "撤回过，再交算更正" in text
        assert "以后它指的就是" not in text
    supervisor.post(waiting(supervisor), {"act": "pass", **SIGNED})
    assert "更正原因: 上次拿错了表" in git(county, "log", "-1", "--format=%B")
    assert rows_of(county, "finance", "2026-10")[-1]["序号"] == "004"


def test_both_are_told_that_a_correction_ends_a_request_for_a_posting(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    address = passed(clerk, supervisor, clerk.put_in("账.csv", ledger()))
    clerk.post(
        f"{address}/ask-posting", {"posted_from": "2026-11-22", "posted_to": "2026-12-15", "place": ""}
    )

    draft = clerk.put_in("账.csv", ledger(OPENING, INCOME))
    clerks = clerk.get(f"{work_of(draft)}/submit").text
    correction = hand_in(clerk, draft, reason="记重了").onward

    for text in (clerks, supervisor.get(correction).text):
        assert "那些日子就不算了，要重新登记" in text
    supervisor.post(correction, {"act": "pass", **SIGNED})
    assert "改过的表要重新登记张贴" in clerk.get(address).text
