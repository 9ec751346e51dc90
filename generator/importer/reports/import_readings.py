"""Says what each imported record holds and whether it was checked, so that the two never disagree."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date

from generator.check.check_village import check_village
from generator.check.reports.reading_text import advice_lines, reading_lines
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.reading import Reading
from generator.core.values.resource import Package
from generator.core.values.village import Village
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.preview_checks import with_staged
from generator.importer.staging.verdict import TableVerdict, Witness
from generator.read.package_reader import PackageReader
from generator.render.readings.record_readings import Readings


def add_readings(report: ImportReport, config: CountyConfig, as_of: date) -> None:
    """Set the ``reading`` of each record that neither an error nor personal data holds back."""
    by_village: dict[Village, dict[str, ImportedTable]] = {}
    documents = (document.table for document in report.documents)
    for table in (*report.following, *report.placed, *documents):
        if table.state != ImportState.HELD:
            by_village.setdefault(table.draft.village, {})[table.target.display_path] = table
    for village, tables in by_village.items():
        staged = (replace(table.staged, words=table.words) for table in tables.values())
        stored = report.packages.get(village) or PackageReader(config).read_package(village)
        encodings = {path: report.forms.get(table.file, "") for path, table in tables.items()}
        package = _with_encodings(with_staged(stored, staged, ()), encodings)
        checked = check_village(package, config, as_of)
        for reading in Readings(tables, config).of_village(checked):
            table = tables[reading.path]
            table.reading = _for_report(reading, table)


def read_back_lines(table: ImportedTable) -> Iterator[str]:
    """Yield a table's reading and whether it is proved; nothing for a document or a table held back."""
    if table.state == ImportState.HELD or table.draft.item.is_document:
        return
    if table.verdict.is_proved and not table.is_proved:
        return
    if table.reading:
        yield from reading_lines(table.reading)
        yield from advice_lines([table.reading])
    if not table.verdict.tallies and table.reading and table.reading.is_closing_written:
        # A ledger that is not in yuan has no tallies, but its reading reports the comparison of its balance.
        return
    yield from table.verdict.lines()
    if table.verdict.wants_figure and not any(t.witnesses or t.given for t in table.verdict.tallies):
        yield _(
            "Compare it with the passbook or the payment order, "
            "or add --against AMOUNT to have cunwu compare them"
        )


def _with_encodings(package: Package, encodings: Mapping[str, str]) -> Package:
    """Give the imported records, which are written in UTF-8, the encodings of the clerk's files."""
    resources = (
        replace(resource, encoding=encodings[resource.path]) if resource.path in encodings else resource
        for resource in package.resources
    )
    return replace(package, resources=tuple(resources))


def _for_report(reading: Reading, table: ImportedTable) -> Reading:
    """Return ``reading`` without what the import's report already says about the clerk's sheet."""
    if not _may_describe_closing(reading, table.verdict):
        reading = replace(reading, is_closing_written=None)
    return replace(reading, warnings=())


def _may_describe_closing(reading: Reading, verdict: TableVerdict) -> bool:
    """Return whether the reading's words on the closing balance agree with the verdict, which decides.

    The reading knows only the stored file. There, a balance also matches an opening that was derived from it.
    """
    if not verdict.tallies:
        return True
    if reading.is_closing_written:
        return verdict.is_proved
    # The sheet or the passbook may confirm a balance that the stored file leaves out.
    witnesses = {witness for sums in verdict.tallies for witness in sums.witnesses}
    return witnesses.isdisjoint({Witness.BALANCE, Witness.GIVEN})
