"""A published lease is changed: what is no sum is said all the same."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from generator import api
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.counties import written
from tests.support.flags.registers import table
from tests.support.git.recording import Records
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

FOLDER = "content/qingxi/qingshi"
LINE = "承包租赁合同,2026,1,公开,报账员,监委会,2026-10-08,2026-10-09,2026-10-14,公开栏,"
LEASE = {"标的": "二组鱼塘", "承包方": "养殖户", "开始日": "2026-04-01", "到期日": "2031-03-31"} | {
    "数量": "20.00",
    "计量单位": "亩",
    "单价": "800.00",
    "年租金": "16000.00",
}
SPREAD = {"数量": "80.00", "单价": "200.00"}
REASON = "改\n\n更正原因: 抄错\n"


def put(root: Path, cells: dict[str, str], day: str, message: str = "改") -> None:
    for name, text in table("contracts/2026", LEASE | cells).items():
        written(root, f"{FOLDER}/{name}", text)
    Records(root).commit(day, message)


@pytest.fixture(scope="module")
def posted(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = lean_sample(tmp_path_factory.mktemp("posted"), "contracts", "resources")
    shutil.rmtree(root / FOLDER / "contracts")
    register = root / FOLDER / "publications.csv"
    head = register.read_text("utf-8").partition("\n")[0]
    register.write_text(f"{head}\n{LINE}{',' * (head.count(',') - LINE.count(','))}\n", "utf-8")
    put(root, {}, "2026-10-01")
    return root


@pytest.fixture
def root(posted: Path, tmp_path: Path) -> Path:
    return copy_whole(posted, tmp_path / "county")


def asked(root: Path):
    return [flag for flag in api.flags(root) if flag["flag"].endswith("-correction")]


@pytest.mark.parametrize(
    ("day", "message", "name"),
    [
        ("2026-10-16", "改", "late-correction"),
        ("2026-10-16", REASON, "late-correction"),
        ("2026-10-12", REASON, "large-correction"),
    ],
)
def test_a_changed_area_is_money_unknown_and_its_rate_is_no_sum(root: Path, day, message, name):
    put(root, SPREAD, day, message)
    (flag,) = asked(root)

    assert (flag["flag"], flag["amount"]) == (name, None)
    assert "金额不明" in flag["message"]
    assert "数量 20.00 → 80.00" in flag["message"]
    assert "单价 800.00 → 200.00" in flag["message"]


def test_a_small_sum_beside_a_changed_area_does_not_stand_for_the_whole(root: Path):
    put(root, {"数量": "80.00", "单价": "201.00", "年租金": "16080.00"}, "2026-10-16", REASON)
    (flag,) = asked(root)

    assert "至少涉及 80.00 元" in flag["message"]


@pytest.mark.parametrize(
    ("cells", "words"),
    [
        ({"到期日": "2056-03-31"}, "到期日 2031-03-31 → 2056-03-31"),
        ({"决议": "2026-03-10 村民代表会议"}, "决议 （空） → 2026-03-10 村民代表会议"),
    ],
)
def test_a_longer_term_or_a_decision_filled_in_later_is_noted(root: Path, cells, words):
    put(root, cells, "2026-10-16", REASON)

    assert not asked(root)
    assert words in cunwu("flags", "qingshi", cwd=root).stdout


def test_the_report_counts_the_corrections_without_a_flag_and_its_command_lists_them(root: Path):
    put(root, {"标的": "二组大鱼塘"}, "2026-10-15", REASON)
    put(root, {"标的": "二组老鱼塘"}, "2026-10-16", REASON)
    put(root, {"标的": "二组老鱼塘"} | SPREAD, "2026-10-17", REASON)
    (line,) = (x for x in cunwu("flags", "qingshi", cwd=root).stdout.splitlines() if "--corrections" in x)
    command = line.partition("cunwu ")[2].partition("。")[0].split()

    assert "2 处" in line
    assert cunwu(*command, cwd=root).stdout.count("抄错") == 2


def test_no_flag_reaches_up_to_a_day_that_has_not_come(root: Path):
    put(root, {"到期日": "2066-03-31", "单价": "2.00", "年租金": "40.00"}, "2026-10-02")
    printed = cunwu("flags", "--format", "json", "--as-of", "2026-10-20", cwd=root).stdout

    assert [entry["day"] for entry in json.loads(printed) if entry["flag"] == "long-cheap-lease"] == [
        "2026-10-20"
    ]
