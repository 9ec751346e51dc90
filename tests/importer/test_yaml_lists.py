"""A subsidy list may be imported from YAML in other shapes than one list of rows."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.period import Period
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.read.folders.find_files import walk_county
from tests.support.pages.amendments import TODAY
from tests.support.pages.drawing import SmallCounty
from tests.support.sample import ROOT

PAID = [("Zhang Jia", 500), ("Li Yi", 350)]
TWO_SCHEMES = {"farmland": PAID[:1], "elderly": PAID[1:]}


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    config = load_config(SmallCounty(tmp_path_factory.mktemp("county")).root)
    county = walk_county(config)
    asked = GivenIdentity(
        item="subsidy", village=county.village_named("liuhe"), period=Period.holding(TODAY, "quarter")
    )

    def run(text: str, slug: str = ""):
        options = ImportOptions(replace(asked, slug=slug), writes=False)
        return import_tables([("list.yaml", text.encode())], config, options, TODAY, county)

    return run


def lists_in(report) -> dict[str, list[tuple[str, object]]]:
    assert not report.has_errors
    return {
        table.draft.slug: [(record.cells["户主"], record.amount("金额")) for record in table.draft.records]
        for table in report.placed
    }


@pytest.mark.parametrize(
    "text",
    [
        "Zhang Jia: 500\nLi Yi: 350\n",
        "- Zhang Jia: 500\n- Li Yi: 350\n",
        "year: 2026\nZhang Jia: 500\nLi Yi: 350\nTotal: 850\n",
        "Zhang Jia: 500\nLi Yi: 350\nGrand total: 850\n",
        "total: 850\nrecipients:\n  Zhang Jia: 500\n  Li Yi: 350\n",
        "发放单位: 柳河村\n名单:\n  Zhang Jia: 500\n  Li Yi: 350\n",
        "Zhang Jia: {area_mu: 5, amount: 500}\nLi Yi: {area_mu: 3.5, amount: 350}\n",
    ],
)
def test_names_with_amounts_are_a_list(imported, text: str):
    assert lists_in(imported(text, "farmland")) == {"farmland": PAID}


@pytest.mark.parametrize(
    "text",
    [
        "Subsidy for protecting farmland fertility:\n  - {name: Zhang Jia, amount: 500}\n"
        "Old-age allowance:\n  - {name: Li Yi, amount: 350}\n",
        "farmland: {Zhang Jia: 500}\nelderly: {Li Yi: 350}\n",
        "耕地地力保护补贴: {Zhang Jia: 500}\n高龄津贴: {Li Yi: 350}\n",
        "schemes:\n  - name: Subsidy for protecting farmland fertility\n"
        "    recipients:\n      - {name: Zhang Jia, amount: 500}\n"
        "  - scheme: Old-age allowance\n    recipients: {Li Yi: 350}\n",
    ],
)
def test_each_scheme_gets_its_own_list(imported, text: str):
    assert lists_in(imported(text)) == TWO_SCHEMES


@pytest.mark.parametrize(
    "text",
    [
        "Zhang Jia: 5OO\nLi Yi: 350\n",
        "Zhang Jia: 500\nLi Yi: 350\ntotal: 900\n",
        "Zhang Jia: 500\nothers: {Li Yi: 350}\n",
        "Zhang Jia: 500\nwang: 350\n",
        "Zhang Jia: 500\nLi Yi: 350\nBudget: 5000\n",
        "预算: 5000\n张甲: 500\n李乙: 350\n",
        "paid: {Zhang Jia: 500}\nrejected: {Li Yi: 350}\n",
    ],
)
def test_a_doubtful_payment_stops_the_import(imported, text: str):
    assert imported(text, "farmland").has_errors


@pytest.mark.parametrize("slug", ["", "farmland"])
def test_a_group_is_not_a_scheme(imported, slug: str):
    report = imported("Group 1: {Zhang Jia: 500}\nGroup 2: {Li Yi: 350}\n", slug)

    assert lists_in(report) == {slug: PAID}


@pytest.mark.parametrize("manual", ["docs", "docs/zh"])
def test_the_manual_s_file_gives_two_lists(imported, manual: str):
    page = (ROOT / manual / "subjects/subsidies.md").read_text("utf-8")
    text = re.findall(r"(?s)```yaml\n(.*?)```", page)[0]
    lists = lists_in(imported(text))

    assert [len(payments) for payments in lists.values()] == [2, 1]
    assert all(lists)


@pytest.mark.parametrize(
    "text",
    [
        "Zhang Jia: {Seed grant: 500}\nLi Yi: {Seed grant: 350}\n",
        "Zhang Jia: {Dialysis: 500}\nLi Yi: {Dialysis: 350}\n",
        "张甲: {耕地地力保护补贴: 500}\n李乙: {高龄津贴: 350}\n",
    ],
)
def test_a_person_s_name_does_not_become_a_scheme(imported, text: str):
    assert imported(text).has_errors


def test_a_name_above_rows_without_names_gives_no_list(imported):
    report = imported("Zhang Jia:\n  - {group: 1, amount: 500}\nLi Yi:\n  - {group: 2, amount: 350}\n")

    assert report.has_errors
    assert report.placed == []
