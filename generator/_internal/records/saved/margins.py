"""Tells a table's title and signatures from its rows, and holds them against what the path says."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from generator._internal.formats.cells.amounts import is_money, read_amount
from generator._internal.formats.cells.header_names import Vocabulary
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.row_words import SIGNATURE, proposed_role
from generator._internal.formats.cells.title_dates import find_dates, written_time
from generator._internal.formats.cells.units import amounts_in_words, stated_factors, unit_called
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import Field
from generator._internal.model.period import Period
from generator._internal.model.village import Village
from generator._internal.records.column_parsers import CELL_LIMIT
from generator._internal.records.saved.headings import Column
from generator._internal.records.saved.sheet import Line, Sheet, UnreadableError
from generator._internal.system.lazy_regex import lazy_regex

_LABEL = lazy_regex(r"[^0-9:]{1,20}:")
_DAY = lazy_regex(r"[12][0-9]{3}[./-][0-9]{1,2}[./-][0-9]{1,2}")
# A name begins a phrase, or follows a time or a larger place.
_PLACE = lazy_regex(
    r"(?:^|(?<=[\W0-9年月份度于镇乡县道]))[^\W0-9年月份度于镇乡县道]{2,6}?(?<![农本全各政然驻])(?:村(?![级干])|社区|嘎查)"
)
_MOST_LINES = 20


def end_of_rows(sheet: Sheet, columns: Mapping[str, Column], vocabulary: Vocabulary) -> int:
    """Return how many rows of the body stand above its signatures and notes."""
    body = sheet.body
    start = len(body)
    names = [one.position for one in columns.values() if one.field.is_required and _is_free_text(one.field)]
    while start > max(0, len(body) - _MOST_LINES) and not is_entry(body[start - 1][1], columns):
        start -= 1
    for index in range(start, len(body)):
        line, row = body[index]
        texts = _texts(row)
        is_set_off = index > 0 and line > body[index - 1][0] + 1 and len(texts) == 1
        # Words alone are an unfinished entry only in the column that names one.
        is_named = any(any(row[at : at + 1]) for at in names) and not texts[0].endswith("。")
        is_note = len(texts) == 1 and not (is_named or texts[0][:1].isdecimal())
        is_labelled = _LABEL.match(texts[0]) or vocabulary.is_unshown("", texts[0])
        words = [text for text in texts if not _DAY.fullmatch(text)]
        if is_set_off or is_note or is_labelled or (words and all(map(SIGNATURE.fullmatch, words))):
            return index
    return len(body)


def is_entry(row: Sequence[str], columns: Mapping[str, Column]) -> bool:
    """Return whether a row has a number or a listed word in its column, or all that a plain table needs."""
    cells = [(one.field, "".join(row[one.position : one.position + 1]).strip()) for one in columns.values()]
    if any(_is_value(text, field) for field, text in cells if text):
        return True
    needed = [(field, text) for field, text in cells if field.is_required] or cells[:1]
    return all(text and _is_free(text, field) for field, text in needed) and not all(
        map(_LABEL.match, _texts(row))
    )


def _is_value(text: str, field: Field) -> bool:
    if field.is_numeric:
        return read_amount(text) is not None
    if "pattern" in field.constraints and len(text) <= CELL_LIMIT:
        return text.isdecimal() or re.fullmatch(field.constraints["pattern"], text) is not None
    return text in field.constraints.get("enum", ())


def _is_free(text: str, field: Field) -> bool:
    if field.type == "date":
        return text[0].isdecimal()
    return _is_free_text(field)


def _is_free_text(field: Field) -> bool:
    return field.type == "string" and not {"enum", "pattern"} & field.constraints.keys()


def _texts(row: Sequence[str]) -> list[str]:
    return [normalise_label(cell[:CELL_LIMIT]) for cell in row if cell.strip()]


def margin_findings(
    title: Sequence[Line], foot: Sequence[Line], columns: Mapping[str, Column], file: str
) -> Iterator[Finding]:
    """Yield a warning for a sum of money outside the table; raises UnreadableError for a unit or a row."""
    factors = {one.factor for one in columns.values() if is_money(one.field)}
    for index, (line, row) in enumerate((*title, *foot)):
        texts, is_above = _texts(row), index < len(title)
        for factor in stated_factors("、".join(texts)):
            if factor != 1 and factors - {factor}:
                raise UnreadableError("title-unit", Place(file, line), unit=unit_called(factor))
        figures = (row[x.position] for x in columns.values() if x.field.unit and x.position < len(row))
        if is_above and any(map(read_amount, figures)):
            raise UnreadableError("row-unread", Place(file, line))
        labels = [text.partition(":")[0] for text in texts]
        names_sum = any(map(proposed_role, labels)) and any(read_amount(x.rpartition(":")[2]) for x in texts)
        if names_sum or (not is_above and any(map(amounts_in_words, texts))):
            yield Finding.of("line-unread", Place(file, line))


def title_findings(
    title: Sequence[Line], file: str, village: Village | None, period: Period | None, *, is_ledger: bool
) -> Iterator[Finding]:
    """Yield an error if the title names villages or times, and the file's own is not among them."""
    texts = [(line, text) for line, row in title for text in _texts(row)]
    if village is not None and village.kind in ("village", "community"):
        own = [normalise_label(name) for name in (village.name, *village.former_names)]
        places = [line for line, text in texts if _PLACE.search(text)]
        if places and not any(name in text for name in own for _line, text in texts):
            yield Finding.of("title-village", Place(file, places[0]), village=village.name)
            return
    if period is not None:
        times = [(line, text, fits) for line, text in texts if (fits := _fits(text, period, is_ledger))]
        # The first time is the table's; a later one may be that of its making.
        for line, text, fits in times[:1]:
            if not any(fits):
                yield Finding.of(
                    "title-period", Place(file, line), stated=written_time(text), period=period.title
                )


def _fits(text: str, period: Period, is_ledger: bool) -> list[bool]:
    """Return for each span of time in ``text`` whether it fits ``period``; a ledger's must reach its end."""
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
        start <= period.end and end >= (period.end if is_ledger else period.start) for start, end in spans
    ]
