"""An auditor reconciles at the county's desk, in a browser."""

from __future__ import annotations

import csv
import re
import threading
from functools import partial
from io import BytesIO

import pytest
from werkzeug.serving import make_server

from generator.core.values.period import Period
from generator.desk.accounts.account import AccountRole
from tests.support.bank import NUMBER, PERSON, qingshi_export
from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import git, in_county, lean_git_county, whole_year
from tests.support.desk.county import after
from tests.support.desk.publishing import new_publishing
from tests.support.desk.running import certificate_in
from tests.support.sample import tree

pytestmark = pytest.mark.slow


@pytest.mark.soak
@in_county(whole_year)
def test_an_auditor_finds_a_withdrawal_to_the_fen_and_marks_a_sound_month(browser, county, tmp_path, request):
    certificate = tuple(map(str, certificate_in(tmp_path)))
    server = make_server("127.0.0.1", 0, None, threaded=True, ssl_context=certificate)
    address = f"https://127.0.0.1:{server.server_port}"
    desk = Desk(county, tmp_path / "home", address=address)
    server.app = desk.app
    threading.Thread(target=partial(server.serve_forever, 0.05), daemon=True).start()
    request.addfinalizer(server.shutdown)
    page = browser.new_context(ignore_https_errors=True).new_page()
    request.addfinalizer(page.context.close)
    invitation = desk.county_desk.accounts.invite("审计", AccountRole.AUDITOR, ("qingxi",), desk.now)

    def bring(content):
        page.set_input_files("[name=file]", {"name": "流水.csv", "mimeType": "text/csv", "buffer": content})
        page.get_by_role("button", name="交来对账").click()
        page.wait_for_load_state()
        return page.inner_text("main")

    page.goto(f"{address}/invitation/{invitation.token}")
    for name in ("password", "again"):
        page.fill(f"[name={name}]", PASSWORD)
    with cheap_keys():
        page.locator("main button").last.click()
        page.get_by_role("link", name="银行对账").click()
    page.get_by_role("link", name="青石村").last.click()
    assert "记为已与银行对账" in bring(qingshi_export(county, "2026-07"))
    page.locator(".bank-matched summary").click()
    page.get_by_role("button", name="不是同一笔").first.click()
    page.get_by_text("没有对平：").wait_for()
    page.get_by_role("button", name="是同一笔", exact=True).click()
    page.get_by_text("记为已与银行对账").wait_for()
    assert "已经交过" in bring(qingshi_export(county, "2026-07"))
    output = bring(qingshi_export(county, "2026-08", ("2026-08-14", "-36000.57", "现金支取")))
    assert "1 笔没有对上，共 36,000.57 元" in output
    assert cunwu("build", "--workers", "1", cwd=county).returncode == 0
    assert "36,000.57" in cunwu("flags", "--village", "qingshi", cwd=county).stdout
    pages = [county / f"site/qingshi/finance/2026-0{month}/index.html" for month in (7, 8)]
    assert ["已与银行对账" in path.read_text("utf-8") for path in pages] == [True, False]
    page.get_by_text("写说明").click()
    page.fill("[name=text]", "转存定期，存单已核对")
    page.get_by_role("button", name="记下说明").click()
    page.get_by_role("link", name="打印这个月的调节表").click()
    page.get_by_text("已说明（审计人员").wait_for()

    public = b"".join(tree(county / "site").values()) + (git(county, "log", "-p") + page.content()).encode()
    assert NUMBER.encode() not in public
    assert PERSON.encode() not in public
    marks = git(county, "show", "HEAD:content/qingxi/qingshi/reconciled.csv")
    assert "2026-07,村集体" in marks
    assert "2026-08,村集体" not in marks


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
