"""What a hand-in does to the periods around it, and to a village that has ended, is said beforehand."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, Desk, Person
from tests.support.desk.clerks import (
    TITLE,
    Page,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
)

pytestmark = pytest.mark.slow

NIL = {"village": "qingshi", "period": "finance/2026-10"}


def november(opening: int) -> bytes:
    return ledger(
        f"001,2026-11-01,,上月结转,村集体,银行,上月结转,,,{opening}.18,",
        f"002,2026-11-05,记-001,收鱼塘承包费,村集体,银行,发包收入,100.00,,{opening + 100}.18,",
        title=TITLE.replace("10月", "11月"),
    )


def approve(supervisor: Person, address: str = "") -> Page:
    return supervisor.post(address or waiting(supervisor), {"act": "pass", "passphrase": PASSWORD})


@pytest.fixture
def december(county: Path) -> None:
    settings = county / "site_config/county.yaml"
    settings.write_text(
        re.sub(r"(?m)^as_of:.*$", 'as_of: "2026-12-18"', settings.read_text("utf-8")), "utf-8"
    )
    git(county, "commit", "--quiet", "--all", "--message=年底")


def test_a_differing_opening_bars_a_nil_return_for_the_gap(december, desk: Desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    assert 'value="finance/2026-12"' in clerk.get("/nil?village=qingshi").html
    clerk.follow(clerk.post("/nil", NIL))
    nil = waiting(supervisor)

    page = clerk.put_in("账.csv", november(99000))
    assert "上月结余差 513,903.00 元，请先核对" in page.text
    assert re.findall("都对上了|没有发现问题|verdict go", page.html) == []
    address = hand_in(clerk, page).onward
    assert "上期结余是 99,000.18，而2026年9月的结余是 669,029.07" in supervisor.get(address).text
    assert approve(supervisor, address).status == 302

    warning = "已经公开的「2026年11月 财务收支」就接不上"
    assert warning in supervisor.get(nil).text
    assert approve(supervisor, nil).status == 409
    clerk.post(f"/done/{nil[-16:]}/undo", {"reason": "有收支"})
    refused = clerk.post("/nil", NIL)
    assert (refused.status, warning in refused.text) == (409, True)
    assert clerk.post("/nil", NIL | {"told": refused.field("told")}).status == 409


@in_county(lean_git_county)
def test_a_village_that_moved_takes_no_later_period_and_its_people_are_told(desk: Desk, county: Path):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    late = hand_in(clerk, clerk.put_in("账.csv", november(612903))).onward
    into = ("--into", "qingshi2=青石村=999901202009", "--on", "2026-11-01")
    moved = cunwu("village", "move", "qingshi", "baiyun", *into, cwd=county)
    assert moved.returncode == 0, moved.stdout + moved.stderr
    git(county, "add", "--all")
    git(county, "commit", "--quiet", "--allow-empty", "--message=划走")
    notice = re.compile("清溪镇青石村到 2026-10-31 为止，以后由白云.青石村接着公开")

    refused = approve(supervisor, late)
    assert (refused.status, bool(notice.search(refused.text))) == (409, True)
    assert notice.search(clerk.get("/").text)
    assert clerk.name in desk.person("administrator").get("/").text
    assert notice.search(clerk.put_in("账.csv", november(1)).text)
    chosen = clerk.put_in("账.csv", november(1), village="qingshi")
    assert "2026年11月的不能记在它名下" in chosen.text
    assert hand_in(clerk, clerk.put_in("账.csv", ledger())).status == 302
    heir = desk.person("clerk", "baiyun/qingshi2")
    assert "都对上了" in heir.put_in("账.csv", november(1)).text
    assert (
        "从 2026-11-01 起才有，以前是清溪镇青石村" in heir.put_in("账.csv", ledger(), village="qingshi2").text
    )
