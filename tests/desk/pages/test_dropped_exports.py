"""A township's payment export is dropped once, and each village's reviewer gets its own batches."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.counties import sample_config
from tests.support.desk.accounts import Desk
from tests.support.desk.clerks import git, hand_in, in_county
from tests.support.desk.packets import approve_all, drop, press, two_villages

pytestmark = pytest.mark.slow

EXPORT = """清溪镇2026年一卡通发放明细
村,组,姓名,补贴项目,月份,发放类型,金额
茶岭村,一组,田某甲,高龄津贴,9,正常,100
茶岭村,一组,田某甲,高龄津贴,10,正常,100
茶岭村,一组,田某甲,高龄津贴,10,追回,-50
大湾村,二组,向某乙,高龄津贴,10,补发,70
大湾村,二组,冉某丙,低保,10,正常,760
合计,,,,,,980
"""


def with_welfare(folder: Path) -> Path:
    county = two_villages(folder)
    for name in ("schemas/welfare_list.yaml", "schemas/vocabulary/welfare_list.yaml"):
        (county / name).write_bytes((sample_config().root / name).read_bytes())
    git(county, "add", "--all")
    git(county, "commit", "--message=Add welfare lists")
    return county


@in_county(with_welfare)
def test_one_drop_and_one_answer_submit_every_batch(desk: Desk, county: Path):
    accountant = desk.person("township", "qingxi")

    page = drop(accountant, ("一卡通.csv", EXPORT.encode()))
    page = press(accountant, page, "公示期里显示姓名")
    assert hand_in(accountant, page).status == 302
    approve_all(desk.person("supervisor", "qingxi"))

    assert sorted(path.stem for path in county.glob("content_private/*/*/*/*.csv")) == [
        "2026-09--elderly",
        "2026-10--dibao",
        "2026-10--elderly",
        "2026-10--recovered--elderly",
        "2026-10--supplementary--elderly",
    ]
