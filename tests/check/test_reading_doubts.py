"""A new doubt about the reading of a file is an error, unless a control figure or an answer settles it."""

from __future__ import annotations

from decimal import Decimal
from random import Random

import pytest

from generator.check.check_village import check_tables
from generator.core.values.period import read_stem
from generator.core.values.proof import is_unsettled
from generator.core.values.resource import Package, Resource
from generator.importer.staging.preview_checks import StagedTable, with_staged
from tests.support.counties import sample_config
from tests.support.importer.outcomes import sample_item, sample_village
from tests.support.sample import AS_OF

HEAD = "date,description,income,expense,remarks"
OPENING = "2026-10-01,Opening balance,52000,,"
RENT = "2026-10-08,Fish pond rent,8000,,"
REPAIR = "2026-10-20,Canal repair,,3200,"
# For each doubt, rows that raise it and the closing balance that they give as they are written.
DOUBTS = {
    "reversal-untold": (["2026-10-20,Canal repair,,-3200,"], 63200),
    "repeated": ([REPAIR, REPAIR], 53600),
    "amount-missing": (["2026-10-20,Canal repair,,,"], 60000),
}


def checked(**months: str) -> list[Resource]:
    """Return the checked ledgers of a new village. A key such as m10_csv gives the month and the format."""
    tables = []
    for name, text in months.items():
        month, suffix = name.removeprefix("m").split("_")
        period, slug = read_stem(f"2026-{month}")
        path = f"content/finance/2026-{month}.{suffix}"
        tables.append(StagedTable(sample_item("finance"), period, slug, path, text.encode()))
    package = with_staged(Package(sample_village("shiqiao"), (), (), ()), tables, ())
    return list(check_tables(package, sample_config(), AS_OF).resources)


def errors(*rows: str) -> list[tuple[str, int | None]]:
    [ledger] = checked(m10_csv="\n".join([HEAD, *rows, ""]))
    return [(error.code, error.place.line) for error in ledger.errors]


@pytest.mark.parametrize("code", DOUBTS)
def test_an_unproved_doubt_is_an_error_at_its_row(code):
    rows, _closing = DOUBTS[code]

    assert errors(OPENING, RENT, *rows) == [(code, 3 + len(rows))]


@pytest.mark.parametrize("code", DOUBTS)
def test_the_opening_and_closing_balances_settle_a_doubt_about_an_amount(code):
    rows, closing = DOUBTS[code]

    assert errors(OPENING, RENT, *rows, f"2026-10-31,Closing balance,{closing},,") == []


@pytest.mark.parametrize("code", DOUBTS)
def test_the_mark_keeps_an_honest_row(code):
    *others, doubted = DOUBTS[code][0]

    assert errors(OPENING, RENT, *others, f"{doubted}[separate entry]") == []


@pytest.mark.parametrize(("category", "is_advised"), [("Pond", False), ("", True)])
def test_a_category_is_advised_only_for_a_row_without_one(category: str, is_advised: bool):
    rows = [f"{OPENING},", f"{RENT},Pond", f"2026-10-20,Balance,60001,,,{category}"]

    [ledger] = checked(m10_csv="\n".join([f"{HEAD},category", *rows, ""]))

    [doubt] = ledger.errors
    assert doubt.code == "row-doubt"
    assert ("类别" in doubt.hint) == is_advised


def test_a_total_does_not_prove_that_a_repeated_row_is_right():
    assert errors(OPENING, RENT, REPAIR, REPAIR, ",Total,8000,6400,") == [("repeated", 5)]


def test_the_next_month_s_stated_opening_is_a_closing_balance():
    october = "\n".join([HEAD, OPENING, REPAIR, REPAIR, ""])

    ledgers = checked(m10_csv=october, m11_csv=f"{HEAD}\n2026-11-01,Opening balance,45600,,\n")

    assert [ledger.errors for ledger in ledgers] == [[], []]


def test_no_figure_proves_a_text():
    lost = "2026-10-20,???,,3200,"

    assert errors(OPENING, lost, "2026-10-31,Closing balance,48800,,") == [("cell-characters-lost", 3)]


def test_no_later_balance_is_computed_from_a_doubted_ledger():
    october = "\n".join([HEAD, OPENING, RENT, "2026-10-20,Canal repair,,-3200,", ""])

    _october, november = checked(m10_csv=october, m11_csv=f"{HEAD}\n2026-11-05,Hall hire,400,,\n")

    assert list(november.table.column("结余")) == [None]


@pytest.mark.parametrize(
    ("written", "codes"),
    [("Repair of pump #2", ["yaml-comment"]), ("Pump # 2", ["yaml-comment"]), ("Pump  # ask Li", [])],
)
def test_a_hash_in_yaml_stops_the_file_unless_it_is_set_off_as_a_comment(written, codes):
    text = f"entries:\n  - date: 2026-10-20\n    description: {written}\n    expense: 3200\n"

    [ledger] = checked(m10_yaml=f"opening_balance: 52000\n{text}")

    assert [error.code for error in ledger.errors] == codes


Entry = dict[str, str]
COLUMNS = HEAD.split(",")
WORK = ("Canal", "Road", "Hall", "Pond", "Bridge", "Well", "Orchard")


def honest_entries(chance: Random) -> list[Entry]:
    entries = []
    for day, work in enumerate(chance.sample(WORK, chance.randint(3, 6)), 2):
        side, kind = chance.choice([("income", "rent"), ("expense", "repair")])
        amount = str(chance.randint(1001, 9999))
        entries.append({"date": f"2026-10-{day:02}", "description": f"{work} {kind}", side: amount})
    return entries


def mistyped(entries: list[Entry], mistake: str, row: int) -> list[Entry]:
    entry = dict(entries[row])
    side, other = ("income", "expense") if "income" in entry else ("expense", "income")
    amount = entry[side]
    match mistake:
        case "sign":
            entry[side] = f"-{amount}"
        case "other side":
            entry[other] = entry.pop(side)
        case "remarks":
            entry["remarks"] = entry.pop(side)
        case "thousands":
            entry[side] = f"{amount[0]}.{amount[1:]}"
        case "hash":
            entry["description"] += " #2"
    return [*entries[: row + (mistake == "repeat")], entry, *entries[row + 1 :]]


def as_csv(entries: list[Entry], closing: int | None) -> str:
    rows = [",".join(entry.get(name, "") for name in COLUMNS) for entry in entries]
    last = [f"2026-10-31,Closing balance,{closing},,"] if closing else []
    return "\n".join([HEAD, OPENING, *rows, *last, ""])


def as_yaml(entries: list[Entry], closing: int | None) -> str:
    rows = ["  - " + "\n    ".join(f"{name}: {text}" for name, text in entry.items()) for entry in entries]
    last = [f"closing_balance: {closing}"] if closing else []
    return "\n".join(["opening_balance: 52000", "entries:", *rows, *last, ""])


@pytest.mark.parametrize("mistake", ["sign", "other side", "remarks", "repeat", "thousands", "hash"])
def test_one_typing_mistake_gives_no_wrong_sum_and_no_published_doubt(mistake):
    chance = Random(mistake)
    for suffix, write in [("csv", as_csv), ("yaml", as_yaml)]:
        entries = honest_entries(chance)
        sums = [sum(int(entry.get(side, 0)) for entry in entries) for side in ("income", "expense")]
        closing = 52000 + sums[0] - sums[1]
        typed = mistyped(entries, mistake, chance.randrange(len(entries)))
        honest, proved, unproved = (
            checked(**{f"m10_{suffix}": write(rows, figure)})[0]
            for rows, figure in [(entries, closing), (typed, closing), (typed, None)]
        )

        assert not honest.errors
        assert proved.errors or sums_of(proved) == sums, write(typed, closing)
        assert unproved.errors or not any(map(is_unsettled, unproved.findings)), write(typed, None)
        # Without a control figure, nothing in the file reveals an amount on the wrong side.
        assert unproved.errors or mistake == "other side" or sums_of(unproved) == sums, write(typed, None)


def sums_of(ledger: Resource) -> list[Decimal]:
    return [sum(ledger.table.amounts(name), Decimal(0)) for name in ("收入", "支出")]
