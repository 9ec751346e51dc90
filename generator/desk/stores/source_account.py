"""Reads a document's source text, and tracks which of its lines were used in the form.

The source is the Word file, sheet or pasted text from which the form of a YAML document was prefilled. A
line's disposition says whether it was used, left out, or is still unassigned.
"""

from __future__ import annotations

from dataclasses import replace

from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.desk.stores.uploads import Upload, UploadStore
from generator.importer.documents.fields.document_account import update_dispositions
from generator.importer.documents.reading.text_source import Block, SourceError, read_source
from generator.importer.documents.recognise_document import (
    RecognisedDocument,
    recognise_document,
)


def source_blocks(uploads: UploadStore, upload: Upload) -> tuple[str, tuple[Block, ...]]:
    """Return name and blocks of a document's source; ("", ()) where nothing can be read."""
    for name, content in uploads.contents(upload):
        # Of a workbook with several statements, each document has one sheet.
        sheet = next((sheet for file, sheet in upload.sheets if file == name), "")
        try:
            return name, read_source(name, content, sheet)
        except SourceError:
            return "", ()
    return "", ()


def read_document_source(
    uploads: UploadStore, upload: Upload, item: DisclosureItem, village: Village | None
) -> RecognisedDocument:
    """Return the reading of a document's source, with the uses of its lines after the clerk's edits."""
    recognised = recognise_document(item, source_blocks(uploads, upload)[1], village)
    lines = update_dispositions(item, recognised.lines, upload.document or {}, upload.left_out)
    return replace(recognised, lines=lines)
