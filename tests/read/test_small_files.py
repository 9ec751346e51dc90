"""What small files beside the tables say: seals, salts and names of files."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.core.values.finding import Finding
from generator.core.values.item import Field, TableSchema
from generator.core.values.list_commitment import ListCommitment
from generator.core.values.period import Period, read_stem
from generator.read.registers.commitment_file import commitment_text, read_commitment, read_salt
from generator.read.tables.frictionless_adapter import FrictionlessValidator

ROOT = "0f" * 32
SEAL = f'rows: "3"\ntotals:\n  金额: "12.50"\nroot: {ROOT}\n'
LEDGER = TableSchema(
    (
        Field("编号", "string", {"name": "编号", "type": "string"}),
        Field("日期", "date", {"name": "日期", "type": "date"}),
        Field("票据", "string", {"name": "票据", "type": "string"}, is_optional=True),
    ),
    ("编号",),
)


def test_a_seal_says_how_many_rows_there_were_and_what_they_came_to():
    commitment = read_commitment(SEAL.encode(), "a.sealed.yaml")

    assert not isinstance(commitment, Finding)
    assert (commitment.rows, dict(commitment.totals), commitment.root) == (
        3,
        {"金额": Decimal("12.50")},
        ROOT,
    )


def test_a_seal_is_read_as_it_was_written_whatever_its_groups_are_called():
    groups = {"一组": Decimal("5.00"), '三组: "下湾" #1': Decimal("7.50"), "no": Decimal(0)}
    commitment = ListCommitment(
        12, {"金额": Decimal("12.50")}, ROOT, standard={"亩": Decimal("0.50")}, groups=groups
    )

    assert read_commitment(commitment_text(commitment).encode(), "a.sealed.yaml") == commitment


@pytest.mark.parametrize(
    ("was", "now"),
    [
        ('"3"', '"03"'),
        ('"3"', "[3]"),
        ('"3"', '"-3"'),
        ('"12.50"', "NaN"),
        ('"12.50"', "十二"),
        ('"12.50"', '["1"]'),
        ("totals:\n  金额:", "totals:"),
        (ROOT, ROOT[:-1]),
        (ROOT, ROOT.upper()),
        ("root:", "roots:"),
        ("root:", "more: 1\nroot:"),
        ("root:", "groups: 1\nroot:"),
    ],
)
def test_a_seal_that_was_tampered_with_is_reported_and_never_read(was: str, now: str):
    assert was in SEAL
    finding = read_commitment(SEAL.replace(was, now).encode(), "a.sealed.yaml")

    assert isinstance(finding, Finding)
    assert finding.code == "seal-form"


@pytest.mark.parametrize(
    ("content", "is_salt"), [(f"{ROOT}\n", True), (ROOT[1:], False), (f"{ROOT} x", False)]
)
def test_a_salt_is_64_figures_and_nothing_else(content: str, is_salt: bool):
    assert (read_salt(content.encode(), "a.salt") == ROOT) is is_salt


def test_the_name_of_a_file_says_its_period_and_which_of_several_it_is():
    assert read_stem("2026-03") == (Period.parse("2026-03"), "")
    assert read_stem("2026Q1--farmland") == (Period.parse("2026Q1"), "farmland")
    for name in ("2026-03--", "2026-03--农田", "2026-3", "2026-03-farmland"):
        with pytest.raises(ValueError, match=name):
            read_stem(name)


def test_a_repeated_key_is_found_in_a_table_without_the_optional_column():
    rows = [("1", "2026-03-01"), ("2", "2026-03-01"), ("1", "2026-03-02")]

    assert FrictionlessValidator(LEDGER).key_errors(["编号", "日期"], rows) == [(2, "")]
