"""An upgrade takes a total or a 其中 row out of a table only where its figures allow."""

from __future__ import annotations

from pathlib import Path

from generator.admin.migrations.stray_rows import without_stray_rows
from tests.support.counties import county_at, verdict_on, written

PAY = """\
编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注
B01,村委会,村干部,4,100.00,月,3,1200.00,,按季发
"""


def folded(folder: Path, name: str, text: str) -> bytes | None:
    root = written(county_at(folder), f"content/dong/xi/{name}.csv", text)
    (resource,) = (r for r in verdict_on(root).checked_villages["xi"].package.resources if name in r.path)
    assert any(finding.code.endswith("-stray") for finding in resource.findings)
    return without_stray_rows(resource)


def test_several_parts_follow_the_remark_of_their_row(tmp_path: Path):
    parts = "B2,村委会,其中：文书,1,100,月,3,300,,\nB3,村委会,其中委员,2,100,月,3,600,,兼任\n"

    (row,) = folded(tmp_path, "cadre_pay/2026Q1", PAY + parts).decode().splitlines()[1:]

    assert row.startswith("B01,村委会,村干部,4,100.00,月,3,1200.00,,按季发；其中：文书（")
    assert "发放金额 300 元）；其中委员（" in row
    assert row.endswith("发放金额 600 元，备注 兼任）")


def test_a_row_that_is_larger_than_the_one_above_is_no_part_of_it(tmp_path: Path):
    text = f"{PAY}B02,村委会,其中：文书,1,500.00,月,3,1500.00,,\n"

    assert folded(tmp_path, "cadre_pay/2026Q1", text) is None


def test_a_total_goes_if_its_money_adds_up_though_its_months_do_not(tmp_path: Path):
    rows = f"{PAY}B02,村委会,组长,2,100.00,月,3,600.00,,\n"

    assert (
        folded(tmp_path, "cadre_pay/2026Q1", f"{rows}B03,村委会,全村,6,100.00,月,3,1800.00,,\n")
        == rows.encode()
    )


def test_a_total_stays_if_only_its_heads_add_up(tmp_path: Path):
    assert folded(tmp_path, "cadre_pay/2026Q1", f"{PAY}B02,村委会,全村,4,50.00,月,3,600.00,,\n") is None


def test_no_row_leaves_a_ledger(tmp_path: Path):
    text = (
        "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
        "001,2026-01-01,,期初,村集体,银行,期初,,,900.00,\n"
        "002,2026-01-05,,修水渠,村集体,银行,维修养护,,500.00,,\n"
        "003,2026-01-06,,其中一段返工,村集体,银行,维修养护,,200.00,,\n"
    )

    assert folded(tmp_path, "finance/2026-01", text) is None
