"""A village has the same balances, however its books are divided into files."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.check.bank_marks.bank_ledger import bank_ledger
from generator.check.cross_checks.village_books import Books
from generator.render.data.ledger_summary import balance_of, by_period
from generator.render.data.village_data import VillageData
from generator.render.village.year.ledger_charts import in_yuan
from tests.support.pages.drawing import SmallCounty

TODAY = date(2027, 1, 15)
HEAD = "日期,摘要,收入,支出,余额\n"
BANK = "日期,摘要,收入,支出,余额,账户\n"
OWNERS = "date,description,income,expense,balance,entity\n"
OPENING = "10-1,上月结转,,,9000"
RENT = "10-5,收租金,700,,"
POWER = "10-12,付电费,,400,"
PAPER = "10-25,买纸,,50,"
PENS = "11-3,买笔,,20,"
# The opening and the closing balance of October and of November.
TRUE = [(9000, 9250), (9250, 9230)]


def plain(*rows: str) -> str:
    return HEAD + "".join(f"{row}\n" for row in rows)


def bank(*rows: str) -> str:
    return BANK + "".join(f"{row},银行\n" for row in rows)


def village_with(root: Path, files: dict[str, str]) -> VillageData:
    county = SmallCounty(root)
    for name, text in files.items():
        county.put(f"finance/{name}.csv", text)
    return county.book(TODAY)


def balances(village: VillageData) -> list[tuple[object, object]]:
    periods = by_period(village.summaries.values())
    assert [in_yuan(period).closing for period in periods] == [
        balance_of([period]).total for period in periods
    ]
    return [(in_yuan(period).opening, in_yuan(period).closing) for period in periods]


def codes(village: VillageData) -> list[str]:
    findings = (finding for finding in village.checked_village.findings if "/finance/2" in finding.place.file)
    return [finding.code for finding in findings if finding.code != "publication-missing"]


SPLITS = {
    "no second opening": {"2026-10": (OPENING, RENT), "2026-10--2": (POWER, PAPER)},
    "a second opening": {"2026-10": (OPENING, RENT), "2026-10--2": ("10-1,上月结转,,,9700", POWER, PAPER)},
    "running balances": {
        "2026-10": (OPENING, f"{RENT}9700"),
        "2026-10--2": (f"{POWER}9300", f"{PAPER}9250"),
    },
    "three parts": {"2026-10": (OPENING, RENT), "2026-10--3": (POWER,), "2026-10--2": (PAPER,)},
    "the later part first": {"2026-10": (POWER, PAPER), "2026-10--2": (OPENING, RENT)},
    "slugs in words": {"2026-10--early": (OPENING, RENT), "2026-10--late": (POWER, PAPER)},
}


@pytest.mark.parametrize(
    ("table", "november"),
    [(plain, (PENS,)), (bank, ("11-1,上月结转,,,9250", f"{PENS}9230"))],
    ids=["bare", "stated"],
)
@pytest.mark.parametrize("parts", SPLITS.values(), ids=SPLITS)
def test_a_month_split_by_date_is_one_book(tmp_path: Path, parts, table, november):
    files = {name: table(*rows) for name, rows in {**parts, "2026-11": november}.items()}

    village = village_with(tmp_path, files)

    assert balances(village) == TRUE
    assert codes(village) == []


OTHER_DIVISIONS = {
    "income apart from spending": {
        "2026-10": bank(OPENING, POWER, PAPER),
        "2026-10--2": bank(RENT),
        "2026-11": bank(PENS),
    },
    "files named after the book": {
        "2026-10 bank": plain(OPENING, RENT),
        "2026-10 bank--2": plain(POWER, PAPER),
        "2026-11 bank": plain(PENS),
    },
    "parts that leave out the account": {
        "2026-09": bank("9-1,上月结转,,,9000"),
        "2026-10": plain(RENT),
        "2026-10--2": plain(POWER, PAPER),
        "2026-11": plain(PENS),
    },
    "unnamed parts whose dates overlap": {
        "2026-10": plain(OPENING, RENT, PAPER),
        "2026-10--2": plain(POWER),
        "2026-11": plain(PENS),
    },
    "the opening in the file with the later entries": {
        "2026-10": plain(RENT),
        "2026-10--2": plain(OPENING, POWER, PAPER),
        "2026-11": plain(PENS),
    },
    "an unnamed book that changes its slug": {
        "2026-10--east": plain(OPENING, RENT, POWER, PAPER),
        "2026-11--west": plain(PENS),
    },
    "a numbered file alone": {"2026-10--2": bank(OPENING, RENT, POWER, PAPER), "2026-11": bank(PENS)},
}


@pytest.mark.parametrize("files", OTHER_DIVISIONS.values(), ids=OTHER_DIVISIONS)
def test_a_book_continues_in_whichever_file_has_it(tmp_path: Path, files: dict[str, str]):
    village = village_with(tmp_path, files)

    assert balances(village)[-2:] == TRUE
    assert codes(village) == []


def test_groups_keep_their_balances_through_a_month_in_one_file(tmp_path: Path):
    joined = "2026-10-05,Rent,700,,,Group 1\n2026-10-06,Pump,,60,,Group 2\n"
    files = {
        "2026-09 group 1": plain("9-1,上月结转,,,800"),
        "2026-09 group 2": plain("9-1,上月结转,,,300"),
        "2026-10--groups": OWNERS + joined,
        "2026-11 group 1": plain(PENS),
        "2026-11 group 2": plain("11-8,收租金,5,,"),
    }

    village = village_with(tmp_path, files)

    assert balances(village) == [(1100, 1100), (1100, 1740), (1740, 1725)]
    assert codes(village) == []


def errors(village: VillageData) -> list[tuple[str, str]]:
    findings = (finding for finding in village.checked_village.findings if finding.is_error)
    return [(Path(finding.place.file).stem, finding.code) for finding in findings]


@pytest.mark.parametrize(
    ("earlier", "name"),
    [({}, "2026-10--2"), ({"2026-09": plain("9-1,上月结转,,,9000")}, "2026-10--east")],
    ids=["first", "later"],
)
@pytest.mark.parametrize(
    ("opening", "entry"), [(9000, "10-2,买纸,,50,"), (500, "10-8,买纸,,50,"), (0, PAPER)]
)
def test_a_second_opening_that_does_not_connect_is_an_error(tmp_path: Path, earlier, name, opening, entry):
    files = {"2026-10": plain(OPENING, RENT, POWER), name: plain(f"10-1,期初余额,,,{opening}", entry)}

    village = village_with(tmp_path, earlier | files)

    assert errors(village) == [(name, "continuity")]
    assert balances(village)[-1] == (9000, 9300)


def test_another_slug_in_the_next_month_does_not_start_a_new_book(tmp_path: Path):
    files = {"2026-10": plain(OPENING, RENT), "2026-11--west": plain("11-1,上月结转,,,500", PENS)}

    assert errors(village_with(tmp_path, files)) == [("2026-11--west", "continuity")]


@pytest.mark.parametrize(
    ("opening", "codes"), [(9000, ["period-split"]), (9700, ["period-split"]), (500, [])]
)
def test_an_unnamed_file_may_not_open_with_the_money_of_a_named_one(tmp_path: Path, opening, codes):
    files = {"2026-10": bank(OPENING, RENT), "2026-10--2": plain(f"10-1,期初余额,,,{opening}", POWER)}

    assert codes == [code for _name, code in errors(village_with(tmp_path, files))]


def test_named_books_may_open_with_the_same_amount(tmp_path: Path):
    files = {"2026-10 bank": plain(OPENING, RENT), "2026-10 cash": plain(OPENING, POWER)}

    village = village_with(tmp_path, files)

    assert (balances(village), errors(village)) == ([(18000, 18300)], [])


def test_a_part_that_opens_with_another_amount_is_an_error(tmp_path: Path):
    files = {"2026-10": bank(OPENING, RENT), "2026-10--2": bank("10-11,上期结转,,,9600", POWER)}

    assert codes(village_with(tmp_path, files)) == ["continuity"]


def test_a_correction_that_the_later_part_does_not_follow_is_an_error(tmp_path: Path):
    files = {
        "2026-10": bank(OPENING, "10-5,收租金,800,,9800"),
        "2026-10--2": bank(f"{POWER}9300", f"{PAPER}9250"),
    }

    assert codes(village_with(tmp_path, files)) == ["continuity"]


CORRECTED = (OPENING, "10-5,收租金,800,,")
# Later parts that still follow a rent of 700.
STALE_PARTS = {
    "running balances": (f"{POWER}9300", f"{PAPER}9250"),
    "an opening on the first day": ("10-1,上月结转,,,9700", POWER, PAPER),
    "an undated opening": (",Balance brought forward,,,9700", POWER, PAPER),
    "an opening on the day of the last entry": ("10-5,上期结转,,,9700", "10-5,付电费,,400,"),
}


@pytest.mark.parametrize("later", STALE_PARTS.values(), ids=STALE_PARTS)
def test_a_later_part_that_does_not_follow_a_correction_is_not_added_up(tmp_path: Path, later):
    parts = {"2026-10": plain(*CORRECTED), "2026-10--2": plain(*later)}

    village = village_with(tmp_path, {"2026-09": plain("9-1,上月结转,,,9000"), **parts})

    assert balances(village)[-1] == (9000, 9800)
    assert codes(village) == ["continuity"]


def test_only_the_part_that_does_not_follow_is_asked_about(tmp_path: Path):
    files = {
        "2026-10": plain(*CORRECTED),
        "2026-10--2": plain(POWER),
        "2026-10--3": plain(f"{PAPER}9250"),
    }

    [finding] = (
        finding for finding in village_with(tmp_path, files).checked_village.findings if finding.is_error
    )

    assert finding.place.file.endswith("2026-10--3.csv")
    assert (finding.facts["opening"], finding.facts["closing"]) == ("9,300.00", "9,400.00")


@pytest.mark.parametrize("rows", [("10-12,付电费,,4OO,", PAPER), ("10-1,期初余额,,,500", POWER)])
def test_no_balance_is_computed_from_one_part_alone(tmp_path: Path, rows: tuple[str, ...]):
    files = {"2026-10": bank(OPENING, RENT), "2026-10--2": bank(*rows), "2026-11": bank(PENS)}

    assert balances(village_with(tmp_path, files))[-1] == (None, None)


def test_the_bank_is_compared_with_the_whole_month(tmp_path: Path):
    village = village_with(tmp_path, {"2026-10": bank(POWER, PAPER), "2026-10--2": bank(OPENING, RENT)})

    [months] = bank_ledger(Books(village.checked_village.package, village.config, TODAY)).values()

    assert [(month.opening, month.closing) for month in months.values()] == TRUE[:1]
