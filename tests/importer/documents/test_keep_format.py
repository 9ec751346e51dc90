"""An import corrects a document in the format of its file."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.importer.documents.keep_format import in_format_of
from generator.read.documents.document_yaml import fields_of
from tests.support.cli import cunwu
from tests.support.counties import sample_config, written
from tests.support.sample import ROOT, lean_sample

pytestmark = pytest.mark.slow

VILLAGE = "content/qingxi/qingshi"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return lean_sample(tmp_path / "county", "village_rules", "election")


def import_over(county: Path, record: str, file: str, text: str) -> str:
    """Put ``file`` in the place of a record of the sample, import that record, and return the report."""
    (county / VILLAGE / record).unlink()
    written(county, f"{VILLAGE}/{file}", text)
    options = ("--village", "qingshi", "--item", record.partition("/")[0], "--replace", "--format", "json")
    report = cunwu("import", ROOT / VILLAGE / record, *options, cwd=county).stdout
    assert not (county / VILLAGE / record).exists()
    return report


def test_other_rules_are_written_into_the_text_file(county: Path):
    year = "2026"
    suffix = "md"
    record, file = f"village_rules/{year}.yaml", f"village_rules/村规民约{year}.{suffix}"
    item = load_config(county).catalogue.versions["village_rules"][-1]

    import_over(county, record, file, "村规民约\n第一条 不烧秸秆。\n")

    stored, source = (county / VILLAGE / file).read_bytes(), (ROOT / VILLAGE / record).read_bytes()
    assert fields_of(item, stored, file) == fields_of(item, source)


@pytest.mark.parametrize(("old", "new"), [("20 tables", "25 tables"), ("In force", "Suspended")])
def test_rules_in_csv_keep_their_status_column(old: str, new: str):
    item = sample_config().catalogue.versions["village_rules"][-1]
    stored = "number,text,status\n1,At most 20 tables.,In force\n2,Burn straw.,Repealed\n"
    corrected = stored.replace(old, new).encode()
    fields = fields_of(item, corrected, "2026.csv")

    assert in_format_of("2026.csv", stored.encode(), item, fields) == corrected


def test_an_article_is_added_to_rules_in_csv():
    item = sample_config().catalogue.versions["village_rules"][-1]
    stored = b"number,text,status\n1.1,Burn straw.,Repealed\n"
    fields = fields_of(item, stored + b"1.2,Pen your hens.,\n", "2026.csv")

    assert fields_of(item, in_format_of("2026.csv", stored, item, fields), "2026.csv") == fields


def test_a_tally_that_cannot_hold_the_notices_is_left_alone(county: Path):
    file, tally = "election/2026-04-18.csv", "姓名,职务,得票,结果\n任宝山,主任,534,当选\n"

    assert "document-format" in import_over(county, "election/2026-04-18.yaml", file, tally)
    assert (county / VILLAGE / file).read_text("utf-8") == tally
