"""Fills in a record's line of the register (publications.csv), or adds one."""

from __future__ import annotations

import csv
import io
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from generator.check.reports.finding_text import line_with_file
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language import WordedError, _
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import ONLINE, UNREGISTERED, RegisterKind
from generator.editing.register_file import edited_register
from generator.read.formats.cells.damaged_text import harmless
from generator.read.formats.csv_text import format_csv
from generator.read.registers.publications_file import item_by_name, kept_register, read_register
from generator.read.tables.table_reader import TableReader


class StatementError(WordedError, ValueError):
    """What was asked for cannot be registered; the message tells the clerk what to say instead."""


@dataclass(frozen=True, slots=True)
class RegisterStatement:
    """What somebody states about a record; what is empty stays as it is. A ``kind`` begins a new line."""

    kind: str = ""
    prepared_by: str = ""
    reviewed_by: str = ""
    reviewed_on: date | None = None
    posted_from: date | None = None
    posted_to: date | None = None
    location: str = ""
    note: str = ""

    @property
    def cells(self) -> dict[str, str]:
        """Return what is stated, by column."""
        values = {
            "类型": self.kind,
            "编制": self.prepared_by,
            "审核": self.reviewed_by,
            "审核日": self.reviewed_on,
            "张贴起": self.posted_from,
            "张贴止": self.posted_to,
            "地点": self.location,
            "说明": self.note,
        }
        return {name: harmless(" ".join(str(value).split())) for name, value in values.items() if value}


def with_statement(
    before: bytes,
    file: str,
    *,
    item: DisclosureItem,
    stem: str,
    statement: RegisterStatement,
    catalogue: Catalogue,
) -> bytes:
    """Return the register ``file`` with ``statement`` in a record's newest line; raises StatementError."""
    header = [column.name for column in catalogue.register.schema.columns_of(())]
    rows: list[dict[str, str]] = []
    if before.strip():
        _require_readable(before, file, catalogue)
        text = kept_register(before, catalogue).decode("utf-8-sig")
        reader = csv.DictReader(io.StringIO(text, newline=""), restval="")
        rows = list(reader)
        header = list(dict.fromkeys([*(reader.fieldnames or ()), *header]))
    items = item_by_name(catalogue)
    cells = statement.cells
    of_item = [row for row in rows if items.get(row["项目"]) == item.name]
    newest = max((row for row in of_item if row["期间"] == stem), key=_attempt, default=None)
    if newest is not None and cells.items() <= newest.items():
        return before
    if newest is None or statement.kind:
        # A scheme's first line may correct the 本期无 of its whole period.
        stems = (stem, stem.partition("--")[0]) if statement.kind else (stem,)
        attempt = max((_attempt(row) for row in of_item if row["期间"] in stems), default=0) + 1
        newest = {"项目": item.title, "期间": stem, "次": str(attempt), "类型": RegisterKind.PUBLISHED}
        newest |= {"编制": UNREGISTERED, "审核": UNREGISTERED}
        rows.append(newest)
    if statement.posted_from and newest.get("地点") == ONLINE:
        newest["地点"] = ""
    newest.update(cells)
    _require_coherent(newest)
    after = format_csv([header, *([row.get(name, "") for name in header] for row in rows)]).encode()
    after = edited_register(before, after, catalogue)
    _require_readable(after, file, catalogue)
    return after


def _attempt(row: Mapping[str, str]) -> int:
    return int(row["次"])


def _require_coherent(row: Mapping[str, str]) -> None:
    first = row.get("张贴起")
    last = row.get("张贴止")
    if last and not first:
        raise StatementError(_("A posting end date requires --posted-from"))
    if first and last and last < first:
        raise StatementError(
            _("The posting end date, {end}, is before the start date, {start}").format(start=first, end=last)
        )
    if row.get("审核日") and row["审核"] == UNREGISTERED:
        raise StatementError(_("A review date requires --reviewed-by"))


def _require_readable(content: bytes, file: str, catalogue: Catalogue) -> None:
    findings = read_register(content, file, TableReader(catalogue.register.schema), catalogue)[1]
    if errors := [finding for finding in findings if finding.is_error]:
        raise StatementError("\n".join(map(line_with_file, errors)))
