"""Joined names of parties have the punctuation of the county's language."""

from __future__ import annotations

import pytest

from generator.admin.county.template_files import shipped_catalogue
from generator.read.registers.party_file import (
    joined_names,
    names_to_store,
    party_name,
    read_party_lines,
    with_party_columns,
)
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

PAYEES = joined_names(0, ["Acme", "Cy Marsh", "Di Lowe"])


@pytest.mark.parametrize(
    ("language", "cells"),
    [("", ("Acme（Cy Marsh、Di Lowe）", "Ada；Ben")), ("en", ("Acme (Cy Marsh, Di Lowe)", "Ada; Ben"))],
)
def test_names_are_joined_in_the_countys_language(language: str, cells: tuple[str, str]):
    assert names_to_store(PAYEES, "Ben", "Ada", language) == cells


@pytest.mark.parametrize("stored", ["Acme（Cy Marsh、Di Lowe）", "Acme (Cy Marsh, Di Lowe)"])
def test_other_punctuation_does_not_replace_a_name(stored: str):
    assert names_to_store(PAYEES, stored, "", "en") == (stored, "")


@pytest.mark.parametrize("mark", ["【已清除】", "(erased)"])
def test_an_erased_name_names_nobody(mark: str):
    assert party_name(f"Mr {mark}") == ""


@pytest.mark.parametrize(
    ("language", "headings"), [("zh-Hans", "对方,经办人,审批人"), ("en", "other_party,handled_by,approver")]
)
def test_a_reopened_ledger_heads_its_parties_in_the_countys_language(language: str, headings: str):
    ledger = b"number,date,description,income,expense\n001,2026-10-09,Books,,90.00\n"
    (schema,) = (item.schema for item in shipped_catalogue(("finance",)).latest() if item.name == "finance")
    table = read_csv(ledger, "2026-10.csv", TableReader(schema))[0]
    lines = read_party_lines(b"date,description,amount,other_party\n2026-10-09,Books,90.00,Acme\n", 2026)

    head, row = with_party_columns(ledger, table, lines, language).decode().splitlines()

    assert head.endswith(f"expense,{headings}")
    assert row.endswith("90.00,Acme,,")
