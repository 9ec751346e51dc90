"""What an auditor with the private repository learns about lists, and where their names never appear."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path

import pytest

from generator.core.system.cache_database import open_database
from generator.publish.builder.config_cache import load_county
from generator.publish.builder.flag_cache import FlagCache
from tests.support.cli import chinese_in, cunwu
from tests.support.once import as_first_made
from tests.support.subsidy_year.county import SubsidyCounty, make_county

pytestmark = pytest.mark.slow

LISTS = "../county-private/content/qingxi/qingshi"
PERIODS = ("diff", "--periods", "2026Q1", "2026Q2", LISTS)


def allowances(quarter: int, *rows: str) -> str:
    return "\n".join(
        (
            f"青石村2026年第{quarter}季度高龄津贴发放表",
            "组,姓名,标准,金额,数量,单位",
            *(f"{row},1,月" for row in rows),
        )
    )


def county_with_two_quarters(folder: Path) -> None:
    make_county(folder)
    county = SubsidyCounty(folder)
    county.set_day(date(2026, 4, 1))
    county.hand_in(allowances(1, "一组,田某甲,437,437", "一组,向某乙,50,50"))
    county.set_day(date(2026, 7, 1))
    county.hand_in(allowances(2, "一组,向某乙,50,50", "二组,白某丁,100,100"))


@pytest.fixture
def county(tmp_path_factory) -> SubsidyCounty:
    return SubsidyCounty(as_first_made(tmp_path_factory, county_with_two_quarters))


@pytest.mark.parametrize("form", ["text", "json", "html", "markdown", "highlighter"])
def test_two_periods_are_compared_without_names(county, form):
    printed = county.run(*PERIODS, "--format", form)

    assert "437.00" in printed
    assert "100.00" in printed
    assert "某" not in printed


def test_the_leaver_and_joiner_are_named_on_request_even_after_expiry(county):
    county.expire()

    printed = county.run(*PERIODS, "--names")

    assert "田某甲" in printed
    assert "白某丁" in printed
    assert "向某乙" not in printed


def test_two_versions_are_compared_by_the_private_commits(county):
    county.hand_in(allowances(2, "一组,向某乙,100,100", "二组,白某丁,100,100"), "--replace")

    printed = county.run("diff", "HEAD~1..HEAD", "../county-private", "--names")

    assert "向某乙" in printed
    assert "50.00 → 100.00" in printed
    assert "白某丁" not in printed


@pytest.mark.parametrize(
    ("options", "pipeline"), [((), "true"), (("--format", "markdown"), ""), (("--output", "names.txt"), "")]
)
def test_names_are_refused_wherever_they_would_be_stored(county, monkeypatch, options, pipeline):
    monkeypatch.setenv("CI", pipeline)

    done = cunwu(*PERIODS, "--names", *options, cwd=county.root)

    assert (done.returncode, done.stdout) == (2, "")


def test_expiry_names_the_open_flags_and_says_that_the_history_keeps_the_list(county):
    [flag] = county.flags()

    printed = county.run("--lang", "en", "privacy", "expire")

    assert f"Open flag {flag['id']}" in printed
    assert "older versions still contain them" in printed
    assert set(chinese_in(printed)) == {"青石村"}


def test_expiry_does_not_name_a_closed_flag(county):
    [flag] = county.flags()
    county.run("flags", "--close", flag["id"], "--text", "已追回")

    assert "疑点" not in county.run("privacy", "expire", "--dry-run")


def test_cached_flags_cannot_be_read_without_the_private_folder(county):
    county.run("build", "--workers", "1")
    config, walked = load_county(county.root)
    file = county.root / "build/flags/cache.sqlite"

    def cached() -> list[object]:
        with open_database(file) as database:
            cache = FlagCache(database, date(2026, 7, 1), config, walked.villages)
            return [cache.load("qingshi"), cache.load_summary("qingshi")]

    assert all(examined.found.facts for examined in cached())
    shutil.rmtree(county.root / LISTS)
    assert cached() == [None, None]


@pytest.mark.parametrize("has_lists", [True, False])
def test_a_requests_comment_describes_a_new_list_as_the_commit_does(county, has_lists):
    county.public.git("checkout", "-b", "mine")
    county.hand_in("青石村2026年2月农村低保发放表\n组,姓名,发放金额\n一组,冉某丙,515\n一组,罗某戊,400\n")
    if not has_lists:
        shutil.rmtree(county.private.root)

    comment = county.run(
        "check", "--range", "main..mine", "--proposed", "--format", "markdown", "--workers", "1"
    )

    assert "合计915元" in comment.replace(" ", "")
    assert "保障人数" not in comment
    assert "某" not in comment


def test_a_batch_of_only_one_period_is_reported_with_its_total(county):
    county.hand_in(allowances(1, "二组,吴某山,380,380").replace("发放表", "第二批发放表"))
    county.hand_in(allowances(2, "二组,冉某丙,200,200").replace("发放表", "补发名单"))
    county.hand_in(allowances(2, "一组,向某乙,30,30").replace("发放表", "追回名单"))

    printed = county.run(*PERIODS).replace("−", "-")

    assert "-380.00" in printed
    assert "+200.00" in printed
    assert "某" not in printed
    assert f"{100 - 437 - 380 + 200 - 30}.00" in printed
    assert "吴某山" in county.run(*PERIODS, "--names")
