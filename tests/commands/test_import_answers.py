"""A clerk answers an import's questions and gives the passbook's figure on the command line."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import light_county_at
from tests.support.importer.making import xlsx

HEADING = ["日期", "摘要", "主体", "账户", "收入", "支出"]
MARCH = "content/dong/xi/finance/2026-03.csv"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return light_county_at(tmp_path / "county")


def month(folder: Path, number: int, *payments: tuple[str, int]) -> Path:
    """Return a sheet of payments from the bank, which held 11,479.50 at the end of February."""
    rows = [[f"2026-0{number}-09", text, "村集体", "银行", None, amount] for text, amount in payments]
    path = folder / f"{number}月.xlsx"
    path.write_bytes(xlsx([[f"溪口村2026年{number}月财务收支公开表"], HEADING, *rows]))
    return path


def test_an_answer_about_a_row_lets_the_sheet_in_and_the_next_month_asks_nothing(root: Path, tmp_path: Path):
    march = month(tmp_path, 3, ("付电费", 330), ("付水费", 220), ("归拢", 550))
    april = month(tmp_path, 4, ("付电费", 100), ("付水费", 50), ("归拢", 150))

    asked = cunwu("import", march, "--root", root)
    is_written = (root / MARCH).exists()
    answered = cunwu("import", march, "--root", root, "--row", "Sheet1:F5=合计")
    again = cunwu("import", april, "--root", root)

    assert (asked.returncode, is_written) == (1, False)
    assert "--row Sheet1:F5=合计" in asked.stdout
    assert (answered.returncode, again.returncode) == (0, 0)
    assert "出账 150 = 10,779.50" in again.stdout


@pytest.mark.parametrize(
    ("options", "code", "expected"),
    [
        ((), 0, "未核对：表上没有"),
        (("--against", "11,149.50"), 0, "已核对：与您给的数相符"),
        (("--against", "银行=11479.50"), 1, "相差 330.00"),
        (("--against", "11479.50", "--outstanding", "电费未扣"), 0, "相差 330.00：电费未扣"),
        (("--against", "11479.50", "--outstanding", "电费未扣"), 0, ",未达账项：电费未扣 "),
    ],
)
def test_the_passbook_s_figure_decides_what_the_command_says(
    root, tmp_path, options, code: int, expected: str
):
    done = cunwu("import", month(tmp_path, 3, ("付电费", 330)), "--root", root, *options)

    assert (done.returncode, (root / MARCH).exists()) == (code, not code)
    assert expected in done.stdout


@pytest.mark.parametrize("options", [("--against", "很多"), ("--row", "F5=也许"), ("--outstanding", "未达")])
def test_an_answer_that_cannot_be_read_is_a_usage_error(root: Path, tmp_path: Path, options):
    assert cunwu("import", month(tmp_path, 3, ("付电费", 330)), "--root", root, *options).returncode == 2


def test_a_program_is_given_the_account_and_the_verdict(root: Path, tmp_path: Path):
    done = cunwu("import", month(tmp_path, 3, ("付电费", 330)), "--root", root, "--format", "json")

    report = json.loads(done.stdout)
    assert (report["tables"][0]["proved"], report["tables"][0]["sums"][0]["closing"]) == (False, "11149.50")
    assert [(span["fate"], span["why"]) for span in report["account"] if span["cells"] == "F3"] == [
        ("taken", "支出")
    ]


def test_a_marked_copy_holds_no_balance_of_ours_that_would_prove_it(root: Path, tmp_path: Path):
    cunwu(
        "import", month(tmp_path, 3, ("付电费", 330)), "--root", root, "--dry-run", "--mark", tmp_path / "改"
    )

    again = cunwu("import", *(tmp_path / "改").iterdir(), "--root", root)

    assert "未核对" in again.stdout
