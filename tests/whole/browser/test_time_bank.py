"""A new disclosure item: one schema and one table, no Python, and everything follows."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner

from generator.commands.clerk.new import new
from tests.support.build.sample_site import DATA, build
from tests.support.pages.parsing import Parsed
from tests.support.sample import lean_sample

PAGE = "qingshi/time_bank/2026Q3/index.html"


def with_time_bank(root: Path) -> Path:
    """Return two villages of the sample county, one of which keeps a time bank."""
    lean_sample(root, "finance", villages=("qingxi/qingshi", "qingxi/zhuyuan"))
    shutil.copy2(DATA / "time_bank.yaml", root / "schemas")
    folder = root / "content/qingxi/qingshi/time_bank"
    folder.mkdir()
    shutil.copy2(DATA / "2026Q3.csv", folder)
    return root


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = with_time_bank(tmp_path_factory.mktemp("time_bank") / "county")
    assert build(root).errors == []
    return root


def page(county: Path, path: str) -> Parsed:
    return Parsed((county / "site" / path).read_text(encoding="utf-8"))


def test_its_page_has_the_equation_a_sentence_and_every_row(county: Path):
    parsed = page(county, PAGE)

    assert parsed.texts("h1") == ["2026年第三季度 时间银行"]
    assert (
        "上期结余（6月30日）15.5小时 ＋ 本期存入6.5小时 － 本期支取4小时 ＝ 本期结余（9月30日）18小时"
        in parsed.texts("section")
    )
    assert "2026年第三季度，时间银行共 6 条。" in parsed.texts("p")
    assert parsed.texts("th") == [
        "志愿者",
        "编号",
        "日期",
        "服务",
        "存入（小时）",
        "支取（小时）",
        "结余（小时）",
    ]
    assert parsed.rows()[2] == ["V017", "S-2026-0012", "2026年7月3日", "陪诊", "2.5", "", "14.5"]
    assert len(parsed.rows()) == 6


def test_the_time_bank_has_its_place_in_the_menu_the_item_page_and_the_category(county: Path):
    home, item = page(county, "qingshi/index.html"), page(county, "qingshi/time_bank/index.html")

    category = page(county, "qingshi/topics/services/index.html")
    assert any(text.startswith("办事与服务") for text in home.texts("a"))
    assert "时间银行" in category.texts("h2")
    assert "谁帮了谁多少小时，还剩多少？" in item.texts("p")
    assert any(text.startswith("2026年第三季度 时间银行") for text in item.texts("a"))
    assert "时间银行" in page(county, "qingshi/topics/services/index.html").texts("h2")


def test_the_time_bank_falls_due_in_every_village(county: Path):
    assert any(
        text.startswith("2026年第三季度 时间银行应在2026年10月15日前公开")
        for text in page(county, "zhuyuan/calendar/index.html").texts("a")
    )


def test_the_time_bank_is_in_the_data_dictionary_with_its_columns(county: Path):
    parsed = page(county, "dictionary/time_bank/index.html")

    assert [row[0] for row in parsed.rows()] == ["编号", "日期", "志愿者", "服务", "存入", "支取", "结余"]
    assert "逐行核对结余：上一行结余 ＋ 收入 － 支出 ＝ 本行结余" in parsed.texts("li")
    assert "时间银行谁帮了谁多少小时，还剩多少？" in page(county, "dictionary/index.html").texts("a")


def test_the_time_bank_is_in_the_data_package_as_committed(county: Path):
    package = json.loads((county / "site/qingshi/data/datapackage.json").read_text(encoding="utf-8"))

    assert "time-bank-2026q3" in [entry["name"] for entry in package["resources"]]
    assert (county / "site/qingshi/data/time-bank-2026q3.csv").read_bytes() == (
        DATA / "2026Q3.csv"
    ).read_bytes()


def test_a_clerk_gets_its_form(tmp_path: Path):
    root = with_time_bank(tmp_path / "county")
    result = CliRunner().invoke(new, ["青石村", "时间银行", "2026Q4", "--root", str(root)])

    assert result.exit_code == 0, result.output
    assert (root / "content/qingxi/qingshi/time_bank/2026Q4.csv").read_text(
        encoding="utf-8"
    ) == "编号,日期,志愿者,服务,存入,支取,结余\n"
