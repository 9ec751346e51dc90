"""The same record in Chinese and in English gives the same figures, or the same errors."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path
from random import Random
from typing import NamedTuple

import pytest

from generator.check.check_village import check_village
from generator.core.config.county_config import load_config
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.importer.documents.import_documents import DocumentImport, import_documents
from generator.importer.import_options import ImportOptions
from generator.importer.recognise.table_identity import GivenIdentity
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from tests.support.counties import county_at, lean, written
from tests.support.importer.making import text, xlsx
from tests.support.two_languages import LANGUAGES, SUBJECTS, VILLAGES, Record

TODAY = date(2026, 4, 10)
RECORDS = 6


class Outcome(NamedTuple):
    """The codes of the errors that stop a record, or else the figures that would be published."""

    errors: list[str]
    figures: list[int]


class County:
    """A county without records, whose villages have their names in ``language``."""

    def __init__(self, folder: Path, language: str) -> None:
        self.language = language
        self.root = lean(county_at(folder))
        for content in ("content", "content_private"):
            shutil.rmtree(self.root / content / "dong" / "xi")
        for number, (slug, name) in enumerate(VILLAGES.items(), 1):
            facts = f'slug: {slug}\nname: {getattr(name, language)}\ncode: "99990120{number}000"\n'
            written(
                self.root,
                f"content/dong/{slug}/village.yaml",
                f"{facts}kind: village\nvalid_from: 2001-01-01\n",
            )
        self.config = load_config(self.root)
        self.reader = PackageReader(self.config)
        self.places = walk_county(self.config)
        self.village = self.places.village_named("qingshi")

    def committed(self, record: Record) -> Outcome:
        """Return what becomes of a record that is saved in the village's folder."""
        top = "content_private" if record.item == "subsidy" else "content"
        file = f"{top}/dong/qingshi/{record.item}/{record.stem}.{record.suffix}"
        return self._checked(file, self._as_text(record))

    def imported(self, record: Record) -> Outcome:
        """Return what becomes of a record that is imported from a workbook, or from Markdown."""
        period, _dashes, slug = record.stem.partition("--")
        asked = GivenIdentity(record.item, self.village, Period.parse(period), slug)
        source = ("a.md", self._as_text(record))
        if record.suffix == "csv":
            source = ("a.xlsx", xlsx(record.in_language(self.language)))
        run = DocumentImport(self.config, self.places, ImportOptions(asked, writes=False), TODAY)
        report = import_documents([source], run)
        if errors := {
            cell_finding.finding.code
            for _file, cell_finding in report.all_findings()
            if cell_finding.finding.is_error
        }:
            return Outcome(sorted(errors), [])
        (table,) = report.placed or [document.table for document in report.documents]
        return self._checked(table.target.display_path, table.file_content())

    def _as_text(self, record: Record) -> bytes:
        rows = record.in_language(self.language)
        if record.suffix == "csv":
            return text(rows)
        return "\n\n".join(line for (line,) in rows).encode()

    def _checked(self, file: str, content: bytes) -> Outcome:
        written(self.root, file, content.decode())
        package = self.reader.read_package(self.village)
        checked = check_village(package, self.config, TODAY)
        (self.root / file).unlink()
        if errors := {finding.code for finding in checked.findings if finding.is_error}:
            return Outcome(sorted(errors), [])
        (resource,) = checked.package.resources
        return Outcome([], figures_of(resource))


def figures_of(resource: Resource) -> list[int]:
    """Return the figures that the generator states for a record of this item."""
    if resource.item.name == "finance":
        return [sum(filter(None, resource.table.column(side))) for side in ("收入", "支出")]
    if resource.item.name == "subsidy":
        return list(resource.table.column("金额"))
    if resource.item.name == "election":
        return list(resource.parts["候选人"].column("得票"))
    return [len(list(filter(None, resource.parts["条款"].column("条"))))]


@pytest.fixture(scope="module")
def counties(tmp_path_factory: pytest.TempPathFactory) -> list[County]:
    return [County(tmp_path_factory.mktemp(language), language) for language in LANGUAGES]


@pytest.mark.parametrize("workflow", [County.committed, County.imported])
@pytest.mark.parametrize("subject", SUBJECTS)
def test_both_languages_give_the_same_figures_or_the_same_errors(counties, subject: str, workflow):
    dice = Random(f"{subject} {workflow.__name__} 0")
    for _ in range(RECORDS):
        record = SUBJECTS[subject](dice)

        chinese, english = (workflow(county, record) for county in counties)

        assert english == chinese, record.rows
        if not record.traps:
            assert chinese == Outcome([], record.figures), record.rows
