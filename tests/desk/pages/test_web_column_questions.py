"""Every question about a column is answered in the desk's form, by the heading that the form shows."""

from __future__ import annotations

import pytest

from tests.support.desk.clerks import Clerk, work_of
from tests.support.importer.columns import rows_of
from tests.support.importer.making import xlsx

pytestmark = pytest.mark.slow

BOOK = "青石村村集体2026年10月银行存款日记账"


def test_a_column_that_nothing_is_asked_about_can_be_reassigned(clerk: Clerk):
    page = clerk.put_in(
        "表.xlsx", xlsx([[BOOK], *rows_of("日期,摘要,收入,支出,备注;2026-10-08,电费,,300,记-1")])
    )
    form = {name: page.field(name) for name in ("version", *(f"heading.{n}" for n in range(5)))}

    clerk.post(f"{work_of(page)}/words", form | {"file": "表.xlsx", "sheet": "Sheet1", "column.4": "凭证号"})

    upload = clerk.context.uploads.load(work_of(page)[-16:])
    assert upload.columns == {"备注": "凭证号"}
    assert clerk.context.read(upload).report.placed[0].draft.records[-1].cells["凭证号"] == "记-1"
