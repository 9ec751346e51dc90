"""cunwu new and new-village: what they write is read back without complaint."""

from __future__ import annotations

import json
import re
import shlex
import shutil
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.english_county import EnglishCounty


@pytest.mark.parametrize("village", ["qingshi", "999901101000"])
def test_a_village_may_be_named_by_slug_code_former_code_or_name(county, village):
    done = cunwu("new", village, "finance", "2026-10", "--root", county)

    assert done.returncode == 0, done.stderr
    written = (county / "content/qingxi/qingshi/finance/2026-10.csv").read_text(encoding="utf-8")
    assert written == "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"


def test_a_first_ledger_has_four_columns_unless_all_are_asked_for(county):
    folder = county / "content/qingxi/qingshi/finance"
    shutil.rmtree(folder)

    cunwu("new", "青石村", "finance", "2026-10", "--root", county)
    cunwu("new", "青石村", "finance", "2026-11", "--full", "--root", county)

    assert (folder / "2026-10.csv").read_text(
        encoding="utf-8"
    ) == "日期,摘要,收入,支出\n2026-10-01,上月结转,,\n2026-10-31,月末结余,,\n"
    assert (folder / "2026-11.csv").read_text(encoding="utf-8").startswith("序号,日期,凭证号,摘要,主体,")


def test_a_list_of_persons_goes_to_the_private_root(county):
    done = cunwu("new", "青石村", "补贴发放", "2026Q4--elderly", "--root", county)

    assert done.returncode == 0, done.stderr
    assert (county / "content_private/qingxi/qingshi/subsidy/2026Q4--elderly.csv").is_file()


def test_the_four_forms_of_a_new_village_need_only_what_the_manual_requires(tmp_path):
    county = EnglishCounty(tmp_path)
    created = county.run("new-village", "qingxi", "elm", "Elm", "999901209000")
    commands = re.findall(r"(?m)^  cunwu (new .*)", created)
    said = "".join(county.run(*command.split()) for command in commands)
    ledger, names, election, rules = map(Path, re.findall(r"Created (\S+);", said))
    keys = [re.findall(r"(?m)^[ -]*(\w+):", path.read_text("utf-8")) for path in (election, rules)]

    fill(ledger, ("Opening balance,,", "Opening balance,500,"), ("Closing balance,,", "Closing balance,500,"))
    fill(names, ("rate,amount,remarks\n", "rate,amount,remarks\n,Zhang Jia,,,,500,\n"))
    fill(election, ('name: ""', "name: Zhou Jia"), ('votes: ""', "votes: 421"))
    fill(rules, ('- ""', "- Do not dump rubbish."))
    county.run(*shlex.split(re.findall("cunwu (import .*)", said)[0]))

    assert keys == [
        [
            *("title", "type", "date", "seats", "registered_voters", "turnout"),
            *("candidates", "name", "post", "votes", "result"),
        ],
        ["title", "adopted", "effective", "articles"],
    ]
    assert json.loads(county.run("check", "--format", "json")) == []


def fill(path: Path, *replacements: tuple[str, str]) -> None:
    text = path.read_text("utf-8")
    for blank, filled in replacements:
        assert blank in text
        text = text.replace(blank, filled)
    path.write_text(text, "utf-8")


def test_a_document_gets_an_outline_that_yaml_can_read(county):
    done = cunwu("new", "竹园村", "notice", "2026-10-18", "--root", county)

    assert done.returncode == 0, done.stderr
    checked = cunwu("check", "content/qingxi/zhuyuan/notice", "--root", county)
    assert "「标题」 错误：这一格必须填写" in checked.stdout
    assert "yaml" not in checked.stdout.replace(".yaml", "")


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (("无名村", "finance", "2026-10"), "找不到村"),
        (("青石村", "finances", "2026-10"), "没有公开项目"),
        (("青石村", "finance", "十月"), "不是一个期间"),
        (("青石村", "finance", "2026-10-05"), "请写成类似 2026-10"),
        (("青石村", "finance", "2026-09"), "已经存在"),
        (("青石村", "subsidy_standard", "2026"), "不公开"),
    ],
)
def test_new_refuses_an_unreadable_record_with_the_reason(county, arguments, reason):
    done = cunwu("new", *arguments, "--root", county)

    assert done.returncode == 2
    assert reason in done.stderr


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (("无名镇", "yanqian", "岩前村", "999901203000"), "找不到乡镇"),
        (("qingxi", "qingshi", "岩前村", "999901203000"), "已被青石村使用"),
        (("qingxi", "Yan Qian", "岩前村", "999901203000"), "不能用作网址"),
        (("qingxi", "yanqian", "岩前村", "12345"), "12 位数字"),
    ],
)
def test_a_village_that_could_not_be_built_is_refused_and_leaves_nothing_behind(county, arguments, reason):
    before = sorted((county / "content/qingxi").iterdir())

    done = cunwu("new-village", *arguments, "--root", county)

    assert done.returncode == 2
    assert reason in done.stderr
    assert sorted((county / "content/qingxi").iterdir()) == before
