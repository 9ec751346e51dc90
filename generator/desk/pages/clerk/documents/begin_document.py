"""Creates the draft of a document, prefilled from its source: a Word file, a sheet or pasted text.

``hints`` are the document's village, item and period. A "statement" is a financial statement, such as a
balance sheet.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from generator.core.language import _
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.desk.accounts.rights import Action
from generator.desk.pages.clerk.documents.document_source import (
    blocks_of,
    identified,
    index_of,
)
from generator.desk.stores.table_location import (
    default_location,
    document_items,
    free_location,
    is_event,
    location_for,
)
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError
from generator.importer.documents.document_period import filed_period, is_interim, with_closing_day
from generator.importer.documents.identify_document import item_for_period, period_named
from generator.importer.documents.reading.text_source import SourceError
from generator.importer.documents.recognise_document import recognise_document
from generator.importer.documents.statements.read_statement import INTERIM


def begin_document(
    context: AppContext, files: Sequence[tuple[str, bytes]], hints: TableHints, sheet: str = ""
) -> Upload:
    """Begin a document, filled from the text in ``files`` or one ``sheet``, if item and village are known."""
    upload = context.begin_upload(files, hints, {})
    if sheet:
        upload = context.uploads.save(replace(upload, sheets={(name, sheet): hints for name in upload.files}))
    if hints.village and hints.item:
        return context.uploads.save(filled_from_source(context, upload))
    return upload


def begin_from_text(
    context: AppContext, name: str, content: bytes, hints: TableHints, sheet: str = ""
) -> Upload:
    """Begin a document from a text; its page asks for an item or village that the text does not name."""
    try:
        hints = identified(name, content, hints, context.whole_county(), sheet)
        village = context.whole_county().county.village_named(hints.village)
        if village is not None and not context.may(Action.PREPARE, [village.folder]):
            text = _("“{file}” is about {village}, which is not yours to submit. It was not accepted.")
            raise BadFormError(text.format(file=name, village=village.name))
        return begin_document(context, [(name, content)], hints, sheet)
    except SourceError as problem:
        raise BadFormError(str(problem)) from None


def filled_from_source(context: AppContext, upload: Upload) -> Upload:
    """Return the upload with the fields, period and file name that follow from its source text."""
    snapshot = context.snapshot()
    file, text = blocks_of(context, upload)
    stated_period = period_named(file, text)
    name = item_for_period(upload.hints.item, stated_period, index_of(snapshot))
    item = next(candidate for candidate in document_items(snapshot) if candidate.name == name)
    village = snapshot.county.village_named(upload.hints.village)
    fields = (
        with_closing_day(item, recognise_document(item, text, village).fields, stated_period) if text else {}
    )
    hints = with_stated_period(
        default_location(item, upload.hints.village, context.day(snapshot)), item, fields, stated_period
    )
    if is_event(item):
        hints = free_location(hints, snapshot, is_taken_test(context))
    filled = replace(upload, hints=hints, document=fields, left_out=())
    return replace(filled, hints=location_for(filled, item, snapshot, is_taken_test(context)))


def with_stated_period(
    hints: TableHints, item: DisclosureItem, fields: Mapping[str, str], stated_period: Period | None
) -> TableHints:
    """Return ``hints`` with the period that a statement names itself."""
    is_statement = item.name in INTERIM or is_interim(item)
    period = filed_period(item, fields, stated_period) if is_statement and stated_period else None
    return replace(hints, period=period.text) if period else hints


def is_taken_test(context: AppContext) -> Callable[[Path], bool]:
    """Return a test of whether a file exists or is part of a waiting submission."""
    waiting = {
        path for submission in context.handed_in()[0] if submission.is_open for path in submission.paths
    }
    display_path_of = context.snapshot().config.display_path
    return lambda file: file.exists() or display_path_of(file) in waiting
