"""A column that is empty in every row has no sum."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.values.list_commitment import ListCommitment
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.render.answers.plain_answers import totals_sentence
from generator.render.data.public_table import Totals
from generator.render.parts.commitment_text import commitment_values
from tests.support.chinese_sample import chinese_sample
from tests.support.counties import county_at


def test_a_list_without_a_count_of_persons_states_none(tmp_path: Path):
    config = load_config(county_at(tmp_path))
    villages = walk_county(config).villages
    (resource,) = (
        list_resource for village in villages for list_resource in PackageReader(config).read_lists(village)
    )
    resource = replace(resource, item=load_config(chinese_sample()).catalogue.versions["welfare_list"][-1])
    sums = {"保障人数": Decimal(0), "金额": Decimal("1260.00")}

    sentence = totals_sentence(resource, Totals(3, sums, {}, {}))

    assert "保障人数" not in sentence
    assert "金额合计 1,260.00 元" in sentence
    commitment = ListCommitment(3, sums, "a" * 64)
    assert all(any(words in sentence for words in spellings) for spellings in commitment_values(commitment))


def test_the_count_on_an_english_page_of_an_earlier_release_is_recognised():
    (spellings,) = commitment_values(ListCommitment(3, {}, "a" * 64))

    assert any(words in "Farmland subsidy: entries: 3" for words in spellings)
