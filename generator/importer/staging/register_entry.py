"""Builds the line of publications.csv from a sheet's footer, and appends it.

The *register* is a village's publications.csv. A *draft* is a parsed table that is not written yet.

本期无 means "nothing to report in this period". ``entry_for`` fills these columns, in order: item, period,
attempt, kind, preparer, reviewer, review date, first and last day of posting, location, and note.
"""

from __future__ import annotations

import csv
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from generator.check.calendar.obligations import standing_nil_lines
from generator.core.config.county_config import CountyConfig
from generator.core.config.county_language import county_language
from generator.core.language import _, join_list
from generator.core.language.languages import SOURCE
from generator.core.language.shipped_catalogue import LOCALE
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.names import names_in
from generator.core.values.resource import Publication, RegisterKind
from generator.editing.register_file import named_line
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.damaged_text import harmless
from generator.read.formats.csv_text import format_csv
from generator.read.registers.publications_file import named_marker


@dataclass(frozen=True, slots=True)
class DraftRegisterLine:
    """A register line, by column; a line with ``missing`` columns is only proposed, not written."""

    cells: dict[str, str]
    missing: tuple[str, ...]
    # Whether the clerk is asked to complete it.
    is_demanded: bool = True
    # The county's language, and how its registers name the item.
    language: str = ""
    item: str = ""

    @property
    def is_complete(self) -> bool:
        """Return whether all required columns are filled."""
        return not self.missing

    @property
    def missing_headings(self) -> list[str]:
        """Return the missing columns as the county's register heads them."""
        return names_in(self.language).columns(self.missing)


def register_path(draft: ParsedTable, config: CountyConfig) -> Path:
    """Return the register of a draft's village."""
    return config.settings.content / draft.village.folder / "publications.csv"


def entry_for(
    draft: ParsedTable,
    lines: Sequence[Publication],
    *,
    is_correction: bool,
    config: CountyConfig,
    hides: Callable[[str], bool],
) -> DraftRegisterLine | None:
    """Return the register line for a draft, or None when the draft is registered already.

    A location that ``hides`` finds personal is left empty.
    """
    existing = [line for line in lines if (line.item, line.stem) == (draft.item.name, draft.stem)]
    if not draft.says_nothing and all(line.kind == RegisterKind.NOTHING_TO_REPORT for line in existing):
        # A record for a period that was published as 本期无 corrects that.
        stems = (draft.stem, draft.period.text)
        of_period = (line for line in lines if line.item == draft.item.name and line.stem in stems)
        existing = [line for line in of_period if line in standing_nil_lines(lines)]
    elif existing and not is_correction:
        return None
    footer = draft.footer
    if draft.says_nothing:
        kind = RegisterKind.NOTHING_TO_REPORT
    elif existing:
        kind = RegisterKind.CORRECTED
    else:
        kind = RegisterKind.PUBLISHED
    cells = {
        "项目": draft.item.title,
        "期间": draft.stem,
        "次": str(max((line.attempt for line in existing), default=0) + 1),
        "类型": kind,
        "编制": footer.prepared_by,
        "审核": footer.reviewed_by,
        "审核日": _iso(footer.reviewed_on),
        "张贴起": _iso(footer.posted_from),
        "张贴止": _iso(footer.posted_to),
        "地点": "" if hides(footer.location) else footer.location,
        "说明": "",
    }
    columns = config.catalogue.register.schema.columns_of(())
    required = [column.name for column in columns if column.is_required]
    missing = [name for name in required if not cells.get(name)]
    if existing and not draft.says_nothing:
        # Only a person can give the reason for a correction.
        missing.append("说明")
    # Only the register can say 本期无, take it back, or give a list its days of display.
    corrects_nil = any(line in standing_nil_lines(lines) for line in existing)
    is_new_list = draft.item.is_private and not existing
    is_demanded = config.settings.requires_register or draft.says_nothing or corrects_nil or is_new_list
    ordered = {column.name: cells.get(column.name, "") for column in columns}
    language = config.settings.language
    item = named_line(ordered, config.catalogue, language)["项目"]
    return DraftRegisterLine(ordered, tuple(missing), is_demanded, language, item)


def _iso(day: date | None) -> str:
    return day.isoformat() if day else ""


def register_line_text(entry: DraftRegisterLine) -> str:
    """Return the canonical line as CSV, without a line ending."""
    return _csv_line(entry.cells.values())


def shown_line(entry: DraftRegisterLine) -> str:
    """Return the line as a clerk of the county would write it."""
    cells = {column: named_marker(cell, entry.language) for column, cell in entry.cells.items()}
    cells["项目"] = entry.item or cells["项目"]
    cells["类型"] = names_in(entry.language).choice(cells["类型"])
    return _csv_line(cells.values())


def proposed_line(entry: DraftRegisterLine) -> str:
    """Return a line that is complete: the usual words stand in for what only a person can know."""
    names = names_in(entry.language)
    placeholders = {"编制": names.choice("报账员"), "审核": names.choice("村务监督委员会")}
    with county_language(LOCALE, entry.language or SOURCE):
        placeholders["说明"] = _("enter the reason for the correction here")
    filled = {name: entry.cells[name] or placeholders.get(name, "") for name in entry.missing}
    return shown_line(replace(entry, cells=entry.cells | filled))


def _csv_line(cells: Iterable[str]) -> str:
    return format_csv([map(harmless, cells)], "")


def open_finding(entry: DraftRegisterLine, path: str) -> Finding:
    """Return the finding that proposes a line and names its missing columns."""
    missing = join_list(entry.missing_headings)
    return Finding.of("sheet-register-open", Place(path), missing=missing, path=path, line=shown_line(entry))


def with_line(before: bytes | None, line: str, schema: TableSchema) -> bytes | None:
    """Return the register with ``line`` appended, or None when its header does not fit ``schema``."""
    header = ",".join(column.name for column in schema.columns_of(()))
    line = _csv_line(next(csv.reader([line])))
    if before is None or not before.strip():
        return f"{header}\n{line}\n".encode()
    try:
        text = before.decode("utf-8-sig")
    except UnicodeDecodeError:
        return None
    first = text.splitlines()[0]
    if first != header:
        names = first.split(",")
        if names != [column.name for column in schema.columns_of(names)]:
            return None
        line = _with_optional_columns(line, header.split(","), names)
    end = "\r\n" if "\r\n" in text else "\n"
    return before + (b"" if text.endswith("\n") else end.encode()) + f"{line}{end}".encode()


def _with_optional_columns(line: str, header: Sequence[str], names: Sequence[str]) -> str:
    """Return a line with an empty cell for each optional column that the register has."""
    cells = dict(zip(header, next(csv.reader([line])), strict=True))
    return _csv_line(cells.get(name, "") for name in names)
