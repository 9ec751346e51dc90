"""Stores a typed row as a draft, and finds the table that it goes into.

The draft holds only what was typed. It is put into the table each time it is read, so it can never bring
back an older version of the other rows.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import in_own_folder
from generator.core.values.item import DisclosureItem
from generator.core.values.period import read_stem
from generator.core.values.village import Village
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.submission_service import (
    GitRefusedError,
    Submission,
    SubmissionService,
)
from generator.desk.submissions.submission_message import TYPED
from generator.importer.import_row import RowDraft, TableSoFar
from generator.read.folders.stored_files import record_stem
from generator.read.registers.village_mappings import item_mappings
from generator.read.stems.standing_files import stored_records

# The fields of a stored draft that hold the ``key``, ``shown`` and ``former_number`` of its ``RowDraft``.
_KEY = "#row"
_SHOWN = "#shown"
_NUMBER = "#number"
_LISTED_PERIODS = 2


def is_row(upload: Upload) -> bool:
    """Return whether an upload is one typed row."""
    return _KEY in (upload.document or {})


def stored(draft: RowDraft) -> tuple[TableHints, dict[str, str]]:
    """Return the hints and the fields as which a row is stored in an upload."""
    hints = TableHints(draft.village.slug, draft.item.name, draft.period.text, draft.slug)
    key, shown = (
        json.dumps(value, ensure_ascii=False, sort_keys=True) for value in (draft.key, dict(draft.shown))
    )
    return hints, {**draft.cells, _KEY: key, _SHOWN: shown, _NUMBER: draft.former_number}


def row_draft(upload: Upload, snapshot: CountySnapshot) -> RowDraft | None:
    """Return the row in an upload; None for any other upload, or if its village or item is gone."""
    if not is_row(upload):
        return None
    cells = dict(upload.document or {})
    period = read_stem(upload.hints.period)[0]
    key = tuple(json.loads(cells.pop(_KEY)))
    catalogue = snapshot.config.catalogue
    village = snapshot.county.village_named(upload.hints.village)
    item = catalogue.governing(upload.hints.item, period) if upload.hints.item in catalogue.versions else None
    if village is None or item is None:
        return None
    shown = json.loads(cells.pop(_SHOWN, "{}"))
    number = cells.pop(_NUMBER, "")
    return RowDraft(
        village=village,
        item=item,
        period=period,
        slug=upload.hints.slug,
        key=key,
        cells=cells,
        shown=shown,
        former_number=number,
    )


def is_typed(office: SubmissionService, submission: Submission) -> bool:
    """Return whether a submission was made with one of these forms."""
    notes_by_path = office.details.notes_of(submission.name)
    return any(kind == TYPED for notes in notes_by_path.values() for kind, _text in notes)


class TablesSoFar:
    """A county's tables, with the rows that wait for review at this moment."""

    def __init__(self, office: SubmissionService, config: CountyConfig) -> None:
        self._office, self._config = office, config
        self.waiting: Sequence[Submission] = ()
        # Without git nothing can be submitted, but a row can still be checked.
        with suppress(GitRefusedError):
            self.waiting = office.waiting()

    def of(self, draft: RowDraft) -> TableSoFar:
        """Return the table that a row belongs to."""
        path = draft.path(self._config)
        display_path = self._config.display_path(path)
        published = path.read_bytes() if path.is_file() else None
        mappings = item_mappings(self._config, draft.village.folder, draft.item.name)
        for submission in (entry for entry in self.waiting if display_path in entry.paths):
            versions = {
                name: content for name, _now, content in self._office.details.tables_of(submission.name)
            }
            # A spreadsheet comes with its own proofs and other tables, which a form must not take over.
            is_open = len(submission.paths) == 1 and is_typed(self._office, submission)
            return TableSoFar(
                published,
                versions.get(display_path, published),
                submission.name,
                is_open,
                path.name,
                mappings,
            )
        return TableSoFar(published, published, file=path.name, mappings=mappings)

    def newest(self, village: Village, item: DisclosureItem) -> list[RowDraft]:
        """Return an empty draft for each table of an item's last periods, newest first."""
        folder = self._config.settings.content / village.folder / item.name
        prefix = f"{self._config.display_path(folder)}/"
        names = set(stored_records(folder))
        names |= {
            record_stem(path)
            for entry in self.waiting
            for path in map(in_own_folder, entry.paths)
            if path.startswith(prefix)
        }
        drafts = []
        for name in sorted(names):
            with suppress(ValueError):
                period, slug = read_stem(name)
                if governing := self._config.catalogue.governing(item.name, period):
                    drafts.append(RowDraft(village, governing, period, slug))
        periods = sorted({draft.period for draft in drafts}, reverse=True)
        count = 1 if item.cadence == "standing" else _LISTED_PERIODS
        return [draft for period in periods[:count] for draft in drafts if draft.period == period]

    def rows(self, village: Village, item: DisclosureItem) -> list[tuple[RowDraft, dict[str, str]]]:
        """Return the rows of the last periods, newest first; a project or contract only as it last stood."""
        by_key: dict[object, tuple[RowDraft, dict[str, str]]] = {}
        for table in self.newest(village, item):
            for row in reversed(self.of(table).rows(table.item) or []):
                key = tuple(row[name] for name in table.item.schema.primary_key)
                by_key.setdefault(key if item.things else (table.stem, key), (replace(table, key=key), row))
        return list(by_key.values())
