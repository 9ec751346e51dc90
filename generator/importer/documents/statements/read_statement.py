"""Finds a financial statement's heading, period, unit and entity, then parses its rows.

A *side* is the left or right half of a statement, with its own label and amount columns.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.importer.dispositions.source_lines import LEFT_OUT
from generator.importer.documents.fields.document_account import text_field_of
from generator.importer.documents.fields.document_frame import take_sign_off
from generator.importer.documents.fields.document_labels import take_labels
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.importer.documents.statements.balance_rows import is_balance, take_balance
from generator.importer.documents.statements.income_rows import is_income, take_income
from generator.importer.documents.statements.statement_rows import (
    BEGINNING,
    CLOSING,
    EARLIER,
    OPENING,
    StatementRow,
    StatementSide,
    doubt,
    sides_of,
    statement_rows,
    understand,
)
from generator.read.documents.prose.days import is_signers
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import find_dates
from generator.read.formats.cells.units import unit_called
from generator.read.formats.money.stated_money import stated_money
from generator.read.formats.office.text_blocks import DocumentTable
from generator.read.misnamed_files import INCOME_STATEMENT

BALANCE = "balance_sheet"
INCOME = "distribution"
# The item of each statement for a part of the year.
INTERIM = {BALANCE: "interim_balance", INCOME: "interim_income"}
_TITLES = {BALANCE: re.compile("资产负债表"), INCOME: INCOME_STATEMENT}
_OWNER_LABEL = lazy_regex(r"(?:编制|填报|编报)单位[^:：]{0,5}[:：]")
_OTHER_DAY = lazy_regex("。|通过|公布|发放")
# What the head of a form may have in digits: its number and its date.
_FORM_DIGITS = lazy_regex(r"\d+表|\d{4}[-./\d]*|[\d\-—~至]+[年月日季组]")
_OWNER = lazy_regex(
    r"(?:编制|填报|编报)单位(?:\(盖?章\))?:([^\d:|]+?)(?:\(盖?章\))?(?=\d|\||(?:金额)?单位|$)"
)


def statement_titled(text: str) -> str:
    """Return the yearly item of the statement that a title names, "" for none."""
    words = normalise_label(text)
    return next((item for item, title in _TITLES.items() if title.search(words)), "")


def statement_period(texts: Iterable[str]) -> Period | None:
    """Return the year, quarter or month that titles name, or that ends on the day which they name."""
    mentions = [find_dates(_OWNER_LABEL.sub("", text)) for text in texts if not _OTHER_DAY.search(text)]
    years = sorted({year for mention in mentions for year in mention.years})
    spans = {span for mention in mentions for span in mention.spans}
    if not spans and len(years) == 1:
        parts = [Period.parse(f"{years[0]}{part}") for mention in mentions for part in mention.parts]
        spans = {(period.start, period.end) for period in parts or [Period.parse(str(years[0]))]}
    ends = {end for _start, end in spans}
    if len(ends) != 1:
        return None
    end = ends.pop()
    for kind in ("month", "quarter", "half"):
        period = Period.holding(end, kind)
        if (period.start, period.end) in spans:
            return period
    return period_ending(end)


def period_ending(day: date) -> Period:
    """Return the longest of year, quarter and month that ends on ``day``, else the day."""
    periods = (Period.holding(day, kind) for kind in ("year", "quarter", "month", "day"))
    return next(period for period in periods if period.end == day)


def take_statement(
    reading: DocumentReading, tables: Mapping[int, DocumentTable]
) -> tuple[bool, Period | None]:
    """Fill the fields if the text is the item's statement; return whether it is, and its period."""
    item = reading.item
    kind = _statement_kind(reading, tables)
    if not kind:
        return False, None
    cells = {index: list(line.cells or (line.text,)) for index, line in reading.paragraphs() if line.text}
    heading_rows, sides = _find_heading(cells)
    if not sides:
        return False, None
    above = {index: texts for index, texts in cells.items() if index < heading_rows[0]}
    _use_exact_numbers(cells, tables)
    stated = [
        stated_money(" ".join(texts), is_title=index <= heading_rows[-1]) for index, texts in cells.items()
    ]
    factors = {factor for text in stated for factor in text.factors}
    factor = min(factors) if len(factors) == 1 else None
    possible = (factors or {Decimal(1)}).union(*(text.doubtful for text in stated))
    units = set(map(unit_called, possible))
    trial = replace(reading, dispositions=dict(reading.dispositions))
    below = {index: texts for index, texts in cells.items() if index > heading_rows[-1]}
    rows = statement_rows(trial, below, sides, factor or Decimal(1))
    if not (is_balance(rows) if kind == BALANCE else is_income(rows)):
        return False, None
    reading.dispositions = trial.dispositions
    take_labels(reading, set(), None)
    above = {index: texts for index, texts in above.items() if index not in reading.consumed_by}
    period = _take_titles(reading, above)
    columns = {column for side in sides for column in side.kinds.values()}
    if currency := next((text.currency for text in stated if text.currency), ""):
        problem = _("These amounts are in {currency}, but would be published in {unit}")
        doubt(reading, heading_rows[0], problem.format(currency=currency, unit="CNY"))
    elif len(units) > 1 and not all(side.has_units for side in sides):
        problem = _("Several units are named: {units}")
        doubt(reading, heading_rows[0], problem.format(units=join_list(sorted(units))))
    elif period and item.name == kind and (period.end.month, period.end.day) != (12, 31):
        problem = _("This statement is for {period}, not for the whole year")
        doubt(reading, heading_rows[0], problem.format(period=period.title))
    elif kind == INCOME:
        take_income(reading, rows, columns, is_annual=_is_annual(period, above.values()))
    else:
        _take_balance_sheet(reading, rows, columns, heading_rows[0])
    _mark_heading(reading, heading_rows, columns)
    _take_notes(reading, {row.place for row in rows})
    return True, period


def _is_annual(period: Period | None, titles: Iterable[Sequence[str]]) -> bool:
    """Return whether the titles name a whole year. December 31 alone may also end a month or a quarter."""
    if period is None or period.kind != "year":
        return False
    mentions = (find_dates(text) for row in titles for text in row)
    whole = (period.start, period.end)
    for mention in mentions:
        is_bare_year = mention.years and not mention.spans and not mention.parts
        if whole in mention.spans or is_bare_year:
            return True
    return False


def _statement_kind(reading: DocumentReading, tables: Mapping[int, DocumentTable]) -> str:
    """Return BALANCE or INCOME if the text should be parsed as that statement, or ""."""
    item = reading.item
    # Our own blank form has a sheet for each list, and is read like any other document.
    if len(tables) > 1 and any(table.name in item.parts for table in tables.values()):
        return ""
    return next((yearly for yearly, interim in INTERIM.items() if item.name in (yearly, interim)), "")


def _use_exact_numbers(cells: Mapping[int, list[str]], tables: Mapping[int, DocumentTable]) -> None:
    """Replace the rounded numbers that a spreadsheet displays with those that it stores."""
    for first, table in tables.items():
        for (row, column), text in table.exact.items():
            cells[first + row][column] = text


def _take_balance_sheet(
    reading: DocumentReading, rows: Sequence[StatementRow], columns: set[str], heading_row: int
) -> None:
    """Fill in a balance sheet; 期初 (start of period) stands in for a missing 年初 (start of year)."""
    if CLOSING not in columns or not {OPENING, BEGINNING} & columns:
        doubt(
            reading, heading_row, _("Columns for the start of the year and the end of the period are needed")
        )
        return
    is_yearly = reading.item.name == BALANCE
    if OPENING not in columns:
        rows = [replace(row, amounts={**row.amounts, OPENING: row.amount(BEGINNING)}) for row in rows]
        if not is_yearly:
            problem = _(
                "The opening figures were assumed to mean the start of the year; if it does not, "
                "enter the figures for the start of the year"
            )
            doubt(reading, heading_row, problem)
    take_balance(reading, rows, "年末" if is_yearly else "期末")


def _mark_heading(reading: DocumentReading, heading_rows: Sequence[int], columns: set[str]) -> None:
    """Record that the heading was understood, or that its column for the previous period is left out."""
    for index in heading_rows:
        if EARLIER in columns:
            why = _("the column of the earlier year or period is left out, and its sums are not checked")
            reading.dispositions.setdefault(index, (LEFT_OUT, why))
        understand(reading, index, _("heading"))


def _find_heading(cells: Mapping[int, Sequence[str]]) -> tuple[list[int], list[StatementSide]]:
    """Return the rows of the first heading, which may have two, and its sides."""
    for index, upper in cells.items():
        lower = cells.get(index + 1, ())
        if len(lower) == len(upper) and not any(re.search(r"\d", text) for text in lower):
            joined = sides_of([below or above for above, below in zip(upper, lower, strict=True)])
            joined_columns = sum(len(side.kinds) for side in joined)
            upper_columns = sum(len(side.kinds) for side in sides_of(upper))
            # A lower row that is a heading by itself, with another label, does not continue the upper row.
            if joined_columns > upper_columns and not (sides_of(lower) and lower[0] != upper[0]):
                return [index, index + 1], joined
        if sides := sides_of(upper):
            return [index], sides
    return [], []


def _take_titles(reading: DocumentReading, above: Mapping[int, Sequence[str]]) -> Period | None:
    """Take the name, the owner and the day from the lines above the heading, and return the period."""
    texts = [text for cells in above.values() for text in cells if text]
    period = statement_period(texts)
    words = "|".join(map(normalise_label, texts))
    owner = _OWNER.search(words.replace(":|", ":"))
    titles = (text for text in texts if statement_titled(text) or text.endswith("方案"))
    title = normalise_label(next(titles, reading.item.title))
    when = period.title if period and not re.search(r"\d{4}", title) else ""
    named = owner[1] if owner and owner[1][:2] not in title else ""
    reading.fields["名称"] = f"{named}{when}{title}"
    if re.search("合作社|经济组织|联合社|村集体|村会0", words):
        reading.fields["主体"] = (
            "组级集体" if re.search(r"[\d一二三四五六七八九十]组|小组", words) else "村集体"
        )
    elif "村民委员会" in words or "村委会" in words:
        reading.fields["主体"] = "村委会"
    if period and reading.item.schema.name_of("date") == "截止日":
        reading.fields["截止日"] = period.end.isoformat()
    for index, cells in above.items():
        if not re.search(r"[。\d]", _FORM_DIGITS.sub("", normalise_label("|".join(cells)))):
            understand(reading, index, _("Title"))
    return period


def _take_notes(reading: DocumentReading, of_rows: set[int]) -> None:
    """Parse the sign-off, and add notes to the running text; an unassigned row is left to the clerk."""
    take_sign_off(reading)
    name = text_field_of(reading.item)
    for index, line in list(reading.unassigned_lines()):
        filled = [text for text in line.cells or (line.text,) if text]
        if index in of_rows:
            continue
        if is_signers(re.sub(r"(?:填报|报出|制表|编制|打印)?日期[:：][\d\s年月日./-]*", "", line.text)):
            reading.dispositions[index] = (LEFT_OUT, _("signatures are not published"))
        elif name and len(filled) == 1:
            reading.append(index, name, filled[0])
