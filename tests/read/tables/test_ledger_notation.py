"""A ledger's notation is proposed from its columns, and its currency must be the village's."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from generator.audit.flags.find_flags import village_flags
from generator.check.cross_checks.village_books import Books
from generator.commands.clerk.import_sheets import import_sheets
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.resource import Package
from generator.read.registers.mapping_file import mappings_text
from generator.read.tables.csv_file import read_as_shown
from generator.read.tables.mapping_questions import proposals_for
from generator.read.tables.table_reader import TableReader
from generator.render.exports.export_rows import summable_rows
from tests.support.desk.clerks import git_county
from tests.support.readers.stored_ledgers import VILLAGE, errors, ledgers, read, totals

HEADER = "date,description,income,expense\n"
NOVEMBER = HEADER + "2026-11-02,Nails,,3\n"
SAVED = "finance:\n  - headings: [a, b, c]\n    currency: EUR\n    optional: [date, description]\n"
IN_KRONER = "date,description,金额(DKK)\n2026-10-01,Opening balance,90\n2026-10-02,Paint,-10\n"


@pytest.fixture(scope="module")
def yuan(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(git_county(tmp_path_factory.mktemp("yuan") / "county"))


@pytest.fixture(scope="module")
def euros(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    """Return a county that counts in euros, and does not require a day."""
    root = git_county(tmp_path_factory.mktemp("euros") / "county")
    path = root / "schemas/finance.yaml"
    before, role, after = path.read_text("utf-8").replace("unit: 元", "unit: EUR").partition("role: date")
    path.unlink()
    path.write_text(before + role + after.replace("required: true", "required: false", 1), "utf-8")
    return load_config(root)


def first_proposal(config: CountyConfig, text: str) -> str:
    proposal = proposals_for(ledgers(config, text)[0], {})[0]
    return mappings_text({"finance": [proposal.mapping]}, config.catalogue.versions)


def run_import(config: CountyConfig, folder: Path, text: str, *options: str) -> Result:
    read(config)
    sheet = folder / "sheet.csv"
    sheet.write_text(text, "utf-8")
    place = ["--root", str(config.root), "--village", "qingshi", "--as-of", "2026-12-01"]
    return CliRunner().invoke(import_sheets, [str(sheet), *place, *options])


def test_a_saved_decimal_comma_decides_a_later_ambiguous_amount(euros: CountyConfig):
    saved = first_proposal(euros, HEADER + '2026-10-02,Paint,,"1.200,50 €"\n2026-10-05,Rent,"7,25 €",\n')

    assert totals(ledgers(euros, HEADER + "2026-10-02,Paint,,1.200\n", saved=saved)[0]) == (0, 1200)


def test_saved_brackets_tell_a_later_payment_from_a_refund(euros: CountyConfig):
    start = "when,what,gave,got\n2026-10-02,Rent,,€ 70\n2026-10-03,Paint,€ (10),\n"
    saved = first_proposal(euros, start + "2026-10-04,Brooms,€ (4),\n")

    assert totals(ledgers(euros, start + "2026-10-04,Spare tin,€ 3,\n", saved=saved)[0]) == (70, 7)


def test_a_year_can_head_the_dates_above_a_bold_total(yuan: CountyConfig):
    text = "expense,2026,what\n10,2026-10-02,Paint\n4,2026-10-03,Brooms\n**14**,,**Total**\n"

    assert totals(ledgers(yuan, text, saved=first_proposal(yuan, text))[0]) == (0, 14)


def test_a_second_currency_is_one_error(yuan: CountyConfig):
    assert errors(ledgers(yuan, IN_KRONER, NOVEMBER)[0]) == ["currency-other"]


def test_yuan_are_not_published_as_euros(euros: CountyConfig):
    assert errors(ledgers(euros, HEADER + "2026-10-02,Paint,,¥10\n", NOVEMBER)[0]) == ["currency-other"]


def test_a_published_ledger_in_another_currency_only_gets_a_note(yuan: CountyConfig):
    package = read(yuan, IN_KRONER)
    (ledger,) = package.of_item("finance")

    shown = read_as_shown(IN_KRONER.encode(), ledger.path, TableReader(ledger.item.schema), package.village)

    assert shown is not None
    assert [finding.code for finding in shown[1]] == ["shown-error"]


def test_a_sheet_of_no_known_item_is_imported_only_once_accepted(yuan: CountyConfig, tmp_path: Path):
    text = "when,what,got,gave\n10/2/26,Hall rent,70,\n10/13/26,Wall paint,,10\n"
    stored = yuan.root / VILLAGE / "finance/2026-10.csv"

    assert "[mapping-proposed]" in run_import(yuan, tmp_path, text).output
    assert not stored.exists()
    run_import(yuan, tmp_path, text, "--accept", "1")
    assert totals(ledgers(yuan, stored.read_text("utf-8"))[0]) == (70, 10)


def test_an_entry_with_only_a_month_gets_no_day(euros: CountyConfig, tmp_path: Path):
    month = "2026年10月"
    text = f"{HEADER}10/13/2026,Paint,,10\n{month},Brooms,,4\n"
    run_import(euros, tmp_path, text, "--item", "finance")
    stored = (euros.root / VILLAGE / "finance/2026-10.csv").read_text("utf-8")

    for form in (text, stored, stored + ",,,Total,,,,,14,,\n"):
        (ledger,) = ledgers(euros, form)
        assert list(ledger.table.column("日期")) == [date(2026, 10, 13), None]
        assert totals(ledger) == (0, Decimal(14))


@pytest.mark.parametrize(("balance", "exit_code"), [(137, 0), (140, 1)])
def test_a_receipt_and_its_fee_share_a_row_if_the_balance_agrees(
    yuan: CountyConfig, tmp_path: Path, balance: int, exit_code: int
):
    text = f"{HEADER.strip()},balance\n2026-10-01,Opening balance,,,100\n2026-10-03,Gift,40,3,{balance}\n"

    assert run_import(yuan, tmp_path, text, "--item", "finance").exit_code == exit_code


def test_a_village_that_counts_in_euros_takes_no_yuan(yuan: CountyConfig):
    text = "单位：万元\n" + NOVEMBER
    assert ledgers(yuan, text, saved=SAVED)[0].is_held_back


def test_euros_are_neither_flagged_nor_added_up_as_yuan(yuan: CountyConfig):
    text = HEADER + "2026-10-02,购买烟酒招待,,90000\n"
    day = date(2026, 12, 1)
    in_euros = read(yuan, text, saved=SAVED)

    def flagged(package: Package) -> bool:
        return any(flag.amount == 90000 for flag in village_flags(Books(package, yuan, day)).flags)

    assert flagged(read(yuan, text))
    assert not flagged(in_euros)
    assert not list(summable_rows(in_euros.of_item("finance")[0]))


@pytest.mark.parametrize(
    "row",
    [",,,21", "2026-10-31,,,21", "10.2026,Altogether,,21"],
)
def test_optional_cells_make_no_entry_of_a_closing_row(yuan: CountyConfig, row: str):
    text = f"{HEADER}2026-10-02,Paint,,10\n2026-10-03,Brooms,,4\n2026-10-04,Nails,,7\n{row}\n"

    (ledger,) = ledgers(yuan, text, saved=SAVED)

    assert ledger.is_held_back or totals(ledger) == (0, 21)
