"""The commit hook asks a reason for what corrects a published record, and for nothing else."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import EXAMPLES, changed, county_at
from tests.support.git.reminders import log_as_published, reminded_of
from tests.support.git.repositories import Repo, copy_of

pytestmark = pytest.mark.slow

VILLAGE = "content/dong/he"
JANUARY = f"{VILLAGE}/finance/2026-01.csv"
CASH = f"{VILLAGE}/finance/2026-01--cash.csv"
HEADER = "日期,账户,类别,摘要,收入,支出\n"
BANK_ROWS = "2026-01-01,银行,上月结转,上月结转,90000,\n2026-01-05,银行,杂项甲,修路砂石,,7800\n"
CASH_ROWS = "2026-01-01,现金,上月结转,上月结转,2000,\n2026-01-09,现金,办公费,买纸,,960\n"


def make_county(root: Path) -> None:
    repo = Repo(county_at(root, EXAMPLES / "good/empty-register"))
    repo.write(JANUARY, HEADER + BANK_ROWS + CASH_ROWS)
    log_as_published(root)
    repo.commit()


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    return Repo(copy_of(make_county, tmp_path / "county"))


def reminded(county: Repo) -> list[str]:
    county.git("add", "--all")
    return reminded_of(county.root)


def split(county: Repo) -> None:
    county.write(JANUARY, HEADER + BANK_ROWS)
    county.write(CASH, HEADER + CASH_ROWS)


def test_splitting_a_month_needs_no_reason(county: Repo):
    split(county)

    assert reminded(county) == []


def test_a_published_row_is_corrected_in_the_file_that_has_it_now(county: Repo):
    split(county)
    county.commit()
    changed(county.root, CASH, ("960", "690"))

    assert reminded(county) == ["2026-01--cash"]


def test_going_back_to_the_published_value_needs_no_reason(county: Repo):
    changed(county.root, JANUARY, ("960", "690"))
    county.commit()
    changed(county.root, JANUARY, ("690", "960"))

    assert reminded(county) == []


def test_a_record_that_was_never_published_needs_no_reason(county: Repo):
    february = JANUARY.replace("-01", "-02")
    county.write(february, HEADER + "2026-02-09,现金,办公费,买笔,,35\n")
    county.commit()
    changed(county.root, february, ("35", "53"))

    assert reminded(county) == []


def test_the_hook_asks_a_reason_for_a_new_file_that_changes_what_counts_as_spending(county: Repo):
    county.write(f"{VILLAGE}/words.csv", "item,column,word,standard\nfinance,category,杂项甲,归还借款\n")
    county.git("add", "--all")
    county.write(".git/message", "记录\n")

    done = cunwu("privacy", "scan", "--message", ".git/message", cwd=county.root)

    assert JANUARY in done.stdout + done.stderr
