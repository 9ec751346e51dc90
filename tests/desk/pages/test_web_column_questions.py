"""Every question about a column is answered in the desk's form, by the heading that the form shows."""

from __future__ import annotations

import pytest

from tests.support.desk.clerks import Clerk, in_county, lean_git_county, work_of
from tests.support.importer.columns import rows_of
from tests.support.importer.making import xlsx

pytestmark = pytest.mark.slow

LIST = "青石村2026年第四季度高龄津贴发放花名册"
BOOK = "青石村村集体2026年10月银行存款日记账"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("title", "sheet", "heading", "answer"),
    [
        (LIST, "姓名,应发金额,发放金额;田某甲,600,550", "发放金额", "金额"),
        (LIST, "姓名,月数,县里,,本次,;,,批号,金额,批号,金额;田某甲,3,甲,600,乙,550", "本次金额", "金额"),
        (LIST, "姓名,金额,扣款;田某甲,600,50", "扣款", "-"),
        (LIST, "姓名,金额,结果;田某甲,600,发放失败", "结果", "-"),
        (BOOK, "日期,摘要,金额;2026-10-08,电费,300", "金额", "支出"),
        (BOOK, "日期,摘要,方向,金额;2026-10-08,电费,贷,300", "借", "收入"),
    ],
)
@in_county(lean_git_county)
def test_one_answer_in_the_form_settles_a_question_about_a_column(
    clerk: Clerk, title: str, sheet: str, heading: str, answer: str
):
    page = clerk.put_in("表.xlsx", xlsx([[title], *rows_of(sheet)]))
    assert f"表头「{heading}」是" in page.text
    assert "--map" not in page.text

    form = {"version": page.field("version"), "file": "表.xlsx", "sheet": "Sheet1"}
    clerk.post(f"{work_of(page)}/words", form | {"heading.0": heading, "column.0": answer})

    imported = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:]))
    assert (imported.questions, len(imported.tables)) == (0, 1)


def test_a_column_that_nothing_is_asked_about_can_be_reassigned(clerk: Clerk):
    page = clerk.put_in(
        "表.xlsx", xlsx([[BOOK], *rows_of("日期,摘要,收入,支出,备注;2026-10-08,电费,,300,记-1")])
    )
    form = {name: page.field(name) for name in ("version", *(f"heading.{n}" for n in range(5)))}

    clerk.post(f"{work_of(page)}/words", form | {"file": "表.xlsx", "sheet": "Sheet1", "column.4": "凭证号"})

    upload = clerk.context.uploads.load(work_of(page)[-16:])
    assert upload.columns == {"备注": "凭证号"}
    assert clerk.context.read(upload).report.placed[0].draft.records[-1].cells["凭证号"] == "记-1"
