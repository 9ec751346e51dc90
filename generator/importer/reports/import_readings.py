"""Reports the figures of each imported record together with its verdict, so that the two never disagree.

A *reading* is the summary of a record's figures that the clerk is shown, so that a misread sheet is
noticed. The *verdict* says whether a total or a balance confirms those figures.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from generator.check.check_village import check_village
from generator.check.reports.reading_text import advice_lines, detail_lines, reading_lines
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _, join_texts, with_title
from generator.core.language.report_lines import one_line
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
    """Yield all that is said of one table, for JSON: its reading, whether it is proved, and the advice."""
    if not _is_read_back(table):
        return
    if table.reading:
        yield from reading_lines(table.reading)
        yield from advice_lines([table.reading])
    if _has_verdict(table):
        yield from table.verdict.lines()
    if _needs_comparing(table):
        yield _comparing_advice()


def figure_lines(table: ImportedTable) -> Iterator[str]:
    """Yield, indented, a table's figures and whether they are proved in one line, and then any details."""
    if not _is_read_back(table):
        return
    reading = table.reading
    sentences = []
    if _has_verdict(table):
        # The verdict says what the figures were compared with, so the reading need not.
        if reading:
            sentences.append(reading.figures)
        sentences.append(table.verdict.status())
        if reading and reading.no_balance_note:
            sentences.append(reading.no_balance_note)
    elif reading:
        sentences.append(reading.sentence)
    yield "  " + one_line(join_texts(N_(". "), sentences))
    if reading:
        yield from detail_lines(reading)
    for sums in table.verdict.tallies:
        if outstanding := sums.outstanding():
            yield "  " + outstanding


def import_advice(report: ImportReport) -> Iterator[str]:
    """Yield the advice on all the tables of an import, each piece once."""
    tables = list(filter(_is_read_back, report.placed))
    yield from _guessed_lines(tables)
    yield from advice_lines([table.reading for table in tables if table.reading])
    if any(map(_needs_comparing, tables)):
        yield _comparing_advice()


def _guessed_lines(tables: Sequence[ImportedTable]) -> Iterator[str]:
    """Yield the sums of the guessed categories, for each village's tables of one item together."""
    series: dict[tuple[Village, str], dict[str, Decimal]] = {}
    for table in tables:
        for category, amount in table.verdict.guessed:
            sums = series.setdefault((table.draft.village, table.draft.item.name), {})
            sums[category] = sums.get(category, Decimal(0)) + amount
    for (village, _item), sums in series.items():
        largest_first = sorted(sums.items(), key=lambda entry: -entry[1])
        note = TableVerdict(guessed=tuple(largest_first)).categories_note()
        yield with_title(village.name, note)


def _is_read_back(table: ImportedTable) -> bool:
    """Return False for a document, a table that is held back, and one whose proof an error puts in doubt."""
    if table.state == ImportState.HELD or table.draft.item.is_document:
        return False
    return table.is_proved or not table.verdict.is_proved


def _has_verdict(table: ImportedTable) -> bool:
    # A ledger that is not in yuan has no tallies, but its reading reports the comparison of its balance.
    is_compared_by_reading = table.reading is not None and table.reading.is_closing_written
    return bool(table.verdict.tallies) or not is_compared_by_reading


def _needs_comparing(table: ImportedTable) -> bool:
    verdict = table.verdict
    is_compared = any(sums.witnesses or sums.given or sums.has_lone_first_entry for sums in verdict.tallies)
    return _has_verdict(table) and verdict.wants_figure and not is_compared


def _comparing_advice() -> str:
    return _(
        "Compare each unchecked table with the passbook or the payment order, "
        "or import it with --against AMOUNT to have cunwu compare them"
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
        reading = reading._replace(is_closing_written=None)
    return reading._replace(warnings=())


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
