"""What the titles of a committed ledger say: what it is, and which book it belongs to."""

from __future__ import annotations

import hashlib
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from generator.check.arithmetic.balances import flows_of
from generator.core.language import _
from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.core.values.resource import Resource
from generator.read.tables.row_doubts import NOTE
from tests.support.pages.drawing import SmallCounty, page_at

TODAY = date(2027, 1, 15)
FOLDER = "content/yunxi/liuhe"
HEADER = "日期,摘要,收入,支出\n"
OCTOBER = HEADER + "2026-10-01,上月结转,5000,\n2026-10-08,鱼塘租金,800,\n2026-10-20,修水渠,,300\n"
NOVEMBER = HEADER + "2026-11-05,电费,,120\n"
BUDGET = "2026年10月财务收支预算表\n" + OCTOBER
CASH_AND_BANK = (
    "日期,账户,摘要,收入,支出,结余\n2026-10-01,现金,上月结转,,,900\n2026-10-01,银行,上月结转,,,7000\n"
)


def november_from(opening: int) -> str:
    return f"{HEADER}2026-11-01,上月结转,{opening},\n2026-11-05,电费,,120\n"


def county_with(root: Path, files: dict[str, str], published: tuple[str, ...] = ()) -> SmallCounty:
    """Return a county with these ledgers, of which version 0.6 has ``published`` some."""
    county = SmallCounty(root)
    for name, text in files.items():
        county.put(f"finance/{name}.csv", text)
    if published:
        digests = {
            f"finance/{name}.csv": hashlib.sha256(files[name].encode()).hexdigest() for name in published
        }
        changes = {f"{FOLDER}/{path}": digest for path, digest in digests.items()}
        shown = {FOLDER: {".": "reader=3", **dict.fromkeys(digests, "rules=a")}}
        moment = datetime(2026, 12, 5, tzinfo=UTC)
        entry = LogEntry(
            1, START, LogKind.PUBLICATION, moment, moment.date(), "0.6.0", START, changes, shown=shown
        )
        county.write(NAME, entry.line() + b"\n")
    return county


def last_ledger(county: SmallCounty) -> Resource:
    return county.book(TODAY).checked_village.package.of_item("finance")[-1]


def closings(ledger: Resource) -> dict[str, int | None]:
    assert not ledger.errors
    return {"/".join(flow.series): flow.closing and int(flow.closing) for flow in flows_of(ledger)}


@pytest.mark.parametrize(
    ("title", "book"),
    [
        ("现金日记账", "集体/现金"),
        ("二组2026年10月收支明细", "二组/未分账户"),
        ("股份经济合作社专户收支明细", "股份经济合作社/专户"),
        ("现金及银行存款收支明细", "集体/未分账户"),
        ("收支明细\n含二组代管的款项", "集体/未分账户"),
    ],
)
def test_a_title_names_the_book(tmp_path: Path, title: str, book: str):
    county = county_with(tmp_path, {"2026-10": f"{title}\n{OCTOBER}"})

    assert closings(last_ledger(county)) == {book: 5500}


def test_the_name_of_the_file_outranks_a_title_that_was_copied(tmp_path: Path):
    county = county_with(tmp_path, {"2026年10月银行": "现金日记账\n" + OCTOBER})

    assert closings(last_ledger(county)) == {"集体/银行": 5500}


def test_an_opening_balance_identifies_the_book_that_is_continued(tmp_path: Path):
    county = county_with(tmp_path, {"2026-10": CASH_AND_BANK, "2026-11": november_from(7000)})

    assert closings(last_ledger(county)) == {"集体/银行": 6880}


def test_an_opening_balance_that_fits_no_book_is_a_question(tmp_path: Path):
    county = county_with(tmp_path, {"2026-10": CASH_AND_BANK, "2026-11": november_from(4321)})

    assert [error.code for error in last_ledger(county).errors] == ["book-unnamed"]


def test_a_published_file_keeps_its_unnamed_book(tmp_path: Path):
    county = county_with(tmp_path, {"2026-10": "村委会现金日记账\n" + OCTOBER}, ("2026-10",))

    assert closings(last_ledger(county)) == {"集体/未分账户": 5500}


@pytest.mark.parametrize(("place", "codes"), [("柳河村", []), ("石桥村", ["title-village"])])
def test_a_village_that_is_named_in_pinyin_is_known_by_its_chinese_name(
    tmp_path: Path, place: str, codes: list[str]
):
    county = county_with(tmp_path, {"2026-10": f"{place}收支明细\n{OCTOBER}"})
    settings = tmp_path / FOLDER / "village.yaml"
    settings.write_text(settings.read_text("utf-8").replace("柳河村", "Liuhe Village"), "utf-8")

    assert [error.code for error in last_ledger(county).errors] == codes


def test_a_published_budget_keeps_its_page_and_leaves_the_home_page(tmp_path: Path):
    site = county_with(tmp_path, {"2026-10": BUDGET}, ("2026-10",)).site(TODAY)

    page = page_at(site, "finance/2026-10/").content
    assert "鱼塘租金" in page
    assert "「预算」" in page
    assert "不计入村里的结余和收支" in page
    assert "5,500" not in page_at(site, "").content


def test_no_page_says_that_a_published_budget_is_offline(tmp_path: Path):
    offline = (
        "{title} is awaiting correction; its figures are not published until then",
        "Not published online until it is corrected",
    )
    endings = [_(message).removeprefix("{title}") for message in offline]

    site = county_with(tmp_path, {"2026-10": BUDGET}, ("2026-10",)).site(TODAY)

    assert [page.url for page in site.pages if any(ending in page.content for ending in endings)] == []


def test_a_published_deposit_with_its_interest_stays_online_with_a_note(tmp_path: Path):
    rows = (
        "日期,摘要,账户,收入,支出,结余",
        "2026-10-01,上月结转,定期存款,,,8000",
        "2026-10-01,上月结转,银行,,,100",
        "2026-10-09,销户,定期存款,,8000,0",
        "2026-10-09,本息,银行,8200,,8300",
    )

    ledger = last_ledger(county_with(tmp_path, {"2026-10": "\n".join(rows) + "\n"}, ("2026-10",)))

    assert not ledger.is_held_back
    assert [finding.code for finding in ledger.findings] == [NOTE]


def test_no_later_balance_is_computed_from_a_published_budget(tmp_path: Path):
    county = county_with(tmp_path, {"2026-10": BUDGET, "2026-11": NOVEMBER}, ("2026-10", "2026-11"))

    assert closings(last_ledger(county)) == {"集体/未分账户": None}


CANONICAL = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
CANONICAL_OCTOBER = CANONICAL + "001,2026-10-01,,上月结转,村集体,现金,上月结转,,,90.00,\n"


@pytest.mark.parametrize(("published", "codes"), [((), ["sheet-opening-late"]), (("2026-11",), [])])
def test_a_new_file_in_canonical_form_is_asked_about_a_late_opening(tmp_path: Path, published, codes):
    november = CANONICAL + (
        "001,2026-11-03,,电费,村集体,现金,水电费,,10.00,,\n"
        "002,2026-11-10,,上月结转,村集体,现金,上月结转,,,80.00,\n"
    )
    county = county_with(tmp_path, {"2026-10": CANONICAL_OCTOBER, "2026-11": november}, published)

    assert [error.code for error in last_ledger(county).errors] == codes
