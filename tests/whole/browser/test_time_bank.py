"""A new disclosure item: one schema and one table, no Python, and everything follows."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from tests.support.build.sample_site import build
from tests.support.pages.parsing import Parsed
from tests.support.sample import lean_sample

DATA = Path(__file__).with_name("data")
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


def test_the_time_bank_falls_due_in_every_village(county: Path):
    assert any(
        text.startswith("2026年第三季度 时间银行应在2026年10月15日前公开")
        for text in page(county, "zhuyuan/calendar/index.html").texts("a")
    )


def test_the_time_bank_is_in_the_data_package_as_committed(county: Path):
    package = json.loads((county / "site/qingshi/data/datapackage.json").read_text(encoding="utf-8"))

    assert "time-bank-2026q3" in [entry["name"] for entry in package["resources"]]
    assert (county / "site/qingshi/data/time-bank-2026q3.csv").read_bytes() == (
        DATA / "2026Q3.csv"
    ).read_bytes()
