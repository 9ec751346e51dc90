"""Search, the part made beforehand: what can be found, where it stands, and what can never be found."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from generator.core.values.site import Site
from generator.render.data.village_data import VillageData
from generator.render.search.answer_index import answers_file
from generator.render.search.search_text import CELL, lists_persons
from tests.support.pages.corrections import LINE, ROWS, Corrections
from tests.support.pages.drawing import SmallCounty, file_at, ledger, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.posted_list import LIST, NAMES, POSTED
from tests.support.pages.posted_list import URL as PASSING

pytestmark = pytest.mark.slow


def index_of(site: Site) -> list[dict[str, Any]]:
    """Return the index of a village, file by file."""
    files = [file for file in site.files if file.path.startswith(f"{site.url}search/")]
    return [json.loads(file.content) for file in files if file.path.removesuffix(".json")[-1].isdigit()]


def groups_of(site: Site) -> list[tuple[str, str, int, list[str]]]:
    """Return what the index says as (address, kind, first, lines)."""
    entries = [entry for part in index_of(site) for entry in part["pages"]]
    return [(entry[0], kind, first, lines) for entry in entries for kind, first, lines in entry[3]]


def everything_found(site: Site) -> str:
    """Return all that search, titles and feeds hold."""
    names = ("/search/", "feed.xml")
    return "".join(file.content.decode() for file in site.files if any(name in file.path for name in names))


def test_every_public_row_of_the_sample_can_be_found(books: dict[str, VillageData], sites: dict[str, Site]):
    groups = groups_of(sites["qingshi"])
    for resource in books["qingshi"].checked_village.package.resources:
        is_told = not lists_persons(resource.item.schema) and not resource.is_held_back
        if is_told and not resource.item.is_document:
            url = f"{resource.item.name}/{resource.stem}/"
            lines = [
                line
                for page_url, kind, _first, lines in groups
                if (page_url, kind) == (url, "r")
                for line in lines
            ]
            assert len(lines) == len(resource.table), url


def test_a_list_of_persons_is_in_no_index_title_or_feed_while_it_is_displayed(county: SmallCounty):
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.register(POSTED)
    site = county.site(date(2026, 10, 14))
    assert page_at(site, PASSING).is_passing
    indexed = everything_found(site)

    assert [name for name in NAMES if name in indexed] == []
    assert PASSING not in indexed
    assert "subsidy/" in indexed
    answers = json.loads(file_at(site, "search/answers.json"))
    assert {answer["until"] for answer in answers if "高龄津贴名单" in answer["sentence"]} == {"2026-10-29"}


def test_a_list_of_persons_stays_out_when_its_display_is_over(county: SmallCounty):
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.register(POSTED)
    indexed = everything_found(county.site(date(2026, 10, 30)))

    assert PASSING not in indexed
    assert "450.00" not in indexed
    assert "名单共" not in indexed


def test_candidates_are_named_only_in_answers(books: dict[str, VillageData], sites: dict[str, Site]):
    names = {
        name
        for record in books["qingshi"].items["election"]
        for name in record.parts["候选人"].column("姓名")
    }
    site = sites["qingshi"]
    others = tuple(file for file in site.files if not file.path.endswith("answers.json"))
    indexed = everything_found(site._replace(files=others))

    assert len(names) > 3
    assert [name for name in names if name in indexed] == []


def test_a_sum_of_the_groups_names_them_and_lists_each(county: SmallCounty):
    rows = ("5,买纸,一组,银行,办公费,,30.00,", "6,修渠,二组,银行,维修养护,,70.00,")
    county.put("finance/2026-09.csv", ledger(*rows))

    answers = json.loads(answers_file(county.book()).content)

    office = next(answer for answer in answers if answer["asked"][0] == "2026年办公费花了多少？")
    assert office["scope"] == "一组、二组合计："
    assert [line[:2] for line in office["lines"]] == [["一组", "30 元"], ["二组", "0 元"]]


def correction_note(corrections: Corrections, path: str, versions: list[str]) -> str:
    """Return what the card of corrections says of the change between two versions of a file."""
    for day, text in zip(("2026-10-02", "2026-10-12"), versions, strict=True):
        corrections.county.put(path, text)
        corrections.records.commit(day, "更正\n\n更正原因: 抄错\n")
    answers = json.loads(answers_file(corrections.book()).content)
    note = next(answer for answer in answers if answer["url"] == "corrections/")["lines"][0][2]
    (own_answer,) = (answer for answer in answers if "更正了什么" in answer["asked"][0])
    assert own_answer["sentence"].endswith(note)
    return str(note)


@pytest.mark.parametrize(
    ("label", "note"),
    [("垃圾清运费", "垃圾清运费：580元 → 850元；原因：抄错"), ("付张建国劳务费", "原因：抄错")],
)
def test_the_card_of_corrections_tells_old_and_new_but_no_name(tmp_path: Path, label: str, note: str):
    versions = [ledger(ROWS[0], f"5,{label},村集体,银行,办公费,,{n}.00,{1000 - n}.00") for n in (580, 850)]

    assert correction_note(Corrections(tmp_path / "county"), "finance/2026-09.csv", versions) == note


def test_the_card_of_corrections_tells_no_cell_of_a_table_about_households(tmp_path: Path):
    table = "编号,日期,户号,项目,事由,得分,扣兑,结余,审定\nJ-0001,2026-01-01,LH-1-003,期初,评定,,,{},评议组\n"
    corrections = Corrections(tmp_path / "county")
    corrections.county.register(LINE.replace("财务收支,2026-09", "points,2026"))

    assert (
        correction_note(corrections, "points/2026.csv", [table.format(n) for n in (30, 50)]) == "原因：抄错"
    )


def test_search_finds_only_the_title_of_a_held_back_table(county: SmallCounty):
    county.put("finance/2026-09.csv", ledger("3,卖旧电线,村委会,银行,其他收入,三千,,3000.00"))
    entries = [entry for part in index_of(county.site()) for entry in part["pages"]]

    assert [entry for entry in entries if entry[0] == "finance/2026-09/"] == [
        ["finance/2026-09/", "2026年9月 财务收支", "待更正", []]
    ]


def test_cells_are_apart_so_that_no_two_numbers_look_like_one(sites: dict[str, Site]):
    rows = [
        line for _url, kind, _first, lines in groups_of(sites["qingshi"]) if kind == "r" for line in lines
    ]

    long = [line for line in rows if len(line) > 30]
    assert long
    assert all(CELL in line for line in long)


def test_the_search_page_lists_every_item_from_a_to_z(books: dict[str, VillageData], sites: dict[str, Site]):
    page = Parsed(page_at(sites["qingshi"], "search/").content)
    wanted = {f"../../qingshi/{item.name}/" for item in books["qingshi"].shown_items()}

    assert wanted <= set(page.values("href"))
    assert page.texts("h3") == sorted(page.texts("h3"))
    assert len(page.texts("h3")) > 10
    assert "search" in page.values("role")
    assert "polite" in page.values("aria-live")
