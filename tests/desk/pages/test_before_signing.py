"""Before she signs, a supervisor sees what the clerk saw, and what will be public afterwards."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.core.config.county_language import county_language
from generator.core.language import WORDING
from generator.core.values.finding import Finding, Place
from generator.core.values.names import names_in
from generator.core.values.period import Period
from generator.desk.pages.clerk.submitting.clerk_reminders import (
    reminder_notes,
    reminders_in,
    without_contents,
)
from generator.desk.pages.views.diff_view import new_record
from generator.desk.stores.table_location import TablePath
from generator.desk.submissions.submission_message import REMINDED
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.scan.scan_message import scan_message
from generator.read.folders.find_files import walk_county
from tests.support.counties import sample_config
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import git, hand_in, waiting, work_of
from tests.support.desk.rows import VILLAGE

pytestmark = pytest.mark.slow

SIGNED = {"passphrase": PASSWORD}
LIST = "content_private/qingxi/qingshi/subsidy/2026Q3--elderly.csv"


def passed(clerk, supervisor, draft, **form: str) -> str:
    address = supervisor.post(hand_in(clerk, draft, **form).onward, {"act": "pass", **SIGNED}).onward
    clerk.desk.wait(minutes=3)
    return str(address)


def corrected_list(desk: Desk, county: Path):
    """Return clerk, supervisor, the address of a list that has lost a person, and that person."""
    clerk, supervisor = desk.person("clerk"), desk.person("supervisor")
    register = county / VILLAGE / "publications.csv"
    pattern = "(2026Q3--elderly,1,公开,[^,]*,[^,]*,[^,]*),[^,]*,[^,]*"
    register.write_text(re.sub(pattern, r"\1,2026-10-12,2026-12-27", register.read_text("utf-8")), "utf-8")
    git(county, "commit", "--quiet", "--all", "--message=登记")
    lines = (county / LIST).read_text("utf-8").splitlines()
    sheet = "\n".join((*lines[:-1], "")).encode()
    draft = clerk.put_in("青石村2026年第三季度高龄津贴.csv", sheet, item="subsidy", slug="elderly")
    return clerk, supervisor, passed(clerk, supervisor, draft, reason="多列了一户"), lines[-1].split(",")[2]


@pytest.mark.parametrize("language", ["", "en"])
def test_no_reminder_quotes_a_value_or_is_taken_for_personal_data(tmp_path, language):
    for code, wording in WORDING.items():
        facts = dict.fromkeys(re.findall(r"\{(\w+)", wording.message), "王小二 13800001111")
        finding = Finding(code, Place(""), "王小二", "", "warning", facts)
        with county_language(tmp_path, language):
            text = without_contents(finding, (), {}, names_in(language))
        assert "王小二" not in text
        assert wording.severity != "warning" or not detect(text), code
        assert wording.severity != "warning" or not [leak for leak in scan_message(text) if leak.is_error], (
            code
        )


def test_no_reminder_reaches_the_supervisor_with_a_hole_for_a_value():
    for code in WORDING:
        note = without_contents(Finding(code, Place(""), "", "", "warning", {}), (), {}, names_in(""))
        (reminder,) = reminders_in([(REMINDED, f"{code} [] {note}")], None)
        assert reminder.text, code
        assert "…" not in reminder.text, code


def test_wrong_days_are_pointed_out_and_entered_again_and_a_revert_says_who_returns(desk, county):
    clerk, supervisor, address, person = corrected_list(desk, county)
    register = county / VILLAGE / "publications.csv"
    past = {"posted_from": "2026-10-01", "posted_to": "2026-10-16", "place": ""}

    warned = supervisor.post(f"{address}/posting", past | {"look": supervisor.get(address).field("look")})
    assert re.search("比这一份通过的日子.*还早.*马上不再显示", warned.text)
    supervisor.follow(
        supervisor.post(f"{address}/posting", {name: warned.field(name) for name in past} | SIGNED)
    )

    revert = clerk.post(f"{address}/undo", {"reason": "张贴日子填错"}).onward
    assert re.search(
        f"撤回以后.*显示姓名，到 2026-12-27 为止.*加 1 行.*{person}", supervisor.get(revert).text
    )
    assert person not in clerk.get(revert).html
    clerk.post(f"/done/{revert[-16:]}/undo", {"reason": "不撤了"})

    right = {"posted_from": "2026-10-18", "posted_to": "2026-12-08", "place": ""}
    clerk.post(f"{address}/ask-posting", right | {"again": clerk.get(address).field("again")})
    assert "张贴日期待签字" in supervisor.get("/").text
    page = supervisor.get(waiting(supervisor))
    assert re.search("2026-12-08.*原来登记的.*2026-10-16.*显示姓名，到 2026-12-08 为止", page.text)
    supervisor.follow(supervisor.post(waiting(supervisor), SIGNED))

    assert register.read_text("utf-8").endswith(",2026-10-18,2026-12-08,,多列了一户\n")
    assert git(county, "log", "-1", "--format=%s").startswith("重新登记张贴")


def test_a_personal_column_that_was_left_out_is_told_to_the_clerk_alone(desk):
    clerk = desk.person("clerk")
    sheet = "青石村2026年第四季度高龄津贴发放表\n组,姓名,身份证号,金额\n一组,田某甲,990101194001****,300\n"
    work = work_of(clerk.put_in("名单.csv", sheet.encode()))
    imported = clerk.context.read(clerk.context.uploads.load(work[-16:]))
    (table,) = imported.report.placed

    assert "sheet-personal-column" in {cell_finding.finding.code for _file, cell_finding in imported.findings}
    assert "sheet-personal-column" not in str(list(reminder_notes(table, imported)))


def test_an_article_is_reviewed_under_its_number_once():
    rules = sample_config().catalogue.versions["village_rules"][-1]
    village = walk_county(sample_config()).villages[-1]
    location = TablePath("rules.yaml", village, rules, Period.parse("2026-09-18"), "")

    (row,) = new_record(location, "条款:\n  - {条: 1, 内容: 门前三包。}\n".encode()).rows

    assert (row.label, row.cells) == ("第 1 条", (("内容", "", "门前三包。"),))
