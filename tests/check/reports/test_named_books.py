"""Each book has its own name and balance, and no money is counted twice."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.check.reports.reading_text import readings_report
from generator.core.values.finding import Finding
from generator.core.values.reading import Reading
from generator.read.folders.stored_files import book_in_name
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.data.village_data import VillageData
from generator.subjects.finance.ledger_file import LedgerFile
from tests.support.pages.drawing import SmallCounty

TODAY = date(2027, 1, 15)
HEAD = "日期,摘要,收入,支出,余额\n"
ACCOUNTS = "日期,账户,摘要,收入,支出,余额\n"
OWNERS = "日期,主体,摘要,收入,支出,余额\n"
CASH = HEAD + "10-1,上月结转,,,1700\n10-16,付打印费,,150,1550\n"
BANK = HEAD + "10-1,上月结转,,,9000\n10-9,付电费,,400,8600\n10-12,收租金,700,,9300\n"
TWO = ACCOUNTS + "10-1,基本户,上月结转,,,9000\n10-1,专户,上月结转,,,500\n"
MEANS = "10-1,基本户,上月结转,,,900\n10-2,微信,收租金,70,,\n10-3,转账,买纸,,50,\n"
BY_BOOK = {"2026年10月现金日记账": CASH, "2026年10月银行存款日记账": BANK}


def county_with(root: Path, files: dict[str, str]) -> SmallCounty:
    county = SmallCounty(root)
    for name, text in files.items():
        county.put(f"finance/{name}.csv", text)
    return county


def closings(village: VillageData) -> dict[str, object]:
    """Return the closing balance of each book that is published for the last period."""
    ledgers = village.items["finance"]
    last = [ledger for ledger in ledgers if ledger.period == ledgers[-1].period and not ledger.is_held_back]
    books = [totals for ledger in last for totals in LedgerFile(ledger).books]
    closings: dict[str, object] = {
        book.book.owner.name + book.book.account.name: book.closing for book in books
    }
    assert len(closings) == len(books)
    return closings


def codes(village: VillageData) -> list[str]:
    findings = (finding for finding in village.checked_village.findings if "/finance/2" in finding.place.file)
    return [finding.code for finding in findings if finding.code != "publication-missing"]


@pytest.mark.parametrize(
    ("name", "book"),
    [
        ("2026年10月十二组银行存款日记账", ["十二组", "银行"]),
        ("青石村2026年10月上湾组", ["上湾组"]),
        ("2026-10 3组", ["3组"]),
        ("2026-10 group 3 cash", ["Group 3", "现金"]),
        ("2026年10月专户（张三）", ["专户"]),
        ("2026年10月现金及银行存款日记账", []),
        ("2026年10月一至三组", []),
        ("2026年10月修改版", []),
        ("2026年10月银行对账单", []),
    ],
)
def test_a_file_s_name_states_only_an_owner_and_an_account(name: str, book: list[str]):
    assert list(book_in_name(f"finance/{name}.csv").values()) == book


# The files, the closing balances of the last period, and the findings.
CASES = {
    "a file for each book": (BY_BOOK, {"现金": 1550, "银行": 9300}, []),
    "books that go on without openings": (
        {**BY_BOOK, "2026年11月库存现金账": HEAD + "11-2,买纸,,50,\n", "2026年11月银行": HEAD},
        {"现金": 1500, "银行": 9300},
        [],
    ),
    "a wrong opening in another file": (
        {
            "2026-10": TWO,
            "2026年11月专户": HEAD + "11-1,上月结转,,,500\n",
            "2026年11月基本户": HEAD + "11-1,上月结转,,,900\n",
        },
        {"专户": 500},
        ["continuity"],
    ),
    "a committee that posts the cooperative's ledger": (
        {"2026-10": OWNERS + "10-1,村集体,上月结转,,,900\n", "村委会2026年11月": HEAD + "11-2,买纸,,50,\n"},
        {"村集体": 850},
        [],
    ),
    "a revision": ({"2026-10": BANK, "2026-10修改版": CASH}, {"": 9300}, ["period-duplicate"]),
    "a copy": ({"2026-10": BANK, "2026-10--2": BANK}, {"": 9300}, ["book-repeated"]),
    "a copy in other words": (
        {"2026-10": BANK, "2026年10月农商行": BANK.replace("付电费", "代扣").replace("收租金", "汇入")},
        {"": 9300},
        ["book-repeated"],
    ),
    "a bank's statement": ({"2026-10": BANK, "2026年10月对账单--2": CASH}, {"": 9300}, ["book-statement"]),
    "groups with equal entries": (
        {"2026年10月一组": BANK, "2026年10月二组": BANK},
        {"一组": 9300, "二组": 9300},
        [],
    ),
    "means of payment with one balance": (
        {"2026-10": ACCOUNTS + "10-1,,上月结转,,,900\n10-2,微信,收租金,70,,970\n10-3,现金,买纸,,50,920\n"},
        {"": 920},
        [],
    ),
    "means of payment with one opening and closing": (
        {"2026-10": ACCOUNTS + MEANS + "10-31,,本月结余,,,920\n"},
        {"基本户": 920},
        [],
    ),
    "groups with one balance": (
        {"2026-10": OWNERS + "10-2,一组,收租金,70,,970\n10-3,二组,买纸,,50,920\n10-4,村委会,买笔,,9,911\n"},
        {"": 911},
        ["opening-undeclared"],
    ),
    "groups with one opening": (
        {"2026-10": OWNERS + "10-1,村委会,上月结转,,,900\n10-2,一组,买纸,,50,\n10-2,二组,买笔,,5,\n"},
        {"": 845},
        [],
    ),
    "a section for each account": (
        {"2026-10": HEAD + "一、基本户,,,,\n10-1,上月结转,,,900\n二、专户,,,,\n10-1,上月结转,,,300\n"},
        {"基本户": 900, "专户": 300},
        [],
    ),
    "a typo that the balance explains": (
        {"2026-10": TWO + "10-2,基木户,买纸,,50,8950\n10-3,基本户,买笔,,9,8941\n"},
        {"基本户": 8941, "专户": 500},
        [],
    ),
    "a typo without a balance": ({"2026-10": TWO + "10-2,基木户,买纸,,50,\n"}, {}, ["opening-missing"]),
    "a renamed account": (
        {"2026-10": TWO, "2026-11": TWO.replace("10-1", "11-1").replace("专户", "项目户")},
        {"基本户": 9000, "项目户": 500},
        [],
    ),
    "another spelling of a group": (
        {
            "2026-10": OWNERS + "10-1,一组,上月结转,,,900\n",
            "2026-11": OWNERS + "11-2,第1村民小组,买纸,,50,\n",
        },
        {"一组": 850},
        [],
    ),
    "a bank book that is divided": (
        {"2026-09": ACCOUNTS + "9-1,银行,上月结转,,,9500\n", "2026-10": TWO},
        {"基本户": 9000, "专户": 500},
        [],
    ),
    "a book that stops": (
        {"2026-10": TWO, "2026-11": ACCOUNTS + "11-1,基本户,上月结转,,,9000\n"},
        {"基本户": 9000},
        ["balance-missing"],
    ),
    "a book that starts": (
        {"2026-09": ACCOUNTS + "9-1,基本户,上月结转,,,9000\n", "2026-10": TWO},
        {"基本户": 9000, "专户": 500},
        ["balance-unknown"],
    ),
    "accounts that only numbers tell apart": (
        {"2026-10": TWO.replace("基本户", "农商行（尾号7351）").replace("专户", "农商行（尾号8462）")},
        {"农商行": 9000, "农商行(2)": 500},
        [],
    ),
    "a book below zero": (
        {"2026-10": TWO + "10-2,专户,修路,,700,\n"},
        {"基本户": 9000, "专户": -200},
        ["balance-negative"],
    ),
    "an entry without an amount": ({"2026-10": CASH + "10-20,修水渠,,,\n"}, {}, ["amount-missing"]),
}


@pytest.mark.parametrize("name", CASES)
def test_books_have_true_balances_or_one_finding(tmp_path: Path, name: str):
    files, balances, findings = CASES[name]

    village = county_with(tmp_path, files).book(TODAY)

    assert (closings(village), codes(village)) == (balances, findings)


@pytest.mark.parametrize(("other", "count"), [("二组", 1), ("收支", 0)])
def test_a_file_for_each_group_gets_a_remark_only_if_the_village_has_none(tmp_path, other: str, count: int):
    files = {f"2026年10月{other}": BANK, "2026年10月一组": CASH}
    files |= {f"2026年11月{other}": HEAD + "11-2,买纸,,50,\n", "2026年11月一组": HEAD + "11-3,买笔,,9,\n"}
    village = county_with(tmp_path, files).book(TODAY)

    assert len(remarks_on(village, village.items["finance"][-2:])) == count


def test_no_page_or_download_has_an_account_s_number(tmp_path: Path):
    header = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
    row = "001,2026-10-01,,上月结转,村集体,专户735182,上月结转,,,900.00,\n"

    site = county_with(tmp_path, {"2026-10": header + row}).site(TODAY)

    contents = [page.content for page in site.pages] + [str(file.content) for file in site.files]
    assert any("专户" in content for content in contents)
    assert not any("735182" in content for content in contents)


def findings_with(code: str, root: Path, files: dict[str, str]) -> list[Finding]:
    findings = county_with(root, files).book(TODAY).checked_village.findings
    return [finding for finding in findings if finding.code == code]


JOURNAL = "日期,凭证号,摘要,对方科目,收入,支出\n10-1,,上月结转,,{},\n"


def journals(bank: str, cash: str | None) -> dict[str, str]:
    """Return October's bank book and, unless ``cash`` is None, its cash book, with these entries."""
    files = {"2026-10银行": JOURNAL.format(9000) + bank}
    if cash is not None:
        files["2026-10现金"] = JOURNAL.format(800) + cash
    return files


@pytest.mark.parametrize(
    ("day", "cash", "amounts"),
    [(25, "", ["700.00"]), (9, "10-9,,提现,银行存款,700,\n", []), (31, "", []), (9, None, [])],
    ids=["missing", "whole", "in transit", "only one book"],
)
def test_half_a_transfer_gets_a_warning(tmp_path: Path, day: int, cash: str | None, amounts: list[str]):
    findings = findings_with("transfer-half", tmp_path, journals(f"10-{day},,提现,库存现金,,700\n", cash))

    assert [finding.facts["amount"] for finding in findings] == amounts


@pytest.mark.parametrize(("last", "gaps"), [("记-3", []), ("记-4", [("记-2", "记-4")])])
def test_a_voucher_in_another_file_of_the_period_is_not_missing(tmp_path: Path, last: str, gaps):
    bank = f"10-3,记-1,付电费,管理费用,,40\n10-9,{last},修路,公益支出,,55\n"

    findings = findings_with("sequence-gap", tmp_path, journals(bank, "10-5,记-2,买纸,管理费用,,12\n"))

    assert [(finding.facts["before"], finding.facts["after"]) for finding in findings] == gaps


def test_a_misspelt_counter_account_is_reported_without_being_quoted(tmp_path: Path):
    bank = "10-3,,付电费,管理费用,,40\n10-9,,收回欠款,内部住来-覃某庚,55,\n"

    (finding,) = findings_with("account-unknown", tmp_path, journals(bank, None))

    assert finding.place.line == 4
    assert "覃" not in str(finding)


@pytest.mark.parametrize("name", ["银行存款-专户", "10202 银行存款（专户）"])
def test_a_column_names_an_account_as_the_name_of_a_file_does(tmp_path: Path, name: str):
    november = ACCOUNTS + f"11-3,基本户,付电费,,40,\n11-4,{name},修路,,55,\n"

    village = county_with(tmp_path, {"2026-10": TWO, "2026-11": november}).book(TODAY)

    assert closings(village) == {"基本户": 8960, "专户": 445}


def test_a_new_book_without_an_opening_is_named_beside_the_known_ones(tmp_path: Path):
    november = ACCOUNTS + "11-3,基本户,付电费,,40,\n11-4,专用户,修路,,55,\n"

    (finding,) = findings_with("opening-missing", tmp_path, {"2026-10": TWO, "2026-11": november})

    assert "没有「专用户」，只有：专户、基本户" in finding.hint


def test_a_file_whose_number_is_taken_is_offered_a_free_one(tmp_path: Path):
    files = {"2026-10现金--2": CASH, "2026-10银行--2": BANK, "2026-10--3": TWO}

    (finding,) = findings_with("period-duplicate", tmp_path, files)

    assert finding.hint.endswith("改成 --4")


def test_all_books_of_a_month_are_read_back():
    readings = [Reading(f"finance/2026-10第{group}组.csv", "账", "100") for group in range(1, 9)]

    assert list(readings_report(readings)) == ["账：100"] * 8
