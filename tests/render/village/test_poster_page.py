"""Posters: what hangs on the wall says what the page says, and what it leaves to the page."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.core.values.spoken_references import reference_of, row_keys
from generator.render.renderer import Renderer
from generator.render.village.poster_page import PosterView, poster_html, poster_view, resources_for
from tests.support.pages.drawing import SmallCounty, ledger
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT

SUBSIDY = "编号,组,户主,数量,单位,标准,金额,备注\n"
REGISTERED = (
    "补贴发放,2026Q3--elderly,1,公开,民政专干,村务监督委员会,2026-10-12,2026-10-14,2026-10-29,公开栏,"
)


def sheet(county: SmallCounty, stem: str, as_of: date = date(2026, 10, 20), **options: int) -> PosterView:
    village_data = county.book(as_of)
    (resource,) = resources_for(village_data, stem)
    return poster_view(village_data, resource, **options)


def html_of(view: PosterView) -> Parsed:
    return Parsed(poster_html(view, Renderer(ROOT / "site_config" / "theme"), "a4"))


def put_ledger(county: SmallCounty, rows: int = 1) -> None:
    spent = [f"6,购纸{n},村委会,银行,办公费,,1.00,{1000 - n}.00" for n in range(1, rows + 1)]
    county.put("finance/2026-09.csv", ledger("1,期初,村委会,银行,期初,,,1000.00", *spent))


def put_list(county: SmallCounty) -> None:
    county.put_private(
        "subsidy/2026Q3--elderly.csv",
        SUBSIDY + "001,一组,田某甲,3.00,月,50.00,150.00,\n002,二组,田某乙,2.00,月,50.00,100.00,\n",
    )
    county.register(REGISTERED)


def with_address(county: SmallCounty, line: str = "site_url: https://cunwu.example/") -> None:
    path = county.root / "site_config/county.yaml"
    kept = [row for row in path.read_text(encoding="utf-8").splitlines() if not row.startswith("site_url")]
    path.write_text("\n".join([*kept, line, ""]), encoding="utf-8")


def test_a_quarter_holds_its_months_and_days_and_a_stem_only_itself(books):
    book = books["qingshi"]
    stems = {resource.stem for resource in resources_for(book, "2026Q3")}

    assert {"2026Q3", "2026Q3--elderly", "2026-07", "2026-09", "2026-08-03--water"} <= stems
    assert not [stem for stem in stems if stem.startswith("2026-10") or stem == "2026"]
    assert [r.stem for r in resources_for(book, "2026Q3--elderly")] == ["2026Q3--elderly"]
    assert {r.item.name for r in resources_for(book, "2026Q3", ["财务收支"])} == {"finance"}


def test_a_table_too_long_for_the_poster_prints_only_its_totals(county: SmallCounty):
    put_ledger(county, rows=4)
    with_address(county)
    view = sheet(county, "2026-09", most_rows=4)
    poster = html_of(view)

    assert view.left_out == "共 5 条，纸上列不下，这里只印合计；5 条都在网页上，扫二维码看。"
    assert view.left_out in poster.text
    assert poster.texts("caption") == []
    assert "购纸2" not in poster.text
    assert "996.00" in poster.text


def test_names_are_printed_during_the_display_and_totals_only_after_it(county: SmallCounty):
    put_list(county)
    during = html_of(sheet(county, "2026Q3--elderly", date(2026, 10, 29)))
    after = html_of(sheet(county, "2026Q3--elderly", date(2026, 10, 30)))

    assert "田某甲" in during.text
    assert "本名单公示到2026年10月29日，到期揭下收回，不得拍照转发。" in during.text
    assert "金额合计 250.00 元" in during.text
    assert "田某" not in after.text
    assert after.texts("caption") == []
    assert "金额合计 250.00 元" in after.text


def test_a_held_back_table_is_named_and_not_printed(county: SmallCounty):
    county.put(
        "finance/2026-09.csv",
        ledger("1,期初,村委会,银行,期初,,,1000.00", "6,收租金,村委会,银行,租赁收入,77.77,,1000.00"),
    )
    poster = html_of(sheet(county, "2026-09"))

    assert "本表有 1 处待更正，更正前不公布这张表" in poster.text
    assert "租金" not in poster.text
    assert poster.texts("caption") == []


def test_a_correction_is_displayed_by_its_own_line_of_the_register(books):
    book = books["qingshi"]
    resource = next(r for r in book.items["finance"] if r.stem == "2026-05")
    filled = {line.label: line.filled for line in poster_view(book, resource).signatures}

    assert filled["张贴起"] == "2026年6月18日"
    assert filled["张贴止"] == "2026年7月3日"


def test_texts_of_clerks_are_escaped(county: SmallCounty):
    county.put("finance/2026-09.csv", ledger("1,<b>期初</b>,村委会,银行,期初,,,1000.00"))

    assert html_of(sheet(county, "2026-09")).texts("b") == []


def test_every_reference_of_the_sample_is_one_of_a_kind(books):
    references = [reference_of(r) for book in books.values() for r in book.checked_village.package.resources]

    assert len(set(references)) == len(references)
    assert "qingshi-finance-2026-09" in references
    assert "qingshi-subsidy-2026Q3-elderly" in references


@pytest.mark.parametrize("village", ["qingshi", "hexin"])
def test_a_row_is_called_by_its_key_or_its_place_and_never_by_a_person(books, village: str):
    for resource in books[village].checked_village.package.resources:
        if resource.item.is_document:
            continue
        keys = row_keys(resource.table, resource.item.schema)
        assert len(set(keys)) == len(keys) == len(resource.table)
        assert all(key.isascii() for key in keys), resource.path


PURCHASES = """name: purchases
title: 采购
fields:
  - {name: 项目, type: string, role: lead}
  - {name: 金额, type: number, unit: 万元, step: "0.0001", role: amount}
disclosure:
  category: finance
  question: 买了什么？
  layout: statement
  cadence: quarterly
  applies_to: [village]
  laws:
    cross_total: {rules: [{of: 金额, label: 项目, total: 合计, item: finance, other: 支出}]}
"""


def test_a_poster_adds_up_entries_only_and_keeps_all_their_decimals(county: SmallCounty):
    county.write("schemas/purchases.yaml", PURCHASES)
    county.put("purchases/2026Q3.csv", "项目,金额\n水泵,0.5283\n水管,0.1000\n合计,0.6283\n")

    assert sheet(county, "2026Q3").totals == ("金额合计 0.6283 万元",)


@pytest.mark.parametrize(
    ("language", "footer"),
    [
        ("en", '"Page " counter(page) " of " counter(pages) "";'),
        ("", '"第 " counter(page) " 页，共 " counter(pages) " 页";'),
    ],
)
def test_a_sheet_is_numbered_in_a_whole_phrase(county: SmallCounty, language: str, footer: str):
    put_ledger(county)

    with use_language(load_language(ROOT, language) if language else None):
        html = poster_html(sheet(county, "2026-09"), Renderer(ROOT / "site_config" / "theme"), "a4")

    assert footer in html
