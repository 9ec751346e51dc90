"""Shows the Word file, sheet or pasted text beside the form that was filled from it."""

from __future__ import annotations

from dataclasses import dataclass

from generator.importer.documents.identify_document import identify_document
from generator.importer.documents.recognise_document import recognise_document
from generator.importer.documents.text_source import Block, Paragraph, SourceError, read_source
from generator.importer.recognise.table_identity import CountyIndex
from generator.messages import _, translate_term
from generator.model.item import DisclosureItem
from generator.webapp.app_context import AppContext
from generator.webapp.county_cache import CountySnapshot
from generator.webapp.table_location import document_items
from generator.webapp.uploads import TableHints, Upload

# The file name of a pasted text in an upload.
PASTED = ".txt"
_TEXTS = (".docx", ".docm", ".doc", ".wps")
_PLAIN = (".txt", ".md")


@dataclass(frozen=True, slots=True)
class SourceView:
    """The source text: each line with the titles of the fields that it filled, "" for none.

    ``remarks`` warn of values that the text lacks and that were inferred.
    """

    name: str
    lines: tuple[tuple[str, str], ...]
    remarks: tuple[str, ...]


def blocks_of(desk: AppContext, upload: Upload) -> tuple[str, tuple[Block, ...]]:
    """Return name and blocks of a document's source; ("", ()) where nothing can be read."""
    for name, content in desk.uploads.contents(upload):
        try:
            return name, read_source(name, content)
        except SourceError:
            return "", ()
    return "", ()


def source_view(desk: AppContext, upload: Upload, item: DisclosureItem) -> SourceView | None:
    """Return the text beside the form of ``item``; None without one."""
    name, blocks = blocks_of(desk, upload)
    if not blocks:
        return None
    titles = {part: translate_term(schema.title or part) for part, schema in item.parts.items()}
    recognised = recognise_document(item, blocks)
    lines = [
        (line.text, "、".join(titles.get(field, translate_term(field)) for field in line.fields))
        for line in recognised.lines
    ]
    return SourceView(_("粘贴的文字") if name == PASTED else name, tuple(lines), recognised.remarks)


def is_text(name: str, content: bytes) -> bool:
    """Return whether an uploaded file is a text to read and no table."""
    suffix = name[name.rfind(".") :].lower()
    if suffix in _TEXTS:
        return True
    if suffix not in _PLAIN:
        return False
    try:
        blocks = read_source(name, content)
    except SourceError:
        return False
    return all(isinstance(block, Paragraph) and "," not in block.text for block in blocks)


def identified(name: str, content: bytes, hints: TableHints, snapshot: CountySnapshot) -> TableHints:
    """Return a text's item and village, as given by the clerk or the text; raises SourceError."""
    directory = CountyIndex(snapshot.config.catalogue.versions, snapshot.county.villages)
    item, village = identify_document(name, read_source(name, content), directory)
    given_item = hints.item if hints.item in {document.name for document in document_items(snapshot)} else ""
    return TableHints(hints.village or (village.slug if village else ""), given_item or item)
