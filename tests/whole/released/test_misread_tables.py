"""What ca2d3983 misread is corrected on record, and what it did not ask about stays online."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.git.upgraded_counties import page, upgrade_report, upgraded_county

DOUBTFUL = "content/dong/yongwan/finance/2026-10.csv"


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county("ca2d3983-doubtful", tmp_path_factory)


def test_upgrade_names_the_misread_tables(county: Path):
    output = upgrade_report(county)

    assert "kucun/finance/2026-10.csv 收入 64,800.00 → 8,000.00\n" in output
    assert "yuejie/finance/2026-10.csv 收入 16,000.00 → 8,000.00，支出 6,400.00 → 3,200.00\n" in output
    assert f"{DOUBTFUL} 第 5 行 提醒" in output
    assert "zujin" not in output


def test_a_misread_table_is_corrected_on_its_page(county: Path):
    text = page(county, "finance/2026-10", "kucun")

    assert "进账合计：64,800.00 元 → 8,000.00 元" in text
    assert "文件没有改" in text
    assert "113,600" not in text
    assert "各行的先后变了" not in text


def test_a_table_with_a_new_question_stays_and_its_page_names_the_row(county: Path):
    text = page(county, "finance/2026-10", "yongwan")

    assert "52,000.00" in text
    assert "看不出这一行是一笔记录" in text
    assert 'id="corrections"' not in text
