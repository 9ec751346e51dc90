"""A published table with what the auditor sees beside it: payees and history."""

from __future__ import annotations

from dataclasses import replace

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.find_flags import completed
from generator.audit.flags.flagged_rows import is_figure
from generator.audit.flags.picked_rows import PickedRow, row_subjects
from generator.check.cross_checks.parties import party_files
from generator.compare.corrections.row_lives import follow_rows, lives_by_row
from generator.compare.row_history.row_log import RowDict, row_dict
from generator.core.git.queries import NO_VERSIONS
from generator.core.values.flag import Flag
from generator.core.values.per_village import forget_village
from generator.core.values.resource import Resource, publishable
from generator.core.values.spoken_references import row_keys
from generator.core.values.table import Table
from generator.core.values.village import Village
from generator.desk.pages.views.table_rows import RowCard, row_cards, with_parties
from generator.desk.web.app_context import AppContext
from generator.render.data.village_data import village_data
from generator.render.feeds.correction_reasons import offices_of
from generator.subjects.finance.rows import Row


class OpenedRecord:
    """A table with its ``rows`` by key. If the site hides its persons today, the rows have only figures."""

    def __init__(self, books: CorrectedBooks, resource: Resource) -> None:
        self.books, self.resource = books, resource
        self._site = site = village_data(books.checked_village, books.config, NO_VERSIONS)
        self.hides_persons = resource.path not in site.tables
        cards = row_cards(_figures(resource.table) if self.hides_persons else site.tables[resource.path])
        if parties := books.once(party_files).get(resource.path):
            cards = with_parties(cards, parties.by_row, parties.former)
        keys = row_keys(resource.table, resource.item.schema) if cards else ()
        self.rows = dict(zip(keys, cards, strict=True))
        shown = next(shown for shown in site.items[resource.item.name] if shown.path == resource.path)
        self.parts = {name: row_cards(table) for name, table in shown.parts.items()}
        self.commits = books.commits([resource]).get(resource.path, [])

    def flag(self, row: RowCard) -> Flag:
        """Return the flag that a row raises once somebody has asked about it."""
        index = row.number - 1
        subjects = list(row_subjects(self.resource, self.commits))
        flag = PickedRow().on(Row(self.resource, self.resource.table, index), subjects[index])
        forget_village()
        return completed(flag, PickedRow(), self.books)

    def history(self, row: RowCard | None = None) -> list[RowDict]:
        """Return the versions of one row, or of all."""
        lives = follow_rows(self.commits)
        if row is not None and not self.resource.item.is_document:
            row_life = lives_by_row(self.commits, self.resource.table).get(row.number - 1)
            lives = [row_life] if row_life else []
        return [row_dict(life, self.resource.village, offices_of(self._site), set()) for life in lives]


def open_record(context: AppContext, village: Village, item: str, stem: str) -> OpenedRecord | None:
    """Return a village's record, unless it is gone or held back."""
    snapshot = context.whole_county()
    books = context.flags.books(context.statuses.checked(village, snapshot, context.day(snapshot)), snapshot)
    named = (
        resource
        for resource in books.package.resources
        if (resource.item.name, resource.stem) == (item, stem)
    )
    return next((OpenedRecord(books, resource) for resource in publishable(named)), None)


def _figures(table: Table) -> Table:
    words = {field.name: [None] * len(table) for field in table.schema.fields if not is_figure(field)}
    return replace(table, values={**table.values, **words})
