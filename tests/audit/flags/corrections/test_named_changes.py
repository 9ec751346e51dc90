"""A flag on a correction names what its amount counts, and says what could not be counted."""

from __future__ import annotations

import shutil
from decimal import Decimal
from pathlib import Path

import pytest

from generator import api
from generator.core.values.list_commitment import ListCommitment
from generator.read.registers.commitment_file import commitment_text
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.counties import written
from tests.support.flags.registers import table
from tests.support.git.recording import Records
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

FOLDER = "content/qingxi/qingshi"
POSTED = ("承包租赁合同,2025", "承包租赁合同,2026", "补贴发放,2026Q3--farmland")
POSTING = "1,公开,报账员,监委会,2026-10-08,2026-10-09,2026-10-14,公开栏,"
LEASE = {
    "标的": "二组鱼塘",
    "承包方": "马有财",
    "开始日": "2025-04-01",
    "到期日": "2031-03-31",
    "年租金": 1100,
}
REASON = "改\n\n更正原因: 抄错\n"


def leases(*rows: dict[str, object], year: int = 2026) -> dict[str, str]:
    return table(f"contracts/{year}", *(LEASE | row for row in rows))


def sealed(rows: int, total: str, root: str) -> dict[str, str]:
    commitment = ListCommitment(rows, {"金额": Decimal(total)}, root * 64)
    return {"subsidy/2026Q3--farmland.sealed.yaml": commitment_text(commitment)}


def put(root: Path, files: dict[str, str], day: str = "2026-10-16", message: str = REASON) -> None:
    for name, text in files.items():
        written(root, f"{FOLDER}/{name}", text)
    Records(root).commit(day, message)


@pytest.fixture(scope="module")
def posted(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = lean_sample(tmp_path_factory.mktemp("posted"), "contracts", "resources", "subsidy")
    for folder in [*root.glob("content*/qingxi/qingshi/subsidy"), root / FOLDER / "contracts"]:
        shutil.rmtree(folder)
    register = root / FOLDER / "publications.csv"
    head = register.read_text("utf-8").partition("\n")[0]
    lines = (f"{posting},{POSTING}" for posting in POSTED)
    filled = (line + "," * (head.count(",") - line.count(",")) for line in lines)
    register.write_text("\n".join((head, *filled, "")), "utf-8")
    put(root, leases({}) | leases({}, year=2025) | sealed(20, "17600.00", "a"), "2026-10-01", "公开")
    return root


@pytest.fixture
def root(posted: Path, tmp_path: Path) -> Path:
    return copy_whole(posted, tmp_path / "county")


def asked(root: Path, name: str = "-correction") -> list[str]:
    return [flag["message"] for flag in api.flags(root) if flag["flag"].endswith(name)]


@pytest.mark.parametrize("day", ["2026-10-12", "2026-10-16"])
@pytest.mark.parametrize(("total", "expected"), [("17601.10", "至少涉及 1.10 元"), ("17600.00", "金额不明")])
def test_a_rewritten_list_is_asked_about_whatever_its_total_and_its_reason(root: Path, day, total, expected):
    put(root, sealed(22, total, "b"), day)
    (message,) = asked(root)

    assert expected in message
    assert "只比了户数和合计" in message
    assert "20 → 22" in message


def test_the_report_of_corrections_does_not_take_a_lists_totals_for_all_that_moved(root: Path):
    put(root, sealed(22, "17601.10", "b"))
    printed = cunwu("diff", "--corrections", "2026-10-15", "2026-10-16", cwd=root).stdout

    assert "1.10 元，另有不明" in printed
    assert "只比了户数和合计" in printed
    assert "金额栏以外" not in printed


def test_a_flag_says_once_that_no_reason_was_given(root: Path):
    put(root, sealed(20, "17600.00", "b"), "2026-10-12", "改")
    (message,) = asked(root)

    assert message.count("没有说明原因") == 1


def test_the_later_of_two_changes_of_one_day_is_the_repeated_one(root: Path):
    put(root, leases({"年租金": 1700}) | leases({"标的": "二组大鱼塘"}, year=2025), "2026-10-12")
    put(root, leases({"年租金": 2300}), "2026-10-12")
    (message,) = asked(root, "repeated-correction")

    assert "1700 → 2300" in message


@pytest.mark.parametrize("party", ["众鑫建设", "马友财"])
def test_a_flag_names_the_party_that_was_changed(root: Path, party: str):
    put(root, leases({"承包方": party}))
    (message,) = asked(root)

    assert f"承包方 马有财 → {party}" in message


def test_a_name_that_was_masked_is_not_repeated(root: Path):
    put(root, leases({"承包方": "马某某", "年租金": 9000}))
    (message,) = asked(root)

    assert "马有财" not in message


def test_a_flag_names_the_added_rows_that_it_counts_or_says_how_many_there_are(root: Path):
    put(root, leases({"年租金": 900}, *({"标的": f"{n}号地", "年租金": 1000 * n} for n in range(1, 11))))
    (message,) = asked(root)

    assert "涉及 55,200.00 元" in message
    assert "添上的：当时第 " in message
    assert "5号地，年租金 5000 元" in message
    assert "等 10 处" in message


def test_a_commitment_that_is_written_anew_for_the_same_rows_is_not_asked_about(root: Path):
    put(root, {name: text + "\n" for name, text in sealed(20, "17600.00", "a").items()})

    assert not asked(root)


def test_a_flag_gives_the_old_and_the_new_words_of_a_changed_row(root: Path):
    put(root, leases({"标的": "后山果园", "关系": "村干部近亲属"}, {"标的": "晒场", "年租金": 9000}))
    (message,) = asked(root)

    assert "标的 二组鱼塘 → 后山果园" in message
    assert "→ 村干部近亲属" in message


def test_a_flag_names_a_column_whose_words_are_too_long_to_quote(root: Path):
    put(root, leases({"备注": "另行约定" * 16, "年租金": 9000}))
    (message,) = asked(root)

    assert "备注改了" in message
    assert "另行约定" not in message


def test_a_flag_names_the_columns_of_the_changed_rows_that_it_does_not_quote(root: Path):
    plots = [{"标的": f"{n}号地"} for n in range(9)]
    put(root, leases(*plots), "2026-10-02")
    put(root, leases(*(plot | {"年租金": 9000} for plot in plots[:8]), plots[8] | {"关系": "村干部近亲属"}))

    assert any("其余几处改的栏：关系。" in message for message in asked(root))


def test_the_report_says_what_the_lack_of_a_publication_log_hides(root: Path):
    printed = cunwu("flags", "qingshi", cwd=root).stdout

    assert printed.count("没有公开日志") == 1
    assert "登记簿里删去" in printed


def test_words_that_were_changed_after_publication_are_quoted(root: Path):
    put(root, leases({"标的": "二组荒沟"}, year=2025))

    assert "二组鱼塘 → 二组荒沟" in cunwu("flags", "qingshi", cwd=root).stdout


def test_a_column_that_was_dropped_after_publication_is_named(root: Path):
    [(name, text)] = leases({}, year=2025).items()
    rows = [line.split(",") for line in text.splitlines()]
    at = rows[0].index("合同总额")
    put(root, {name: "".join(",".join(row[:at] + row[at + 1 :]) + "\n" for row in rows)})

    assert "少了一列「合同总额」" in cunwu("flags", "qingshi", cwd=root).stdout


def test_rows_that_were_exchanged_without_money_are_counted(root: Path):
    put(root, leases({}, {"标的": "荒沟", "年租金": 0}, year=2025), "2026-10-02")
    put(root, leases({}, {"合同号": "2020-09", "标的": "旧屋", "承包方": "某人", "年租金": 0}, year=2025))

    assert "删去 1 行、添上 1 行" in cunwu("flags", "qingshi", cwd=root).stdout
