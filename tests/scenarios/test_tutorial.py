"""README, tutorial and the clerks' and auditors' guides lead from a committed file to its page."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.manual.blocks import Reader, blocks_of
from tests.support.receipts import photograph


def texts(page: str, language: str) -> list[str]:
    return [block.text for block in blocks_of(page) if block.language == language]


def follow(reader: Reader, page: str) -> str:
    """Run the commands of a page, and return what they printed."""
    return "".join(reader.follow(block).stdout for block in blocks_of(page) if block.language == "sh")


def test_the_tutorial_publishes_four_subjects_and_an_auditor_finds_its_correction(tmp_path: Path):
    reader = Reader(tmp_path)
    said = follow(reader, "tutorial")

    (shown,) = texts("tutorial", "text")
    assert shown in said
    for address, words in {
        "finance/2026-10": "57,700",
        "corrections": "金额抄错了",
        "election/2026-09-20": "周某甲",
        "village_rules/2026": "红白喜事从简",
        "subsidy/2026Q3--farmland": "张某甲",
    }.items():
        assert words in (tmp_path / "www/current/qingshi" / address / "index.html").read_text("utf-8")

    audited = follow(reader, "auditors")

    excerpts = [part.strip() for text in texts("auditors", "text") for part in text.split("……")]
    assert [part for part in (*excerpts, "全部相符", "一个字节都不差") if part not in audited] == []
    assert (tmp_path / "分析/county.sqlite").is_file()


def test_the_readme_and_the_english_tutorial_show_the_same_steps():
    assert texts("tutorial.en", "sh") == texts("tutorial", "sh")
    assert texts("README", "sh")[1:] == texts("tutorial", "sh")[:3]
    assert texts("README", "text") == texts("tutorial.en", "text") == texts("tutorial", "text")


@pytest.mark.soak
def test_a_clerk_follows_her_guide_in_a_new_county(tmp_path: Path):
    reader = Reader(tmp_path, {"cunwu sync": "sh ci/publish.sh ../www"})
    reader.follow(blocks_of("tutorial")[0])
    village = tmp_path / "county/content/qingxi/qingshi"
    ledger, error, persons = texts("clerks", "text")
    (village / "finance").mkdir()
    (village / "finance/2026-10.csv").write_text(ledger.replace("3200", "三千二"), "gb18030")
    assert error in reader.run("cunwu check").stdout
    (village / "finance/2026-10.csv").write_text(ledger, "gb18030")
    (tmp_path / "补贴名单.csv").write_text(persons, "gb18030")
    (tmp_path / "收据.png").write_bytes(photograph())

    said = follow(reader, "clerks")

    assert "没有发现问题" in said and "已发布" in said
    assert "56,800" in (tmp_path / "www/current/qingshi/finance/2026-10/index.html").read_text("utf-8")
    assert "修水渠收据" in (village / "finance/2026-10.csv").read_text("utf-8")
    register = (village / "publications.csv").read_text("utf-8")
    assert all(words in register for words in ("金额抄错了", "村委会公开栏", "本期无", "补贴发放"))
