"""What a reviewer is shown of one table."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import NamedTuple

from generator.check.check_village import check_village
from generator.core.config.county_config import CountyConfig
from generator.core.git.queries import NO_VERSIONS
from generator.core.language import for_user, in_user_language
from generator.core.values.reading import Reading
from generator.core.values.resource import Package, Publication
from generator.desk.pages.clerk.submitting.clerk_reminders import reminders_in
from generator.desk.pages.reviewer.list_names import names_text
from generator.desk.pages.reviewer.opening_balance import FigureNotes, opening_notes
from generator.desk.pages.reviewer.page_lead import ShownSum, lead_of
from generator.desk.pages.reviewer.unusual_rows import Unusual, unusual_in
from generator.desk.pages.views.diff_view import TableChanges, new_record
from generator.desk.pages.views.table_rows import RowCard, row_cards
from generator.desk.stores.table_location import TablePath
from generator.render.data.list_masks import masked
from generator.render.data.village_data import VillageData, village_data
from generator.render.readings.record_readings import reading_of

# The kind and the text of each note that a submission has on one table.
Notes = Sequence[tuple[str, str]]


class EarlierReturn(NamedTuple):
    """Why an earlier version of a table was returned, and what has changed since."""

    # The reason for which an earlier version was returned.
    reason: str = ""
    # What differs from the version that was last returned.
    fixes: TableChanges | None = None


@dataclass(frozen=True, slots=True)
class TableReview:
    """One table, document or nil report of a submission."""

    title: str
    # The sentences and sums with which its public page begins.
    sentences: tuple[str, ...] = ()
    sums: tuple[ShownSum, ...] = ()
    unit: str = ""
    # The errors that would keep it off that page.
    errors: tuple[str, ...] = ()
    notes: FigureNotes = field(default=FigureNotes())
    # The clerk's answers.
    decided: tuple[str, ...] = ()
    # What a commit of the table would print.
    reading: Reading | None = None
    # What the import filled in by rule.
    by_rule: tuple[str, ...] = ()
    posting: str = ""
    # The sentence that says whether a list's names are displayed.
    names: str = ""
    # Advice that only the reviewer sees.
    advice: str = ""
    rows: tuple[RowCard, ...] = ()
    unusual: tuple[Unusual, ...] = ()
    # The whole text of a document.
    text: TableChanges | None = None
    # What a correction changes.
    changes: TableChanges | None = None
    returned: EarlierReturn = field(default=EarlierReturn())
    # The published tables that are not submitted, but that the submitted words or mappings change.
    elsewhere: tuple[TableChanges, ...] = ()
    # The register's note, if the table was only recomputed from another.
    follows: str = ""
    # The address of a document's page.
    page: str = ""
    is_list: bool = False
    is_nil: bool = False
    is_update: bool = False
    # Whether it was approved, and has been changed again since.
    is_outdated: bool = False

    @property
    def receipts(self) -> int:
        """Return how many receipts its rows have."""
        return sum(len(row.receipts) for row in self.rows)

    @property
    def signed_before(self) -> list[Unusual]:
        """Return those of ``unusual`` that are about rows which a correction leaves as they were."""
        changed = {row.number for row in self.changes.rows} if self.changes else set()
        return [
            remark for remark in self.unusual if changed and remark.row and remark.row.number not in changed
        ]


def checked_data(package: Package, config: CountyConfig, today: date) -> VillageData:
    """Return a village as its pages would be written from ``package``."""
    return village_data(check_village(package, config, today), config, NO_VERSIONS)


def lines_of(package: Package, location: TablePath) -> list[Publication]:
    """Return the register's lines about a table."""
    key = (location.item.name, location.stem)
    return [line for line in package.publications if (line.item, line.stem) == key]


def review_of(
    village: VillageData,
    location: TablePath,
    content: bytes,
    notes: Notes = (),
    *,
    shows_persons: bool = False,
    is_alone: bool = False,
) -> TableReview:
    """Return a table of ``village``; of one that ``is_alone``, without its neighbours, nothing is checked."""
    item = location.item
    resource = next(shown for shown in village.items[item.name] if shown.path == location.display_path)
    summary = village.summaries.get(resource.path)
    # The sentences of pages cannot be translated afterwards, as findings can.
    with in_user_language():
        lead = lead_of(village, resource)
        reading = None if resource.is_held_back else reading_of(village, resource)
    shown = None
    if not item.is_document and (shows_persons or not item.is_private):
        is_masked = item.is_private and item.name_display.during != "full"
        shown = masked(resource.table) if is_masked else resource.table
    rows = row_cards(shown) if shown is not None else ()
    opening = FigureNotes() if is_alone else opening_notes(village, resource)
    if is_alone:
        resource = replace(resource, findings=())
    package, today = village.checked_village.package, village.checked_village.as_of
    names = names_text(item, location.slug, lines_of(package, location), today)
    sentences = tuple(sentence for sentence in lead.sentences if sentence != for_user(names))
    errors = tuple(finding.message for finding in resource.findings if finding.is_error)
    return TableReview(
        title=location.title,
        sentences=sentences,
        sums=lead.sums,
        unit=lead.unit,
        errors=errors,
        notes=opening,
        names=names,
        reading=reading,
        rows=rows,
        unusual=unusual_in(
            resource,
            summary,
            rows,
            reminders_in(notes, shown),
            keeps_receipts=village.config.settings.receipts is not None,
            today=today,
        ),
        text=new_record(location, content) if item.is_document else None,
        page=location.address if item.is_document else "",
        is_list=item.is_private,
    )
