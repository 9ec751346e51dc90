"""What a supervisor is shown before she signs, and how she sends a submission back."""

from __future__ import annotations

import re
from random import Random

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.desk.accounts import PASSWORD, ZHUYUAN
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TARGET,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
    work_of,
)
from tests.support.desk.documents import filled, shown_fields
from tests.support.desk.receipts import attach
from tests.support.privacy.generators import mobile
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

LIST = "content_private/qingxi/qingshi/subsidy/2026Q3--elderly.csv"
# Three entities, four accounts, a transfer between entities and one between accounts, and a reversal.
BUSY = (
    OPENING,
    "002,2026-10-01,,上月结转,村委会,银行,上月结转,,,43627.81,",
    "003,2026-10-01,,上月结转,村委会,现金,上月结转,,,650.40,",
    "004,2026-10-01,,上月结转,组级集体,银行,上月结转,,,11847.68,",
    "005,2026-10-05,记-001,收鱼塘承包费,村集体,银行,发包收入,3000.00,,615903.18,",
    "006,2026-10-06,记-002,提取备用金,村委会,银行,内部转账,,800.00,42827.81,",
    "007,2026-10-06,记-002,提取备用金,村委会,现金,内部转账,800.00,,1450.40,",
    "008,2026-10-09,记-003,修水渠,村集体,银行,维修养护,,1200.00,614703.18,",
    "009,2026-10-10,记-004,冲销多记的修水渠款,村集体,银行,维修养护,,-200.00,614903.18,",
    "010,2026-10-11,记-005,转给村委会,村集体,银行,内部转账,,500.00,614403.18,",
    "011,2026-10-11,记-005,村集体转来,村委会,银行,内部转账,500.00,,43327.81,",
    "012,2026-10-12,记-006,买打印纸,村委会,银行,办公费,,60.00,43267.81,",
)


def figures(html: str, block: str) -> list[list[str]]:
    """Return the amounts in each part of a page that matches ``block``."""
    texts = (re.sub(r"<[^>]*>", " ", part) for part in re.findall(block, html, re.DOTALL))
    return [re.findall(r"-?[\d,]+\.\d\d", text) for text in texts]


def test_the_supervisor_signs_the_totals_of_the_built_page(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    corrected = (*BUSY[:-1], BUSY[-1].replace("60.00,43267.81", "90.00,43237.81"))

    for rows, closing in (
        (BUSY, "670,969.07"),
        (corrected, "670,939.07"),
    ):
        hand_in(clerk, clerk.put_in("账.csv", ledger(*rows)), reason="金额抄错" if rows is corrected else "")
        address = waiting(supervisor)
        page = supervisor.get(address)
        assert supervisor.post(address, {"act": "pass", "passphrase": PASSWORD}).status == 302
        run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)

        built = (county / "site/qingshi/finance/2026-10/index.html").read_text("utf-8")
        signed = figures(page.html, r'<dl class="rv-totals">.*?</dl>')
        assert signed[0][-1] == closing
        assert signed == figures(built, r'<dl class="adds.*?</dl>')
    assert "序号 012，买打印纸 支出： 60.00 → 90.00" in page.text


def test_a_list_of_persons_is_shown_to_its_supervisor_only_while_it_waits(desk, county):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    lines = (county / LIST).read_text("utf-8").splitlines()
    first, last = (lines[row].split(",")[2] for row in (1, -1))
    sheet = "\n".join((*lines[:-1], "")).encode()
    page = clerk.put_in("青石村2026年第三季度高龄津贴.csv", sheet, item="subsidy", slug="elderly")
    hand_in(clerk, page, reason="多列了一户")
    address = waiting(supervisor)

    review, listed = supervisor.get(address), supervisor.get(f"{address}/rows")
    assert supervisor.post(address, {"act": "pass", "passphrase": PASSWORD}).status == 302

    assert f"高龄津贴名单共 {len(lines) - 2} 笔" in review.text
    assert last in review.text
    assert first in listed.text
    for tail in ("", "/rows", "/original"):
        assert not re.search(f"{first}|{last}", supervisor.get(f"{address}{tail}").html)


@in_county(lean_git_county)
def test_a_receipt_of_another_village_is_not_found_in_a_draft_waiting_or_published(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    strangers = [desk.person(role, ZHUYUAN) for role in ("clerk", "supervisor")]
    page = clerk.put_in("账.csv", ledger())
    receipt = re.findall(r"/receipts/[0-9a-f]{64}", clerk.follow(attach(clerk, work_of(page))).html)[0]

    def statuses() -> list[int]:
        return [person.get(receipt).status for person in (clerk, supervisor, *strangers)]

    assert statuses() == [200, 404, 404, 404]
    hand_in(clerk, page)
    assert statuses() == [200, 200, 404, 404]
    assert receipt in supervisor.get(f"{waiting(supervisor)}/receipts").html
    supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD})
    assert statuses() == [200, 200, 404, 404]


@in_county(lean_git_county)
def test_a_returned_paper_comes_back_with_the_reason_and_the_clause_that_changed(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    text = """青石村村规民约
（2026年10月18日村民会议表决通过）
取代: 2021
第一条 各家门前自己扫。
第二条 红白事从简，酒席不超过十五桌。
第三条 本约自2026年11月1日起施行。
"""
    first = hand_in(clerk, clerk.put_in("村规民约.txt", text.encode()), reason="修订").onward
    assert "和原文不一样" not in supervisor.get(first).text
    supervisor.post(first, {"act": "return", "reason": "会上定的是二十桌", "passphrase": PASSWORD})
    form = clerk.follow(clerk.post(f"/submissions/{first[-16:]}/take-up"))
    fields = {name: typed.replace("十五桌", "二十桌") for name, typed in shown_fields(form).items()}

    page = supervisor.get(hand_in(clerk, filled(clerk, form, fields), reason="修订").onward)

    change = "第 2 条 内容：红白事从简， 酒席不超过十五桌。 → 酒席不超过二十桌。"
    assert f"上次退回的原因：会上定的是二十桌 和退回的那一份比 改了 1 处 改 {change}" in page.text
    assert "填的和原文不一样：第 5 段" in page.text


def test_a_personal_number_that_a_correction_took_out_is_not_shown_after_approval(desk, county):
    clerk, supervisor, number = desk.person("clerk"), desk.person("supervisor"), mobile(Random(1))
    leaked = ledger(OPENING, INCOME, f"{EXPENSE}电话{number}").decode("gbk").partition("\n")[2]
    (county / TARGET).write_text(leaked, "utf-8")
    git(county, "add", "--all")
    git(county, "commit", "--quiet", "--message=十月")
    address = hand_in(clerk, clerk.put_in("账.csv", ledger()), reason="删去号码").onward
    assert supervisor.post(address, {"act": "pass", "passphrase": PASSWORD}).status == 302

    text = supervisor.get(address).text

    assert ("修水渠 备注：" in text, number in text) == (True, False)
