"""A published county goes through its nights, is rolled back, and is published again."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.publish.storage.release_folders import kept_releases
from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.git.repositories import Repo
from tests.support.publish.published import (
    LEDGER,
    LIST,
    PERSONS,
    night,
    put_back,
    served,
    shown_in,
    today_is,
    verified,
)


def test_a_night_without_a_change_makes_no_release_no_line_and_no_commit(published: Path):
    county = Repo(published / "county")
    county.commit("登记")
    before = (
        county.git("rev-parse", "HEAD"),
        kept_releases(published / "www"),
        (county.root / LOG).read_bytes(),
    )

    output = night(published, "2026-03-11", "--push")

    assert "没有变化，网站保持原样（日志第 2 条）" in output
    assert (
        county.git("rev-parse", "HEAD"),
        kept_releases(published / "www"),
        (county.root / LOG).read_bytes(),
    ) == before


def test_a_list_past_its_day_that_is_still_served_alarms(published: Path):
    today_is(published, "2026-03-21")

    done = cunwu("verify", published / "www/current", "--root", published / "county")

    output = done.stdout + done.stderr
    assert done.returncode == 1
    assert LIST in output
    assert "2026-03-20" in output
    assert "[list-over]" in output
    assert not any(person in output for person in PERSONS)


def test_a_pipeline_s_copy_of_a_site_names_nobody_and_the_next_build_is_whole_again(published: Path):
    root = published / "county"
    before = (root / "site/manifest.json").read_bytes()
    assert shown_in(root / "site") == [LIST]

    done = cunwu("privacy", "withhold", root / "site", "--root", root)

    assert done.returncode == 0, done.stderr
    assert shown_in(root / "site") == []
    assert cunwu("build", "--root", root, "--workers", "1").returncode == 0
    assert shown_in(root / "site") == [LIST]
    assert (root / "site/manifest.json").read_bytes() == before


def test_the_release_before_is_served_again_and_the_log_tells_of_it(published: Path):
    assert "修三组路灯和水管" in served(published, "xi/finance/2026-02/index.html")

    output = put_back(published)

    assert "已退回到第 1 次公开的网站（日志第 3 条）：新增 0 个文件" in output
    assert "有变动的网站 1 个：xi" in output
    assert "修三组路灯和水管" not in served(published, "xi/finance/2026-02/index.html")
    line = json.loads((published / "county" / LOG).read_bytes().splitlines()[-1])
    assert (line["number"], line["kind"], list(line["changes"])) == (3, "rollback", [LEDGER])
    assert "全部相符" in verified(published)


def test_verify_reports_what_a_rollback_changed_and_when(published: Path):
    today_is(published, "2026-03-21")
    put_back(published)

    output = verified(published)

    assert "日志第 3 条是退回：放回的是第 1 条公开的网站" in output
    assert (
        "xi/subsidy/2025Q4--elderly/：公示期已满，2026-03-21 换成了期满以后的样子，不是当时的原样" in output
    )
    assert "只显示户数和合计的名单 1 份：和登记过的承诺核对了" in output


@pytest.mark.slow
def test_a_site_that_was_put_back_stays_for_three_nights_and_until_a_record_changes(published: Path):
    put_back(published)
    county = Repo(published / "county")
    county.commit("登记")

    outputs = [night(published, f"2026-03-{day}") for day in (11, 12, 13)]

    assert all("网站停在退回以后的样子（日志第 3 条）" in output for output in outputs)
    assert "修三组路灯和水管" not in served(published, "xi/finance/2026-02/index.html")
    assert county.git("status", "--porcelain") == ""
    assert "全部相符" in verified(published)
    changed(county.root, LEDGER, ("修三组路灯和水管", "修三组路灯、水管"))
    county.commit("改正")
    assert "已发布（日志第 4 条）" in night(published, "2026-03-14")
    assert "修三组路灯、水管" in served(published, "xi/finance/2026-02/index.html")


def test_going_back_is_registered_and_pushed_behind_what_came_in_meanwhile(published: Path, tmp_path: Path):
    county, store = Repo(published / "county"), tmp_path / "store.git"
    county.commit("登记")
    subprocess.run(["git", "clone", "--quiet", "--bare", county.root, store], check=True)
    county.git("remote", "add", "origin", store)
    clerk = tmp_path / "clerk"
    subprocess.run(["git", "clone", "--quiet", store, clerk], check=True)
    (clerk / "README.md").write_text("第二个人\n", encoding="utf-8")
    Repo(clerk).commit("第二个人")
    subprocess.run(["git", "-C", clerk, "push", "--quiet"], check=True)

    output = put_back(published, "--push")

    assert "公开日志已经登记到仓库" in output
    result = subprocess.run(
        ["git", "-C", store, "log", "--format=%s"], capture_output=True, text=True, check=True
    )
    assert result.stdout.splitlines()[:2] == ["登记第 3 次公开 [skip ci]", "第二个人"]
