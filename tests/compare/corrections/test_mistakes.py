"""A change that only follows or repeats a mistake adds nothing, also if it is published later."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.audit.flags.corrections.changed_records import VanishedRows
from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.corrections.correction_cases import CorrectionCase
from generator.audit.flags.legacy.former_flags import former_flags
from generator.compare.corrections.mistakes import count_mistakes, mistakes_of
from generator.compare.corrections.moved_money import moved_money
from tests.support.pages.corrections import LINE, Corrections
from tests.support.pages.drawing import ledger
from tests.support.pages.public_corrections import Public

pytestmark = pytest.mark.slow

SECOND_PART = "finance/2026-09--2.csv"
GROUP = "finance/2026-09--3.csv"
OCTOBER = "finance/2026-10.csv"
STATEMENT = "finance_summary/2026-09.csv"


def second_part(spent: int) -> str:
    return ledger(f"20,修渠,村集体,银行,维修养护,,{spent}.00,")


def october(opening: int) -> str:
    return ledger(f"1,上月结转,村集体,银行,上月结转,,,{opening}.00").replace("2026-09", "2026-10")


def group_book(spent: int) -> str:
    return ledger("1,上月结转,一组,银行,上月结转,,,500.00", f"25,路灯,一组,银行,维修养护,,{spent}.00,")


def october_with_group(opening: int) -> str:
    rows = ("1,上月结转,村集体,银行,上月结转,,,300.00", f"1,上月结转,一组,银行,上月结转,,,{opening}.00")
    return ledger(*rows).replace("2026-09", "2026-10")


def statement(repairs: int, other: int = 380) -> str:
    return (
        "行次,主体,类别,项目,金额\n1,村集体,上期结余,合计,1000.00\n"
        f"2,村集体,支出,修渠用款,{repairs}.00\n3,村集体,支出,杂项用款,{other}.00\n"
        f"4,村集体,本期结余,合计,{1000 - repairs - other}.00\n"
    )


def statement_without_totals(other: int) -> str:
    return (
        "类别,项目,金额\n上期结余,上期结余,1000.00\n"
        f"支出,修渠用款,320.00\n支出,杂项用款,{other}.00\n本期结余,本期结余,{680 - other}.00\n"
    )


def posting(item: str, stem: str) -> str:
    return LINE.replace("财务收支,2026-09", f"{item},{stem}")


POSTINGS = (
    LINE,
    posting("财务收支", "2026-09--2"),
    posting("财务收支", "2026-10"),
    posting("财务收支报表", "2026-09"),
)


class County:
    """September in two parts, October, and September's statement. All were public on 9 October."""

    def __init__(self, corrections: Corrections) -> None:
        self._corrections = corrections
        self.register = corrections.county.register
        self.register(*POSTINGS)
        self.change(
            "2026-10-09", {SECOND_PART: second_part(320), OCTOBER: october(300), STATEMENT: statement(320)}
        )

    def change(self, day: str, files: dict[str, str]) -> None:
        for name, text in files.items():
            self._corrections.county.put(name, text)
        self._corrections.records.commit(day)
        if isinstance(self._corrections, Public):
            self._corrections.publish(day)

    def book(self):
        return self._corrections.book()

    def mistakes(self) -> list[tuple[str, int]]:
        """Return the file and the amount of each mistake since 9 October, newest first."""
        corrections = (mistake.correction for mistake in mistakes_of(self.book().corrections.entries))
        later = (correction for correction in corrections if correction.day.day > 9)
        return [("/".join(change.path.split("/")[-2:]), moved_money(change)) for change in later]


@pytest.fixture(params=[Public, Corrections], ids=["with a log", "without a log"])
def county(request: pytest.FixtureRequest, tmp_path: Path) -> County:
    return County(request.param(tmp_path / "county"))


def test_later_changes_that_follow_a_correction_add_no_mistake(county: County):
    county.change("2026-10-11", {SECOND_PART: second_part(230)})
    county.change("2026-10-12", {OCTOBER: october(390)})
    county.change("2026-10-13", {STATEMENT: statement(230)})

    assert county.mistakes() == [(SECOND_PART, 90)]


def test_an_idle_balance_restated_before_its_book_adds_no_mistake(county: County):
    county.register(*POSTINGS, posting("财务收支", "2026-09--3"))
    county.change("2026-10-09", {GROUP: group_book(spent=40)})

    county.change("2026-10-11", {OCTOBER: october_with_group(460)})
    county.change("2026-10-11", {GROUP: group_book(spent=70), OCTOBER: october_with_group(430)})

    assert county.mistakes() == [(GROUP, 30)]


def test_an_opening_that_the_book_does_not_give_is_a_mistake_of_its_own(county: County):
    county.change("2026-10-11", {SECOND_PART: second_part(230), OCTOBER: october(210)})

    assert sorted(county.mistakes()) == [(SECOND_PART, 90), (OCTOBER, 90)]


@pytest.mark.parametrize(
    ("repairs", "other", "amount"),
    [(230, 387, 7), (410, 380, 90)],
    ids=["beside the repeated line", "in the other direction"],
)
def test_a_statement_counts_with_only_its_own_mistake(county: County, repairs: int, other: int, amount: int):
    files = {SECOND_PART: second_part(230), OCTOBER: october(390), STATEMENT: statement(repairs, other)}

    county.change("2026-10-11", files)

    assert sorted(county.mistakes()) == [(SECOND_PART, 90), (STATEMENT, amount)]


def test_a_line_above_a_total_that_the_reader_adds_is_a_mistake_of_its_own(tmp_path: Path):
    county = County(Public(tmp_path / "county"))
    county.change("2026-10-09", {STATEMENT: statement_without_totals(380)})

    county.change("2026-10-11", {SECOND_PART: second_part(230), STATEMENT: statement_without_totals(387)})

    assert sorted(county.mistakes()) == [(SECOND_PART, 90), (STATEMENT, 7)]


def test_followers_that_the_register_declares_are_listed_under_their_cause(county: County):
    declared = (
        line.replace(",1,公开,", ",2,更正,").replace("10-09", "10-11") + "抄错" for line in POSTINGS[1:]
    )
    county.register(*POSTINGS, *declared)
    county.change(
        "2026-10-11", {SECOND_PART: second_part(230), OCTOBER: october(390), STATEMENT: statement(230)}
    )
    entries = [entry for entry in county.book().corrections.entries if entry.day.day > 9]

    [mistake] = mistakes_of(entries)

    assert (len(entries), len(mistake.repeats), count_mistakes(entries)) == (3, 2, 1)


def test_a_statement_still_follows_an_entry_that_later_moves_to_another_file(county: County):
    repair = "20,修渠,村集体,银行,维修养护,,320.00,"
    gravel = "21,碎石,村集体,银行,维修养护,,50.00,"
    county.change(
        "2026-10-11", {SECOND_PART: ledger(repair, gravel), OCTOBER: october(250), STATEMENT: statement(370)}
    )
    county.change("2026-10-12", {SECOND_PART: ledger(repair), GROUP: ledger(gravel)})

    assert [amount for _file, amount in county.mistakes()] == [50]


def test_deleting_the_posted_file_of_a_named_book_is_a_correction(tmp_path: Path):
    corrections = Corrections(tmp_path / "county")
    county = County(corrections)
    named_book = "finance/2026-10 一组.csv"
    county.register(*POSTINGS, posting("财务收支", "2026-10--book-group-1"))
    county.change("2026-10-09", {named_book: group_book(40).replace("2026-09", "2026-10")})

    (corrections.county.root / "content/yunxi/liuhe" / named_book).unlink()
    county.change("2026-10-11", {})

    assert [file for file, _amount in county.mistakes()] == [named_book]


def test_deleting_a_posted_ledger_is_a_correction_although_a_group_s_file_stays(tmp_path: Path):
    corrections = Corrections(tmp_path / "county")
    county = County(corrections)
    county.register(*POSTINGS, posting("财务收支", "2026-10--book-group-1"))
    county.change("2026-10-09", {"finance/2026-10 一组.csv": group_book(40).replace("2026-09", "2026-10")})

    (corrections.county.root / "content/yunxi/liuhe" / OCTOBER).unlink()
    county.change("2026-10-11", {})

    assert [file for file, _amount in county.mistakes()] == [OCTOBER]


def move_gravel(county: County, *others: str) -> None:
    """Publish a payment in September, and then move it to October, which also gains the ``others``."""
    repair = "20,修渠,村集体,银行,维修养护,,320.00,"
    gravel = "21,碎石,村集体,银行,维修养护,,50.00,"
    county.change(
        "2026-10-09", {SECOND_PART: ledger(repair, gravel), OCTOBER: october(250), STATEMENT: statement(370)}
    )
    later = ledger("1,上月结转,村集体,银行,上月结转,,,300.00", gravel, *others).replace("2026-09", "2026-10")
    county.change("2026-10-11", {SECOND_PART: ledger(repair), OCTOBER: later, STATEMENT: statement(320)})


def test_an_entry_that_moves_to_another_period_is_one_mistake_on_two_pages(county: County):
    move_gravel(county)
    entries = [entry for entry in county.book().corrections.entries if entry.day.day > 9]

    [mistake] = mistakes_of(entries)

    assert mistake.correction.path.endswith(SECOND_PART)
    assert any(repeat.path.endswith(OCTOBER) for repeat in mistake.repeats)
    assert sum(map(moved_money, entries)) == 50
    assert not VanishedRows().marks(CorrectionCase(mistake.correction, None, None, None))


def test_a_period_that_receives_an_entry_counts_with_only_its_own_mistake(county: County):
    move_gravel(county, "22,电费,村集体,银行,维修养护,,7.00,")

    assert sorted(county.mistakes()) == [(SECOND_PART, 50), (OCTOBER, 7)]


def test_the_flags_that_were_raised_on_followers_can_keep_their_answers(county: County):
    county.change(
        "2026-10-11", {SECOND_PART: second_part(230), OCTOBER: october(390), STATEMENT: statement(230)}
    )
    book = county.book()
    books = CorrectedBooks(book.checked_village, book.config, book.corrections)

    subjects = {flag.subject.partition("/changed/")[0] for flag in former_flags(books)}

    assert subjects >= {"finance/2026-10", "finance_summary/2026-09"}
