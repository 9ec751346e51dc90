"""Each version of a record is read with the schema that the county had at that time."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator.core.config.county_config import load_config
from generator.desk.pages.views.compared_tables import ComparedTables
from generator.read.folders.find_files import walk_county
from tests.support.edits import reports
from tests.support.edits.county import PUBLISHED, EditedCounty, FeesCounty, make_fees_county
from tests.support.edits.facts import FEE_NOTE
from tests.support.edits.files import FOLDER
from tests.support.once import as_first_made

pytestmark = pytest.mark.slow

SCHEMA = "schemas/water.yaml"
FEES = f"{FOLDER}/water/2025-09.csv"
NOTE_FIELD = "  - {name: reading, type: string}\n"
# The sum of the three fees.
TOTAL = 1183 + 614 + 457


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> EditedCounty:
    return FeesCounty(as_first_made(tmp_path_factory, make_fees_county))


def edit(county: EditedCounty, path: str, old: str, new: str) -> None:
    text = (county.public.root / path).read_text("utf-8")
    assert old in text
    county.public.write(path, text.replace(old, new))


def publish(county: EditedCounty, reason: str = "") -> None:
    county.commit(reason)
    county.publish()


def test_an_earlier_correction_does_not_bring_back_a_column_that_was_dropped_later(county: EditedCounty):
    edit(county, FEES, FEE_NOTE, "Read by Quentin Harrow")
    publish(county, "Another reader")
    edit(county, SCHEMA, NOTE_FIELD, "")
    publish(county)

    assert not reports.public_files_with(county, ("Odile Fenwick", "Quentin Harrow"))
    assert reports.corrections_text(county).states(FEE_NOTE)


def test_a_column_that_is_added_later_does_not_disclose_its_earlier_cells(county: EditedCounty):
    edit(county, SCHEMA, NOTE_FIELD, "")
    edit(county, FEES, "Pump shared", "Owed by Quentin Harrow")
    publish(county)
    edit(county, SCHEMA, "primaryKey", f"{NOTE_FIELD}primaryKey")
    edit(county, FEES, "Owed by Quentin Harrow", "Unpaid")
    publish(county, "The notes are public again")

    assert not reports.public_files_with(county, ("Quentin Harrow",))


def test_a_table_that_its_new_schema_refuses_is_the_same_change_in_every_report(county: EditedCounty):
    check = "disclosure: {laws: {sums: {rules: [{is: fee, of: [fee, fee]}]}}}"
    edit(county, SCHEMA, "primaryKey: lane", f"primaryKey: lane\n{check}")
    county.commit("")
    comment = reports.comment(county)
    county.run("build", "--workers", "1", codes=(1,))
    county.run("publish", county.site.parent)

    (correction,) = reports.corrections_json(county).values["corrections"]
    (logged,) = reports.row_log(county).values["changes"]
    amounts = [correction["money"], reports.diff_json(county).values["summary"]["amount"], logged["amount"]]
    assert [*map(Decimal, amounts), *reports.amounts_involved(comment)] == [TOTAL] * 4
    page = reports.corrections_page(county)
    for report in (comment, page, reports.diff_text(county), reports.corrections_text(county)):
        assert report.states("the county changed the rules"), report.name
        assert not report.states("The table has an error"), report.name


def test_the_comment_reads_the_published_version_with_the_published_schema(county: EditedCounty):
    edit(county, SCHEMA, "name: fee,", "name: charge,")
    edit(county, FEES, "lane,fee,", "lane,charge,")
    county.commit("")
    county.public.git("tag", "--force", PUBLISHED)
    edit(county, FEES, "614", "640")
    county.commit("The meter was misread")

    assert reports.amounts_involved(reports.comment(county)) == [26]


def test_the_desk_reads_an_approved_change_with_the_schema_of_its_commit(county: EditedCounty):
    root = county.public.root
    before = (root / FEES).read_bytes()
    approved = county.public.git("rev-parse", "HEAD").strip()
    edit(county, SCHEMA, "unit: 元", "unit: 万元")
    county.commit("")
    config = load_config(root)
    [village] = (village for village in walk_county(config).villages if FOLDER.endswith(village.folder))
    versions = {FEES: (before, before.replace(b"614", b"640"))}

    compared = ComparedTables(config, village, versions, date(2025, 12, 10), approved)

    assert compared.changes[FEES].amount == 26
