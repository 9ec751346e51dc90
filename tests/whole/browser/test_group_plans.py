"""Whoever asks for her group's dividend is offered no other group's."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from playwright.sync_api import Browser

from tests.support.browser.browsing import hosted
from tests.support.browser.searching import ask
from tests.support.build.sample_site import build
from tests.support.sample import lean_sample


@pytest.mark.soak
def test_a_question_on_one_group_is_offered_only_that_group_s_plan(browser: Browser, tmp_path: Path):
    root = lean_sample(tmp_path / "county", "distribution", "collective_registration")
    whole = root / "content/qingxi/qingshi/distribution/2025.yaml"
    plan = yaml.safe_load(whole.read_text("utf-8"))
    whole.unlink()
    for slug, group in (("a", "三组"), ("b", "一组")):
        group_row = {"组": group, "份额": plan["份额总数"], "金额": plan["成员分配"]}
        text = yaml.safe_dump(
            plan | {"名称": f"{group}分配方案", "各组分配": [group_row]}, allow_unicode=True
        )
        whole.with_stem(f"2025--{slug}").write_text(text, "utf-8")
    build(root)

    with hosted(root / "site") as base, browser.new_context(service_workers="block") as context:
        page = context.new_page()
        page.goto(base + "qingshi/search/")
        ask(page, "一组分红多少")
        output = "".join(page.locator("[data-offers] small").all_inner_texts())

    assert "2025年（一组分配方案）" in output
    assert "2025年（三组分配方案）" not in output
