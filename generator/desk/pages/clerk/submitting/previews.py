"""What the preview of an upload or a submission shows, and at which URLs."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.core.language import _
from generator.core.values.mapped_item import mapped_item
from generator.core.values.resource import Publication
from generator.core.values.village import Village
from generator.desk.pages.clerk.submitting.build_submission import open_line
from generator.desk.pages.views.contacts_view import contacts_preview, village_of
from generator.desk.stores.preview_site import DraftChange
from generator.desk.stores.table_location import TablePath, parse_table_path
from generator.desk.submission_service import Submission
from generator.desk.submissions.submission_message import csv_cells
from generator.desk.web.app_context import AppContext
from generator.importer.staging.preview_checks import StagedTable
from generator.read.mapping_versions import mappings_of, with_mapping_file
from generator.read.record_path import parse_record_path

UPLOAD = "work"
# The kind and key in the URLs of the guides to filling in.
GUIDE = ("guide", "all")


def work_base(key: str) -> str:
    """Return the base URL of an upload's previewed site."""
    return f"/preview/{UPLOAD}/{key}/"


def previewed_pages(context: AppContext, paths: Sequence[str]) -> list[tuple[str, str]]:
    """Return title and address of the pages that change: of each table, then the home of its village."""
    snapshot = context.snapshot()
    locations = [location for path in paths if (location := parse_table_path(path, snapshot)) is not None]
    homes = {location.village.slug: location.village for location in locations}
    homes |= {village.slug: village for path in paths if (village := village_of(path, snapshot))}
    pages = [(location.title, location.address) for location in locations]
    return pages + [
        (_("Home page of {village}").format(village=village.name), f"{village.slug}/")
        for village in homes.values()
    ]


def changes_of_submission(context: AppContext, submission: Submission) -> tuple[DraftChange, ...]:
    """Return the tables and register lines to preview for a submission."""
    snapshot = context.snapshot()
    registers = context.office.details.registers_of(submission.name)
    schema = snapshot.config.catalogue.register.schema
    columns = [column.name for column in schema.columns_of(())]
    grouped: dict[str, tuple[Village, list[StagedTable], list[Publication]]] = {}
    for display_path, _before, after in context.office.details.tables_of(submission.name):
        if village := village_of(display_path, snapshot):
            return (contacts_preview(village, after),)
        location = parse_table_path(display_path, snapshot)
        if location is None:
            continue
        _village, tables, lines = grouped.setdefault(location.village.slug, (location.village, [], []))
        if after:
            words = (
                () if tables else context.office.details.words_of(submission.name, location.village.folder)
            )
            location = _with_submitted_mappings(context, submission, location)
            tables.append(replace(location.staged(after), words=words))
        if display_path in registers:
            cells = dict(zip(columns, csv_cells(registers[display_path]), strict=False))
            lines.append(open_line(location.item.name, location.stem, cells))
    waiting = context.months().tables_before(submission.paths) if submission.is_open else {}
    return tuple(
        DraftChange(village, tuple(tables), tuple(lines), waiting.get(village, ()))
        for village, tables, lines in grouped.values()
    )


def _with_submitted_mappings(context: AppContext, submission: Submission, location: TablePath) -> TablePath:
    """Return a ledger's location with the currency and the optional cells that are submitted with it."""
    if not location.item.is_ledger:
        return location
    content = context.office.details.mappings_of(submission.name, location.village.folder)
    subject = with_mapping_file(parse_record_path(location.display_path, context.snapshot().config), content)
    return replace(location, item=mapped_item(location.item, mappings_of(subject)))
