"""Chooses the public records that go to the notice boards and group chats for one month."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from generator.compare.changes.rows.row_updates import is_kept_by_row
from generator.core.language import _, join_texts, translate_term
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import RegisterKind, Resource
from generator.core.values.village import Village, distinct_names
from generator.desk.pages.board.states import SHAREABLE, KnownPublication
from generator.desk.stores.record_status import RecordStatus
from generator.desk.web.app_context import AppContext
from generator.read.record_path import numbered_subject
from generator.render.answers.named_persons import lists_persons
from generator.render.data.village_data import VillageData


@dataclass(frozen=True, slots=True)
class Handout:
    """One public record to pass on. ``place`` is the village's name, made distinct from its namesakes'."""

    village: Village
    place: str
    record: RecordStatus

    @property
    def page(self) -> str:
        """Return the address of the record's page below the site."""
        return f"{self.village.slug}/{self.record.item.name}/{self.record.stem}/"

    @property
    def is_correction(self) -> bool:
        """Return whether the register lists a correction. Tables that grow row by row are only updated."""
        line = self.record.line
        is_declared = line is not None and line.kind == RegisterKind.CORRECTED
        return is_declared and not is_kept_by_row(self.record.item)

    @property
    def title(self) -> str:
        """Return the village, period and item."""
        period, slug = read_stem(self.record.stem)
        title = join_texts(
            " ", (self.place, period.title, translate_term(numbered_subject(self.record.item, slug)))
        )
        return _("{title} (correction)").format(title=title) if self.is_correction else title

    def resource_in(self, data: VillageData) -> Resource | None:
        """Return the record's contents; None if it was withdrawn after this handout was listed."""
        for resource in data.items.get(self.record.item.name, ()):
            if resource.stem == self.record.stem and not resource.is_held_back:
                return resource
        return None


def month_handouts(context: AppContext, villages: Sequence[Village], month: Period) -> Iterator[Handout]:
    """Yield the month's public records, village by village, without any list of persons."""
    snapshot = context.snapshot()
    proof = KnownPublication.at(context)
    names = distinct_names(villages, snapshot.county.townships)
    for village in villages:
        for record in context.statuses.of(village, snapshot, context.day(snapshot)).values():
            if not record.name or record.is_nil or not _belongs_to(record, month):
                continue
            if record.item.is_private or lists_persons(record.item.schema):
                continue
            if proof.state_of(village, record, None) in SHAREABLE:
                yield Handout(village, names[village.folder], record)


def _belongs_to(record: RecordStatus, month: Period) -> bool:
    """Return whether a record is of ``month``, or is an older one that was approved along with that month.

    A month's tables are handed in during the following month, and so are late tables and corrections.
    """
    if record.last_day >= month.start:
        return record.last_day <= month.end
    approved = record.line.reviewed_on if record.line else None
    return approved is not None and month.end < approved <= month.following.end
