"""A user who reads only English can publish and correct a list."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.git.first_records import NewCounty

pytestmark = pytest.mark.slow

PAID = "name,amount\nChen Bing,900\nSun Ding,950\nLi Yi,100\n"
PLACE = ("--village", "liushu", "--period", "2026Q3")


@pytest.fixture
def county(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> NewCounty:
    county = NewCounty(tmp_path)
    monkeypatch.setenv("CUNWU_LANG", "en")
    return county


def display(
    county: NewCounty, text: str, *options: str, name: str = "list", item: str = "subsidy", code: int = 0
) -> str:
    file = county.write(f"../{name}.csv", text)
    return county.run("import", "--display", file, *PLACE, "--item", item, *options, code=code)


def test_a_heading_is_mapped_to_an_english_column_name_and_remembered(county: NewCounty):
    stoves = "name,Stoves,amount\nChen Bing,2,900\nSun Ding,3,950\n"
    display(county, stoves, "--slug", "farmland", "--map", "Stoves=quantity")

    output = display(county, stoves, "--slug", "paddy-rice")

    stored = next(county.root.parent.glob("county-private/content/**/*paddy-rice.csv"))
    assert "Stoves" not in output
    assert "Chen Bing,2" in stored.read_text("utf-8")


def volunteers(county: NewCounty, unit: str, *options: str, code: int = 0) -> str:
    county.write(
        "schemas/volunteers.yaml",
        "title: Volunteer payments\ndisclosure: {private: true}\nfields:\n"
        "  - {name: name, type: string}\n  - {name: days, type: integer}\n"
        f"  - {{name: paid, type: number, role: amount{unit}}}\n",
    )
    paid = "name,days,paid\nSun Bing,3,150\nQian Ding,2,100\n"
    return display(county, paid, *options, item="volunteers", code=code)


def test_the_amounts_of_a_custom_list_are_compared_with_the_payment(county: NewCounty):
    unit = ""
    assert "sheet-given-differs" in volunteers(county, unit, "--against", "5", code=1)
    assert "Checked" in volunteers(county, unit, "--against", "250")


def test_a_figure_that_nothing_can_be_compared_with_is_refused_as_such(county: NewCounty):
    assert "sheet-given-unused" in volunteers(county, ", unit: hours", "--against", "250", code=1)


def test_account_numbers_are_reported_as_personal_under_any_heading(county: NewCounty):
    heading = "Paid into"
    paid = f"name,amount,{heading}\nChen Bing,900,6228480000000000010\nSun Ding,950,6228480000000000011\n"

    output = display(county, paid, "--slug", "farmland")

    assert re.search(r"list column C Warning: .*\[sheet-personal-column\]", output)
    assert "remarks" not in output


def test_a_list_that_was_stored_without_its_spaces_is_not_stored_twice(county: NewCounty):
    paid = "name,scheme,amount\nChen Bing,Farmers’ stove grant,900\nSun Ding,Farmers’ stove grant,950\n"
    display(county, paid.replace(" stove grant", "stovegrant"))

    display(county, paid)

    assert len(list(county.root.parent.glob("county-private/content/**/subsidy/*.csv"))) == 1


def test_a_list_stored_under_a_built_in_schemes_english_title_is_replaced(county: NewCounty):
    display(county, PAID, "--slug", "elderly")
    (stored,) = county.root.parent.glob("**/subsidy/2026Q3--elderly.csv")
    # Earlier releases took the title for the name of another scheme.
    for path in list(county.root.parent.glob("**/subsidy/2026Q3--elderly.*")):
        path.rename(path.with_name(path.name.replace("elderly", "old-age-allowance")))

    display(county, PAID.replace("950", "960"), "--slug", "Old-age allowance", "--replace")

    (replaced,) = stored.parent.glob("*.csv")
    assert replaced.name == "2026Q3--old-age-allowance.csv"
    assert "960.00" in replaced.read_text("utf-8")
