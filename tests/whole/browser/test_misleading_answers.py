"""What a weak reader would take for the answer, and is not, is neither offered nor read out."""

from __future__ import annotations

import re
from pathlib import Path

from playwright.sync_api import Browser

from tests.support.browser.browsing import hosted
from tests.support.browser.passing_on import VOICE, heard
from tests.support.browser.searching import ask
from tests.support.build.sample_site import build
from tests.support.sample import lean_sample


def test_a_question_on_debt_is_not_offered_the_balance(browser: Browser, address: str):
    with browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.goto(address + "qingshi/search/")
        ask(page, "村里欠银行多少钱")
        assert "银行还有多少钱" not in page.inner_text("article")

        ask(page, "银行还有多少钱")
        assert "银行还有多少钱" in page.inner_text("article")


def test_a_withheld_table_is_heard_without_the_hints_for_its_clerk(browser: Browser, tmp_path: Path):
    root = lean_sample(tmp_path / "county", "distribution", "collective_registration")
    plan = root / "content/qingxi/qingshi/distribution/2025.yaml"
    plan.write_text(re.sub(r"(?m)^每份分配:.*\n", "", plan.read_text("utf-8")), "utf-8")
    build(root)

    with hosted(root / "site") as base, browser.new_context(service_workers="block") as context:
        context.add_init_script(VOICE)
        page = context.new_page()
        page.goto(base + "qingshi/distribution/2025/")
        text = "".join(heard(page))

    assert ("待更正" in text, "扣下的版本" in text, "请补上" in text) == (True, False, False)
