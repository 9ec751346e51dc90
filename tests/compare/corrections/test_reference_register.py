"""A link or an inquiry number keeps its entry when rows are added, deleted or moved."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.api import open_county
from generator.desk.pages.clerk.rows.asked_rows import asked_text
from tests.support.pages.corrections import words
from tests.support.pages.public_corrections import SEPTEMBER, Public

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出\n"
ROWS = {
    "结转": "2026-09-01,上月结转,52000,\n",
    "扫帚": "2026-09-03,买扫帚,,140\n",
    "涵管": "2026-09-08,买涵管,,2750\n",
    "油漆": "2026-09-20,买油漆,,930\n",
    "招待": "2026-09-05,招待客人,,320\n",
    "灯泡": "2026-09-28,换灯泡,,66\n",
}
QUESTION = (
    "编号,受理日,渠道,类别,诉求,承办,答复日,结果,办理情况,所问\n"
    "Q-2026-001,2026-10-09,来访,道路交通,为什么这么贵,村委会,2026-10-10,已办结,含运费,liuhe-finance-2026-09-003\n"
)
DAY = "2026-10-11"


class Ledger(Public):
    def put(self, *_rows: str) -> None:
        self.write("结转 扫帚 涵管 油漆")

    def write(self, names: str, stem: str = "2026-09") -> None:
        self.county.put(f"finance/{stem}.csv", HEAD + "".join(ROWS[name] for name in names.split()))

    def correct(self, names: str = "", engine: str = "1") -> None:
        if names:
            self.write(names)
        self.records.commit(DAY, "改\n\n更正原因: 记错了")
        self.publish(DAY, engine)


@pytest.fixture
def ledger(tmp_path: Path) -> Ledger:
    return Ledger(tmp_path / "county")


def opened(page: str) -> dict[str, str]:
    """Return what each link opens: the name of an entry, "deleted", or the address of a moved entry."""
    targets = re.findall(r'<(tr|p) [^>]*?id="n([0-9a-z]+)"(.*?)</\1>', page, re.DOTALL)
    assert len({reference for _tag, reference, _html in targets}) == len(targets)
    meant = {}
    for tag, reference, html in targets:
        if tag == "tr":
            meant[reference] = next(name for name in ROWS if name in html)
        else:
            meant[reference] = "deleted" if "删" in html else re.findall(r'liuhe/finance/(.*?)"', html)[0]
    return meant


FIRST = {"001": "结转", "002": "扫帚", "003": "涵管", "004": "油漆"}


@pytest.mark.parametrize(
    ("versions", "changed"),
    [
        (["结转 涵管 油漆"], {"002": "deleted"}),
        (["结转 扫帚 招待 涵管 油漆"], {"003b": "招待"}),
        (["结转 扫帚 涵管", "结转 扫帚 涵管 灯泡"], {"004": "deleted", "004b": "灯泡"}),
        (["结转 涵管 油漆", "结转 扫帚 涵管 油漆 灯泡"], {"005": "灯泡"}),
        (["结转 油漆 涵管 扫帚"], {}),
    ],
    ids=["deleted", "inserted", "last one replaced", "deleted and restored", "reordered"],
)
def test_a_link_opens_its_entry_or_says_that_it_was_deleted(
    ledger: Ledger, versions: list[str], changed: dict[str, str]
):
    for names in versions:
        ledger.correct(names)

    assert opened(ledger.content()) == FIRST | changed


def test_an_entry_keeps_its_link_if_it_is_edited_while_the_clerk_renumbers_the_rows(ledger: Ledger):
    rows = (ROWS["结转"], ROWS["涵管"].replace("2750", "2570"), ROWS["油漆"])
    numbered = "".join(f"00{number},{row}" for number, row in enumerate(rows, 1))
    ledger.county.put("finance/2026-09.csv", f"序号,{HEAD}{numbered}")
    ledger.correct()

    page = ledger.content()

    assert opened(page) == FIRST | {"002": "deleted"}
    assert re.findall(r'data-number="(\d+)">[^<]*2026-09-(\d+)<', page) == [("002", "003"), ("003", "004")]


def test_other_pages_and_a_reply_lead_to_the_same_entry(ledger: Ledger):
    ledger.county.put("petitions/2026.csv", QUESTION)
    ledger.correct("结转 涵管 油漆")

    rows = re.findall(r"<tr id=.*?</tr>", ledger.content(), re.DOTALL)

    assert ["涵管" in row for row in rows if "reply" in row] == [True]
    assert re.findall(r"2026-09/#n(\w+)", ledger.content("year/2026/payments/")) == ["003", "004"]


def test_a_link_leads_on_to_an_entry_that_moved_to_another_period(ledger: Ledger):
    october = f"{HEAD}2026-10-02,换灯泡,,66\n"
    ledger.county.put("finance/2026-10.csv", october)
    ledger.correct()
    ledger.county.put("finance/2026-10.csv", f"{october}2026-10-03,买油漆,,930\n")
    ledger.correct("结转 扫帚 涵管")

    assert opened(ledger.content()) == FIRST | {"004": "2026-10/#n002"}


def test_a_table_that_returns_without_a_row_keeps_the_links_of_the_others(ledger: Ledger):
    (ledger.county.root / SEPTEMBER).unlink()
    ledger.correct()
    ledger.correct("结转 涵管 油漆")

    assert opened(ledger.content()) == FIRST | {"002": "deleted"}


def test_the_links_of_an_older_release_stay_as_it_last_showed_them(ledger: Ledger):
    ledger.correct("结转 涵管 油漆", engine="0.7.0")
    ledger.correct("结转 招待 涵管 油漆")

    page = ledger.content()

    assert opened(page) == {
        "001": "结转",
        "002b": "招待",
        "002": "涵管",
        "003": "油漆",
        "004": "2026-09/#n003",
    }
    # Links from before the deletion have the same numbers, so the rows offer the entries that those meant.
    offers = re.findall(r'data-row="n(\w+)" hidden>.*?liuhe/(.*?)"', page)
    assert offers == [("002", "corrections/"), ("003", "finance/2026-09/#n002")]


@pytest.mark.parametrize(
    ("asked", "label"),
    [
        ("liuhe-finance-2026-09-003", "买涵管"),
        ("https://example.invalid/liuhe/finance/2026-09/#n002", "买扫帚"),
        ("liuhe finance 2026-09 3", "买油漆"),
    ],
)
def test_the_log_tells_a_reference_from_a_bare_row_number(ledger: Ledger, asked: str, label: str):
    ledger.correct("结转 涵管 油漆")

    assert [row["label"] for row in open_county(ledger.county.root).log(asked)] == [label]


def test_the_desk_names_the_entry_that_a_villager_asked_about(ledger: Ledger):
    ledger.correct("结转 涵管 油漆")

    resources = ledger.book().checked_village.package.resources

    assert "买涵管" in asked_text("liuhe-finance-2026-09-003", resources)


def test_an_entry_that_was_added_after_publication_is_marked_on_its_row(ledger: Ledger):
    ledger.correct("结转 扫帚 招待 涵管 油漆")

    rows = re.findall(r"<tr id=.*?</tr>", ledger.content(), re.DOTALL)

    [marked] = [row for row in rows if "公开后补记" in row]
    assert "招待客人" in marked
    assert "记错了" in words(marked)
