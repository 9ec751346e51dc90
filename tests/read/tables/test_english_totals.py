"""A total row may be labelled in English in every item that keeps its total rows."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.pages.drawing import SmallCounty

ENGLISH = "line,entity,category,item,plan_at_start_of_year,adjustment,current_plan,done_so_far,note\n"
CHINESE = "行次,主体,类别,项目,年初计划,调整,现计划,已完成,说明\n"


def read_budget(root: Path, heading: str, *rows: tuple[str, str, int]) -> tuple[list[str], list[str]]:
    """Return the labels and the error codes of a budget whose rows are a side, a label and an amount."""
    lines = [
        f"{number},村集体,{side},{label},{amount}.00,0.00,{amount}.00,,\n"
        for number, (side, label, amount) in enumerate(rows, 1)
    ]
    county = SmallCounty(root)
    county.put("finance_plan/2026.csv", heading + "".join(lines))
    (budget,) = county.book().items["finance_plan"]
    errors = {finding.code for finding in budget.findings if finding.is_error}
    return list(budget.table.column("项目")), sorted(errors)


@pytest.mark.parametrize("heading", [ENGLISH, CHINESE], ids=["english", "chinese"])
def test_total_is_an_entry_only_in_a_group_that_has_a_chinese_total(tmp_path: Path, heading: str):
    income = [("收入", "Rent", 30), ("收入", "Total", 10), ("收入", "合计", 40)]
    expenses = [("支出", "Canal", 20), ("支出", "Road", 5), ("支出", "Total", 25)]

    labels, errors = read_budget(tmp_path, heading, *income, *expenses)

    assert labels == ["Rent", "Total", "合计", "Canal", "Road", "合计"]
    assert not errors


def test_a_wrong_english_total_is_an_error(tmp_path: Path):
    _labels, errors = read_budget(tmp_path, ENGLISH, ("支出", "Canal", 20), ("支出", "total", 21))

    assert errors == ["total"]
