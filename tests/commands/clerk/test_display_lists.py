"""cunwu import --display: one command between a clerk's list and her commit."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

import pytest

from generator.commands.common_options import china_now
from tests.support.git.first_records import VILLAGE, NewCounty
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

LIST = (
    "序号,姓名,组,补贴项目,面积,标准,金额\n"
    "1,张大山,一组,耕地地力保护补贴,5,100,500\n"
    "2,李秀英,一组,耕地地力保护补贴,3.5,100,350\n"
)
UNNAMED = LIST.replace("补贴项目,", "").replace("耕地地力保护补贴,", "")
FILE, SEAL = f"{VILLAGE}/subsidy/2026Q3.csv", f"{VILLAGE}/subsidy/2026Q3--farmland.sealed.yaml"
LINE = "补贴发放,2026Q3--farmland,1,公开,未登记,未登记,,2026-10-01,2026-10-15,仅网上公示,"


@pytest.fixture
def county(tmp_path: Path) -> NewCounty:
    return NewCounty(tmp_path)


def display(
    county: NewCounty, text: str | bytes, *options: str, day: str = "2026-10-01", code: int = 0
) -> str:
    county.write(FILE, text)
    return county.run("import", "--display", FILE, "--as-of", day, *options, code=code)


def private(county: NewCounty) -> Repo:
    return Repo(county.root.with_name("county-private"))


def test_the_command_that_the_guard_names_leaves_only_seal_and_days_to_commit(county: NewCounty):
    county.git("add", county.write(FILE, LIST))
    assert f"cunwu import --display {FILE} " in county.run("privacy", "scan", "--staged", code=1)

    assert "提醒" not in display(county, LIST)

    assert county.git("diff", "--cached") == private(county).git("status", "--porcelain") == ""
    assert county.git("ls-files", "-om").split() == [SEAL, f"{VILLAGE}/publications.csv"]
    assert county.register_lines() == [LINE]
    assert (county.root.parent / "county-originals/1" / FILE).read_text("utf-8") == LIST


def test_the_page_names_the_subsidy_claims_no_posting_and_loses_its_names(county: NewCounty):
    today = china_now().date()
    display(county, LIST, day=str(today))

    county.run("build", "--workers", "1")
    during = county.page("subsidy/2026Q3--farmland")
    county.run("build", "--workers", "1", "--as-of", str(today + timedelta(days=15)))
    after = county.page("subsidy/2026Q3--farmland")

    assert all(words in during for words in ("耕地地力保护补贴", "850元", "张大山", "网上公示"))
    assert "张贴" not in during
    assert "没有登记审核" not in during
    assert "合计850" in after
    assert "张大山" not in after


@pytest.mark.parametrize(
    ("text", "changed"),
    [
        (LIST.replace(",500", ",500.0").replace("\n", "\r\n").encode("gb18030"), []),
        (LIST.replace("5,100,500", "6,100,600"), [SEAL]),
    ],
    ids=["resaved", "corrected"],
)
def test_only_a_changed_list_changes_its_seal_and_the_days_stay(county: NewCounty, text, changed):
    display(county, LIST)
    county.commit()

    display(county, text, "--replace", day="2026-10-05")

    assert county.git("ls-files", "-om").split() == changed
    assert int(private(county).git("rev-list", "--count", "HEAD")) == 2 + len(changed)


@pytest.mark.parametrize(
    "text",
    [LIST, f"{LIST}3,王小川,一组,耕地地力保护补贴,4,100,400\n"],
    ids=["household dropped", "other amount"],
)
def test_a_stored_list_is_not_replaced_unasked(county: NewCounty, text: str):
    display(county, f"{LIST}3,王小川,一组,耕地地力保护补贴,2,100,200\n")
    county.commit()
    (stored,) = private(county).root.rglob("*.csv")
    before = stored.read_bytes()

    printed = display(county, text, day="2026-10-05", code=1)

    assert "sheet-differs" in printed
    assert stored.read_bytes() == before
    assert county.git("ls-files", "-om").split() == [FILE]


def test_a_list_is_displayed_again_only_when_asked(county: NewCounty):
    display(county, LIST)

    assert "--until" in display(county, LIST, day="2026-11-01")
    display(county, LIST, "--until", "2026-11-20", day="2026-11-01")

    again = "补贴发放,2026Q3--farmland,2,更正,未登记,未登记,,2026-11-01,2026-11-20,仅网上公示,重新公示"
    assert county.register_lines() == [LINE, again]


def test_an_expired_list_does_not_come_back_unasked(county: NewCounty):
    display(county, LIST)
    assert "删去了 1 份" in county.run("privacy", "expire", "--as-of", "2026-10-16")

    assert "--replace" in display(county, LIST, day="2026-10-17", code=2)


@pytest.mark.parametrize(
    ("text", "options", "words"),
    [
        (LIST.replace("耕地地力保护", "张大山透析"), (), "sheet-scheme-unknown"),
        (f"{LIST}3,王小川,一组,高龄津贴,,,50\n4,赵长林,一组,,,,70\n", (), "分开导入"),
        (LIST, ("--until", "2026-09-30"), "早于"),
    ],
    ids=["subsidy named after a person", "row of neither subsidy", "last day past"],
)
def test_a_refused_list_stays_where_it_is_and_nothing_is_written(county: NewCounty, text, options, words):
    assert words in display(county, text, *options, code=2 if options else 1)

    assert county.git("ls-files", "-om").split() == [FILE]
    assert not list(private(county).root.rglob("*.csv"))


@pytest.mark.parametrize(
    ("first", "second", "code"), [(LIST, UNNAMED, 2), (UNNAMED, LIST, 0)], ids=["loses", "gains"]
)
def test_a_list_that_gains_or_loses_its_name_is_not_stored_twice(county: NewCounty, first, second, code):
    display(county, first)

    display(county, second, code=code)

    assert len(list(private(county).root.rglob("*.csv"))) == 1


def test_a_list_that_was_committed_is_said_to_be_in_the_history(county: NewCounty):
    county.write(FILE, LIST)
    county.commit()

    assert "历史里还有姓名" in display(county, LIST)
