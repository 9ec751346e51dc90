"""A village has one balance on a date, and its own transfers are in no sum."""

from __future__ import annotations

import json
import random
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

import pytest

from generator.check.bank_marks.bank_ledger import bank_ledger
from generator.check.cross_checks.village_books import Books
from generator.core.values.site import Site
from generator.render.data.item_coverage import item_coverage
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import rounded_amount
from generator.render.portal.township_page import newest_books
from generator.render.village.home_money import home_money
from generator.render.village.year.ledger_charts import balance_line
from generator.render.village.year.ledger_year import ledger_years
from generator.subjects.finance.totals import SIDES
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, draw, file_at

pytestmark = pytest.mark.slow

TODAY = date(2027, 1, 15)
HEAD = "日期,摘要,收入,支出,余额\n"
NAMED = "日期,摘要,主体,账户,收入,支出,余额\n"
CASH = HEAD + "2026-11-01,上月结转,,,2000\n"
BANK = HEAD + "2026-11-01,上月结转,,,47000\n"


def village_of(root: Path, files: dict[str, str]) -> VillageData:
    county = SmallCounty(root)
    for path, text in files.items():
        county.put(path if "/" in path else f"finance/{path}.csv", text)
    return county.book(TODAY)


def two_books(cash_rows: str, bank_rows: str) -> dict[str, str]:
    return {"2026-11": f"现金日记账\n{CASH}{cash_rows}", "2026-11--2": f"银行存款日记账\n{BANK}{bank_rows}"}


def codes_of(village: VillageData) -> list[str]:
    return [
        finding.code
        for resource in village.checked_village.package.resources
        for finding in resource.findings
    ]


def balance_sheet(year: int, money: int) -> str:
    figures = {"资产总计": money, "负债合计": 0, "所有者权益合计": money}
    totals = "".join(
        f'{when}{name}: "{value}"\n' for when in ("年初", "年末") for name, value in figures.items()
    )
    amounts = f'年初数: "{money}", 年末数: "{money}"'
    return (
        f'名称: 资产负债表\n主体: 村集体\n截止日: "{year}-12-31"\n{totals}年末货币资金: "{money}"\n'
        f"资产:\n  - {{项目: 货币资金, {amounts}}}\n所有者权益:\n  - {{项目: 资本, {amounts}}}\n"
    )


def statement(opening: int, came: int, went: int) -> str:
    sums = {"上期结余": opening, "收入": came, "支出": went, "本期结余": opening + came - went}
    rows = (f"{line},村集体,{kind},合计,{sums[kind]}.00\n" for line, kind in enumerate(sums, 1))
    return "行次,主体,类别,项目,金额\n" + "".join(rows)


@pytest.mark.parametrize(
    ("came", "went", "counted"),
    [
        ("06,从银行提现", "06,提现", 0),
        ("06,银行取款", "06,取款", 0),
        ("08,收备用金", "06,提取现金", 0),
        ("08,收场地款", "06,付挖机款", 300),
    ],
)
def test_a_withdrawal_between_two_files_is_in_no_sum(tmp_path, came: str, went: str, counted: int):
    files = two_books(f"2026-11-{came},300,,\n", f"2026-11-{went},,300,\n")

    village = village_of(tmp_path, files)

    (year,) = ledger_years(village)
    assert (codes_of(village), *map(year.sums.total, SIDES)) == ([], counted, counted)


@pytest.mark.parametrize(("came", "went"), [("周转", "划出"), ("收场地款（现金）", "银行付挖机款")])
def test_equal_amounts_alone_are_asked_about_in_both_files(tmp_path, came: str, went: str):
    files = two_books(f"2026-11-06,{came},300,,\n", f"2026-11-06,{went},,300,\n")

    village = village_of(tmp_path, files)

    assert codes_of(village) == ["transfer-doubt", "transfer-doubt"]
    assert "「2026-11--2.csv」第 4 行" in village.items["finance"][0].findings[0].hint


@pytest.mark.parametrize(
    ("came", "codes"), [("摊位费送存信用社", []), ("承包户送存租金", ["transfer-doubt", "transfer-doubt"])]
)
def test_a_deposit_that_names_its_source_is_paired_only_with_its_copy(tmp_path, came: str, codes: list[str]):
    files = two_books("2026-11-06,摊位费送存信用社,,300,\n", f"2026-11-06,{came},300,,\n")

    assert codes_of(village_of(tmp_path, files)) == codes


@pytest.mark.parametrize(
    ("label", "stated", "gaps"),
    [
        ("现金及存款合计", 49500, []),
        ("现金加存折余额", 49500, []),
        ("现金及存款合计", 49510, ["10"]),
        ("现金合计", 1700, []),
        ("现金余额", 49500, ["47,800"]),
    ],
)
def test_a_closing_row_may_add_up_both_accounts(tmp_path, label: str, stated: int, gaps: list[str]):
    cash = f"现金账\n{CASH}2026-11-06,买扫帚,,300,1700\n"
    bank = f"银行存款账\n{BANK}2026-11-08,收租金,800,,47800\n"

    village = village_of(tmp_path, {"2026-11": f"{cash}{bank},{label},,,{stated}\n"})

    assert [finding.facts["gap"] for finding in village.items["finance"][0].findings] == gaps


REGROUPED = {
    "the account gets a name": {
        "2026-11": NAMED + "2026-11-01,上月结转,村集体,,,,49000\n",
        "2026-12": NAMED + "2026-12-01,上月结转,村集体,银行,,,49000\n",
    },
    "two files become one": {
        "2026-11": f"银行存款日记账\n{BANK}",
        "2026-11--2": f"现金日记账\n{CASH}",
        "2026-12": HEAD + "2026-12-01,上月结转,,,49000\n",
    },
    "the files exchange their names": {
        **two_books("", ""),
        "2026-12": "银行存款日记账\n" + BANK.replace("-11", "-12"),
        "2026-12--2": "现金日记账\n" + CASH.replace("-11", "-12"),
    },
}


@pytest.mark.parametrize("files", REGROUPED.values(), ids=REGROUPED)
@pytest.mark.parametrize(("money", "findings"), [(49000, 0), (98000, 1)])
def test_regrouped_accounts_are_counted_once(tmp_path, files: dict[str, str], money: int, findings: int):
    village = village_of(tmp_path, {**files, "balance_sheet/2026.yaml": balance_sheet(2026, money)})

    assert len(codes_of(village)) == len(village.items["balance_sheet"][0].findings) == findings


def test_a_statement_is_compared_with_a_ledger_that_began_in_mid_year(tmp_path):
    december = HEAD + "2026-12-01,上月结转,,,49000\n"

    village = village_of(
        tmp_path, {"2026-12": december, "finance_summary/2026.csv": statement(40000, 24000, 15540)}
    )

    (finding,) = village.items["finance_summary"][0].findings
    assert (finding.facts["stated"], finding.facts["booked"]) == ("48,460.00", "49,000.00")
    site = draw(village)
    pages = ("", "year/2026/", "finance_summary/2026/")
    assert [url for url in pages if "两张表对不上" not in text_of(site, url)] == []


WITHOUT_CASH = {
    "2026-11": NAMED + "2026-11-01,上月结转,村集体,现金,,,2000\n2026-11-01,上月结转,村集体,银行,,,47000\n",
    "2026-12": NAMED + "2026-12-01,上月结转,村集体,银行,,,47000\n",
}


@pytest.mark.parametrize(
    ("money", "shown", "codes"), [(47000, 47000, []), (49000, 49000, []), (48000, 49000, ["cross-total"])]
)
def test_a_balance_sheet_is_compared_with_the_balance_that_pages_show(tmp_path, money, shown, codes):
    village = village_of(tmp_path, {**WITHOUT_CASH, "balance_sheet/2026.yaml": balance_sheet(2026, money)})

    findings = village.items["balance_sheet"][0].findings
    assert [books.closing for books in newest_books(village)] == [f"{shown}.00"]
    assert [finding.code for finding in findings] == codes
    assert all("49,000.00" in finding.message for finding in findings)


def test_a_balance_sheet_that_includes_an_omitted_account_says_so(tmp_path):
    # The receipt may be the cash, which is therefore not carried into December.
    moved = "2026-12-05,收款,村集体,银行,2000,,49000\n2026-12-09,修路,村集体,银行,,2000,47000\n"
    ledgers = {**WITHOUT_CASH, "2026-12": WITHOUT_CASH["2026-12"] + moved}
    village = village_of(tmp_path, {**ledgers, "balance_sheet/2026.yaml": balance_sheet(2026, 49000)})

    assert "没有列出的账户，账上列出的是47,000.00" in text_of(draw(village), "balance_sheet/2026/")


def test_a_copied_file_is_found_although_every_cell_is_stated(tmp_path):
    ledger = (
        "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
        "1,2026-11-08,记-1,收鱼塘承包费,村集体,银行,发包收入,8000.00,,9000.00,\n"
    )

    village = village_of(tmp_path, {"2026-11": ledger, "2026-11--2": ledger})

    assert [[error.code for error in ledger.errors] for ledger in village.items["finance"]] == [
        [],
        ["book-repeated"],
    ]


# In the property below, earnings and spending stay far below this amount, and each transfer, loan, deposit
# and passing entry exceeds it. So a sum includes one of those exactly if it reaches this amount.
PASSING = 1_000_000
CALLED_EARNINGS = re.compile(
    r"(?:收入|支出|花了|[收花]得最多|收|支)(?:合计|多了?|少了?|的有|：)?([\d,.]+)(万?)元"
)
# A statement's table shows the clerk's own cells as she wrote them.
WRITTEN_KIND = re.compile(r'<td[^>]* data-label="类别">(?:收入|支出)</td>')
STANDARD_PAIRS = [("借入款", "归还借款"), ("押金", "押金"), ("代收代付", "代收代付")]
MONTHS = [f"{year}-{month:02}" for year in (2025, 2026) for month in range(1, 13)]


class Entry(NamedTuple):
    """A payment, with what it adds to the cash and to the bank."""

    day: int
    summary: str
    category: str
    cash: int = 0
    bank: int = 0


def random_entries(chance: random.Random, *, is_classified: bool) -> list[Entry]:
    """Return a month in which some money passes through under a standard, an invented or no category."""
    invented = "".join(chance.sample("甲乙丙丁戊己庚辛", 2)) + "钱"
    came, went = chance.choice(STANDARD_PAIRS if is_classified else [(invented, invented), ("", "")])
    paid_in = chance.randrange(PASSING, 2 * PASSING)
    drawn = paid_in + 700
    return [
        Entry(3, "收鱼塘承包费", "发包收入", bank=chance.randrange(5000, 9000)),
        Entry(4, f"{invented}到了", came, bank=chance.randrange(3 * PASSING, 4 * PASSING)),
        Entry(6, chance.choice(("提现", "取备用金", "取款")), "", drawn, -drawn),
        Entry(12, "购办公用品", "办公费", cash=-chance.randrange(401, 600)),
        Entry(20, chance.choice(("存现", "现金存入银行")), "", -paid_in, paid_in),
        Entry(22, f"{invented}走了", went, bank=-chance.randrange(2 * PASSING, 3 * PASSING)),
        Entry(25, "路灯维修", "维修养护", bank=-chance.randrange(1000, 4000)),
    ]


def sides(flow: int) -> str:
    return f"{flow}," if flow > 0 else f",{-flow or ''}"


def journal(month: str, balance: int, entries: list[Entry], account: int) -> list[str]:
    rows = [f"{month}-01,上月结转（{('现金', '银行')[account]}）,,,,{balance}\n"]
    for day, summary, category, *flows in entries:
        if flows[account]:
            balance += flows[account]
            rows.append(f"{month}-{day:02},{summary},{category},{sides(flows[account])},{balance}\n")
    return rows


def month_files(layout: str, month: str, cash: int, bank: int, entries: list[Entry]) -> dict[str, str]:
    head = "日期,摘要,类别,收入,支出,余额\n"
    cash_rows = journal(month, cash, entries, 0)
    bank_rows = journal(month, bank, entries, 1)
    if layout == "two files":
        return {
            month: f"现金日记账\n{head}" + "".join(cash_rows),
            f"{month}--2": f"银行存款日记账\n{head}" + "".join(bank_rows),
        }
    if layout == "two openings":
        return {month: head + "".join(sorted(cash_rows + bank_rows))}
    head = f"日期,摘要,类别,现金收入,现金支出,银行收入,银行支出\n{month}-01,上月结转,,{cash},,{bank},\n"
    rows = (
        f"{month}-{entry.day:02},{entry.summary},{entry.category},{sides(entry.cash)},{sides(entry.bank)}\n"
        for entry in entries
    )
    return {month: head + "".join(rows)}


@dataclass
class Years:
    """A village's files, and the figures that its pages must give."""

    files: dict[str, str] = field(default_factory=dict)
    sums_by_year: dict[int, tuple[int, int]] = field(default_factory=dict)
    balance_by_url: dict[str, int] = field(default_factory=dict)
    bank_by_month: dict[str, int] = field(default_factory=dict)


def both_sums(entries: Iterable[Entry]) -> tuple[int, int]:
    flows = [entry.cash + entry.bank for entry in entries]
    return sum(flow for flow in flows if flow > 0), -sum(flow for flow in flows if flow < 0)


def random_years(chance: random.Random) -> Years:
    joined_in = chance.choice(MONTHS[6:21])
    # The first year has unclassified months, and the second has none.
    unclassified = chance.sample(MONTHS[:8], 2)
    cash = 2500
    bank = 96000
    years = Years()
    for year, months in ((2025, MONTHS[:12]), (2026, MONTHS[12:])):
        opening = cash + bank
        of_year = []
        for month in months:
            entries = random_entries(chance, is_classified=month not in unclassified)
            layout = "two files" if month < joined_in else chance.choice(("two openings", "columns"))
            years.files |= month_files(layout, month, cash, bank, entries)
            cash += sum(entry.cash for entry in entries)
            bank += sum(entry.bank for entry in entries)
            of_year += entries
            if layout != "two files":
                years.balance_by_url[f"finance/{month}/"] = cash + bank
            years.bank_by_month[month] = bank
        earnings = [entry for entry in of_year if abs(entry.bank) < PASSING]
        years.sums_by_year[year] = both_sums(earnings if set(months).isdisjoint(unclassified) else of_year)
        years.balance_by_url[f"year/{year}/"] = cash + bank
        years.files[f"finance_summary/{year}.csv"] = statement(opening, *both_sums(of_year))
        years.files[f"balance_sheet/{year}.yaml"] = balance_sheet(year, cash + bank)
    return years


def sums_called_earnings(site: Site) -> list[tuple[str, str, Decimal]]:
    texts = {page.url: page.description + WRITTEN_KIND.sub("", page.content) for page in site.pages}
    answers = json.loads(file_at(site, "search/answers.json"))
    texts["search"] = str([answer.get("neutral", answer) for answer in answers])
    return [
        (url, match[0], Decimal(match[1].replace(",", "")) * (10_000 if match[2] else 1))
        for url, text in texts.items()
        for match in CALLED_EARNINGS.finditer(re.sub(r"<[^>]*>|[\s\u2060]", "", text))
    ]


def test_over_years_earnings_include_no_other_money_and_all_pages_give_one_balance(tmp_path):
    years = random_years(random.Random(0))
    last = years.balance_by_url["year/2026/"]

    village = village_of(tmp_path, years.files)
    site = draw(village)

    assert set(codes_of(village)) <= {"threshold-exceeded"}
    earnings = sums_called_earnings(site)
    assert len(earnings) > len(MONTHS)
    assert [match for match in earnings if match[2] >= PASSING] == []
    assert {
        year.year: tuple(map(year.sums.total, SIDES)) for year in ledger_years(village)
    } == years.sums_by_year

    assert [
        url for url, left in years.balance_by_url.items() if f"有{left:,}" not in text_of(site, url)
    ] == []
    home = home_money(village, "finance")
    assert home is not None
    assert home.balance.value == last
    assert [books.closing for books in newest_books(village)] == [f"{last}.00"]
    line = balance_line(
        [village.summaries[ledger.path] for ledger in village.items["finance"]],
        village.covered_until,
        item_coverage(village, "finance"),
    )
    assert line is not None
    assert line.last[1] == rounded_amount(Decimal(last))
    (in_bank,) = bank_ledger(Books(village.checked_village.package, village.config, TODAY)).values()
    closings = {period.text: month.closing for period, month in in_bank.items() if not month.is_undivided}
    assert closings == years.bank_by_month
