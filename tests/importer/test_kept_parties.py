"""Payee, handler and approver go to the private content folder, and stay with their rows."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path
from random import Random

import pytest

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from tests.support.cli import cunwu
from tests.support.counties import verdict_on
from tests.support.git.repositories import Repo
from tests.support.privacy.generators import mobile
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

_PUBLIC = "content/qingxi/qingshi/finance/2026-10.csv"
_PRIVATE = "content_private/qingxi/qingshi/finance/2026-10.parties.csv"
_NAMED = "收款单位,交款人,经手人,批准人"
_RENT = ("2026-10-05,收鱼塘承包费,发包收入,3000,", "村出纳,丁养殖户,乙山,")
_DITCH = ("2026-10-09,修水渠,维修养护,,1200", "甲施工队,,同上,丙平川")
_PAPER = ("2026-10-12,买打印纸,办公费,,80", "文具店,,=丁禾,丙平川")


@pytest.fixture
def root(tmp_path: Path) -> Path:
    lean_sample(tmp_path / "county", "finance", villages=("qingxi/qingshi",))
    for path in (tmp_path / "county/content/qingxi/qingshi/finance").iterdir():
        path.unlink()
    (tmp_path / "county/content_private").mkdir(exist_ok=True)
    return tmp_path / "county"


def put(root: Path, *rows: tuple[str, str], named: str = _NAMED, replaces: bool = False) -> set[str]:
    head = [("日期,摘要,类别,收入,支出", named), ("2026-10-01,期初,期初,9000,", ",,,")]
    lines = [f"{cells},{names}" if named else cells for cells, names in (*head, *rows)]
    sheet = "\n".join(["青石村村集体2026年10月银行存款日记账", *lines]).encode()
    config = load_config(root, needs_private=False)
    report = import_tables([("账.csv", sheet)], config, ImportOptions(replaces=replaces), date(2026, 11, 8))
    assert report.placed[0].is_sound, report.all_findings()
    codes = {
        cell_finding.finding.code for _file, cell_finding in (*report.all_findings(), *report.read_back())
    }
    return {code for code in codes if "parties" in code or code == "sheet-heading-left"}


def stored(root: Path) -> list[str]:
    return (root / _PRIVATE).read_text().splitlines()[1:]


def test_the_names_are_kept_apart_and_the_public_record_is_the_same_to_the_byte(root: Path) -> None:
    assert put(root, _RENT, _DITCH, named="") == set()
    public = (root / _PUBLIC).read_bytes()
    (root / _PUBLIC).unlink()

    assert put(root, _RENT, _DITCH) == set()

    assert (root / _PUBLIC).read_bytes() == public
    assert stored(root) == [
        "002,2026-10-05,收鱼塘承包费,3000.00,丁养殖户,乙山,",
        "003,2026-10-09,修水渠,1200.00,甲施工队,乙山,丙平川",
    ]
    assert put(root, _RENT, _DITCH) == set()


def test_names_follow_their_rows_through_a_correction_that_does_not_repeat_them(root: Path) -> None:
    put(root, _RENT, _DITCH, _PAPER)
    inserted, corrected = ("2026-10-03,交电费,水电费,,60", ""), (_DITCH[0].replace("1200", "1250"), "")

    codes = put(root, inserted, corrected, _PAPER, named="", replaces=True)

    assert codes == {"sheet-parties-lost"}
    assert stored(root) == [
        "005,2026-10-03,交电费,60.00,,,",
        "003,2026-10-09,修水渠,1250.00,甲施工队,乙山,丙平川",
        "004,2026-10-12,买打印纸,80.00,文具店,丁禾,丙平川",
    ]


def test_no_name_is_guessed_for_what_remains_of_two_equal_rows(root: Path) -> None:
    put(root, (_DITCH[0], "甲队,,,"), (_DITCH[0], "乙队,,,"))
    assert put(root, _DITCH, named="", replaces=True) == {"sheet-parties-lost"}
    assert stored(root) == ["002,2026-10-09,修水渠,1200.00,,,"]


def test_names_are_added_to_a_month_on_record_but_replaced_only_on_request(root: Path) -> None:
    put(root, _PAPER, named="")
    assert put(root, _PAPER) == set()
    other = (_PAPER[0], f"别的店 {mobile(Random(1))},,丁禾,丙平川")

    assert put(root, other) == {"sheet-parties-differ", "sheet-parties-number"}
    assert "文具店" in stored(root)[0]
    assert "sheet-parties-replaced" in put(root, other, replaces=True)
    assert stored(root) == ["002,2026-10-12,买打印纸,80.00,别的店,丁禾,丙平川,文具店,,"]


def test_without_the_private_folder_the_clerk_is_told_that_no_name_was_kept(root: Path) -> None:
    shutil.rmtree(root / "content_private")
    assert put(root, _PAPER) == {"sheet-parties-unkept"}
    assert not (root / "content_private").exists()


def test_check_points_at_a_line_whose_row_was_changed_by_hand(root: Path) -> None:
    put(root, _RENT, ("2026-10-09,慰问患癌村民,福利慰问,,500", "张有财,,,"), _PAPER)
    (root / _PUBLIC).write_text((root / _PUBLIC).read_text().replace("买打印纸", "买墨盒"))

    lines = verdict_on(root, date(2026, 11, 8)).lines
    assert [line for line in lines if ".parties.csv" in line] == [f"{_PRIVATE}:4::parties-unfit"]
    assert "对不上账上的哪一笔" in cunwu("check", "--root", root).stdout


def test_a_purge_of_the_lists_repository_takes_a_payee_out(root: Path, tmp_path: Path) -> None:
    put(root, _DITCH, _PAPER)
    lists = Repo(root / "content_private")
    lists.commit("名单")
    (tmp_path / "value").write_text("甲施工队")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "本人要求", "--unsigned", "--yes")

    done = cunwu("privacy", "purge", "--root", lists.root, "--value-from", tmp_path / "value", *why)

    assert done.returncode == 0, done.stdout + done.stderr
    assert "承诺" not in done.stdout
    assert "甲施工队" not in lists.git("log", "--all", "--patch")
    assert not [line for line in verdict_on(root, date(2026, 11, 8)).lines if "parties" in line]


def test_a_column_for_both_sides_keeps_payers_and_payees(root: Path) -> None:
    heading = "收（付）款人"
    put(root, (_RENT[0], "丁养殖户,,,"), (_DITCH[0], "甲施工队,,,"), named=f"{heading},经办人,报销人,审批人")

    assert [line.split(",")[4] for line in stored(root)] == ["丁养殖户", "甲施工队"]


def test_a_payee_of_income_that_is_not_stored_is_reported(root: Path) -> None:
    codes = put(root, (_RENT[0], "Rural Bank,,,"), (_DITCH[0], "Acme,,,"), named="Payee,经办人,报销人,审批人")

    assert codes == {"sheet-parties-own"}
    assert [line.split(",")[4] for line in stored(root)] == ["", "Acme"]
