"""A planted error holds back exactly one table; everything else is published as it was."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.build.sample_site import build, commit
from tests.support.pages.parsing import Parsed
from tests.support.sample import copy_sample, tree

FILE = "content/qingxi/qingshi/finance/2026-03.csv"
PAGE = "qingshi/finance/2026-03/index.html"
# What speaks of the held-back month: the village's home, the item, the month that is compared with it, the
# contract that was paid in it, the page of corrections, what is searched and fed, the county's chart, and the
# manifests, which hold the hash of every page.
SPEAKERS = {
    PAGE,
    "manifest.json",
    "qingshi/manifest.json",
    "qingshi/corrections/index.html",
    "qingshi/contracts/no-2022-01/index.html",
    "qingshi/finance/feed.xml",
    "qingshi/search/0.json",
    "qingshi/search/1.json",
    "qingshi/search/2.json",
    "qingshi/search/answers.json",
    "qingshi/search/titles.json",
    "qingshi/shown.json",
    "qingshi/households.json",
    "qingshi/index.html",
    "qingshi/finance/index.html",
    "qingshi/year/index.html",
    "qingshi/year/2026/index.html",
    "qingshi/year/2026/payments/index.html",
    "qingshi/finance/2026-04/index.html",
    "qingshi/data/datapackage.json",
    "qingshi/data/datapackage.zip",
    "qingshi/corrections/feed.xml",
    "corrections/feed.xml",
    "index.html",
    "households/qingxi/search/answers.json",
}


@dataclass(frozen=True)
class Planted:
    """A county before and after its clerk made a mistake, with the commit of the mistake."""

    clean: dict[str, bytes]
    site: dict[str, bytes]
    audit: dict[str, bytes]
    version: str
    errors: int
    line: int

    def page(self, path: str) -> Parsed:
        return Parsed(self.site[path].decode("utf-8"))


def balance_off_by_one(cells: list[str]) -> None:
    whole, _point, cents = cells[9].partition(".")
    cells[9] = f"{int(whole) + 1}.{cents}"


@pytest.fixture(scope="module")
def before_the_mistake(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = copy_sample(tmp_path_factory.mktemp("sound") / "county", "qingxi/qingshi", "baiyun/shiqiao")
    commit(root, "2026-10-01")
    build(root)
    return root


@pytest.fixture(scope="module")
def planted(before_the_mistake: Path, tmp_path_factory: pytest.TempPathFactory) -> Planted:
    root = shutil.copytree(before_the_mistake, tmp_path_factory.mktemp("held") / "county")
    clean = tree(root / "site")
    lines = (root / FILE).read_text(encoding="utf-8").split("\n")
    index = max(i for i, line in enumerate(lines) if line and line.split(",")[8])
    cells = lines[index].split(",")
    balance_off_by_one(cells)
    lines[index] = ",".join(cells)
    (root / FILE).write_text("\n".join(lines), encoding="utf-8", newline="")
    version = commit(root, "2026-10-09")
    report = build(root)
    return Planted(
        clean, tree(root / "site"), tree(root / "site-audit"), version, len(report.errors), index + 1
    )


def test_its_page_says_which_version_is_held_since_when_where_and_why(planted: Planted):
    page = planted.page(PAGE)

    assert f"本表有 {planted.errors} 处待更正，更正前不公布这张表" in page.texts("b")
    assert f"扣下的版本：{planted.version}，自2026年10月9日起" in page.texts("p")
    assert any(text.startswith(f"第 {planted.line} 行 「") for text in page.texts("li"))
    assert "待更正" in page.texts("span")


def test_nothing_of_the_table_is_printed_but_the_row_in_question(planted: Planted):
    page = planted.page(PAGE)
    before = Parsed(planted.clean[PAGE].decode("utf-8"))
    amounts = {cell for row in before.rows() for cell in row if "." in cell and cell[-3:-2] == "."}
    reasons = " ".join(text for text in page.texts("li") if text.startswith("第 "))

    assert len(amounts) > 30
    assert [amount for amount in amounts if amount in page.text and amount not in reasons] == []
    assert page.texts("table") == []
    assert page.texts("svg") == []
    assert "data/finance-2026-03.csv" not in "".join(page.values("href"))


def test_its_bytes_are_not_offered_for_download(planted: Planted):
    # With fewer rows the search index may need a file less.
    assert {path for path in planted.clean.keys() - planted.site.keys() if "/search/" not in path} == {
        "qingshi/data/finance-2026-03.csv",
        "qingshi/data/finance-2026-03-excel.csv",
    }
    assert set(planted.site) - set(planted.clean) == set()
    assert b"finance-2026-03" not in planted.site["qingshi/data/datapackage.json"]


def test_every_other_page_is_published_byte_for_byte_as_before(planted: Planted):
    changed = {path for path, content in planted.site.items() if planted.clean[path] != content}
    # The page of each kind of money says that its sums leave the month out.
    kinds = {path for path in planted.clean if path.startswith(("qingshi/year/in-", "qingshi/year/out-"))}

    assert changed == SPEAKERS | kinds


def test_totals_leave_it_out_and_say_so(planted: Planted):
    home = planted.page("qingshi/index.html")
    item = planted.page("qingshi/finance/index.html")
    year = planted.page("qingshi/year/2026/index.html")

    assert "2026年3月 财务收支待更正，本页未计入（结余除外）" in home.texts("p")
    assert "2026年3月 财务收支待更正，没有计入下面的数" in item.texts("p")
    assert "截至2026年9月30日，账上结余 669,029.07 元。" in home.texts("p")
    # March took in 84,007.12 of the year's 476,495.86, and spent 39,934.00 of 447,634.60.
    assert "收入 392,488.74 元，支出 407,700.60 元。" in year.text
    assert [text for text in year.texts("p") if "3" in text and "待更正" in text]
    for figure in ("84,007.12", "39,934", "476,495.86", "447,634.60", "139,040.89"):
        assert figure not in home.text + item.text + year.text
    assert "2026年3月" not in item.texts("a")


def test_the_next_month_is_compared_with_nothing(planted: Planted):
    assert "比上一期" in Parsed(planted.clean["qingshi/finance/2026-04/index.html"].decode()).text
    assert "比上一期" not in planted.page("qingshi/finance/2026-04/index.html").text


def test_the_lists_and_the_audit_board_say_that_it_awaits_correction(planted: Planted):
    lines = [text for text in planted.page("qingshi/finance/index.html").texts("li") if "2026年3月 " in text]
    audit = Parsed(planted.audit["index.html"].decode("utf-8"))
    held = {row[0]: row[audit.texts("th").index("待更正")] for row in audit.rows()[:2]}

    assert lines == ["2026年3月 财务收支更正前不在网上公布 · 更正 1 次待更正"]
    assert (held["青石村"], held["石桥村"]) == ("1", "0")
