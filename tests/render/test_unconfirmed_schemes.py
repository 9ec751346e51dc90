"""A list that is saved in the private repository by hand shows names only for a harmless scheme."""

from __future__ import annotations

from datetime import date

import pytest

from generator.check.list_checks import unconfirmed_schemes
from generator.read.folders.stored_files import record_stem
from tests.support.pages.drawing import SmallCounty, draw
from tests.support.pages.posted_list import POSTED

ON_DISPLAY = date(2026, 10, 20)
PAID = "姓名,金额\n谭某卯,500\n冉某丙,350\n"
WITH_COLUMN = "name,scheme,amount\n谭某卯,{0},500\n冉某丙,{0},350\n"
CUSTOM = """\
title: 春风互助
disclosure: {{private: true{names}}}
fields:
  - {{name: 姓名, type: string}}
  - {{name: 金额, type: number, unit: 元, role: amount}}
"""
# The name of the file, its text, and the name that the county must confirm.
UNCONFIRMED = [
    ("2026Q3--hiv-support.csv", PAID, "Hiv support"),
    ("2026Q3--supplementary--canji-2.csv", PAID, "Canji"),
    ("2026Q3--hiv-xn--tea-subsidy-.csv", PAID, "Hiv"),
    ("2026年第三季度透析补助名单.csv", PAID, "透析补助"),
    ("2026Q3--farmland.csv", f"HIV support recipients\n{PAID}", "HIV support"),
    ("2026Q3.csv", f"柳河村危房改造补助发放表\n{PAID}", "危房改造补助"),
    ("2026Q3.csv", WITH_COLUMN.format("Spring breeze"), "Spring breeze"),
]


def shown(county: SmallCounty, name: str, text: str, item: str = "subsidy") -> tuple[bool, list[str]]:
    """Put a list on display. Return whether the site names its people, and the names to confirm."""
    title = "补贴发放" if item == "subsidy" else "春风互助"
    county.put_private(f"{item}/{name}", text)
    county.register(POSTED.replace("补贴发放,2026Q3--elderly", f"{title},{record_stem(name)}"))
    village = county.book(ON_DISPLAY)
    pages = "".join(page.content for page in draw(village).pages)
    assert "850" in pages
    warnings = unconfirmed_schemes(village.checked_village.package)
    return "谭某卯" in pages, [str(warning.facts["name"]) for warning in warnings]


@pytest.mark.parametrize(("name", "text", "scheme"), UNCONFIRMED)
def test_an_unknown_scheme_shows_totals_and_is_reported(county: SmallCounty, name, text, scheme):
    assert shown(county, name, text) == (False, [scheme])


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("柳河村2026年第三季度高龄津贴发放名单（最终版）.csv", PAID),
        (
            "2026Q3.csv",
            f"云溪镇柳河村村民委员会关于2026年第三季度油菜种植补贴发放情况的公示\n制表人：田某\n{PAID}",
        ),
    ],
)
def test_a_harmless_scheme_needs_no_confirmation(county: SmallCounty, name, text):
    assert shown(county, name, text) == (True, [])


@pytest.mark.parametrize(
    ("names", "file", "expected"),
    [
        ("", "2026-09.csv", (False, ["春风互助"])),
        (", names: {during: full}", "2026-09.csv", (True, [])),
        (", names: {during: full}", "2026-09--hiv.csv", (False, ["Hiv"])),
    ],
)
def test_a_custom_item_shows_names_only_if_its_schema_says_so(county: SmallCounty, names, file, expected):
    county.write("schemas/help.yaml", CUSTOM.format(names=names))

    assert shown(county, file, PAID, item="help") == expected
