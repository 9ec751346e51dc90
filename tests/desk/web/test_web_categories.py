"""A category that the clerk confirms at the desk goes with her table, into the private root."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator._internal.desk.web.build_submission import build_submissions
from tests.support.desk.clerks import EXPENSE, INCOME, OPENING, Clerk, git_county, ledger, work_of

SUMMARY = "付护林员10月工资"


@pytest.mark.parametrize(("way", "category"), [("cell", "公益事业"), ("form", "其他支出")])
def test_a_category_is_confirmed_in_its_cell_or_in_the_form(tmp_path: Path, way: str, category: str):
    county = git_county(tmp_path / "county")
    clerk = Clerk(county, tmp_path / "home")
    cells = EXPENSE.split(",")
    cells[3], cells[6] = SUMMARY, ""
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME, ",".join(cells)))
    assert page.field("spelling.0") == SUMMARY

    if way == "cell":
        page = clerk.mend(page, {"G5": category})
    else:
        form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
        form |= {"spelling.0": SUMMARY, "of.0": "类别", "word.0": category}
        page = clerk.follow(clerk.post(f"{work_of(page)}/words", form))

    imported = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:]))
    (submission,) = build_submissions(imported, {"role": "报账员"})
    ((path, content),) = submission.beside.items()
    assert path == county / "content_private/qingxi/qingshi/answers.yaml"
    assert f'"付护林员工资": "{category}"' in content.decode()
    assert "看不出是哪一类" not in page.text
