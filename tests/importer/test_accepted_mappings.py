"""An accepted proposal applies to its own sheet, and a saved one never reverses another list."""

from __future__ import annotations

import shutil
from decimal import Decimal
from pathlib import Path

import pytest
from click.testing import CliRunner

from generator.commands.clerk.import_sheets import import_sheets
from tests.support.counties import county_at, lean, verdict_on

pytestmark = pytest.mark.slow

FOLDER = "content/dong/xi/finance"
PAID = "date,wording,figure\n2025-01-03,Wall paint,30\n2025-02-04,New brooms,45\n"
RECEIVED = "date,wording,figure\n2025-02-20,Market stall,700\n2025-03-21,Hall hire,200\n"
LATER = "date,wording,figure\n2025-04-20,Wall paint,11\n"
PROPOSED = "[mapping-proposed]"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    county = lean(county_at(tmp_path / "county"))
    shutil.rmtree(county / FOLDER)
    return county


def imported(root: Path, options: str = "", **sheets: str) -> str:
    """Import a CSV file for each of ``sheets``, and return the output."""
    paths = [root.parent / f"{name}.csv" for name in sheets]
    for path in paths:
        path.write_text(sheets[path.stem], "utf-8")
    place = ["--root", str(root), "--village", "xi", "--as-of", "2026-03-01"]
    arguments = [*map(str, paths), *place, *options.split()]
    return CliRunner().invoke(import_sheets, arguments, catch_exceptions=False).output


def totals(root: Path) -> tuple[Decimal, ...]:
    ledgers = verdict_on(root).checked_villages["xi"].package.of_item("finance")
    return tuple(
        sum((amount for ledger in ledgers for amount in ledger.table.amounts(side)), Decimal(0))
        for side in ("收入", "支出")
    )


def test_each_file_takes_its_own_answer_and_the_next_is_asked_again(root):
    assert "b.csv:1" in imported(root, a=PAID, b=RECEIVED)

    imported(root, "--accept a.csv:1 --accept b.csv:2", a=PAID, b=RECEIVED)

    assert PROPOSED in imported(root, c=LATER)
    assert totals(root) == (900, 75)


@pytest.mark.parametrize(
    ("option", "expected"), [("", (0, 86)), ("--accept 2", (11, 75)), ("--accept 9", (0, 75))]
)
def test_a_saved_direction_applies_only_without_a_new_answer(root, option, expected):
    imported(root, "--accept 1", a=PAID)

    imported(root, option, b=LATER)

    assert totals(root) == expected


@pytest.mark.parametrize(
    "sheets",
    [
        {"Income": LATER},
        {"b": LATER, "c": LATER.replace("-20,", "-25,")},
        {"b": LATER.replace("Wall paint", "Market stall")},
    ],
    ids=["named for the other side", "two lists of one month", "new words"],
)
def test_a_list_that_may_be_of_the_other_side_is_asked_about(root, sheets):
    imported(root, "--accept 1", a=PAID)

    assert PROPOSED in imported(root, "--replace", **sheets)
    assert totals(root) == (0, 75)


def test_no_month_is_written_while_the_other_list_is_refused(root):
    imported(root, "--accept a.csv:1", a=PAID, b=RECEIVED)

    assert totals(root) == (0, 0)


@pytest.mark.parametrize(
    ("code", "sheet"),
    [
        ("days-missing", "date,description,income,expense\n2025年1月,Paint,,30\n2025年1月,Nails,,4\n"),
        ("amount-direction", "date,description,amount\n2025-01-03,Paint,30\n2025-01-04,Brooms,-5\n"),
        (
            "notation-unconfirmed",
            'date,description,income,expense\n2025-01-03,Paint,,"30,50"\n2025-01-04,Nails,,"1,25"\n',
        ),
    ],
)
def test_a_proposal_replaces_the_errors_that_it_answers_except_in_json(root, code, sheet):
    assert code not in imported(root, "--item finance", a=sheet)
    assert code in imported(root, "--item finance --format json", a=sheet)


@pytest.mark.parametrize(
    ("days", "is_warned"),
    [
        (["2025-12-20", "2025-01-06"], True),
        (["2025-12-20", "2025-01-06", "2025-02-06", "2024-03-01", "2024-02-01"], False),
    ],
)
def test_dates_with_years_may_go_back(root, days, is_warned):
    sheet = "date,description,income,expense\n" + "".join(f"{day},Paint,,10\n" for day in days)

    assert ("[not-ascending]" in imported(root, a=sheet)) == is_warned
    assert totals(root) == (0, 10 * len(days))


def test_gifts_without_descriptions_are_not_parts_of_each_other(root):
    rows = ["02,Dd,7", "03,Aa,100", "03,Bb,60", "03,Cc,40", "03,Ee,9", "09,Ff,3"]
    sheet = "date,who,income\n" + "".join(f"2025-01-{row}\n" for row in rows)

    imported(root, "--item finance --map who= --set description=Gift", a=sheet)

    assert totals(root) == (219, 0)


def test_the_other_side_of_a_ledger_is_not_dropped(root):
    rows = [
        "01,Opening balance,,,100",
        "02,Paint,,10,90",
        "03,Nails,,5,85",
        "04,Brooms,,7,78",
        "05,Stall,40,,118",
    ]
    sheet = "date,description,aa,amount,balance\n" + "".join(f"2025-01-{row}\n" for row in rows)

    assert "[sheet-heading-left]" not in imported(root, "--item finance", a=sheet)
    imported(root, "--accept 1", a=sheet)
    assert totals(root) == (40, 22)


def test_a_broken_mapping_is_the_only_error_of_the_ledgers_that_need_it(root):
    (root / FOLDER).mkdir()
    (root / FOLDER / "2025-04.csv").write_text(LATER, "utf-8")
    (root / FOLDER / "2025-05.csv").write_text(LATER.replace("-04-", "-05-"), "utf-8")
    (root / FOLDER).with_name("mappings.yaml").write_text("finance: [", "utf-8")

    assert [finding.code for finding in verdict_on(root).findings if finding.is_error] == ["mapping-invalid"]


@pytest.mark.parametrize(("amount", "is_asked"), [("0.00", False), ("", True)])
@pytest.mark.parametrize(
    "sheet",
    [
        "date,description,amount\n2025-01-03,Stall,+60\n2025-01-04,Storage,{}\n2025-01-09,Paint,-5\n",
        "date,description,income,expense\n2025-01-03,Stall,60,\n2025-01-04,Storage,,{}\n2025-01-09,Paint,,5\n",
    ],
    ids=["one column", "two columns"],
)
def test_an_entry_without_money_is_imported_as_it_would_be_committed(root, sheet, amount, is_asked):
    output = imported(root, "--item finance --accept 1", a=sheet.format(amount))

    assert ("[amount-missing]" in output) == is_asked
    assert totals(root) == ((0, 0) if is_asked else (60, 5))


def test_two_currencies_are_not_imported_together(root):
    sheets = {"a": PAID.replace("figure", "EUR"), "b": LATER.replace("figure", "USD")}

    assert "[currency-other]" in imported(root, "--accept a.csv:1 --accept b.csv:1", **sheets)
    assert totals(root) == (0, 0)


def test_a_new_currency_does_not_relabel_the_stored_months(root):
    imported(root, "--accept 1", a=PAID)

    assert "[currency-other]" in imported(root, "--accept 1 --currency EUR", b=LATER)
    assert totals(root) == (0, 75)


def test_a_matching_balance_in_another_currency_is_not_called_unchecked(root):
    sheet = "date,wording,in,out,balance\n2025-01-01,Opening balance,,,100\n"
    sheet += "2025-01-03,Wall paint,,30,70\n2025-01-09,Hall hire,200,,270\n"

    output = imported(root, "--item finance --accept 1 --currency EUR", a=sheet)

    assert "270 EUR" in output
    assert "未核对" not in output


def test_an_undescribed_gift_may_equal_the_two_before_it(root):
    rows = ["02,Ee,7", "02,Aa,10", "02,Bb,10", "05,Cc,20", "09,Dd,3"]

    imported(
        root, "--item finance --accept 1", a="when,aa,income\n" + "".join(f"2025-01-{row}\n" for row in rows)
    )

    assert totals(root) == (50, 0)


@pytest.mark.parametrize(("answer", "income"), [("entry", 900), ("opening", 0)])
def test_a_bare_first_receipt_that_is_the_whole_balance_is_asked_about(root, answer, income):
    sheet = "日期,摘要,收入,支出,结余\n2025-02-05,老底子,900,,900\n2025-02-08,买油漆,,30,870\n"
    assert "[sheet-row-doubt]" in imported(root, a=sheet)

    imported(root, f"--row a:C2={answer}", a=sheet)

    assert totals(root) == (income, 30)
    assert not [finding for finding in verdict_on(root).findings if finding.is_error]


def test_a_sheet_without_a_village_gets_its_proposals_and_that_question_together(root):
    sheet = root.parent / "paid.csv"
    sheet.write_text(PAID.replace("figure", "DKK"), "utf-8")

    output = CliRunner().invoke(import_sheets, [str(sheet), "--root", str(root)]).output

    assert PROPOSED in output
    assert output.count("[sheet-village-absent]") == 1


def test_a_column_mapped_to_the_payee_does_not_prevent_a_proposal(root):
    sheet = "date,wording,figure,aa\n2025-01-03,Wall paint,30,何秀英\n2025-01-04,New brooms,45,周大勇\n"

    imported(root, "--map aa=对方 --accept 1", a=sheet)

    assert totals(root) == (0, 75)
    assert "何秀英" not in (root / FOLDER / "2025-01.csv").read_text("utf-8")


REPAIRS = "date,description,income,expense\n2025-03-05,Repairs,,90\n"
REPAIRS += "2025-03-05,Labour,,60\n2025-03-05,Timber,,30\n2025-03-20,Hall hire,200,\n"


def test_a_row_is_answered_while_several_files_are_imported(root):
    place = "b.csv:b"
    answers = f"--accept a.csv:1 --row {place}:D3=part --row {place}:D4=part"

    imported(root, answers, a=PAID, b=REPAIRS)

    assert totals(root) == (200, 165)


def test_an_answer_that_names_no_sheet_of_several_files_asks_for_the_file(root):
    assert ":D3=part" in imported(root, "--row D3=part", a=PAID, b=REPAIRS)


TYPED = "date,type,description,amount\n2025-01-03,Takings,Hall hire,800\n2025-01-09,Outlay,Road salt,600\n"
TYPED += "2025-01-12,Outlay,New brooms,20\n"
TYPED_LATER = "date,type,description,amount\n2025-02-04,Outlay,Wall paint,30\n"
SIDES = "--map type:Takings=income --map type:Outlay=expense"


@pytest.mark.parametrize(
    ("options", "expected"),
    [("--accept 2", (620, 800)), (f"--item finance {SIDES}", (800, 620))],
)
def test_the_clerk_says_what_the_words_of_a_type_column_mean(root, options, expected):
    imported(root, options, a=TYPED)

    assert totals(root) == expected


def test_the_words_of_a_type_column_are_answered_for_a_committed_ledger_too(root):
    (root / FOLDER).mkdir()
    file = root / FOLDER / "2025-01.csv"
    file.write_text(TYPED, "utf-8")
    answers = ["--map", "type:Takings=expense", "--map", "type:Outlay=income", "--accept", "1"]

    CliRunner().invoke(import_sheets, [str(file), "--root", str(root), *answers], catch_exceptions=False)

    assert totals(root) == (620, 800)


def test_a_word_without_a_saved_side_is_not_given_one(root):
    imported(root, "--accept 1", a=TYPED)

    imported(root, b=f"{TYPED_LATER}2025-02-05,Sundry,Market stall,70\n")

    assert totals(root) == (800, 620)


def test_balances_prove_the_type_of_a_first_entry_that_has_no_balance_before_it(root):
    ledger = (
        "date,type,description,amount,balance\n2025-01-03,Outlay,Wall paint,30,970\n"
        "2025-01-05,Takings,Hall hire,800,1770\n2025-01-09,Outlay,Road salt,620,1150\n"
    )

    imported(root, "--item finance", a=ledger)

    assert totals(root) == (800, 650)
