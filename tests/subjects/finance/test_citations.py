"""References are read in both languages, and written in the county's."""

from __future__ import annotations

import pytest

from generator.subjects.finance.citations import Ref, bracketed_refs, names_voucher, read_refs

CONTRACT = Ref("合同", "2024-03")


@pytest.mark.parametrize("cell", ["合同 2024-03", "合同2024-03", "contract 2024-03", "Contract: 2024-03"])
def test_a_link_is_read_in_either_language(cell: str):
    assert read_refs(cell) == (CONTRACT,)


def test_a_key_that_begins_like_a_word_stays_whole():
    assert read_refs("fund-01; fund X01, X02") == (Ref("", "fund-01"), Ref("专项", "X01"), Ref("专项", "X02"))


def test_an_english_link_names_a_voucher():
    assert names_voucher("Voucher 2026-07 008")
    assert not names_voucher("contract 2024-03")


@pytest.mark.parametrize(("language", "citation"), [("", "（合同 2024-03）"), ("en", " (contract 2024-03)")])
def test_a_citation_is_written_in_the_countys_language_and_read_back(language: str, citation: str):
    assert CONTRACT.citation_in(language) == citation
    assert bracketed_refs(f"Rent{citation}") == (CONTRACT,)


@pytest.mark.parametrize("text", ["Wages (project manager)", "Rent (contract 3 years)", "Fee (contractor 2)"])
def test_english_prose_in_brackets_cites_nothing(text: str):
    assert bracketed_refs(text) == ()
