"""Checks that the title of a table names the village and the period under which it is filed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator._internal.formats.cells.grid import Grid
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.title_dates import find_dates, written_time
from generator._internal.formats.pinyin import is_spelt_in
from generator._internal.model.finding import Finding, Place
from generator._internal.model.period import Period
from generator._internal.model.village import Village
from generator._internal.system.lazy_regex import lazy_regex
from generator._internal.tables.heading.split_tables import SheetTable, row_texts

# Matches the name of a village or community. The name must start a phrase, or follow a date or the name of a
# township or county.
_PLACE = lazy_regex(
    r"(?:^|(?<=[\W0-9年月份度于镇乡县道]))[^\W0-9年月份度于镇乡县道]{2,6}?(?<![农本全各政然驻])(?:村(?![级干])|社区|嘎查)"
)
_KIND_OF_PLACE = lazy_regex("(?:村|社区|嘎查)$")


def title_texts(grid: Grid, tables: Sequence[SheetTable]) -> list[tuple[int, str]]:
    """Return the normalised texts in the tables' title rows, each with its line number."""
    return [
        (row + 1, normalise_label(text))
        for table in tables
        for row in table.title_rows
        for text in row_texts(grid, row)
    ]


def title_findings(
    texts: Sequence[tuple[int, str]],
    file: str,
    village: Village | None,
    period: Period | None,
    *,
    must_reach_end: bool,
) -> Iterator[Finding]:
    """Yield an error if the title names villages or periods, but not those of the file.

    ``texts`` are the title's texts, each with its line number. Only the first text that names a period is
    checked, and a period that overlaps the file's is accepted. With ``must_reach_end``, the period must
    also include the file's last day.
    """
    if village is not None and village.kind in ("village", "community"):
        places = [line for line, text in texts if _PLACE.search(text)]
        if places and not any(_names_village(text, village) for _line, text in texts):
            yield Finding.of("title-village", Place(file, places[0]), village=village.name)
            return
    if period is not None:
        times = [(line, text, fits) for line, text in texts if (fits := _fits(text, period, must_reach_end))]
        # Check only the first text that names a period. A later one may say when the table was prepared.
        for line, text, fits in times[:1]:
            if not any(fits):
                yield Finding.of(
                    "title-period", Place(file, line), stated=written_time(text), period=period.title
                )


def _names_village(text: str, village: Village) -> bool:
    """Return whether ``text`` has a name of ``village``, or the Chinese for a name that is in pinyin."""
    if any(normalise_label(name) in text for name in (village.name, *village.former_names)):
        return True
    if not village.name.isascii():
        return False
    names = (_KIND_OF_PLACE.sub("", place) for place in _PLACE.findall(text))
    return any(is_spelt_in(name, village.name) for name in names)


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
