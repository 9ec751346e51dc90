"""A document typed by hand is read, checked and compared as its full form."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest
from frictionless import validate

from generator.commands.clerk.new import short_form
from generator.compare.changes.rows.file_diff import FileChanges, compare_versions
from generator.read.documents.document_yaml import fields_of
from generator.read.record_path import RecordPath, parse_record_path
from tests.support.cli import cunwu
from tests.support.counties import ROOT, county_at, lean, sample_config, verdict_on
from tests.support.importer.documents import errors, imported

ELECTION, RULES = "content/dong/xi/election/2026-02-08.yaml", "content/dong/xi/village_rules/2026.yaml"
SHORT = {
    ELECTION: """名称: 溪口村换届选举
选举日: 2026-02-08
登记选民: 600
参加投票: 500
候选人:
  - {姓名: 甲氏青松, 职务: 主任, 得票: 301, 结果: 当选}
  - {姓名: 乙氏石岩, 职务: 主任, 得票: 180, 结果: 未当选}
  - {姓名: 丙氏秋兰, 职务: 委员, 得票: 400, 结果: 当选}
  - {姓名: 丁氏春禾, 职务: 委员, 得票: 350, 结果: 当选}
""",
    RULES: "名称: 溪口村村规民约\n通过日期: 2026-01-20\n条款:\n  - 爱护公物。\n  - 酒席从简。\n",
}
ARTICLES = "- 爱护公物。\n  - 酒席从简。"


def subject(path: str) -> RecordPath:
    return parse_record_path(path, sample_config())


def edited(path: str, old: str, new: str) -> bytes:
    assert old in SHORT[path]
    return SHORT[path].replace(old, new).encode()


def compared(path: str, content: bytes) -> FileChanges:
    return compare_versions(SHORT[path].encode(), content, subject(path))


def found_in(folder: Path, path: str, content: bytes) -> list[str]:
    county = county_at(folder)
    (county / path).write_bytes(content)
    return [line.removeprefix(f"{path}:") for line in verdict_on(county).lines]


def test_another_spelling_is_sound_and_no_change(tmp_path: Path):
    path = RULES
    old = ARTICLES
    new = "第一条: 爱护公物。\n  第二条: 酒席从简。"
    assert found_in(tmp_path, path, edited(path, old, new)) == []
    assert not compared(path, edited(path, old, new))


@pytest.mark.parametrize(
    ("path", "old", "new", "expected"),
    [
        (ELECTION, "登记选民: 600\n参加投票: 500\n", "", []),
        (ELECTION, ": 500", ": 601", ["4:参加投票:ballots-exceed"]),
        (ELECTION, ": 600", ": 1000", ["4:参加投票:majority-turnout"]),
        (ELECTION, ": 400", ": 501", ["8:得票:ballots-exceed"]),
        (ELECTION, ": 350", ": 250", ["9:得票:majority-elected"]),
        (ELECTION, ": 500", ": 500\n应选名额: 2", ["7:得票:ballots-ceiling", "7:结果:ballots-seats"]),
    ],
)
def test_what_a_short_record_states_is_checked(
    tmp_path: Path, path: str, old: str, new: str, expected: list[str]
):
    assert found_in(tmp_path, path, edited(path, old, new)) == expected


def test_no_round_is_assumed_once_a_second_is_named(tmp_path: Path):
    content = edited(ELECTION, "{姓名: 丁", "{轮次: 另行选举, 姓名: 丁")

    assert "6:轮次:cell-required" in found_in(tmp_path, ELECTION, content)


@pytest.mark.parametrize("text", ["一、二组轮流清渠。", "第一条路不停车。"])
def test_a_sentence_that_only_looks_numbered_stays_whole(text: str):
    item = sample_config().catalogue.versions["village_rules"][-1]

    assert fields_of(item, edited(RULES, "爱护公物。", text))["条款.0.内容"] == text


def test_an_inserted_article_is_one_change():
    (table,) = compared(RULES, edited(RULES, "条款:", "条款:\n  - 不烧秸秆。")).tables

    assert [len(rows) for rows in (table.entered.added, table.entered.changed, table.entered.removed)] == [
        1,
        0,
        0,
    ]


@pytest.mark.parametrize("path", SHORT)
def test_a_new_short_form_filled_with_its_examples_has_no_error(tmp_path: Path, path: str):
    item = sample_config().catalogue.versions[subject(path).name][-1]
    form = re.sub(r'""  # .*(?:例如|只能写) ([^、\n]+).*', r"\1", short_form(item))
    form = form.replace("青石村", "溪口村")
    content = re.sub(r"20\d\d-\d\d-\d\d", "2026-02-08", form).replace("应选总数: 5", "应选总数:").encode()

    assert len(form.splitlines()) <= 12
    assert found_in(tmp_path, path, content) == []


def test_an_optional_field_of_a_form_is_read_once_it_is_filled_in(tmp_path: Path):
    form = '名称: ""  # 可不填\n通过日期: {}  # 可不填，例如 2024-06-20\n条款:\n  - 不烧秸秆。\n'

    assert found_in(tmp_path, RULES, form.format('""').encode()) == []
    assert found_in(tmp_path, RULES, form.format("2026-02-30").encode()) == ["2:通过日期:cell-type"]


@pytest.mark.slow
def test_pages_of_short_records_have_no_caveats_and_downloads_are_valid(tmp_path: Path):
    county = county_at(tmp_path)
    for path, text in SHORT.items():
        (county / path).write_bytes(text.encode())

    (county / ELECTION).with_name("2025.csv").write_bytes("姓名,得票,特长\n甲氏青松,301,篾匠\n".encode())
    shutil.copy(ROOT / "mkdocs.yml", county)
    built = cunwu("build", "--root", lean(county), "--as-of", "2026-03-20")

    assert built.returncode == 0, built.stderr
    election = (county / "site/xi/election/2026-02-08/index.html").read_text(encoding="utf-8")
    rules = (county / "site/xi/village_rules/2026/index.html").read_text(encoding="utf-8")
    assert [election.count(words) for words in ("没有核对", "应选的都选出来了", "None")] == [0, 0, 0]
    assert "爱护公物" in rules
    assert "记录未显示" not in rules
    assert validate(str(county / "site/xi/data/datapackage.json")).valid
    assert "301" in (county / "site/xi/data/election-2025.yaml").read_text(encoding="utf-8")
    assert not any("篾匠".encode() in path.read_bytes() for path in (county / "site/xi").rglob("*.*"))


@pytest.mark.parametrize("path", SHORT)
def test_import_takes_a_record_whole_or_not_at_all(tmp_path: Path, path: str):
    county = county_at(tmp_path / "county")
    (county / path).unlink()

    mistyped = f"{SHORT[path]}弃劝: 3\n弃劝票: 3\n"
    [(code, line)] = errors(imported(county, mistyped.encode(), name="a.yaml")[1])
    assert (code, (county / path).exists()) == ("key-unknown", False)
    assert mistyped.splitlines()[int(line) - 1].startswith("弃劝")
    assert imported(county, SHORT[path].encode(), name="a.yaml")[0] == 0
    assert not compared(path, (county / path).read_bytes())


@pytest.mark.parametrize(
    "text",
    [
        "溪口村选举结果\n参加投票,姓名,得票\n500,甲氏青松,301\n",
        "登记选民：640\n参加投票：580\n职务,姓名,得票,结果\n主任,杨志远,402,当选\n,朱明亮,165,未当选\n",
    ],
)
def test_a_tally_is_imported_as_it_would_be_committed(tmp_path: Path, text: str):
    county = county_at(tmp_path / "county")
    (county / ELECTION).unlink()
    tally = text.encode()
    item = sample_config().catalogue.versions["election"][-1]

    assert errors(imported(county, tally, name="溪口村2026-02-08.csv")[1]) == []
    assert fields_of(item, (county / ELECTION).read_bytes()) == fields_of(item, tally, "2026-02-08.csv")
