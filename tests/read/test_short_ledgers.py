"""A ledger needs only what its author knows."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import county_at, lean, verdict_on, written
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

JANUARY, FEBRUARY = (f"content/dong/xi/finance/2026-0{month}.csv" for month in (1, 2))
HEAD = "日期,摘要,收入,支出\n"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    county = written(lean(county_at(tmp_path)), JANUARY, f"{HEAD},上月结转,5000,\n1月9日,收承包费,800,\n")
    (county / FEBRUARY).write_bytes(f"溪口村2月收支\n{HEAD}2026/2/3,修水渠,,300\n".encode("gb18030"))
    return county


def february(root: Path):
    verdict = verdict_on(root)
    assert verdict.lines == []
    return verdict.checked_villages["xi"].package.of_item("finance")[-1].table


def test_a_later_month_opens_with_the_balance_before_it(root: Path):
    assert february(root).column("结余") == [5500]


def test_a_ledger_that_names_no_book_continues_the_only_one(root: Path):
    written(root, JANUARY, "日期,摘要,主体,账户,余额\n2026-01-01,期初,村委会,银行,900\n")

    assert february(root).keys(("主体", "账户", "结余")) == [("村委会", "银行", 600)]


def test_the_one_book_may_be_split_into_accounts_that_add_up(root: Path):
    written(root, FEBRUARY, "日期,摘要,账户,余额\n,上月结转,银行,5000\n,上月结转,现金,800\n")

    assert february(root).column("结余") == [5000, 800]


def test_a_balance_that_is_written_is_held_against_the_month_before(root: Path):
    assert verdict_on(
        written(root, FEBRUARY, HEAD + ",上月结转,5700,\n2026-02-03,修水渠,,300\n")
    ).held_back == [FEBRUARY]


@pytest.mark.parametrize(("last", "codes"), [("银收3", []), ("银收4", ["sequence-gap"])])
def test_vouchers_of_several_kinds_may_count_through_together(root: Path, last: str, codes: list[str]):
    rows = f"2月3日,收租金,50,,银收1\n2月4日,买纸,,7,银付2\n2月5日,收利息,9,,{last}\n"

    verdict = verdict_on(written(root, FEBRUARY, f"日期,摘要,收入,支出,凭证号\n{rows}"))

    assert [finding.code for finding in verdict.findings] == codes


def test_only_fix_rewrites_a_file_and_only_a_committed_one_without_findings(root: Path):
    wrong = f"{HEAD},上月结转,5000,\n1月9日,收承包费,800,\n注：另有 50 元下月入账\n"
    before = (written(root, JANUARY, wrong) / FEBRUARY).read_bytes()

    cunwu("check", "--workers", "1", cwd=root)
    assert (root / FEBRUARY).read_bytes() == before
    assert "请先提交这个文件" in cunwu("check", "--fix", "--workers", "1", cwd=root).stderr
    assert (root / FEBRUARY).read_bytes() == before
    Repo(root).commit()
    cunwu("check", "--fix", "--workers", "1", cwd=root)

    assert (root / JANUARY).read_text("utf-8") == wrong
    assert (root / FEBRUARY).read_text("utf-8").splitlines() == [
        "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注",
        "001,2026-02-03,,修水渠,,,,,300.00,,",
    ]
