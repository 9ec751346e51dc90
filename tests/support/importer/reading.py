"""Reading sheets in tests: what a file becomes in the sample county, as short texts to compare."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.period import Period
from generator.importer.recognise.import_context import ImportContext
from generator.importer.recognise.recognise_tables import RecognisedWorkbook, recognise_tables
from generator.importer.recognise.table_identity import CountyIndex, GivenIdentity
from generator.importer.staging.table_csv import csv_content
from generator.importer.workbooks.open_file import open_workbook
from generator.read.folders.find_files import County, walk_county
from tests.support.counties import sample_config

ROOT = Path(__file__).parents[3]


@dataclass(frozen=True)
class Read:
    """What came out: each table's place and its lines, the findings as cell:code, the rows left out."""

    understanding: RecognisedWorkbook
    findings: list[str]

    @property
    def tables(self) -> dict[str, list[str]]:
        """Return the lines of each table that has no error, by village/item/period."""
        return {
            f"{draft.village.slug}/{draft.item.name}/{draft.stem}": self.lines(number)
            for number, draft in enumerate(self.understanding.drafts)
            if draft.is_sound
        }

    def lines(self, number: int) -> list[str]:
        """Return the lines of one draft, without its header."""
        draft = self.understanding.drafts[number]
        return csv_content(draft.item.schema, draft.rows).decode().splitlines()[1:]

    @property
    def skipped(self) -> list[str]:
        """Return what was left out, as row or column:why."""
        skipped = [s for draft in self.understanding.drafts for s in draft.skipped]
        return [f"{s.row or s.column or s.sheet}:{s.why}" for s in [*self.understanding.skipped, *skipped]]


@cache
def county() -> tuple[CountyConfig, County]:
    """Return the sample county's promises and villages."""
    config = sample_config()
    return config, walk_county(config)


def asked_for(
    *, item: str = "", village: str = "", period: str = "", slug: str = "", sheet: str = ""
) -> GivenIdentity:
    """Return what a caller says, in the words of the command line."""
    place = county()[1].village_named(village) if village else None
    return GivenIdentity(item, place, Period.parse(period) if period else None, slug, sheet)


def read(
    content: bytes,
    file: str = "表.xlsx",
    asked: GivenIdentity | None = None,
    confirmed: ColumnMapping | None = None,
) -> Read:
    """Return what ``content`` becomes."""
    config, walked = county()
    workbook, problems = open_workbook(content, file)
    known = confirmed or ColumnMapping()
    knowledge = ImportContext(
        CountyIndex(config.catalogue.versions, walked.villages), confirmed=lambda _village, _item: known
    )
    understanding = recognise_tables(workbook, asked or GivenIdentity(), knowledge)
    findings = [
        *problems,
        *understanding.findings,
        *(r for draft in understanding.drafts for r in draft.findings),
    ]
    return Read(understanding, list(dict.fromkeys(f"{r.cell}:{r.finding.code}" for r in findings)))
