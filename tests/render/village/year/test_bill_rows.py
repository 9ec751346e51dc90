"""A month's bill: its sum and its bars add up."""

from __future__ import annotations

import re
from decimal import Decimal

from generator.render.renderer import Renderer
from generator.render.village.year.month_bill import month_bill
from generator.render.village.year.payment_pages import year_payments
from generator.render.village_site import record_site
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.parsing import Parsed, squeeze

HEAD = "日期,摘要,账户,类别,收入,支出\n"
OPENINGS = ("01,上月结转,银行,上月结转,9000,", "01,上月结转,现金,上月结转,500,")


def first_page(county: SmallCounty) -> str:
    book = county.book()
    return record_site(book, Renderer(county.root / "theme"), book.items["finance"][0]).pages[0].content


def bill(county: SmallCounty, *rows: str, head: str = HEAD) -> Parsed:
    county.put("finance/2026-06.csv", head + "".join(f"2026-06-{row}\n" for row in rows))
    return Parsed(first_page(county))


def bars(page: Parsed) -> list[str]:
    links = map(squeeze, page.texts("a"))
    return [text for text in links if text.endswith(".00")]


def sum_of(county: SmallCounty) -> list[tuple[str, int, Decimal]]:
    village = county.book()
    lines = month_bill(village, village.items["finance"][-1]).lines
    return [(line.label, line.sign, line.value) for line in lines]


def test_the_sum_has_a_line_for_a_loan_and_for_a_transfer_that_left(county: SmallCounty):
    bill(
        county,
        *OPENINGS,
        "02,借款,银行,借入款,2000,",
        "03,买纸,银行,办公费,,30",
        "04,转专户,银行,内部转账,,700",
    )

    assert sum_of(county) == [
        ("月初有", 0, 9500),
        ("收入", 1, 0),
        ("借入款", 1, 2000),
        ("支出", -1, 30),
        ("内部转出净额", -1, 700),
        ("月底有", 0, 10770),
    ]


def test_a_link_to_a_category_outlasts_a_correction_that_changes_its_rank(county: SmallCounty):
    links = []
    for repair in (2300, 1100):
        bill(county, *OPENINGS, f"02,修渠,银行,维修养护,,{repair}", "05,清运,银行,环境卫生,,1250")
        filters = re.findall(r'data-only="(\S+)"[^>]*><span class="t">(\w+)', first_page(county))
        payments = year_payments(county.book(), 2026)
        links.append((dict(filters), {kind.anchor: kind.title for kind in payments.kinds.values()}))

    assert links[0] == links[1]
    assert [sorted(titles.values()) for titles in links[0]] == [["环境卫生", "维修养护"]] * 2


def test_the_bars_add_up_to_net_spending(county: SmallCounty):
    page = bill(
        county,
        *OPENINGS,
        "02,修路,银行,工程建设,,900",
        "03,买纸,银行,办公费,,300",
        "04,电费,银行,水电费,,200",
        "05,清运,银行,环境卫生,,100",
        "06,退回上月培训费,银行,会议学习,,-30",
        "07,还借款,银行,归还借款,,5000",
        "08,取现,银行,内部转账,,700",
        "08,取现,现金,内部转账,700,",
    )

    assert "支出1,470.00元" in squeeze(page.text)
    assert bars(page) == [
        "工程建设900.00",
        "办公费300.00",
        "水电费200.00",
        "环境卫生100.00",
        "会议学习-30.00",
    ]
    assert page.values("data-mark") == ["不计收支"] * 3
