"""cunwu carry: later tables follow a correction, and nothing else in them changes."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import county_at
from tests.support.git.recording import Records
from tests.support.git.reminders import log_as_published, reminded_of

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出\n"
JANUARY = HEAD + "2026-01-01,上月结转,52000,\n2026-01-20,修水渠,,{}\n"
ROWS = "2026-02-08,收鱼塘承包费,8000,\n2026-02-09,垃圾清运,,850\n"
FEBRUARY = HEAD + "2026-02-01,上月结转,{opening},\n" + ROWS
MARCH = HEAD + "2026-03-01,上月结转,{closing},\n2026-03-09,电费,,120\n"
BALANCES = (
    "日期,摘要,收入,支出,余额\n2026-02-08,收鱼塘承包费,8000,,{both}\n2026-02-09,垃圾清运,,850,{closing}\n"
)
LONE = "2026-02-08,收鱼塘承包费,8000,,\n2026-02-09,垃圾清运,,850,{closing}\n"
OLD = {"opening": 48800, "both": 56800, "closing": 55950}
NEW = {name: amount + 900 for name, amount in OLD.items()}


class Books(Records):
    """A village whose January is still to be corrected from 3200 to 2300."""

    def month(self, number: int) -> Path:
        return self.root / f"content/dong/xi/finance/2026-{number:02}.csv"

    def publish(self, day: str, message: str) -> None:
        log_as_published(self.root)
        self.commit(day, message)

    def correct(self) -> None:
        self.publish("2026-04-01", "初稿")
        self.month(1).write_bytes(JANUARY.format(2300).encode())

    def carry(self, *options: str, code: int = 0) -> str:
        done = cunwu("carry", *options, cwd=self.root)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout

    def needing_reason(self) -> list[str]:
        """Stage everything, and return the periods for which the commit hook would ask a reason."""
        self.git("add", "--all")
        return reminded_of(self.root)


@pytest.fixture
def books(tmp_path: Path) -> Books:
    county_books = Books(county_at(tmp_path / "county"))
    for folder in filter(Path.is_dir, list(county_books.month(1).parents[1].iterdir())):
        shutil.rmtree(folder)
    county_books.month(1).parent.mkdir()
    for number, text in enumerate((JANUARY, FEBRUARY, MARCH), 1):
        county_books.month(number).write_bytes(text.format(3200, **OLD).encode())
    return county_books


@pytest.mark.parametrize(
    ("form", "encoding"),
    [
        (
            f"2026年2月收支明细,,,\n{FEBRUARY},合计,8000,850\n,本月结余,{{closing}},\n".replace("\n", "\r\n"),
            "gbk",
        ),
        (FEBRUARY + ',合计,"{both:,.2f}",850\n', "utf-8-sig"),
        (("上月结余：{opening}元,,,\n" + HEAD + ROWS).replace(",", "\t"), "utf-16"),
        (BALANCES, "utf-8"),
        (FEBRUARY + "2026-02-10,收补助,48800,\n2026-02-11,修路,,48800\n,合计,56800,49650\n", "utf-8"),
    ],
    ids=["totals", "opening-in-total", "title", "balances", "equal-amounts"],
)
def test_only_the_balances_change_in_a_file_as_it_was_saved(books: Books, form: str, encoding: str):
    books.month(2).write_bytes(form.format(**OLD).encode(encoding))
    books.correct()

    assert "期初 55,950.00 → 56,850.00，期末 55,830.00 → 56,730.00" in books.carry("--yes")
    assert books.month(2).read_bytes() == form.format(**NEW).encode(encoding)
    assert books.month(3).read_bytes() == MARCH.format(**NEW).encode()
    assert books.needing_reason() == ["2026-01"]


@pytest.mark.parametrize(("number", "opening"), [(1, b"52000"), (2, b"48800")])
def test_an_opening_that_no_earlier_month_explains_needs_a_reason(books: Books, number: int, opening: bytes):
    books.publish("2026-04-01", "初稿")
    month = books.month(number)
    month.write_bytes(month.read_bytes().replace(opening, b"40000"))

    assert books.needing_reason() == [month.stem]


def test_an_opening_of_nothing_follows_in_its_place(books: Books):
    books.month(2).write_bytes(FEBRUARY.format(opening=0).encode())

    books.carry()

    assert books.month(2).read_bytes() == FEBRUARY.format(**OLD).encode()


def test_an_opening_is_kept_if_its_book_is_missing_from_the_month_before(books: Books):
    head = "日期,摘要,账户,收入,支出\n"
    rows = {
        1: "2026-01-01,上月结转,银行存款,52000,\n2026-01-01,上月结转,现金,900,\n",
        2: "2026-02-01,上月结转,银行存款,52000,\n",
        3: "2026-03-01,上月结转,银行存款,52000,\n2026-03-01,上月结转,现金,700,\n",
    }
    for number, text in rows.items():
        books.month(number).write_bytes((head + text).encode())

    assert "2026年2月" in books.carry(code=1)
    assert books.month(3).read_bytes() == (head + rows[3]).encode()


@pytest.mark.parametrize(
    "form",
    [
        FEBRUARY.replace("850", "85O"),
        FEBRUARY + ",本月结余,55000,\n",
        BALANCES.replace("850", "580"),
        BALANCES.replace("8000", "8800"),
        HEAD + ROWS.replace("850", "580") + ",本月结余,{closing},\n",
    ],
    ids=["unreadable", "closing", "later-entry", "first-entry", "no-opening"],
)
def test_a_month_with_a_slip_of_its_own_is_neither_changed_nor_crossed(books: Books, form: str):
    books.month(2).write_bytes(form.format(**OLD).encode())
    books.correct()

    assert "2026-02.csv" in books.carry(code=1)
    assert books.month(2).read_bytes() == form.format(**OLD).encode()
    assert books.month(3).read_bytes() == MARCH.format(**OLD).encode()


def test_a_missing_month_is_not_crossed(books: Books):
    books.correct()
    books.month(2).unlink()

    assert books.carry() == "没有要结转的\n"


def test_a_statement_follows_the_ledger_that_it_sums_up(books: Books):
    ledger = (
        "日期,主体,账户,类别,摘要,收入,支出\n2026-01-01,村集体,银行,上月结转,上月结转,52000,\n"
        "2026-01-20,村集体,银行,维修养护,修水渠,,{}\n"
    )
    statement = (
        "行次,主体,类别,项目,金额,说明\n1,村集体,上期结余,银行,52000,\n2,村集体,上期结余,合计,52000,\n"
        "3,村集体,收入,合计,0,\n4,村集体,支出,维修养护,{0},\n5,村集体,支出,合计,{0},\n"
        "6,村集体,本期结余,银行,{1},\n7,村集体,本期结余,合计,{1},\n"
    )
    source, summary = books.month(1), books.month(1).parents[1] / "finance_summary/2026Q1.csv"
    summary.parent.mkdir()
    summary.write_bytes(statement.format(3200, 48800).encode())
    source.write_bytes(ledger.format(3200).encode())
    for number in (2, 3):
        idle = ledger.partition("2026-01-20")[0].replace("-01-", f"-0{number}-").replace("52000", "48800")
        books.month(number).write_bytes(idle.encode())
    books.publish("2026-04-01", "初稿")
    source.write_bytes(ledger.format(2300).encode())

    assert "出账 3,200.00 → 2,300.00" in books.carry("--yes")
    assert summary.read_bytes() == statement.format(2300, 49700).encode()
    assert books.needing_reason() == ["2026-01"]


def test_a_closing_that_no_ledger_gives_moves_as_far_as_its_opening(books: Books):
    statement = (
        "行次,主体,类别,项目,金额,说明\n1,村集体,上期结余,银行,{0},\n2,村集体,上期结余,合计,{0},\n"
        "3,村集体,收入,合计,0,\n4,村集体,支出,维修养护,{1},\n5,村集体,支出,合计,{1},\n"
        "6,村集体,本期结余,银行,{2},\n7,村集体,本期结余,合计,{2},\n"
    ).format
    folder = books.month(1).parents[1] / "finance_summary"
    folder.mkdir()
    first, second = folder / "2025Q1.csv", folder / "2025Q2.csv"
    first.write_bytes(statement(5000, 320, 4680).encode())
    second.write_bytes(statement(4680, 80, 4600).encode())
    books.publish("2026-04-01", "初稿")
    first.write_bytes(statement(5000, 230, 4770).encode())

    books.carry("--yes")

    assert second.read_bytes() == statement(4770, 80, 4690).encode()


def test_a_statement_follows_the_one_before_unless_its_own_closing_is_wrong(books: Books):
    text = "项目,金额\n期初余额,{}\n收入,70\n期末余额,{}\n".format
    files = [books.month(1).with_name(f"2025Q{quarter}.csv") for quarter in (1, 2, 3)]
    for file, balances in zip(files, ((100, 170), (200, 270), (270, 430)), strict=True):
        file.write_text(text(*balances))
    books.publish("2026-04-01", "初稿")

    assert "cunwu carry" not in books.carry("--yes", code=1)
    assert [file.read_text() for file in files[1:]] == [text(170, 240), text(270, 430)]
    assert books.needing_reason() == []


@pytest.mark.parametrize(
    "form",
    [
        FEBRUARY + ",本月结余,{closing},\n",
        "日期,摘要,收入,支出,余额\n2026-02-01,上月结转,,,{opening}\n" + LONE,
        BALANCES,
    ],
    ids=["row", "last-entry", "running"],
)
def test_a_stated_closing_is_kept_without_consent(books: Books, form: str):
    books.month(2).write_bytes(form.format(**OLD).encode())
    books.correct()

    printed = books.carry(code=1)

    assert "期末 55,950.00 → 56,850.00" in printed
    assert "存折" in printed
    assert books.month(2).read_bytes() == form.format(**OLD).encode()
    assert books.month(3).read_bytes() == MARCH.format(**OLD).encode()


@pytest.mark.parametrize(("answer", "figures"), [(b"n\n", OLD)])
def test_a_clerk_at_a_terminal_is_asked_about_the_last_running_balance(books: Books, answer, figures):
    books.month(2).write_bytes(BALANCES.format(**OLD).encode())
    books.correct()
    keyboard, terminal = os.openpty()
    os.write(keyboard, answer)

    command = [sys.executable, "-m", "generator.cli", "carry", "--root", books.root]
    subprocess.run(command, stdin=terminal, capture_output=True, check=False, timeout=120)

    os.close(keyboard)
    os.close(terminal)
    assert books.month(2).read_bytes() == BALANCES.format(**figures).encode()


def test_a_statement_that_cannot_follow_is_reported(books: Books):
    summary = books.month(1).parents[1] / "finance_summary/2026Q1.csv"
    summary.parent.mkdir()
    summary.write_text("项目,金额\n期初余额,52000\n收入,8000\n支出,4170\n期末余额,55830\n", "utf-8")
    books.correct()

    assert "报表的期末结余是 55,830.00 元，2026年3月逐笔的账期末是 56,730.00 元" in books.carry()


@pytest.mark.parametrize("opening", ["", "2026-01-21,上月结转,{opening},\n"], ids=["bare", "own-opening"])
def test_a_correction_crosses_a_month_that_is_split_by_date(books: Books, opening: str):
    second = books.month(1).with_name("2026-01--2.csv")
    form = HEAD + opening + "2026-01-25,收押金,30,\n2026-01-26,买纸,,30\n"
    second.write_bytes(form.format(**OLD).encode())
    books.correct()

    books.carry()

    assert second.read_bytes() == form.format(**NEW).encode()
    assert books.month(2).read_bytes() == FEBRUARY.format(**NEW).encode()
    assert books.month(3).read_bytes() == MARCH.format(**NEW).encode()


def test_a_further_file_whose_opening_never_connected_may_be_another_book(books: Books):
    second = books.month(3).with_name("2026-03--2.csv")
    text = HEAD + "2026-03-20,上月结转,86000,\n2026-03-25,买纸,,30\n"
    second.write_bytes(text.encode())
    books.correct()

    assert "2026-03--2.csv" in books.carry(code=1)
    assert second.read_bytes() == text.encode()


@pytest.mark.parametrize("names", [("2026-02--bank", "2026-02--cash"), ("2026-02 银行", "2026-02 现金")])
def test_a_book_follows_into_a_file_of_its_own_and_back(books: Books, names: tuple[str, str]):
    head = "日期,摘要,账户,收入,支出\n"
    january = (
        head + "2026-01-01,上月结转,银行,52000,\n2026-01-01,上月结转,现金,900,\n2026-01-20,修水渠,银行,,{}\n"
    )
    files = {
        names[0]: head + "2026-02-01,上月结转,银行,{opening},\n2026-02-08,收鱼塘承包费,银行,8000,\n",
        names[1]: head + "2026-02-01,上月结转,现金,900,\n2026-02-09,买纸,现金,,30\n",
        "2026-03": head + "2026-03-01,上月结转,银行,{both},\n2026-03-01,上月结转,现金,870,\n",
    }
    books.month(2).unlink()
    books.month(1).write_bytes(january.format(3200).encode())
    for name, form in files.items():
        books.month(1).with_name(f"{name}.csv").write_bytes(form.format(**OLD).encode())
    books.publish("2026-04-01", "初稿")
    books.month(1).write_bytes(january.format(2300).encode())

    books.carry()

    for name, form in files.items():
        assert books.month(1).with_name(f"{name}.csv").read_bytes() == form.format(**NEW).encode()


def test_a_period_that_includes_an_idle_book_is_reported(books: Books):
    head = "日期,摘要,账户,收入,支出\n"
    january = (
        head + "2026-01-01,上月结转,银行,52000,\n2026-01-01,上月结转,现金,900,\n2026-01-20,修水渠,银行,,{}\n"
    )
    books.month(1).write_bytes(january.format(3200).encode())
    books.month(2).write_bytes((head + "2026-02-01,上月结转,现金,900,\n2026-02-09,买纸,现金,,30\n").encode())
    books.month(3).unlink()
    books.publish("2026-04-01", "初稿")
    books.month(1).write_bytes(january.format(2300).encode())

    assert "银行：期末 48,800.00 → 49,700.00" in books.carry()


def test_the_reviewer_is_told_of_a_period_whose_balances_are_computed(books: Books):
    books.month(2).write_bytes((HEAD + ROWS).encode())
    books.correct()

    printed = cunwu("diff", cwd=books.root).stdout

    assert "「2026年2月 财务收支」跟着改：期初 48,800.00 → 49,700.00" in printed
