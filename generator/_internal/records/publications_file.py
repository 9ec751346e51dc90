"""Reads publications.csv, a village's register of what was posted when and by whom."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from generator._internal.config.catalogue.schemas import Catalogue
from generator._internal.formats.cells.date_parser import read_day, read_month
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import DisclosureItem
from generator._internal.model.period import Period, read_stem
from generator._internal.model.receipt import ROLE
from generator._internal.model.resource import Publication
from generator._internal.model.table import Table
from generator._internal.records.csv_file import read_csv
from generator._internal.records.table_reader import TableReader

_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_MONTH_YEAR = re.compile(rf"({'|'.join(_MONTHS)})-([0-9]{{2}})")
_DATE_LIKE_PERIOD = re.compile(rf"[/年]|{'|'.join(_MONTHS)}")
PERIOD, KIND, NOTE = "期间", "类型", "说明"
# The columns that identify a line.
IDENTITY = ("项目", PERIOD, "次", KIND)


def read_register(
    content: bytes, file: str, reader: TableReader, catalogue: Catalogue
) -> tuple[tuple[Publication, ...], list[Finding]]:
    """Return the lines of a register that can be used, and what is wrong with it."""
    table, findings = read_csv(content, file, reader)
    if _looks_resaved(table, findings):
        table, findings = read_csv(kept_register(content, catalogue), file, reader)
    # A village that has published nothing yet keeps a register with its header alone.
    findings = [finding for finding in findings if finding.code != "rows-missing"]
    publications = tuple(_publications(table, file, reader, catalogue, findings))
    return publications, findings


def kept_register(content: bytes, catalogue: Catalogue) -> bytes:
    """Return the bytes of a register as they were before a spreadsheet saved it in its own way."""
    # The parsers of spreadsheet cells are slow to load, and a valid register does not need them.
    from generator._internal.records.resaved_values import read_saved_again

    names = item_by_name(catalogue)

    def repair(cells: dict[str, str]) -> None:
        item = names.get(cells.get("项目", ""))
        if item is not None:
            cells["期间"] = _original_stem(cells["期间"], catalogue.versions[item][-1])

    saved = read_saved_again(content, catalogue.register.schema, repair)
    is_canonical = saved is None or (saved.has_canonical_form and not saved.changed)
    return content if saved is None or is_canonical else saved.content


def _looks_resaved(table: Table, findings: list[Finding]) -> bool:
    """Return whether a spreadsheet may have re-saved a register: it has errors, or dates for periods."""
    if any(finding.is_error for finding in findings):
        return True
    return any(_DATE_LIKE_PERIOD.search(file_stem) for file_stem in table.texts.get("期间", ()))


def _original_stem(text: str, item: DisclosureItem) -> str:
    """Return the period that a spreadsheet took for a date: Oct-25 was 2025-10, 2026/3/5 was 2026-03-05."""
    month = _MONTH_YEAR.fullmatch(text)
    if month is not None:
        return f"20{month[2]}-{_MONTHS.index(month[1]) + 1:02}"
    if _DATE_LIKE_PERIOD.search(text) is None:
        return text
    try:
        day = read_day(text, None)
    except ValueError:
        return read_month(text) or text
    return f"{day:%Y-%m}" if item.period_kind == "month" and day.day == 1 else day.isoformat()


def _publications(
    table: Table, file: str, reader: TableReader, catalogue: Catalogue, findings: list[Finding]
) -> Iterator[Publication]:
    broken = {finding.place.line for finding in findings if finding.is_error}
    names = item_by_name(catalogue)
    receipts = reader.schema.name_of(ROLE) or ""
    for record, line in zip(table.records(), table.lines, strict=True):
        if line in broken:
            continue
        item = names.get(record["项目"])
        if item is None:
            place = Place(file, line, "项目")
            titles = "、".join(versions[-1].title for versions in catalogue.versions.values())
            value = reader.shown(record["项目"])
            findings.append(Finding.of("register-item", place, value=value, titles=titles))
            continue
        wrong = _wrong_period(record["期间"], catalogue.versions[item][-1], Place(file, line, "期间"), reader)
        if wrong is not None:
            findings.append(wrong)
            continue
        yield _publication(record, item, line, receipts)


def item_by_name(catalogue: Catalogue) -> Mapping[str, str]:
    """Return the item that each name stands for: its titles, past and present, and its folder."""
    names: dict[str, str] = {}
    for name, versions in catalogue.versions.items():
        names |= {version.title: name for version in versions} | {name: name}
    return names


def _wrong_period(file_stem: str, item: DisclosureItem, place: Place, reader: TableReader) -> Finding | None:
    """Return the finding that ``file_stem`` names no period of ``item``, or None."""
    try:
        period, _slug = read_stem(file_stem)
    except ValueError:
        return Finding.of("period-unknown", place, name=reader.shown(file_stem))
    if item.period_kind is not None and period.kind != item.period_kind:
        example = Period.holding(period.start, item.period_kind).text
        return Finding.of("period-kind", place, item=item.title, name=file_stem, example=example)
    return None


def _publication(record: Mapping[str, Any], item: str, line: int, receipts: str) -> Publication:
    return Publication(
        item=item,
        stem=record["期间"],
        attempt=record["次"],
        kind=record["类型"],
        prepared_by=record["编制"] or "",
        reviewed_by=record["审核"] or "",
        reviewed_on=record["审核日"],
        posted_from=record["张贴起"],
        posted_to=record["张贴止"],
        location=record["地点"] or "",
        note=record["说明"] or "",
        line=line,
        receipts=record.get(receipts, "") or "",
    )
