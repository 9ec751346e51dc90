"""An auditor reconciles at the county's desk, in a browser."""

from __future__ import annotations

import csv
import re
from io import BytesIO

import pytest

from generator.core.values.period import Period
from tests.support.bank import NUMBER
from tests.support.desk.clerks import git, in_county, lean_git_county
from tests.support.desk.county import after
from tests.support.desk.publishing import new_publishing

pytestmark = pytest.mark.slow


def test_the_desk_sends_a_statement_to_the_lists_and_its_mark_to_the_records(tmp_path_factory):
    publishing = new_publishing(tmp_path_factory)
    mark = publishing.desk.root / "content/qingxi/qingshi/reconciled.csv"
    statement = publishing.lists.root / "content/qingxi/qingshi/_bank/2026-08--1.csv"

    publishing.office.write_evidence(lambda: {statement: b"a\n", mark: b"b\n"}, "审计人员", after(1))

    assert (publishing.settle(), publishing.is_in_step(), mark.read_bytes()) == ("", True, b"b\n")
    assert "_bank" in publishing.server_lists.git("log", "-1", "--name-only")
    assert "/_bank" not in publishing.server.git("log", "--name-only")


@in_county(lean_git_county)
def test_an_unknown_statement_is_mapped_once_in_the_form(desk, county):
    auditor = desk.person("auditor", "qingxi")
    column_by_heading = {"起算": "日期", "进": "收入", "出": "支出", "存量": "余额"}

    def bring(month, **form):
        with (county / f"content/qingxi/qingshi/finance/{month}.csv").open(encoding="utf-8") as file:
            _opening, *rows = (
                r for r in csv.DictReader(file) if (r["主体"], r["账户"]) == ("村集体", "银行")
            )
        lines = [
            f"账号：{NUMBER},起止日期：{month}-01至{Period.parse(month).end}",
            ",".join(column_by_heading),
        ]
        lines += [",".join(row[name] for name in ("日期", "收入", "支出", "结余")) for row in rows]
        return auditor.post(
            "/bank/qingshi", {"file": (BytesIO("\n".join(lines).encode()), "流水.csv"), **form}
        )

    refused = bring("2026-08")
    headings = re.findall(r'name="heading" value="(.*?)"', refused.html)
    assert (refused.status, headings) == (422, list(column_by_heading))

    assert bring("2026-08", heading=headings, column=list(column_by_heading.values())).status == 302
    assert bring("2026-09").status == 302
    assert '"存量": "余额"' in git(county, "show", "HEAD:mappings/qingxi/_township.yaml")
    assert "2026-09,村集体" in git(county, "show", "HEAD:content/qingxi/qingshi/reconciled.csv")
