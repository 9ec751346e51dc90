"""A user who reads only English can publish and correct a list."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.catalogue import CHINESE, read_translation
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


def list_schemes(county: NewCounty) -> None:
    schema = (county.root / "schemas/subsidy.yaml").read_text("utf-8")
    schemes = "  schemes:\n    clean-stove: Clean stove grant\n    school-bus: School bus fares\n"
    county.write("schemas/subsidy.yaml", schema.replace("  schemes:\n", schemes))


def test_a_file_may_be_named_after_its_listed_scheme(county: NewCounty):
    list_schemes(county)

    output = display(county, PAID, "--slug", "clean-stove", name="Clean stove grant 2026")

    assert "Clean stove grant, 2026 Q3: commitment written; names are shown" in output


def test_a_conflict_quotes_both_schemes_with_their_spaces(county: NewCounty):
    list_schemes(county)

    output = display(county, PAID, "--slug", "clean-stove", name="School bus fares", code=1)

    assert "filed as “Clean stove grant”, but it also mentions “School bus fares”" in output


def test_no_english_message_puts_an_option_in_curly_quotes():
    texts = [str(entry.id) for entry in read_translation(CHINESE)]

    assert [text for text in texts if re.search("“--|--[a-z-]+ “", text)] == []


def test_a_heading_is_mapped_to_an_english_column_name_and_remembered(county: NewCounty):
    stoves = "name,Stoves,amount\nChen Bing,2,900\nSun Ding,3,950\n"
    display(county, stoves, "--slug", "farmland", "--map", "Stoves=quantity")

    output = display(county, stoves, "--slug", "paddy-rice")

    stored = next(county.root.parent.glob("county-private/content/**/*paddy-rice.csv"))
    assert "Stoves" not in output
    assert "Chen Bing,2" in stored.read_text("utf-8")


def test_a_correction_names_its_columns_in_english(county: NewCounty):
    display(county, PAID, "--slug", "farmland")

    output = display(county, PAID.replace("Li Yi", "Li Er"), "--slug", "farmland", "--replace")

    assert "~ 003: Head of household" in output


def volunteers(county: NewCounty, unit: str, *options: str, code: int = 0) -> str:
    county.write(
        "schemas/volunteers.yaml",
        "title: Volunteer payments\ndisclosure: {private: true}\nfields:\n"
        "  - {name: name, type: string}\n  - {name: days, type: integer}\n"
        f"  - {{name: paid, type: number, role: amount{unit}}}\n",
    )
    paid = "name,days,paid\nSun Bing,3,150\nQian Ding,2,100\n"
    return display(county, paid, *options, item="volunteers", code=code)


@pytest.mark.parametrize("unit", ["", ", unit: yuan", ", unit: 元"])
def test_the_amounts_of_a_custom_list_are_compared_with_the_payment(county: NewCounty, unit):
    assert "sheet-given-differs" in volunteers(county, unit, "--against", "5", code=1)
    assert "Checked" in volunteers(county, unit, "--against", "250")


def test_a_figure_that_nothing_can_be_compared_with_is_refused_as_such(county: NewCounty):
    assert "sheet-given-unused" in volunteers(county, ", unit: hours", "--against", "250", code=1)


@pytest.mark.parametrize("heading", ["Bank account", "Paid into"])
def test_account_numbers_are_reported_as_personal_under_any_heading(county: NewCounty, heading):
    paid = f"name,amount,{heading}\nChen Bing,900,6228480000000000010\nSun Ding,950,6228480000000000011\n"

    output = display(county, paid, "--slug", "farmland")

    assert re.search(r"list column C Warning: .*\[sheet-personal-column\]", output)
    assert "remarks" not in output


def test_a_heading_is_quoted_with_its_spaces(county: NewCounty):
    paid = "name,amount,Stove model\nChen Bing,900,small\nSun Ding,950,large\n"

    assert "“Stove model” was not imported" in display(county, paid, "--slug", "farmland")


def test_every_column_in_the_guide_is_imported(county: NewCounty):
    paid = (
        "Reference,Name,Amount,Group,Quantity,Unit,Rate,Remarks,Scheme\n"
        "001,Chen Bing,900,Group 1,2,machine,450,Paid late,Winter heating\n"
        "002,Sun Ding,450,Group 2,1,machine,450,,Winter heating\n"
    )

    output = display(county, paid, "--against", "1350")

    stored = next(county.root.parent.glob("county-private/content/**/subsidy/*.csv"))
    assert "Winter heating, 2026 Q3: commitment written" in output
    assert "001,Group 1,Chen Bing,2,台,450.00,900.00,Paid late" in stored.read_text("utf-8")


def test_a_scheme_with_a_curly_apostrophe_keeps_its_spaces(county: NewCounty):
    paid = "name,scheme,amount\nChen Bing,Farmers’ stove grant,900\nSun Ding,Farmers’ stove grant,950\n"

    assert "Farmers’ stove grant, 2026 Q3: commitment written" in display(county, paid)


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
