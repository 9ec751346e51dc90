"""A file that cannot be read gets one error, and following that error works."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import written
from tests.support.publish.office import git

VILLAGE = "content/qingxi/qingshi"
UNREADABLE = {
    "finance/2026-08.csv": "Rent 500\nRepair 200\n",
    "finance/2026-08.yaml": "账本:\n  现金:\n    - {哪天: 8月2日, 变动: 50}\n  存折:\n    - {哪天: 8月3日}\n",
    "finance/2026-09.csv": "项目,金额\n收入,\n鱼塘租金,8000\n支出,\n水渠维修,3200\n累计结余,56800\n",
    "election/2026-03-02.yaml": "races:\n  - office: Chair\n    runners:\n"
    "      - {who: Ann Lee, got: 400}\n      - {who: Bo Li, got: 200}\n",
    "election/2026-04-02.csv": "office,person,ballots_for,won\nChair,Ann Lee,400,yes\nChair,Bo Li,200,no\n",
    "elections/results.csv": "office,person,ballots_for,won\nChair,Ann Lee,400,yes\nChair,Bo Li,200,no\n",
    "election/2026-05-02.csv": "片区,甲,乙\n北片,多,少\n",
    "election/2026-06-02.yaml": "总票数: 702\n候选人:\n  - {姓名: 周甲, 职务: 主任, 得票: 421}\n",
    "village_rules/2026.csv": "ref,wording of it,fine\n1,No dogs.,50\n2,No fires.,20\n",
    "village_rules/2025.yaml": "- 不乱倒垃圾\n- 不赌博\n",
    "subsidy/2026Q3.csv": "补贴,几家,多少\n高龄津贴,3,200\n",
}
LEDGER = (
    "date,description,payee,type,amount\n2026-08-01,Opening balance,,balance,52000\n"
    "2026-08-05,Hall hire,Ann Sample,income,400\n2026-08-20,Canal repair,Cy Dummy,expense,3200\n"
)
LIST = "household_head,group,amount\nZhang Jia,Group 1,500\nLi Yi,Group 2,350\n"
MEMBERS = "members:\n  Zheng Bing: {votes: 515}\n  Feng Ding: {votes: 478}\n  Chen Wu: {votes: 324}\n"


def errors(root: Path, *paths: str) -> list[dict[str, str]]:
    report = cunwu("--lang", "en", "check", "--format", "json", "--workers", "1", *paths, cwd=root)
    return [finding for finding in json.loads(report.stdout) if finding["severity"] == "error"]


def form_in(hint: str) -> list[str]:
    return hint.split("\n    ")[1:-1]


def command_in(hint: str) -> list[str]:
    (command,) = re.findall(r"cunwu (.*?) to ", hint)
    return shlex.split(command)


@pytest.mark.parametrize("name", UNREADABLE)
def test_the_one_error_shows_a_form_that_passes_in_the_language_of_the_file(empty_county: Path, name: str):
    path = f"{VILLAGE}/{name}"
    written(empty_county, path, UNREADABLE[name])

    (error,) = errors(empty_county)

    assert errors(empty_county, path) == [error]
    form = "\n".join(form_in(error["hint"])) + "\n"
    assert form.isascii() == UNREADABLE[name].isascii()
    assert 2 <= form.count("\n") <= 4
    written(empty_county, path, form)
    assert errors(empty_county, path) == []


def test_a_list_among_the_records_is_sent_to_an_import_that_takes_it(empty_county: Path):
    written(empty_county, f"{VILLAGE}/subsidies/2026Q3--farmland.csv", LIST)

    (error,) = errors(empty_county)
    imported = cunwu(*command_in(error["hint"]), cwd=empty_county)

    assert error["code"] == "private-person-list"
    assert (imported.returncode, "850" in imported.stdout) == (0, True)
    assert errors(empty_county) == []


def test_a_ledger_with_payees_is_sent_to_an_import_that_reads_it_even_without_its_item(empty_county: Path):
    path = f"{VILLAGE}/finance/2026-08.csv"
    written(empty_county, path, LEDGER)

    (error,) = errors(empty_county)
    (empty_county / path).rename(empty_county.parent / "2026-08.csv")
    command = command_in(error["hint"])

    assert command[-2:] == ["--item", "finance"]
    for words in (command[:-2], command):
        imported = cunwu(*words, cwd=empty_county)
        assert (imported.returncode, "49,200" in imported.stdout) == (0, True)
    assert "Ann Sample" not in (empty_county / path).read_text("utf-8")


def test_the_hook_takes_candidates_below_a_post_and_shows_the_form_for_other_names(empty_county: Path):
    path = f"{VILLAGE}/election/2026-03-02.yaml"
    reports = []
    for text in (MEMBERS, MEMBERS.replace("members", "neighbours")):
        written(empty_county, path, text)
        git(empty_county, "add", path)
        reports.append(cunwu("--lang", "en", "privacy", "scan", "--staged", cwd=empty_county))

    assert [report.returncode for report in reports] == [0, 1]
    assert "\n    candidates:\n" in reports[1].stdout
    assert "payee" not in reports[1].stdout


def test_an_import_reports_several_unknown_columns_in_one_error_with_the_form(empty_county: Path):
    text = "姓名,面积（亩）,中央补贴（元/亩）,省级补贴（元/亩）,金额\n张甲,5,80,20,500\n李乙,3.5,80,20,350\n"
    written(empty_county.parent, "list.csv", text)
    where = ("--village", "qingshi", "--item", "subsidy", "--period", "2026Q3")

    report = cunwu("--lang", "en", "import", "../list.csv", "--display", *where, cwd=empty_county).stdout

    assert report.count("Error:") == 1
    assert "(C1, D1)" in report
    assert "\n    姓名,金额\n" in report
