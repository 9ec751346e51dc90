"""A subsidy scheme's batches are added up only where no money can be counted twice."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from generator.core.values.batch_name import BatchKind, BatchName
from generator.core.values.list_commitment import commitment_of
from generator.read.registers.commitment_file import commitment_text, read_commitment
from generator.render.exports.export_rows import summable_rows
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.posted_list import POSTED
from tests.support.pages.statements import subsidy_fact

HEAD = "编号,组,户主,数量,单位,标准,金额,备注\n"
NAME = "谭某卯"
OVER = date(2026, 10, 30)
PAGE = "entitlement/elderly/"


def pay(county: SmallCounty, lists: dict[str, int], totals: dict[str, int] | None = None) -> SmallCounty:
    for stem, amount in lists.items():
        county.put_private(f"subsidy/{stem}.csv", f"{HEAD}001,一组,{NAME},,,,{amount},\n")
    for period, amount in (totals or {}).items():
        county.put(f"subsidy_totals/{period}.csv", f"补贴项目,户数,金额\n高龄津贴,6,{amount}\n")
    county.register(*(POSTED.replace("2026Q3--elderly", stem) for stem in lists))
    return county


def text_at(site, url: str) -> str:
    return "".join(Parsed(page_at(site, url).content).text.split())


@pytest.mark.parametrize(
    ("slug", "name"),
    [
        ("farmland", BatchName("farmland")),
        ("farmland-2", BatchName("farmland", label="2")),
        ("farmland-irrigation", BatchName("farmland-irrigation")),
        ("age-80", BatchName("age-80")),
        ("2", BatchName("", label="2")),
        ("xn--abc1", BatchName("xn--abc1")),
        ("recovered-land", BatchName("recovered-land")),
        ("recovered--2-xn--abc", BatchName("xn--abc", BatchKind.RECOVERED, "2")),
        ("supplementary--farmland", BatchName("farmland", BatchKind.SUPPLEMENTARY)),
    ],
)
def test_a_slug_states_scheme_kind_and_label(slug, name):
    assert BatchName.parse(slug, ["farmland", "age-80"]) == name
    assert name.slug == slug


def test_names_are_only_on_the_page_of_a_payment(county: SmallCounty):
    site = pay(county, {"2026-09--elderly": 200, "2026-09--recovered--elderly": 50}).site()

    assert [page.url for page in site.pages if NAME in page.content] == ["liuhe/subsidy/2026-09--elderly/"]
    assert [file.path for file in site.files if NAME.encode() in file.content] == []
    assert "发放200元，追回50元，扣除后150元" in text_at(site, PAGE)


def test_a_recovery_is_exported_as_a_negative_amount(county: SmallCounty):
    (recovery,) = pay(county, {"2026-09--recovered--elderly": 50}).book().items["subsidy"]
    sealed = replace(
        recovery,
        private_list=recovery.private_list._replace(commitment=commitment_of(recovery.table, "00" * 32)),
    )

    assert [row[-3:] for _table, row in summable_rows(sealed)] == [(-50, "高龄津贴", "recovered")]


def pay_by_age(county: SmallCounty) -> SmallCounty:
    rates = zip("甲乙丙丁戊己庚辛壬癸子", [50] * 5 + [100] * 5 + [300], strict=True)
    rows = (f"{row:03},一组,谭某{name},1,月,{rate},{rate},\n" for row, (name, rate) in enumerate(rates, 1))
    county.put_private("subsidy/2026Q3--elderly.csv", HEAD + "".join(rows))
    return county


def test_a_scheme_shows_several_rates_but_none_that_points_to_a_person(county: SmallCounty):
    text = text_at(pay_by_age(county).site(OVER), PAGE)

    assert "每月50元" in text
    assert "每月100元" in text
    assert "300" not in text


def pay_without_unit(county: SmallCounty, rates: list[str], unit: str = "") -> SmallCounty:
    """Write a list in which the first five households have ``unit``, and the others have none."""
    rows = []
    for index, rate in enumerate(rates):
        name = "甲乙丙丁戊己庚辛壬癸子"[index]
        rows.append(
            f"{index + 1:03},一组,谭某{name},2,{unit if index < 5 else ''},{rate},{2 * Decimal(rate)},\n"
        )
    county.put_private("subsidy/2026Q3--elderly.csv", HEAD + "".join(rows))
    county.register(POSTED)
    return county


def test_a_rate_without_a_unit_outlasts_its_list_and_gets_no_unit(county: SmallCounty):
    (resource,) = pay_without_unit(county, ["96.5"] * 3).book().items["subsidy"]
    county.put(
        "subsidy/2026Q3--elderly.sealed.yaml", commitment_text(commitment_of(resource.table, "00" * 32))
    )
    (county.root / resource.path).unlink()
    book = county.book(OVER)
    site = county.site(OVER)

    assert "".join(subsidy_fact(book)[0].split()) == "高龄津贴标准96.50元"
    for url in (PAGE, "subsidy/2026Q3--elderly/", "entitlement/"):
        text = text_at(site, url)
        assert "96.50元" in text
        assert not [word for word in ("元/", "每96", "None", "按公布的标准算的") if word in text]


def test_a_list_on_display_shows_its_working_without_a_unit(county: SmallCounty):
    page = page_at(pay_without_unit(county, ["96.5"]).site(), "subsidy/2026Q3--elderly/")

    assert 'data-how="96.50元×2"' in page.content.replace(" ", "")


def test_several_rates_without_a_unit_are_kept_only_if_five_households_share_them(county: SmallCounty):
    (resource,) = pay_without_unit(county, ["50"] * 5 + ["100"] * 4).book().items["subsidy"]

    sealed = read_commitment(commitment_text(commitment_of(resource.table, "00" * 32)).encode(), "")

    assert (sealed.standard, sealed.rates) == ({}, {"": (50,)})


@pytest.mark.parametrize(
    ("rates", "unit", "released", "false"),
    [
        (["50"] * 5, "", {"standard": {}}, {"standard": {"": Decimal(60)}}),
        (["50"] * 5 + ["100"] * 5, "月", {"rates": {"月": (50,)}}, {"rates": {"月": (50,), "": (60,)}}),
    ],
)
def test_a_commitment_of_version_0_6_without_such_a_rate_still_binds(
    county: SmallCounty, rates, unit, released, false
):
    (resource,) = pay_without_unit(county, rates, unit).book().items["subsidy"]
    salt = "00" * 32
    new = commitment_of(resource.table, salt)
    old = replace(new, **released)

    assert old == new
    assert commitment_text(old) != commitment_text(new)
    assert [rule.binds(resource.table, salt) for rule in (new, old, replace(new, **false))] == [
        True,
        True,
        False,
    ]
