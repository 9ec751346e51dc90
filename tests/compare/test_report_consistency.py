"""The log, the comment, the reminder and the corrections report give the same account of an edit."""

from __future__ import annotations

from decimal import Decimal

import pytest

from tests.support.edits import reports
from tests.support.edits.county import EditedCounty, FeesCounty, make_fees_county
from tests.support.edits.files import FOLDER
from tests.support.once import as_first_made

pytestmark = pytest.mark.slow

HEAD = "date,description,category,income,expense,balance\n"
SCHEMA = "schemas/water.yaml"


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> EditedCounty:
    return FeesCounty(as_first_made(tmp_path_factory, make_fees_county))


def write_month(county: EditedCounty, name: str, *rows: str) -> None:
    month = name[:7]
    lines = ("01,Opening balance,,,,9000", *rows)
    county.public.write(f"{FOLDER}/finance/{name}.csv", HEAD + "".join(f"{month}-{row}\n" for row in lines))


def edit(county: EditedCounty, path: str, old: str, new: str) -> None:
    text = (county.public.root / path).read_text("utf-8")
    assert old in text
    county.public.write(path, text.replace(old, new))


def logged_amounts(county: EditedCounty) -> list[str]:
    return [change["amount"] for change in reports.row_log(county).values["changes"]]


def test_the_log_follows_a_file_that_is_named_after_a_book_and_edited_at_once(county: EditedCounty):
    write_month(county, "2024-03", "09,Pump,Construction,,1640,")
    county.commit("")
    write_month(county, "2024-03", "09,Pump,Construction,,1460,")
    county.commit("")
    (county.public.root / FOLDER / "finance/2024-03.csv").unlink()
    write_month(county, "2024-03 bank", "09,Pump for the eastern well,Construction,,4160,")
    county.commit("")

    assert logged_amounts(county) == ["180.00", "2700.00"]
    text = county.run("log", "qingshi")
    assert "1460.00 → 4160.00" in text
    assert "Qingshi Income and expenses (Bank), March 2024 · " in text


def test_the_log_and_the_comment_read_each_commit_with_its_own_schema(county: EditedCounty):
    edit(county, SCHEMA, "name: fee,", "name: charge,")
    edit(county, f"{FOLDER}/water/2025-09.csv", "lane,fee,", "lane,charge,")
    edit(county, f"{FOLDER}/water/2025-09.csv", "614", "640")
    county.commit("")

    assert logged_amounts(county) == ["26.00"]
    assert set(reports.amounts_involved(reports.comment(county))) == {26}


def test_the_log_and_the_comment_count_a_new_unit_in_a_schema(county: EditedCounty):
    edit(county, SCHEMA, "unit: 元", "unit: 万元")
    county.commit("")

    amount = Decimal((1183 + 614 + 457) * 9999)
    assert logged_amounts(county) == [f"{amount:.2f}"]
    assert set(reports.amounts_involved(reports.comment(county))) == {amount}


def test_a_table_withdrawn_by_a_schema_is_listed_with_its_figures(county: EditedCounty):
    column = '  - {name: surcharge, type: number, unit: 元, step: "0.01"}\n'
    edit(county, SCHEMA, "fieldsMatch: superset\n", "")
    edit(county, SCHEMA, "primaryKey", f"{column}primaryKey")
    county.public.write(f"{FOLDER}/water/2025-08.csv", "lane,fee,surcharge\nMill lane,120,869\n")
    county.commit("")
    county.publish()
    edit(county, SCHEMA, column, "")
    county.commit("")
    county.run("build", "--workers", "1", codes=(0, 1))
    county.run("publish", county.site.parent, codes=(0, 1))

    report = reports.corrections_text(county)
    assert report.states("Withdrawn entirely")
    assert report.states("surcharge 869")
    assert "Column “surcharge” removed" in county.run("log", "qingshi")


def test_the_reminder_counts_the_files_that_it_does_not_name(county: EditedCounty):
    paths = [f"{FOLDER}/water/2025-{month:02}.csv" for month in range(1, 8)]
    for month, path in enumerate(paths):
        county.public.write(path, f"lane,fee\nMill lane,{100 + month}\n")
    county.commit("")
    county.publish()
    for path in paths:
        edit(county, path, ",10", ",20")
    county.public.git("add", "--all")

    assert reports.reminder(county).states("2025-05.csv, and 2 more")
