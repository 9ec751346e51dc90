"""A name that a list masks is masked in all of the list's cells."""

from __future__ import annotations

import pytest

from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from generator.render.data.list_masks import masked
from tests.support.counties import sample_config

LIST = """\
编号,组,户主,数量,单位,标准,金额,备注
001,一组,Marta Quillon,,,,400.00,
002,一组,谭大山,,,,250.00,
003,一组,An Li,,,,300.00,
004,一组,欧阳秀英,,,,300.00,"{remark}"
"""


@pytest.mark.parametrize(
    ("remark", "expected"),
    [
        ("collected by Marta Quillon", "collected by M**"),
        ("for MARTA  QUILLON's field", "for M**'s field"),
        ("Quillon, Marta", "**, **"),
        ("由谭 大 山代领", "由谭**代领"),
        ("大山代领", "**代领"),
        ("欧阳秀英本人领取", "欧阳**本人领取"),
        ("an extra month of relief", "an extra month of relief"),
    ],
)
def test_a_remark_masks_the_names_of_every_row(remark: str, expected: str):
    schema = sample_config().catalogue.versions["subsidy"][-1].schema
    table, findings = read_csv(LIST.format(remark=remark).encode(), "2026Q3.csv", TableReader(schema))
    assert findings == []

    shown = masked(table)

    assert (shown.texts["备注"][-1], shown.values["备注"][-1]) == (expected, expected)
