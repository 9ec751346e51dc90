"""Joined names of parties have the punctuation of the county's language."""

from __future__ import annotations

import pytest

from generator.read.registers.party_file import joined_names, names_to_store, party_name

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
