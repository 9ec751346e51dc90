"""A table that is written as a YAML list of entries."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest

from generator.core.values.resource import Resource
from tests.support.counties import light_county_at, verdict_on, written
from tests.support.yaml_tables import converted

FINANCE = "content/dong/xi/finance"
MARCH = f"{FINANCE}/2026-03.yaml"
ENTRY = "- {date: 2026-03-05, description: Rent, income: 100}\n"
BANK_ENTRY = ENTRY.replace("}", ", account: 银行}")
BLOCK = "# March\n- date: 2026-03-05\n  description: Rent\n  income: 100\n\n- date: 2026-03-06\n"
SIDES = """income:
- {date: 2026-03-09, account: 银行, description: Rent, amount: 100}
- {date: 2026-03-12, account: 银行, description: Stall, amount: 50}
expenses:
- {date: 2026-03-06, account: 银行, description: Pump, amount: 30}
"""


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return light_county_at(tmp_path)


def ledgers(root: Path) -> dict[str, Resource]:
    package = verdict_on(root).checked_villages["xi"].package
    return {resource.path.rpartition("/")[2]: resource for resource in package.of_item("finance")}


def errors(root: Path) -> list[tuple[str, int | None, str]]:
    errors = (
        finding
        for finding in verdict_on(root).findings
        if finding.is_error and "publication" not in finding.code
    )
    return [(error.place.file.rpartition("/")[2], error.place.line, error.code) for error in errors]


def test_cells_keep_their_text_and_an_unquoted_null_is_empty(root: Path):
    written(
        root,
        MARCH,
        BLOCK + "  voucher: 0012\n  description: 10.10\n  note: no\n  income: null\n  expense: 5\n",
    )

    texts = ledgers(root)["2026-03.yaml"].table.texts

    assert [texts[name][1] for name in ("凭证号", "摘要", "备注", "收入")] == ["0012", "10.10", "no", ""]


def test_two_spellings_of_a_key_in_one_entry_are_a_repeated_key(root: Path):
    written(root, MARCH, BLOCK + "  description: Stall\n  money_in: 5\n  Money In: 6\n")

    assert errors(root) == [("2026-03.yaml", 9, "yaml-duplicate-key")]


@pytest.mark.parametrize(
    ("keys", "code"),
    [
        ("month: 3\nyear: 2026\nopening_balance: 11479.5\nclosing_balance: 11579.5\nversion: 2\n", None),
        ("村: 西村\n月份: 3月\n期初余额: 11479.5\n期末余额: 11579.5\n", None),
        ("balances: {opening: 11479.5, closing: 11579.5}\nnotes: [Posted on the board]\n", None),
        ("closing_balance: 251\nopening_balance: 150\n", "total-wrong"),
    ],
)
def test_keys_beside_the_list_are_checked_as_lines_of_the_title(root: Path, keys: str, code: str | None):
    written(root, MARCH, f"{keys}entries:\n{BANK_ENTRY}")

    assert errors(root) == ([("2026-03.yaml", 1, code)] if code else [])


def test_a_unit_in_a_key_scales_the_amounts_and_is_not_an_unread_amount(root: Path):
    written(root, MARCH, "unit: 10,000 yuan\nentries:\n" + ENTRY)

    march = ledgers(root)["2026-03.yaml"]

    assert list(march.table.column("收入")) == [Decimal(1_000_000)]
    assert "line-unread" not in [finding.code for finding in march.findings]


def test_a_list_of_income_and_a_list_of_expenses_are_one_ledger(root: Path):
    text = SIDES.replace("income:", "收入明细:").replace("expenses:", "支出明细:")
    written(root, MARCH, text)

    table = ledgers(root)["2026-03.yaml"].table

    assert errors(root) == []
    assert set(zip(table.texts["摘要"], table.column("收入"), table.column("支出"), strict=True)) == {
        ("Rent", 100, None),
        ("Stall", 50, None),
        ("Pump", None, 30),
    }


def unshown(root: Path) -> list[tuple[int | None, object]]:
    warnings = (finding for finding in verdict_on(root).findings if finding.code == "extra-unshown")
    return [(warning.place.line, warning.facts["names"]) for warning in warnings]


def test_keys_that_are_not_published_are_named_in_one_warning(root: Path):
    head = (
        "scheme: Heating subsidy\nyear: 2026\nfunded_by: County\nrate: 3 yuan each\nnotes: [Late, Posted]\n"
    )
    written(
        root,
        "content/dong/xi/subsidy/2026Q1.yaml",
        head + "rounds:\n- {round: 1, amount: 123, households: 4}",
    )

    assert unshown(root) == [(3, "funded_by、rate、notes")]


def test_the_balance_of_a_month_without_entries_cannot_change(root: Path):
    written(root, MARCH, "opening_balance: 11629.50\nentries: []\nclosing_balance: 11600\n")

    assert ("2026-03.yaml", 3, "total-wrong") in errors(root)


@pytest.mark.parametrize(
    ("text", "line", "code"),
    [
        (f"{ENTRY}---\n{ENTRY}", 2, "yaml-documents"),
        (f"income:\n{ENTRY}expense:\n{ENTRY}", 4, "yaml-table"),
        (f"[{ENTRY[2:-1]}, {ENTRY[2:]}]", 1, "yaml-table"),
        ("", 1, "yaml-table"),
        (ENTRY.replace("100", "1,200"), 1, "yaml-quotes"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_what_is_not_one_flat_list_is_refused_at_its_line(root: Path, text: str, line: int | None, code: str):
    written(root, MARCH, text)

    assert errors(root)[0] == ("2026-03.yaml", line, code)
    assert ledgers(root)["2026-03.yaml"].is_held_back


def test_yaml_in_a_file_that_is_named_csv_is_refused(root: Path):
    written(root, f"{FINANCE}/2026-03.csv", ENTRY)

    assert errors(root) == [("2026-03.csv", None, "yaml-table")]


@pytest.mark.parametrize(
    ("csv_name", "yaml_name"),
    [("2026-02 cash.csv", "2026-02 cash.yml"), ("2026-02--2.csv", "2026-02.yaml")],
)
def test_a_yaml_file_is_not_counted_beside_its_csv_copy(root: Path, csv_name: str, yaml_name: str):
    path = (root / FINANCE / "2026-02.csv").rename(root / FINANCE / csv_name)
    written(root, f"{FINANCE}/{yaml_name}", converted(path.read_text("utf-8")))

    assert [name for name, ledger in ledgers(root).items() if not ledger.is_held_back] == [
        "2026-01.csv",
        csv_name,
    ]
    assert [name for name, _line, _code in errors(root)] == [yaml_name]


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("2026Q1.yaml", "- {scheme: A}\n- {scheme: [B, C]}\n"),
        ("2026Q1.yaml", "- {name: Heating, households: 4, amount: 5}"),
        ("2026Q1.csv", "name,amount\nJohn Smith,500\n"),
        ("2026Q1.csv", ""),
        ("2026Q1.csv", "补贴项目,金额\n高龄津贴,500\n"),
        ("2026Q1.json", "[]"),
    ],
)
def test_only_totals_are_read_in_the_public_folder_of_lists(root: Path, name: str, text: str):
    written(root, f"content/dong/xi/subsidy/{name}", text)

    assert errors(root) == [(name, None, "item-must-be-private")]
