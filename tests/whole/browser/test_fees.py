"""Asked what a fee is, search gives what a household pays before what the village took in."""

from __future__ import annotations

from pathlib import Path

import pytest
from playwright.sync_api import Browser

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import ask
from tests.support.build.sample_site import build
from tests.support.sample import lean_sample

pytestmark = pytest.mark.soak

LEDGER = (
    "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
    "001,2026-09-01,,期初,村委会,银行,期初,,,100,\n"
    "002,2026-09-16,,收农户卫生费,村委会,银行,其他收入,2400,,2500,\n"
)


def test_a_notice_s_fee_comes_before_the_ledger_s_receipts(browser: Browser, tmp_path: Path):
    root = lean_sample(tmp_path / "county", "finance", "notice")
    village = root / "content/qingxi/qingshi"
    for old in (village / "finance").glob("*.csv"):
        old.unlink()
    (village / "finance/2026-09.csv").write_text(LEDGER, "utf-8")
    notice = '标题: 缴纳卫生费通知\n日期: "2026-09-02"\n发布: 村委会\n正文: 每户60元，腊月二十前交清。\n'
    (village / "notice/2026-09-02.yaml").write_text(notice, "utf-8")
    build(root)

    with hosted(root / "site") as base, browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.goto(base + "qingshi/search/")
        for question in ("卫生费交多少", "卫生费多少钱"):
            assert "每户60元" in ask(page, question).first.inner_text(), question
            assert page.locator("[data-answer]").count() == 0, question
        ask(page, "卫生费收了多少")
        assert "2,400 元" in page.locator("[data-sentence]").inner_text()


def test_a_lost_motion_stands_after_the_fee_that_holds_and_says_so(browser: Browser, tmp_path: Path):
    root = lean_sample(tmp_path / "county", "finance", "notice", "meeting")
    village = root / "content/qingxi/qingshi"
    notice = '标题: 收水井费通知\n日期: "2026-05-06"\n发布: 村委会\n正文: 水井费每户48元。\n'
    (village / "notice/2026-05-06.yaml").write_text(notice, "utf-8")
    (village / "meeting/2026-09-15.yaml").write_text(
        '议题: 水井费提高到每户100元\n类别: 公益事业\n通知日: "2026-09-03"\n会议日: "2026-09-15"\n'
        '公布日: "2026-09-15"\n主持: 村委会主任\n决议: 多数代表不同意，水井费仍按每户48元收。\n表决:\n'
        '- {会议: 村民代表会议, 日期: "2026-09-15", 应到: "32", 实到: "30",'
        ' 同意: "9", 反对: "21", 弃权: "0"}\n',
        "utf-8",
    )
    for old in (village / "finance").glob("*.csv"):
        old.unlink()
    (village / "finance/2026-09.csv").write_text(LEDGER.replace("卫生费", "水井费"), "utf-8")
    build(root)

    with hosted(root / "site") as base, browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.goto(base + "qingshi/search/")
        hits = ask(page, "水井费交多少")
        assert "收水井费通知" in hits.first.inner_text()
        assert "同意的没有过半" in hits.filter(has_text="提高到").first.locator("small").inner_text()
