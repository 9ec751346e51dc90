"""The year's bill, its payments and the month's bill, against sums taken from the CSV files."""

from __future__ import annotations

import csv
import re
from collections import Counter
from decimal import Decimal
from urllib.parse import urljoin

import pytest

from generator.render.answers.year_answers import answers_of_year
from tests.support.pages.drawing import LEDGER, SmallCounty, page_at
from tests.support.pages.parsing import Parsed, squeeze
from tests.support.sample import ROOT

LISTED = re.compile(r'<a class="(k\d+)( g)?" href="([^"]+)">(.*?) <b>([-\d,.]+)</b>')


def rows_of(village: str, periods: str) -> list[dict[str, str]]:
    """Return the sample's ledger rows without transfers, each with its month."""
    return [
        {**row, "月": path.stem}
        for path in sorted(ROOT.glob(f"content/*/{village}/finance/{periods}*.csv"))
        for row in csv.DictReader(path.read_text("utf-8-sig").splitlines())
        if row["类别"] != "内部转账"
    ]


def total(rows, column: str) -> Decimal:
    return sum((Decimal(row[column] or 0) for row in rows), Decimal(0))


def text_of(site, url: str) -> str:
    return squeeze(Parsed(page_at(site, url).content).text)


class Books:
    """Writes months of one account, each beginning where the last ended."""

    def __init__(self, county: SmallCounty) -> None:
        self.county, self.balance = county, Decimal(100_000)

    def month(self, month: str, *rows: str) -> Books:
        """Write a month; rows are 摘要,类别,收入,支出,备注."""
        lines = [f"001,{month}-01,,上月结转,村集体,银行,上月结转,,,{self.balance:.2f},\n"]
        for number, row in enumerate(rows, start=2):
            label, category, income, expense, note = row.split(",")
            self.balance += Decimal(income or 0) - Decimal(expense or 0)
            figures = f"{income},{expense},{self.balance:.2f}"
            lines.append(f"{number:03},{month}-05,,{label},村集体,银行,{category},{figures},{note}\n")
        self.county.put(f"finance/{month}.csv", LEDGER + "".join(lines))
        return self


@pytest.mark.parametrize(
    ("village", "year", "url"),
    [
        ("qingshi", "2026", "year/"),
        ("qingshi", "2026", "year/2026/"),
        ("qingshi", "2025", "year/2025/"),
        ("shiqiao", "2026", "year/"),
    ],
)
def test_a_year_s_bill_has_the_sums_of_its_ledgers(sites, village, year, url):
    rows, text = rows_of(village, year), text_of(sites[village], url)

    for side in ("收入", "支出"):
        assert f"{side}{total(rows, side):,.2f}元" in text
        for entity in {row["主体"] for row in rows}:
            assert f"{side}{total([row for row in rows if row['主体'] == entity], side):,.2f}" in text
        sums = Counter()
        for row in rows:
            sums[row["类别"]] += Decimal(row[side] or 0)
        name, most = sums.most_common(1)[0]
        assert f"有{most * 100 / total(rows, side):.0f}元是{name}" in text


def test_an_average_is_called_an_average(sites):
    text = text_of(sites["qingshi"], "year/")

    assert f"按现在的386户平均，每户合收入{total(rows_of('qingshi', '2026'), '收入') / 386:,.0f}元" in text
    assert "只是平均数" in text


def test_the_bill_says_what_was_built_and_what_is_owed(sites):
    text = text_of(sites["qingshi"], "year/")

    assert "三组道路硬化施工中合同价126,000元已付100,200元，占79.5%这一年的账上付了100,200元" in text
    assert re.search("2026年第三季度.*137,800", text)


def test_every_payment_is_listed_once_by_size_and_leads_to_its_row(sites):
    site = sites["qingshi"]
    page = page_at(site, "year/2026/payments/")
    listed = [
        (urljoin(f"/{page.url}", href), Decimal(figure.replace(",", "")), anchor)
        for anchor, _guests, href, _label, figure in LISTED.findall(page.content)
    ]
    paid = {
        f"/qingshi/finance/{row['月']}/#n{row['序号']}": row
        for row in rows_of("qingshi", "2026")
        if row["支出"]
    }

    assert sorted(url for url, _amount, _anchor in listed) == sorted(paid)
    assert [amount for _url, amount, _anchor in listed] == sorted(
        (Decimal(row["支出"]) for row in paid.values()), reverse=True
    )
    kinds = {(anchor, paid[url]["类别"]) for url, _amount, anchor in listed}
    assert len(kinds) == len(dict(kinds)) == len({row["类别"] for row in paid.values()})
    assert 'id="n026"' in page_at(site, "finance/2026-09/").content


def test_large_payments_stand_with_their_notes_on_meetings(sites):
    text = text_of(sites["qingshi"], "year/")

    assert "1万元以上的支出有4笔" in text
    assert "88,200元7月16日备注：合同价126000元的七成决议：2026年3月28日「硬化三组道路」" in text


def test_a_payment_of_exactly_ten_thousand_is_large(county: SmallCounty):
    Books(county).month("2026-01", "修水渠,维修养护,,10000,二组段", "修路灯,维修养护,,9999.99,三组段")

    site = county.site()
    answers = {answer.name: answer for answer in answers_of_year(county.book(), "finance", 2026)}

    assert "1万元以上的支出有1笔" in text_of(site, "year/")
    assert "有1笔，共10,000元" in squeeze(answers["large"].sentence)
    assert re.findall(".组段", text_of(site, "year/2026/payments/")) == ["二组段"]


def test_the_newest_year_is_in_the_menu_and_leads_to_its_own_address(sites):
    site = sites["qingshi"]

    assert [entry.title for entry in site.nav if entry.url == "qingshi/year/"] == ["村里这一年"]
    assert [entry.title for entry in sites["hexin"].nav if entry.url == "hexin/year/"] == ["社区这一年"]
    assert "../../qingshi/year/2026/" in Parsed(page_at(site, "year/").content).values("href")


def test_the_bill_and_its_payments_are_in_the_search_index(sites):
    index = b"".join(file.content for file in sites["qingshi"].files if "/search/" in file.path).decode()

    assert "村里这一年" in index
    assert "year/2026/payments/" in index
    assert "有没有招待费" in index


def test_only_the_months_of_both_years_are_compared(county: SmallCounty):
    books = (
        Books(county).month("2025-01", "收租,租赁收入,500.00,,").month("2025-02", "收租,租赁收入,700.00,,")
    )
    books.month("2026-02", "收租,租赁收入,400.00,,", "购纸,办公费,,30.00,").month(
        "2026-03", "收租,租赁收入,9.00,,"
    )

    assert "只比两年都有账的2月。收入少了300元。支出多了30元。" in text_of(county.site(), "year/")
    assert "2026年2月支出" in text_of(county.site(), "year/")


def test_a_held_back_month_is_named_and_none_of_it_is_shown(county: SmallCounty):
    Books(county).month("2026-08", "购纸,办公费,,30.00,")
    county.put("finance/2026-09.csv", f"{LEDGER}001,2026-09-05,,修渠,村集体,银行,维修养护,,七百,1.00,\n")
    county.put("finance/2024-09.csv", f"{LEDGER}001,2024-09-05,,修渠,村集体,银行,维修养护,,七百,1.00,\n")
    site = county.site()

    for url in ("year/", "year/2026/payments/", "year/2024/"):
        assert "年9月财务收支待更正" in text_of(site, url)
        assert "修渠" not in text_of(site, url)


def test_a_village_with_only_quarterly_statements_has_a_bill_without_payments(county: SmallCounty):
    for quarter in ("2026Q2", "2026Q3"):
        path = f"finance_summary/{quarter}.csv"
        county.put(path, (ROOT / "content/qingxi/qingshi" / path).read_bytes())
    county.put("finance_summary/2026-08.csv", "项目,金额\n支出,30\n".encode())  # its quarter has it too
    rows = [row for row in rows_of("qingshi", "2026") if row["月"] >= "2026-04"]
    site = county.site()
    text = text_of(site, "year/")

    assert f"支出{total(rows, '支出'):,.2f}元" in text
    assert (
        f"工程建设{total([row for row in rows if row['类别'] == '工程建设'], '支出') / 10_000:.1f}万元"
        in text
    )
    assert "1至3月缺表" in text
    assert "没有逐笔的账" in text
    assert not [page for page in site.pages if "/payments/" in page.url]


STATEMENT = "项目,收入,支出\n上期结余,1000,\n鱼塘,700,\n借款,5000,\n修桥,,3800\n".encode()
WORDS = (
    "项目,列,写法,算作\nfinance,类别,借款,借入款\nfinance,类别,鱼塘,发包收入\nfinance,类别,修桥,工程建设\n"
).encode()


def test_each_stretch_of_a_year_counts_by_its_statement_or_by_its_ledgers(county: SmallCounty):
    county.put("finance_summary/2026H1.csv", STATEMENT)
    county.put("words.csv", WORDS)
    for month in ("2026-06", "2026-07"):
        county.put(f"finance/{month}.csv", f"日期,摘要,收入,支出\n{month}-03,买纸,,40\n".encode())
    site = county.site()
    home, year, payments = (text_of(site, url) for url in ("", "year/", "year/2026/payments/"))

    assert "出账3,840.00元" in year
    assert "合计80元" in payments
    assert "1至5月只有汇总表" in payments
    assert "缺表" not in year + payments
    assert "没有满1万元" not in year
    assert "截至2026年6月30日，账上结余2,900元" in home
