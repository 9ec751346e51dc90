"""Hides the people whom a sheet's name or title links to a sensitive fact, wherever a report quotes them.

Options and saved answers refer to a sheet by its real name, so only the finished text of a report is changed.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator

from generator.importer.import_results import ImportReport
from generator.importer.recognise.recognise_tables import title_texts
from generator.privacy.file_names import maskable_parts
from generator.read.grids.cell_findings import SkippedKind
from generator.read.grids.heading.split_tables import row_texts

# A message may drop or replace what separates the words of a name, and HTML and Markdown escape it. A match
# must not reach beyond its line, its JSON string or its element.
_BETWEEN_WORDS = r'(?:&#[0-9]+;|[^\w"<>\n]){0,3}'


def names_in_titles(report: ImportReport) -> set[str]:
    """Return what the privacy scan would refuse in the names and titles of an import's sheets."""
    return {name for text in set(_titles(report)) for name in maskable_parts(text)}


def without_names(text: str, names: Collection[str]) -> str:
    """Return the text of a report, in any format, with stars in the place of ``names``."""
    # The longest first, because one name may contain another.
    for name in sorted(names, key=len, reverse=True):
        pattern = _BETWEEN_WORDS.join(re.findall(r"\w+", name))
        text = re.sub(pattern, "*" * len(name), text)
    return text


def _titles(report: ImportReport) -> Iterator[str]:
    """Yield the name and the titles of each sheet, whether or not a table was found in it."""
    yield from (finding.sheet for _file, finding in report.all_findings())
    yield from (document.table.draft.sheet for document in report.documents)
    grids = {(file, grid.name): grid for file, book in report.workbooks.items() for grid in book.grids}
    for grid in grids.values():
        yield grid.name
        yield from title_texts(grid)
    # A sheet with several tables also has titles further down.
    for file, skipped in report.skipped:
        if skipped.kind is SkippedKind.TITLE and skipped.row and (file, skipped.sheet) in grids:
            yield from row_texts(grids[file, skipped.sheet], skipped.row - 1)
