"""The site and the auditor's report show changes of meaning that no cell of a file shows."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.publish.shown_county import AUGUST, REGISTER, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

CORRECTIONS = "corrections/index.html"
BOOK = "日期,摘要,收入,支出,结余\n2026-08-01,上月结转,,,9000\n2026-08-22,碎石,,1100,7900\n"
GROUP = f"{VILLAGE}/finance/2026-08 二组.csv"


@pytest.fixture
def county(tmp_path: Path) -> ShownCounty:
    return ShownCounty(tmp_path)


def account(county: ShownCounty) -> list[tuple[str, str]]:
    """Return the amount and the reason of each correction."""
    return [(correction["money"], correction["reason"]) for correction in county.corrections()]


def test_a_file_that_is_named_after_another_group_names_both_owners(county: ShownCounty):
    county.begin_with({GROUP: BOOK})

    county.git("mv", GROUP, GROUP.replace("二组", "三组"))
    county.commit("--message", "Correction-Reason: 组名写错了")
    county.publish()

    assert account(county) == [("7900.00", "组名写错了")]
    assert "二组 → 三组" in county.served(CORRECTIONS)
    county.run("verify")


def test_a_description_replaced_by_a_mapping_is_reported_privately(county: ShownCounty):
    mappings = f"{VILLAGE}/mappings.yaml"
    ledger = "日期,甲甲,乙乙,收入,支出\n2026-08-10,宴请冉启槐,一般开支,,400\n"
    mapping = "finance:\n  - headings: [日期, 甲甲, 乙乙, 收入, 支出]\n    columns: {甲甲: 摘要, 乙乙: ''}\n"
    county.begin_with({AUGUST: ledger, mappings: mapping})

    county.edit(mappings, "甲甲: 摘要, 乙乙: ''", "甲甲: '', 乙乙: 摘要")
    county.publish()

    assert "冉启槐" in str(county.corrections())
    served = (path for path in (county.www / "current").rglob("*") if path.is_file())
    assert [path for path in served if "冉启槐".encode() in path.read_bytes()] == []


def test_a_payment_that_gets_another_period_is_listed_with_its_figures(listed):

    for file in list(listed.root.glob("content*/qingxi/qingshi/subsidy/2026Q2--elderly*")):
        file.rename(file.with_name(file.name.replace("Q2", "Q1")))
    listed.edit(REGISTER, "2026Q2", "2026Q1")
    listed.commit()

    assert "250.00" in listed.run("diff", "HEAD~1", "HEAD")
    listed.publish()
    assert [correction["money"] for correction in listed.corrections()] == ["250.00"]
