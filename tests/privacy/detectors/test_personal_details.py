"""A home address or a date of birth is masked if it is a person's, in a row, a file or a page."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.privacy.detectors.detect_personal_data import detect_row
from generator.privacy.detectors.masking import masked_cells, nothing_allowed
from generator.privacy.detectors.row_prefilter import may_mask_table
from generator.privacy.redact.mask_files import masked_document
from tests.support.pages.drawing import SmallCounty, ledger

# Made-up rows of heading=text. Braces mark what is masked.
PERSONAL = """
Roof repair for Edith Crowther at {14 Mill Lane}
roof repair for edith crowther at {14 mill lane}
The office sent coal to Tom Lee at {3 Station Road}
Water fee from Mr Pym, {Flat 2, 18 Church Street}
Home address: {Room 302, Building 5, Sunshine Garden}
description=Window repair, {7 Orchard Close}; other_party=Mary Ellison
Gift for Alice Hart, born on the {4th of March, 2019}
Crowther, born {4 March 1951}
Funeral grant (DOB {12/07/48})
name=Edith Crowther; date_of_birth={2011-03-04}
name=Edith Crowther; address={14 Mill Lane}; date_of_birth={2011-03-04}
村委会慰问李桂兰（三组{12号}）
张三幸福路{12号}房屋维修
何秀英，青石村一组{２８号}
家住人民路{18号3栋2单元501室}
摘要=危房修缮 东大街{45号}; 对方=张德福
姓名=张**; 地址=幸福路{12号}
村主任王建国，{1970年5月}生
百岁老人祝寿，生于{一九二六年八月九日}
摘要=祝寿; 对方=陈玉珍; 备注=生于{1936年8月}
"""
INNOCENT = """
Roof repair at 14 Mill Lane
Paper from Hart's Stationery, 12 High Street
description=Cement, 40 Station Road; other_party=Greenfield Building Supplies Ltd
description=Drain cleared at 22 Orchard Close; handler=Mary Ellison
description=Rent of the shop at 9 Market Street; other_party=John Carter
description=Road repair at 14 Mill Lane; other_party=Tom Baker
The meeting is at the village hall, 5 School Lane. Contact Peter Shaw.
On 4 March Mill Lane was swept by Tom Baker
Children born on or after 1 September 2019, ask Mary Lee
Calves born 4 March 2026
幸福小区3栋2单元501漏水维修
幸福路26号便民超市购办公用品
摘要=更换东大街45号水表; 经手人=王建国
摘要=收人民路12号门面租金; 对方=陈玉珍
地点=幸福路12号; 当选人=王建国
张三承包五组3号鱼塘
2019年9月1日至2020年8月31日出生的可以报名，联系何秀英
出生于1966年1月1日以前的村民可以体检
何秀英生日慰问 2026年3月4日
"""


def cells_of(row: str) -> list[tuple[str, str]]:
    return [cell.rpartition("=")[::2] for cell in row.split("; ")]


def with_placeholder(text: str) -> str:
    before, brace, rest = text.partition("{")
    placeholder = "(withheld)" if text.isascii() else "（不公开）"
    return before + placeholder + rest.partition("}")[2] if brace else text


@pytest.mark.parametrize("row", PERSONAL.strip().splitlines())
def test_a_person_s_address_or_date_of_birth_is_masked(row: str):
    cells = cells_of(row.replace("{", "").replace("}", ""))
    table = "\n".join(",".join(f'"{text}"' for text in line) for line in zip(*cells, strict=True))

    assert masked_cells(cells) == [with_placeholder(text) for _heading, text in cells_of(row)]
    assert may_mask_table(table)


@pytest.mark.parametrize("row", INNOCENT.strip().splitlines())
def test_an_address_or_a_date_that_is_nobody_s_passes(row: str):
    assert detect_row(cells_of(row)) == []


def test_a_column_of_birth_dates_is_masked_in_a_page_and_in_an_article():
    table = "| name | joined | born |\n|---|---|---|\n| Ann Marsh | 2020-01-05 | 2004-02-03 |\n"
    masked = table.replace("2004-02-03", "(withheld)")

    assert masked_document("members.md", table, nothing_allowed, frozenset()) == masked
    assert masked_cells([("内容", table)]) == [masked]


def test_the_log_digests_a_stored_address_as_it_did_before_addresses_were_masked(tmp_path: Path):
    county = SmallCounty(tmp_path)
    rows = (
        "1,上月结转,村集体,银行,上月结转,,,1000.00",
        "5,慰问李桂兰患癌 住幸福路77号,村集体,银行,办公费,,380.00,620.00",
    )
    county.put("finance/2026-09.csv", ledger(*rows))

    (resource,) = county.book().checked_village.package.resources

    assert resource.table.texts["摘要"][1] == "慰问某某患癌 住幸福路（不公开）"
    assert resource.digested.table.texts["摘要"][1] == "慰问某某患癌 住幸福路77号"
    assert "77号" not in resource.committed.decode()
