"""Rolling back: an older release is served again at once, less what nobody may see any more."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.publish.storage.release_folders import kept_releases
from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.git.repositories import Repo
from tests.support.publish.published import (
    DATA,
    LIST,
    PERSONS,
    REGISTER,
    night,
    put_back,
    put_out,
    served,
    shown_in,
    today_is,
    verified,
)

pytestmark = pytest.mark.slow

SEAL = "xi/data/subsidy-2025q4-elderly.sealed.yaml"


def article_of(page: str) -> str:
    """Return what a page says, less its marks."""
    match = re.search(r"<article.*</article>", page, re.DOTALL)
    assert match is not None
    return match[0].replace('<span class="whole">', "").replace("</span>", "")


@pytest.mark.parametrize("options", [(), ("--to", "1")])
def test_a_list_whose_display_is_over_does_not_come_back_in_any_file(
    published: Path, options: tuple[str, ...]
):
    today_is(published, "2026-03-21")

    output = put_back(published, *options)

    assert "公示期已满的名单 1 份没有照原样放回去，换成了期满以后的样子：xi" in output
    assert shown_in(published / "www/current") == []
    assert "金额,全部,550.00" in served(published, DATA)
    assert "全部相符" in verified(published)


def test_a_page_of_a_list_comes_back_as_it_would_be_built_that_day(published: Path):
    today_is(published, "2026-03-21")

    put_back(published)
    back = article_of(served(published, LIST))
    built = cunwu("build", "--root", published / "county", "--workers", "1")

    assert built.returncode == 0, built.stderr
    page = article_of((published / "county/site" / LIST).read_text(encoding="utf-8"))
    assert "金额合计 550.00 元" in page
    assert back == page
    assert served(published, SEAL) == (published / "county/site" / SEAL).read_text(encoding="utf-8")


@pytest.mark.parametrize("today", ["mask", "totals"])
def test_masked_names_come_back_only_while_the_county_keeps_them(published: Path, today: str):
    changed(published / "county", "schemas/subsidy.yaml", ("  laws:\n", "  names: {after: mask}\n  laws:\n"))
    Repo(published / "county").commit("打码")
    put_out(published)
    put_back(published, "--to", "1")
    today_is(published, "2026-03-21")
    changed(published / "county", "schemas/subsidy.yaml", ("after: mask", f"after: {today}"))

    put_back(published, "--to", "3")

    page = served(published, LIST)
    assert shown_in(published / "www/current") == []
    assert ("田**" in page) == (today == "mask")
    assert "公示至" not in page
    assert "有异议，最晚" not in page
    assert "全部相符" in verified(published)


def test_a_damaged_closed_page_gives_way_to_a_notice(published: Path):
    today_is(published, "2026-03-21")
    (kept_releases(published / "www")[1] / f"{LIST}.after").write_text("坏了", "utf-8")

    put_back(published)

    assert "公示期已满（到2026年3月20日为止）" in served(published, LIST)
    assert "全部相符" in verified(published)


def test_a_display_that_was_shortened_since_counts_as_it_stands_today(published: Path):
    changed(published / "county", REGISTER, ("2026-03-20,村委会公开栏", "2026-03-09,村委会公开栏"))

    put_back(published)

    assert not any(person in served(published, LIST) for person in PERSONS)


def test_a_display_whose_last_day_was_removed_since_does_not_come_back(published: Path):
    changed(published / "county", REGISTER, ("2026-03-20,村委会公开栏", ",村委会公开栏"))

    put_back(published)

    assert not any(person in served(published, LIST) for person in PERSONS)


def test_a_list_whose_scheme_is_no_longer_confirmed_does_not_come_back(published: Path):
    schema = published / "county/schemas/subsidy.yaml"
    text = schema.read_text("utf-8").replace("    elderly:", "    aged:").replace("  open_schemes: {}\n", "")
    schema.write_text(text, "utf-8")

    put_back(published)

    assert not any(person in served(published, LIST) for person in PERSONS)


def test_no_kept_release_shows_a_list_whose_display_is_over(published: Path):
    today_is(published, "2026-03-21")
    county = Repo(published / "county")
    county.commit("到期")

    put_out(published)

    assert len(kept_releases(published / "www")) == 3
    assert [path for folder in kept_releases(published / "www") for path in shown_in(folder)] == []
    assert shown_in(published / "www/villages") == []


def test_going_back_again_goes_further_back_and_never_to_what_was_left(published: Path):
    put_back(published)

    done = cunwu("rollback", published / "www", "--root", published / "county")

    assert done.returncode == 3
    assert "没有留着" in done.stderr
    assert "修三组路灯和水管" not in served(published, "xi/finance/2026-02/index.html")


def test_a_release_that_is_not_kept_is_named_with_those_that_are(published: Path):
    done = cunwu("rollback", published / "www", "--to", "7", "--root", published / "county")

    assert done.returncode == 3
    assert "没有留着第 7 次公开的网站，可以退回到：1" in done.stderr


def test_a_release_that_shows_what_todays_rules_forbid_is_not_served(published: Path):
    before = (published / "www/current").resolve()
    page = (published / "www/releases").resolve() / kept_releases(published / "www")[1].name / "xi/index.html"
    page.resolve().write_text("<p>11010119900307" + "7" * 4 + "</p><p>13800138000</p>", encoding="utf-8")
    allowed = "allow:\n  - {file: x.html, kind: citizen-id, reason: 试, role: 县管理员}\n"
    (published / "county/site_config/privacy_allow.yaml").write_text(allowed, encoding="utf-8")

    done = cunwu("rollback", published / "www", "--root", published / "county")

    assert done.returncode == 1
    assert "没有发布，原来的网站保持不动" in done.stderr
    assert (published / "www/current").resolve() == before
    assert len((published / "county" / LOG).read_bytes().splitlines()) == 2


def test_a_site_that_was_put_back_goes_when_somebody_publishes_by_hand(published: Path):
    put_back(published)

    put_out(published)

    assert "没有变化" in night(published, "2026-03-10")
    assert "修三组路灯和水管" in served(published, "xi/finance/2026-02/index.html")


def test_a_list_comes_back_while_on_display_and_then_leaves_the_site_that_stays(
    published: Path, monkeypatch: pytest.MonkeyPatch
):
    put_back(published)
    assert shown_in(published / "www/current") == [LIST]
    monkeypatch.setattr(
        "generator.publish.steps.publish_options.day_of_lists", lambda *_days: date(2026, 3, 21)
    )

    night(published, "2026-03-21")

    assert shown_in(published / "www/current") == []
    assert "修三组路灯和水管" not in served(published, "xi/finance/2026-02/index.html")
    assert "网站停在退回以后的样子（日志第 4 条）" in night(published, "2026-03-21")
