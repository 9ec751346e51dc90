"""Where an imported table goes, and the line of the register that follows from it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.period import Period
from generator.core.values.resource import Publication
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState, is_outside, target_of
from generator.importer.staging.register_entry import entry_for, register_line_text, with_line
from generator.read.folders.find_files import walk_county
from generator.read.grids.heading.footers import Footer
from generator.read.grids.row_data.row_records import Record
from tests.support.counties import county_at

DAY = date(2026, 4, 8)
FOOT = Footer("报账员", "村务监督委员会", DAY, date(2026, 4, 10), date(2026, 4, 26), "村口")
HEADER = "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明"
LINE = "财务收支,2026-08,1,公开,报账员,村务监督委员会,2026-04-08,2026-04-10,2026-04-26,村口,"


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(county_at(tmp_path_factory.mktemp("county")))


def draft_of(config: CountyConfig, *entries: Mapping[str, str], foot: Footer = FOOT) -> ParsedTable:
    """Return the draft of a ledger of August 2026 with these entries."""
    (village,) = (village for village in walk_county(config).villages if village.slug == "xi")
    (item,) = (item for item in config.catalogue.latest() if item.name == "finance")
    blank = {column.name: "" for column in item.schema.fields}
    records = tuple(
        Record(blank | dict(entry), row, 0, None, ledger_columns=item.schema.ledger_columns)
        for row, entry in enumerate(entries, start=3)
    )
    return ParsedTable("Sheet1", item, village, Period.parse("2026-08"), "", records, ({},), foot)


def published(attempt: int, **more: str) -> Publication:
    facts = {"item": "finance", "stem": "2026-08", **more}
    return Publication(
        **facts,
        attempt=attempt,
        kind="公开",
        prepared_by="",
        reviewed_by="",
        reviewed_on=None,
        posted_from=None,
        posted_to=None,
        location="",
        note="",
        line=2,
    )


def test_a_table_is_new_then_the_same_then_another(config: CountyConfig):
    draft = draft_of(config, {"编号": "001", "摘要": "水费"})
    target = target_of(draft, config)
    assert target is not None
    assert (target.display_path, target.state) == ("content/dong/xi/finance/2026-08.csv", ImportState.NEW)

    target.path.write_bytes(target.content)
    again = target_of(draft, config)
    other = target_of(draft_of(config, {"编号": "001", "摘要": "电费"}), config)
    target.path.write_bytes(b"\xff\xfe")
    broken = target_of(draft, config)
    target.path.unlink()

    assert again is not None
    assert other is not None
    assert broken is not None
    assert (again.state, other.state, broken.state) == (
        ImportState.SAME,
        ImportState.DIFFERENT,
        ImportState.DIFFERENT,
    )
    assert again.content == target.content


@pytest.mark.parametrize(
    ("lines", "is_correction", "expected", "missing"),
    [
        ([], False, ("1", "公开"), ()),
        ([published(1, stem="2026-07"), published(4, item="notice")], False, ("1", "公开"), ()),
        ([published(1)], False, None, ()),
        ([published(3), published(1)], True, ("4", "更正"), ("说明",)),
        ([], True, ("1", "公开"), ()),
    ],
)
def test_a_table_is_registered_once_and_each_correction_with_the_next_number(
    config: CountyConfig,
    lines: list[Publication],
    is_correction: bool,
    expected: tuple[str, str] | None,
    missing: tuple[str, ...],
):
    draft = draft_of(config)
    entry = entry_for(draft, lines, is_correction=is_correction, config=config, hides=lambda _text: False)

    assert (entry and (entry.cells["次"], entry.cells["类型"])) == expected
    if entry is not None:
        assert entry.missing == missing
        assert entry.is_complete is not bool(missing)


def test_the_facts_in_a_footer_are_registered_except_personal_ones(config: CountyConfig):
    def entry(foot: Footer, *personal: str):
        draft = draft_of(config, foot=foot)
        return entry_for(draft, [], is_correction=False, config=config, hides=personal.__contains__)

    whole, hidden = entry(FOOT), entry(FOOT, "村口")

    assert register_line_text(whole) == LINE
    assert whole.is_complete
    assert hidden.cells["地点"] == ""


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (None, f"{HEADER}\n{LINE}\n"),
        ("\n", f"{HEADER}\n{LINE}\n"),
        (f"{HEADER}\n一\n", f"{HEADER}\n一\n{LINE}\n"),
        (f"{HEADER}\n一", f"{HEADER}\n一\n{LINE}\n"),
        (f"{HEADER}\r\n一\r\n", f"{HEADER}\r\n一\r\n{LINE}\r\n"),
        (f"\ufeff{HEADER}\n", f"\ufeff{HEADER}\n{LINE}\n"),
        ("项目,期间\n", None),
        (f"{HEADER},备忘\n", None),
    ],
)
def test_a_register_gets_a_line_more_and_nothing_else_of_it_changes(
    config: CountyConfig, before: str | None, after: str | None
):
    schema = config.catalogue.register.schema
    updated = with_line(None if before is None else before.encode(), LINE, schema)

    assert updated == (None if after is None else after.encode())
    assert with_line(f"{HEADER}\n".encode("gb18030"), LINE, schema) is None
    assert with_line(f"{HEADER},票据\n".encode(), LINE, schema) == f"{HEADER},票据\n{LINE},\n".encode()


def test_a_way_that_leaves_the_records_by_a_link_leads_astray(tmp_path: Path):
    base = tmp_path / "content"
    (base / "dong").mkdir(parents=True)
    (base / "xi").symlink_to(tmp_path)

    assert not is_outside(base / "dong" / "a.csv", base)
    assert is_outside(base / "xi" / "a.csv", base)
    assert is_outside(tmp_path / "a.csv", base)
