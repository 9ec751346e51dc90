"""A correction at the desk reaches every later table, and replaces no closing balance unasked."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

import pytest

from tests.support.desk.clerks import (
    Clerk,
    Page,
    enrolled,
    git,
    hand_in,
    reviewed,
    work_of,
)
from tests.support.desk.receipts import attach
from tests.support.git.reminders import log_as_published
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

VILLAGE = "content/qingxi/qingshi"
HEAD = "日期,摘要,收入,支出\n"
JUNE = HEAD + "2026-06-01,上月结转,52100,\n2026-06-10,买笔,,100\n"
JULY = HEAD + "2026-07-01,上月结转,52000,\n2026-07-10,修水渠,,3200\n"
AUGUST = HEAD + "2026-08-01,上月结转,48800,\n2026-08-10,付电费,,100\n,本月结余,48700,\n"
SEPTEMBER = HEAD + "2026-09-10,付水费,,50\n"
STATEMENT = "类别,项目,金额\n上期结余,合计,52000\n支出,合计,3350\n本期结余,合计,48650\n"
RUNNING = (
    "日期,摘要,收入,支出,余额\n2026-07-01,上月结转,,,52000\n2026-07-10,修水渠,,3200,48800\n"
    "2026-07-11,付电费,,100,48700\n2026-07-12,付水费,,50,48650\n"
)


@pytest.fixture
def county(tmp_path: Path) -> Path:
    root = lean_sample(tmp_path / "county", "finance", "finance_summary", "notice")
    for path in (root / VILLAGE).glob("finance*/*"):
        path.unlink()
    (root / VILLAGE / "publications.csv").unlink()
    (root / ".gitignore").write_text("/content_private/\n/receipts/\n/build/\n")
    git(root, "init", "--quiet", "--initial-branch=main")
    return root


def desk_with(county: Path, files: Mapping[str, str]) -> Clerk:
    """Return a clerk of a village that has published ``files``."""
    for name, text in files.items():
        (county / VILLAGE / f"{name}.csv").write_bytes(text.encode())
    log_as_published(county)
    git(county, "add", "--all")
    git(county, "commit", "--quiet", "--message=账")
    clerk = Clerk(county, county.with_name("home"))
    enrolled(clerk)
    return clerk


def stored(county: Path, stem: str) -> str:
    return (county / VILLAGE / f"finance/{stem}.csv").read_text("utf-8")


def july_of(clerk: Clerk) -> Page:
    which = {"village": "qingshi", "item": "finance", "stem": "2026-07"}
    return clerk.follow(clerk.post("/works/correction", which))


def edited(clerk: Clerk, page: Page, **cells: str) -> Page:
    return clerk.mend(page, cells, page.field("file"), page.field("sheet"))


def test_clerk_and_reviewer_are_told_of_each_later_period_and_statement(county: Path):
    ledgers = {"finance/2026-07": JULY, "finance/2026-08": AUGUST, "finance/2026-09": SEPTEMBER}
    clerk = desk_with(county, ledgers | {"finance_summary/2026Q3": STATEMENT})

    page = edited(clerk, july_of(clerk), I3="2300")
    preview = clerk.get(f"{work_of(page)}/submit").text
    address = hand_in(clerk, page, reason="金额抄错").onward
    review = clerk.get(address).text

    for text in (preview, review):
        assert "期末 48,700.00 → 49,600.00" in text
        assert "2026年9月 财务收支" in text
        assert "报表的期末结余是 48,650.00 元，2026年9月逐笔的账期末是 49,550.00 元" in text
    reviewed(clerk, address)
    assert "报表的期末结余是 48,650.00 元" in clerk.get("/").text


def test_a_stated_closing_is_replaced_only_with_consent(county: Path):
    clerk = desk_with(county, {"finance/2026-07": JULY + ",本月结余,48800,\n"})
    page = edited(clerk, july_of(clerk), I3="2300")

    refused = hand_in(clerk, page, reason="金额抄错", closings="")

    assert (refused.status, "48,800.00 → 49,700.00" in refused.text) == (409, True)
    assert clerk.context.office.submissions() == []
    reviewed(clerk, hand_in(clerk, page, reason="金额抄错").onward)
    assert ",本月结余,49700," in stored(county, "2026-07")


def test_a_correction_updates_the_openings_of_later_files(county: Path):
    second = HEAD + "2026-07-16,上月结转,48800,\n2026-07-20,买纸,,30\n"
    august = HEAD + "2026-08-01,上月结转,48770,\n2026-08-10,付电费,,100\n"
    files = {"finance/2026-07": JULY, "finance/2026-07--2": second, "finance/2026-08": august}
    clerk = desk_with(county, files)
    page = edited(clerk, july_of(clerk), I3="2300")

    address = hand_in(clerk, page, reason="金额抄错", closings="").onward

    assert clerk.get(address).text.count("涉及 900.00 元") == 1
    reviewed(clerk, address)
    assert stored(county, "2026-07--2") == second.replace("48800", "49700")
    assert stored(county, "2026-08") == august.replace("48770", "49670")


def test_running_balances_follow_an_edited_amount_except_the_last(county: Path):
    clerk = desk_with(county, {"finance/2026-07": RUNNING})

    page = edited(clerk, july_of(clerk), I3="2300")

    assert "有 1 处要改" in page.text
    assert "期末结余是多少" in page.text
    assert "按各行算出来是 49550.00" in page.text
    assert "这是期末结余" in page.text
    page = edited(clerk, page, J5="49550")
    reviewed(clerk, hand_in(clerk, page, reason="金额抄错", closings="").onward)
    assert [line.split(",")[-1] for line in stored(county, "2026-07").splitlines()[2:]] == [
        "49700",
        "49600",
        "49550",
    ]


def test_an_added_receipt_is_not_a_correction(county: Path):
    clerk = desk_with(county, {"finance/2026-07": JULY})
    page = july_of(clerk)
    attach(clerk, work_of(page), "002", table=f"{VILLAGE}/finance/2026-07.csv")

    submitted = hand_in(clerk, page, closings="")

    assert submitted.status == 302
    review = clerk.get(submitted.onward).text
    assert [words for words in ("更正", "涉及", "改 1 行") if words in review] == []


def test_a_closing_balance_that_is_a_ledgers_only_balance_is_not_a_second_mistake(county: Path):
    july = "日期,摘要,收入,支出,余额\n2026-07-10,修水渠,,3200,\n2026-07-11,付电费,,100,48700\n"
    clerk = desk_with(county, {"finance/2026-06": JUNE, "finance/2026-07": july})
    page = edited(clerk, july_of(clerk), I2="3290", J3="48610")

    review = clerk.get(hand_in(clerk, page, reason="金额抄错").onward).text

    assert "改 1 行" in review
    assert "涉及 90.00 元" in review
