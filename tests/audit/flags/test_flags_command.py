"""cunwu flags and generator.api on a ledger that was corrected after it was posted."""

from __future__ import annotations

import csv
import io
import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest

from generator import api
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.counties import changed, written
from tests.support.flags.books import ledger
from tests.support.git.recording import Records
from tests.support.pages.corrections import LINE
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

VILLAGE = "qingxi/qingshi"
FILE = f"content/{VILLAGE}/finance/2026-09.csv"
LOG = f"content_private/{VILLAGE}/flags.csv"
PAPER, PIPES = "2026-09-03,买纸,办公费,,310.00", "2026-09-10,买水管,维修养护,,1210.00"
FREIGHT = "2026-09-20,运费,维修养护,,420.00"
REASON = "改\n\n更正原因: 抄错\n"


def put(root: Path, *entries: str) -> None:
    written(root, FILE, ledger(*entries, start="2026-09", end="2026-09")["finance/2026-09.csv"])


@pytest.fixture(scope="module")
def posted(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = lean_sample(tmp_path_factory.mktemp("posted"), "finance")
    shutil.rmtree(root / "content" / VILLAGE / "finance")
    register = root / "content" / VILLAGE / "publications.csv"
    head = register.read_text("utf-8").partition("\n")[0]
    register.write_text(f"{head}\n{LINE}{',' * (head.count(',') - LINE.count(','))}\n", "utf-8")
    put(root, PAPER, PIPES)
    Records(root).commit("2026-10-01")
    return root


@pytest.fixture
def root(posted: Path, tmp_path: Path) -> Path:
    return copy_whole(posted, tmp_path / "county")


def correct(root: Path, *entries: str, message: str = "改", day: str = "2026-10-16") -> None:
    put(root, *entries)
    Records(root).commit(day, message)


def flags_output(root: Path, *words: str) -> str:
    done = cunwu("flags", *words, cwd=root)
    assert done.returncode == 0, done.stderr
    return done.stdout


def listed(root: Path, *words: str) -> list[dict[str, Any]]:
    return json.loads(flags_output(root, "--format", "json", *words))


def test_a_village_with_only_a_ledger_raises_nothing_and_is_not_called_clean(root: Path):
    text = flags_output(root, "qingshi")

    assert listed(root) == []
    assert "列出疑点 0 个" in text
    assert "不能作为证明" in text
    assert "没有发现问题" not in text


@pytest.mark.parametrize(
    ("entries", "message", "expected"),
    [
        ((PAPER, PIPES.replace("1210", "1120")), REASON, []),
        ((PAPER.replace("买纸", "买打印纸"), PIPES), "改", []),
        ((PAPER, PIPES.replace("1210", "1120")), "改", [("late-correction", 4, "90.00")]),
        ((PAPER, PIPES.replace("1210", "3210")), REASON, [("late-correction", 4, "2000.00")]),
        ((PAPER,), REASON, [("vanished-rows", None, "1210.00")]),
        ((PAPER, PIPES, "2026-09-20,运费,维修养护,,420.00"), "改", [("back-dated-rows", 5, "420.00")]),
    ],
)
def test_a_correction_gives_one_flag_unless_it_is_ordinary(
    root: Path, entries: tuple[str, ...], message: str, expected: list[object]
):
    correct(root, *entries, message=message)

    assert [(flag["flag"], flag["line"], flag["amount"]) for flag in listed(root)] == expected


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        (("2026-09-01,运费,维修养护,,60.00", PAPER, PIPES), ("back-dated-rows", "60.00", [3])),
        (
            ("2026-09-01,运费,维修养护,,60.00", PAPER, "2026-09-05,买泵,维修养护,,3860.00", PIPES),
            ("back-dated-rows", "3920.00", [5, 3]),
        ),
        (
            ("2026-09-01,运费,维修养护,,60.00", PAPER, PIPES.replace("1210", "1310")),
            ("back-dated-rows", "160.00", [5, 3]),
        ),
        ((PIPES,), ("vanished-rows", "310.00", [None])),
    ],
)
def test_a_correction_names_all_its_rows_and_none_that_were_only_renumbered(
    root: Path, entries: tuple[str, ...], expected: object
):
    correct(root, *entries)
    (flag,) = api.flags(root)

    assert (flag["flag"], flag["amount"], [row["line"] for row in flag["rows"]]) == expected


@pytest.mark.parametrize(
    ("amounts", "message", "name"),
    [
        (["1120"], "改", "unexplained-correction"),
        (["3210"], REASON, "large-correction"),
        (["1810", "2410"], REASON, "repeated-correction"),
    ],
)
def test_a_correction_during_the_posting_is_asked_about_as_its_page_says(root: Path, amounts, message, name):
    for day, amount in enumerate(amounts, 11):
        correct(root, PAPER, PIPES.replace("1210", amount), message=message, day=f"2026-10-{day}")

    assert [flag["flag"] for flag in listed(root)] == [name]


def test_a_correction_keeps_its_row_when_an_uncommitted_one_moves_it(root: Path):
    correct(root, PAPER, PIPES, FREIGHT)
    put(root, "2026-09-01,买扫帚,办公费,,45.00", PAPER, PIPES, FREIGHT)

    assert [flag["line"] for flag in listed(root) if flag["amount"] == "420.00"] == [6]


@pytest.mark.parametrize(
    ("later", "lines"),
    [
        (("2026-09-01,买扫帚,办公费,,45.00", PAPER, PIPES, FREIGHT), [6]),
        ((PAPER, PIPES, FREIGHT.replace("420", "45"), FREIGHT), [6]),
        ((PAPER, PIPES, FREIGHT.replace("420", "425")), [5]),
        ((PAPER, PIPES, "2026-09-21,买扫帚,办公费,,45.00"), [None]),
    ],
)
def test_a_correction_flag_tracks_its_row_through_later_edits(
    root: Path, later: tuple[str, ...], lines: list[object]
):
    correct(root, PAPER, PIPES, FREIGHT)
    (before,) = api.flags(root)
    correct(root, *later, day="2026-10-17")
    (flag,) = (listed_flag for listed_flag in api.flags(root) if listed_flag["id"] == before["id"])

    assert [row["line"] for row in flag["rows"]] == lines
    assert flag["digest"] == before["digest"]
    assert ("没有找到" in flag["message"]) == (lines == [None])


def test_a_deleted_row_is_named_and_an_edited_one_is_not_taken_for_it(root: Path):
    correct(root, PIPES.replace("1210", "1250"))
    (flag,) = api.flags(root)

    assert (flag["flag"], flag["amount"]) == ("vanished-rows", "350.00")
    assert [(row["line"], row["cells"]["摘要"]) for row in flag["rows"]] == [(None, "买纸"), (3, "买水管")]
    assert "删去的：原第 3 行（2026-09-03，买纸" in flag["message"]
    assert "买水管" not in flag["message"]
    assert "第 002 号是同时改过或添上的" in flag["message"]


@pytest.mark.parametrize(("summary", "has_more"), [("付9月运费", False), ("运费另欠5000", True)])
def test_a_month_in_a_new_row_is_no_unknown_figure(root: Path, summary: str, has_more: bool):
    correct(root, PAPER, PIPES, FREIGHT.replace("运费", summary))
    (flag,) = api.flags(root)

    assert ("至少" in flag["message"]) == has_more


def test_a_deleted_row_is_named_without_what_is_personal(root: Path):
    correct(root, PAPER, PIPES, "2026-09-20,慰问癌症病人张建国,其他支出,,500.00")
    correct(root, PAPER, PIPES, day="2026-10-17")
    flags = json.dumps(api.flags(root), ensure_ascii=False)

    assert "删去的" in flags
    assert "张建国" not in flags


def test_a_period_has_the_flags_of_tables_that_overlap_it_and_counts_the_others(root: Path):
    correct(root, PAPER)

    assert len(api.flags(root, period="2026-09-15")) == 1
    assert "另有 1 个没办结的疑点不在" in flags_output(root, "2026-08")
    assert "另有 1 个没办结的疑点不在" in cunwu("flags", "2026-08", "--format", "csv", cwd=root).stderr


def test_every_format_and_the_api_give_the_same_most_money_first(root: Path):
    correct(root, PAPER.replace("310", "130"), PIPES)
    correct(root, PAPER.replace("310", "130"), PIPES.replace("1210", "2210"), day="2026-10-17")
    flags = listed(root)

    assert [(flag["amount"], flag["village"], flag["file"]) for flag in flags] == [
        ("1000.00", "qingshi", FILE),
        ("180.00", "qingshi", FILE),
    ]
    assert api.flags(root) == flags
    rows = csv.DictReader(io.StringIO(flags_output(root, "--format", "csv")))
    assert [(row["id"], row["message"]) for row in rows] == [(f["id"], f["message"]) for f in flags]
    flags_output(root, "--output", "疑点.txt")
    text = (root / "疑点.txt").read_text("utf-8")
    assert text.index("1,000.00 元") < text.index("180.00 元")


def test_a_village_a_township_a_path_and_a_period_choose_what_is_listed(root: Path):
    correct(root, PAPER)

    for words in (["青石村", "2026Q3"], ["qingxi"], [f"content/{VILLAGE}"], [FILE], ["--village", "qingshi"]):
        assert len(listed(root, *words)) == 1, words
    for words in (["--period", "2026-08"], [f"content/{VILLAGE}/village.yaml"]):
        assert listed(root, *words) == [], words
    assert cunwu("flags", "nowhere", cwd=root).returncode == 2


def test_a_flag_is_asked_answered_and_closed_in_a_private_file(root: Path):
    correct(root, PAPER)
    name = listed(root)[0]["id"]
    before = cunwu("check", cwd=root).stdout

    flags_output(root, "--ask", name, "--as-of", "2026-10-17")
    assert [(flag["state"], flag["age"]) for flag in listed(root)] == [("asked", 3)]
    flags_output(root, "--answer", name, "--text", "记重了", "--by", "报账员")
    assert cunwu("flags", "--close", name, cwd=root).returncode == 2
    flags_output(root, "--close", name, "--text", "看过凭证")

    assert listed(root)[0]["state"] == "closed"
    assert listed(root, "--open") == []
    assert "报账员 答复：记重了" in flags_output(root)
    assert "另有 1 个已办结的疑点没有列出" in flags_output(root, "--open")
    assert Records(root).git("status", "--porcelain", "--untracked-files=all") == f"?? {LOG}"
    assert cunwu("check", cwd=root).stdout == before


def test_corrections_that_move_as_much_money_have_digests_of_their_own(root: Path):
    raised, lowered = ((PAPER, PIPES.replace("1210", amount)) for amount in ("1410", "1010"))
    flag_sets = []
    for entries in (raised, lowered, (PAPER.replace("310", "510"), PIPES), raised):
        correct(root, *entries)
        flag_sets += listed(root)
        Records(root).git("reset", "--quiet", "--hard", "HEAD^")

    digests = [flag["digest"] for flag in flag_sets]
    assert [flag["amount"] for flag in flag_sets] == ["200.00"] * 4
    assert [digests.index(digest) for digest in digests] == [0, 1, 2, 0]


def test_a_flag_that_opened_again_says_that_it_was_answered_before(root: Path):
    correct(root, PAPER)
    written(
        root, LOG, f"编号,步骤,日期,内容,校验值\n{listed(root)[0]['id']},答复,2026-10-17,记重了,volddigest\n"
    )

    text = flags_output(root)

    assert "答复过，重新打开（编号" in text
    assert "：重新打开 1" in text
    assert "还没有问" not in text


@pytest.mark.parametrize(
    ("step", "title"), [("--close", "办结过，重新打开"), ("--answer", "答复过，重新打开")]
)
def test_a_flag_that_was_settled_while_it_was_gone_opens_when_it_is_back(root: Path, step: str, title: str):
    put(root, PAPER, PIPES, PIPES)
    name = next(flag["id"] for flag in listed(root) if flag["flag"] == "paid-twice")
    flags_output(root, "--ask", name)
    put(root, PAPER, PIPES)
    flags_output(root, step, name, "--text", "已经改正")
    put(root, PAPER, PIPES, PIPES)

    text = flags_output(root, "--open")

    assert f"{title}（编号 {name}" in text
    assert "现在又列出来了" in text
    assert "没有写校验值" not in text
    assert "已办结" in flags_output(root, "--close", name, "--text", "看过凭证")


def test_an_answer_to_a_flag_that_is_gone_is_kept_with_a_sentence(root: Path):
    answer = ("--answer", "abcdefghjk", "--text", "已经改正")

    assert "--village" in cunwu("flags", *answer, cwd=root).stderr
    assert "现在不再出现" in flags_output(root, *answer, "--village", "qingshi")
    done = cunwu("flags", "--format", "json", cwd=root)
    assert done.stdout == "[]\n"
    assert "abcdefghjk 现在不再出现" in done.stderr
    assert "已经改正" in done.stderr


def test_a_gap_is_listed_apart_until_the_auditor_asks_about_it(root: Path):
    put(root, PAPER, PIPES, "2026-09-21,购健身器材,其他支出,,28610.00")
    before = {flag["id"] for flag in listed(root)}
    (gap,) = set(re.findall("编号 ([a-z]{10})", flags_output(root, "qingshi"))) - before

    flags_output(root, "--ask", gap, "--by", "审计")

    asked = [(flag["flag"], flag["state"]) for flag in listed(root) if flag["id"] not in before]
    assert asked == [("no-meeting-named", "asked")]


def test_what_is_held_back_or_missing_is_said(root: Path):
    changed(root, FILE, ("310.00", "三百"))
    shutil.rmtree(root / ".git")
    shutil.rmtree(root / "content_private")
    text = flags_output(root, "qingshi")

    assert f"{FILE} 有错，暂不公开，没有比对" in text
    assert "这里没有不公开的目录" in text
    assert "公开以后的改动没有比对" in text
    assert "记不了" in cunwu("flags", "qingshi", "--ask", "abcdefghjk", cwd=root).stderr
    with pytest.warns(api.RecordsWarning):
        assert "公开以后的改动没有比对" in "".join(api.flags(root, village="qingshi").notes)


def test_the_build_s_cache_of_the_history_is_brought_up_to_date(root: Path):
    correct(root, PAPER, PIPES.replace("1210", "1120"))
    written(root, ".gitignore", "/site*/\n/build/\n")
    assert cunwu("build", "--workers", "1", cwd=root).returncode == 0
    correct(root, PAPER, day="2026-10-17")

    assert [flag["amount"] for flag in listed(root)] == ["1120.00", "90.00"]


@pytest.mark.parametrize(
    ("amounts", "expected"),
    [
        (("12",), [("large-correction", "1198.00")]),
        (("3210", "8210"), [("repeated-correction", "5000.00"), ("large-correction", "2000.00")]),
    ],
)
def test_a_large_change_during_the_posting_is_asked_about_and_the_first_is_no_repeat(
    root: Path, amounts: tuple[str, ...], expected: object
):
    for day, amount in zip(("2026-10-12", "2026-10-13"), amounts, strict=False):
        correct(root, PAPER, PIPES.replace("1210", amount), message=REASON, day=day)

    assert [(flag["flag"], flag["amount"]) for flag in api.flags(root)] == expected


def test_small_corrections_of_one_record_are_added_up(root: Path):
    for day, amount in (("2026-10-16", "1810"), ("2026-10-17", "2410")):
        correct(root, PAPER, PIPES.replace("1210", amount), message=REASON, day=day)

    (flag,) = api.flags(root)

    assert flag["flag"] == "repeated-correction"
    assert "1,200.00" in flag["message"]
    assert flag["amount"] == "1200.00"


def test_a_changed_category_is_named_with_the_old_one(root: Path):
    correct(root, PAPER, PIPES.replace("维修养护", "办公费"), message=REASON)
    (flag,) = api.flags(root)

    assert "类别 维修养护 → 办公费" in flag["message"]


def test_an_asked_row_that_was_reworded_is_not_put_down_to_missing_tables(root: Path):
    feast, payees = "2026-09-20,招待费,办公费,,860.00", "日期,摘要,金额,对方\n2026-09-20,招待费,860.00,周某\n"
    put(root, PAPER, PIPES, feast)
    written(root, f"content_private/{VILLAGE}/finance/2026-09.parties.csv", payees)
    (flag,) = (entry for entry in listed(root) if entry["flag"] == "hospitality")
    flags_output(root, "--ask", flag["id"], "--by", "审计", "--text", "招待了谁")
    put(root, PAPER, PIPES, feast.replace("招待费", "会议费"))

    (line,) = (line for line in flags_output(root, "qingshi").splitlines() if f"疑点 {flag['id']}" in line)

    assert "现在不再出现" in line
    assert "2026-09.parties.csv 里有对不上账的行" in line
    assert not any(cause in line for cause in ("有错或者还缺", "暂不公开", "编号写错"))


def test_closing_a_flag_says_that_its_rows_changed_since_the_answer(root: Path):
    correct(root, PAPER)
    name = listed(root)[0]["id"]
    written(root, LOG, f"编号,步骤,日期,内容,校验值\n{name},答复,2026-10-17,记重了,volddigest\n")

    first, second = (
        flags_output(root, "--close", name, "--by", "审计", "--text", "看过") for _turn in range(2)
    )

    assert "有关的行后来改过" in first
    assert "有关的行后来改过" not in second
