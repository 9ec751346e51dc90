"""README, tutorial and the clerks' and auditors' guides lead from a committed file to its page."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from tests.support.git.repositories import Repo
from tests.support.manual.blocks import Reader, blocks_of
from tests.support.receipts import photograph
from tests.support.soak import with_soak
from tests.support.wheel import copy_source, install_program

# The fixtures that give the program.
PROGRAMS = ("in_checkout", "installed", "installed_from_git")
# The classes that the theme draws in its colour for what is late or withheld.
RED_CLASSES = frozenset({"late", "held", "danger"})


def texts(page: str, language: str) -> list[str]:
    return [block.text for block in blocks_of(page) if block.language == language]


def follow(reader: Reader, page: str) -> str:
    """Run the commands of a page, and return what they printed."""
    return "".join(reader.follow(block).stdout for block in blocks_of(page) if block.language == "sh")


@pytest.mark.soak
def test_the_chinese_tutorial_publishes_a_correction_that_an_auditor_finds(tmp_path: Path, installed: Path):
    reader = Reader(tmp_path, program=installed)
    output = follow(reader, "zh/start/tutorial")

    reading, shown = texts("zh/start/tutorial", "text")
    assert reading in output
    assert shown in output
    assert "3 | 2026-10-08,收鱼塘承包费,8OOO," in output
    assert "56,800" in reader.previewed
    for address, words in {
        "finance/2026-10": "57,700",
        "corrections": "金额抄错了",
        "election/2026-09-20": "周某甲",
        "village_rules/2026": "红白喜事从简",
        "subsidy/2026Q3--farmland": "张某甲",
    }.items():
        assert words in (tmp_path / "www/current/qingshi" / address / "index.html").read_text("utf-8")

    audited = follow(reader, "zh/guides/auditors")

    expected = ("修水渠：3,200元 → 2,300元", "金额抄错了", "[split-spending]", "全部相符", "一个字节都不差")
    assert [words for words in expected if words not in audited] == []
    assert (tmp_path / "分析/county.sqlite").is_file()


@pytest.mark.parametrize(
    ("readme", "tutorial"), [("README", "start/tutorial"), ("README.zh", "zh/start/tutorial")]
)
def test_a_readme_shows_its_tutorial_up_to_the_diff_without_the_typo(readme: str, tutorial: str):
    county, ledger, publication, _typo, correction, *_rest = texts(tutorial, "sh")
    _reading, diff = texts(tutorial, "text")

    assert texts(readme, "sh")[1:] == [county, ledger, publication + correction]
    assert texts(readme, "text") == [diff]


@pytest.mark.parametrize("readme", with_soak(("README", "README.zh"), "README.zh"))
def test_after_the_steps_of_a_readme_check_has_no_warning_and_no_page_is_red(tmp_path: Path, readme: str):
    reader = Reader(tmp_path, {"cunwu serve\n": ""})
    _in_the_clone, *steps = (block for block in blocks_of(readme) if block.language == "sh")
    for block in steps:
        reader.follow(block)

    checked = reader.run("cunwu check --format json")
    published = reader.run("sh ci/publish.sh ../www")

    assert (json.loads(checked.stdout), published.returncode) == ([], 0)
    pages = list((tmp_path / "www/current").rglob("*.html"))
    assert pages
    assert [page for page in pages if not RED_CLASSES.isdisjoint(classes_in(page))] == []


def classes_in(page: Path) -> set[str]:
    """Return the classes of a page's elements, except those that are hidden."""
    attributes = re.findall(r'class="([^"]*)"(?![^>]* hidden)', page.read_text("utf-8"))
    return {name for attribute in attributes for name in attribute.split()}


@pytest.fixture
def installed_from_git(tmp_path: Path) -> Path:
    copy_source(tmp_path / "source")
    Repo(tmp_path / "source").commit("源代码")
    return install_program(tmp_path, f"git+{(tmp_path / 'source').as_uri()}")


@pytest.fixture
def in_checkout() -> None:
    """Stand for the checkout's own program, which needs no installation."""


@pytest.mark.parametrize("program", with_soak(PROGRAMS, "installed", "installed_from_git"))
def test_the_english_tutorial_runs_without_chinese(
    tmp_path: Path, request: pytest.FixtureRequest, program: str
):
    reader = Reader(tmp_path, program=request.getfixturevalue(program))

    steps = [reader.follow(block) for block in blocks_of("start/tutorial") if block.language == "sh"]

    output = "".join(step.stdout + step.stderr for step in steps)
    assert "56,800" in reader.previewed
    assert "3 | 2026-10-08,Fish pond rent,8OOO," in output
    for address, words in {
        "finance/2026-10": "57,700",
        "corrections": "Digits were swapped",
        "election/2026-09-20": "Zhou Jia",
        "village_rules/2026": "Do not dump rubbish",
        "subsidy/2026Q3--farmland": "Zhang Jia",
    }.items():
        page = tmp_path / "www/current/en/qingshi" / address / "index.html"
        assert words in page.read_text("utf-8")
    assert "See ../www/current/en/qingshi/finance/2026-10/index.html" in output
    assert re.findall(".*[\u3000-\u9fff\uff00-\uffef].*", output) == []
    assert [text for text in texts("start/tutorial", "text") if text not in output] == []
    if program == "installed":
        audited = follow(reader, "guides/auditors")
        assert "Digits were swapped" in audited
        assert "[split-spending]" in audited


@pytest.mark.soak
def test_a_clerk_follows_her_guide_in_a_new_county(tmp_path: Path):
    reader = Reader(tmp_path, {"cunwu sync": "sh ci/publish.sh ../www"})
    reader.follow(blocks_of("zh/start/tutorial")[0])
    village = tmp_path / "county/content/qingxi/qingshi"
    (error,) = texts("zh/guides/clerks", "text")
    reader.follow(blocks_of("zh/subjects/finances")[0])
    reader.follow(blocks_of("zh/subjects/subsidies")[0])
    ledger = (village / "finance/2026-10.csv").read_text("utf-8")
    (village / "finance/2026-10.csv").write_text(ledger.replace("3200", "三千二"), "gb18030")
    assert error in reader.run("cunwu check").stdout
    (village / "finance/2026-10.csv").write_text(ledger, "gb18030")
    (tmp_path / "收据.png").write_bytes(photograph())

    output = follow(reader, "zh/guides/clerks")

    assert "没有发现问题" in output
    assert "已发布" in output
    assert "66,800" in (tmp_path / "www/current/qingshi/finance/2026-10/index.html").read_text("utf-8")
    assert "修水渠收据" in (village / "finance/2026-10.csv").read_text("gb18030")
    register = (village / "publications.csv").read_text("utf-8")
    assert all(words in register for words in ("金额抄错了", "村委会公开栏", "本期无", "补贴发放"))


@pytest.mark.soak
def test_a_clerk_follows_the_english_guide_in_a_new_county(tmp_path: Path):
    reader = Reader(tmp_path, {"cunwu sync": "sh ci/publish.sh ../www"})
    reader.follow(blocks_of("start/tutorial")[0])
    reader.follow(blocks_of("subjects/finances")[0])
    village = tmp_path / "county/content/qingxi/qingshi"
    ledger = village / "finance/2026-10.csv"
    valid = ledger.read_text("utf-8")
    (error,) = texts("guides/clerks", "text")
    ledger.write_text(valid.replace("3200", "32OO"), "utf-8")
    assert error in reader.run("cunwu check").stdout
    # A changed file gives the guide's commit something to record.
    ledger.write_text(valid.replace("Canal repair", "Canal repairs"), "utf-8")
    (tmp_path / "receipt.png").write_bytes(photograph())

    follow(reader, "guides/clerks")

    page = tmp_path / "www/current/en/qingshi/finance/2026-10/index.html"
    assert "Canal repairs" in page.read_text("utf-8")
    assert "Canal receipt" in ledger.read_text("utf-8")
    register = (village / "publications.csv").read_text("utf-8")
    assert all(words in register for words in ("Digits were swapped", "Notice board", "Nothing this period"))
