"""What a supervisor is shown before she signs, and how she sends a submission back."""

from __future__ import annotations

import re
from random import Random

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.desk.accounts import ADDRESS, PASSWORD, ZHUYUAN
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TARGET,
    Page,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
    work_of,
)
from tests.support.desk.documents import filled, framed, shown_fields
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


def ticks(page: Page) -> list[str]:
    return re.findall(r'name="ticked" value="([^"]*)"', page.html)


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


@pytest.mark.soak
def test_the_page_says_what_was_checked_what_was_not_and_what_the_clerk_changed(desk):
    clerk = desk.person("clerk")
    hand_in(clerk, clerk.mend(clerk.put_in("账.csv", ledger(*BUSY)), {"D10": "修三组水渠"}))

    text = desk.person("supervisor").get(waiting(clerk)).text

    assert "已核对：与表上的结余相符 上期结余接得上2026年9月 没对过存折、现金" in text
    assert "改了原表的「摘要」一栏：第 10 行" in text
    assert "没有挑出来的，不等于没有问题" in text


@pytest.mark.soak
def test_the_reviewer_gets_the_reading_of_each_account_to_compare_with_its_passbook(desk):
    clerk = desk.person("clerk")
    hand_in(clerk, clerk.put_in("账.csv", ledger(*BUSY)))

    text = desk.person("supervisor").get(waiting(clerk)).text

    assert "村委会 现金：650.40 + 进账 0 − 出账 0 + 内部转账 800 = 1,450.40" in text


@pytest.mark.soak
def test_the_review_points_out_payments_that_deserve_a_look(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    digger = "004,2026-10-12,记-003,付挖机台班费,村集体,银行,工程建设,,800.00,613903.18,"
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME, EXPENSE, digger))
    attach(clerk, work_of(page))
    hand_in(clerk, page)
    address = waiting(supervisor)

    review, form = supervisor.get(address), supervisor.get(f"{address}/return")
    sent = {"act": "return", "passphrase": PASSWORD}
    without_reason = supervisor.post(address, sent)
    supervisor.post(address, sent | {"ticked": ticks(form)[0], "reason": "写明干了几天"})

    assert "付挖机台班费 800.00 没有附票据 修水渠 1,200.00 本期最大的一笔支出" in review.text
    assert f'href="{address}/rows#t1-4"' in review.html
    assert (without_reason.status, ticks(without_reason)) == (422, ticks(form))
    assert "已退回：序号 004：请补上票据；写明干了几天" in clerk.get(address).text


def test_only_the_supervisor_has_the_buttons_and_she_types_nothing_but_her_password(desk):
    clerk = desk.person("clerk")
    clerks_page = clerk.follow(hand_in(clerk, clerk.put_in("账.csv", ledger())))
    address = waiting(clerk)

    pages = [clerks_page, *(desk.person(role).get(address) for role in ("supervisor", "auditor"))]

    fields = [set(re.findall(r'<(?:input|select|button)[^>]* name="(\w+)"', page.html)) for page in pages]
    own_fields = [names - {"csrf_token", "stamp", "text_boxes"} for names in fields]
    assert own_fields == [{"withdraw", "reason"}, {"passphrase", "act"}, set()]
    assert f"请您审核：{ADDRESS}{address}" in clerks_page.text
    assert "审核的人不会收到通知" in clerks_page.text


@pytest.mark.soak
def test_every_row_and_every_change_of_a_long_table_is_one_tap_away(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    for word in ("摊位费", "场地费"):
        rows = [
            f"{n + 1:03d},2026-10-05,,收第{n}号{word},村集体,银行,租赁收入,1.00,,{612903 + n}.18,"
            for n in range(1, 211)
        ]
        hand_in(clerk, clerk.put_in("账.csv", ledger(OPENING, *rows)), reason="写错了字")
        address = waiting(supervisor)
        review, listed = supervisor.get(address), supervisor.get(f"{address}/rows")
        supervisor.post(address, {"act": "pass", "passphrase": PASSWORD})

    assert "211 行明细" in review.text
    assert "看全部 210 处" in review.text
    assert 'id="t1-211"' in listed.html
    assert "收第210号摊位费 → 收第210号场地费" in listed.text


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


@pytest.mark.soak
@in_county(lean_git_county)
def test_an_election_is_reviewed_on_its_public_page(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    text = """青石村第十二届村民委员会换届选举结果
选举日：2026年11月8日　登记选民：520人　参加投票：486人　发出选票：486　收回选票：486　有效票：480　无效票：6
应选：主任1名
职务\t候选人\t得票数\t结果
主任\t乙氏石岩\t59\t未当选
主任\t甲氏青松\t421\t当选
"""
    form = clerk.put_in("结果.txt", text.encode())
    hand_in(clerk, filled(clerk, form, shown_fields(form)))

    page = framed(supervisor, waiting(supervisor))

    assert re.search("甲氏青松.*421.*乙氏石岩.*59", page.text)
    assert "至少要244票" in page.text.replace(" ", "")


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


@pytest.mark.soak
def test_an_approved_correction_shows_only_its_own_history(desk):
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    dearer = EXPENSE.replace("1200.00,614703.18", "1300.00,614603.18")
    for row, act in ((EXPENSE, "return"), (EXPENSE, "pass"), (dearer, "pass")):
        address = hand_in(clerk, clerk.put_in("账.csv", ledger(OPENING, INCOME, row)), reason="抄错").onward
        supervisor.post(address, {"act": act, "reason": "请再核对", "passphrase": PASSWORD})
        desk.wait(minutes=1)

    text = desk.person("auditor").get(address).text

    assert re.search("已经审核通过.*修水渠 支出： 1200.00 → 1300.00.*这一份里写的是", text)
    assert "请再核对" not in text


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
