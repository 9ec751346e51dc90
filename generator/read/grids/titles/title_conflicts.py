"""Checks that the title of a table names the period under which it is filed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import find_dates, written_time
from generator.read.grids.heading.split_tables import SheetTable, row_texts
from generator.read.grids.titles.sheet_texts import Where, texts_in


def title_texts(grid: Grid, tables: Sequence[SheetTable]) -> list[tuple[int, str]]:
    """Return the normalised texts in the tables' title rows, each with its line number.

    A remark below the title is left out, because it may speak of other places and times.
    """
    return [
        (row + 1, normalise_label(text))
        for table in tables
        for row in table.title_rows
        if row == table.title_rows[0] or not _is_remark(grid, row)
        for text in row_texts(grid, row)
    ]


def _is_remark(grid: Grid, row: int) -> bool:
    texts = list(texts_in(grid, [row], Where.TITLE))
    return bool(texts) and all(text.is_note for text in texts)


def period_findings(
    texts: Sequence[tuple[int, str]], file: str, period: Period | None, *, must_reach_end: bool
) -> Iterator[Finding]:
    """Yield an error if the title names periods, but not that of the file.

    ``texts`` are the title's texts, each with its line number. A period that overlaps the file's is accepted.
    With ``must_reach_end``, the period must also include the file's last day.
    """
    if period is None:
        return
    times = [(line, text, fits) for line, text in texts if (fits := _fits(text, period, must_reach_end))]
    # Check only the first text that names a period. A later one may say when the table was prepared.
    for line, text, fits in times[:1]:
        if not any(fits):
            yield Finding.of(
                "title-period", Place(file, line), stated=written_time(text), period=period.title
            )


def _fits(text: str, period: Period, must_reach_end: bool) -> list[bool]:
    """Return, for each date range in ``text``, whether it overlaps ``period`` or includes its last day."""
    found = find_dates(text)
    years = found.years or (period.start.year,)
    named = [f"{year}{part}" for year in years for part in found.parts]
    spans = [(start, end) for start, end in found.spans if start != end]
    for name in named or ([] if spans else list(map(str, found.years))):
        try:
            stated = Period.parse(name)
        except ValueError:
            continue
        spans.append((stated.start, stated.end))
    return [
        start <= period.end and end >= (period.end if must_reach_end else period.start)
        for start, end in spans
    ]
