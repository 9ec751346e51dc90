"""Shows the Word file, sheet or pasted text beside the form that was filled from it.

A line's disposition is what became of it: used in a field (TAKEN), understood as a title or signature, left
out, or not yet assigned (OPEN).
"""

from __future__ import annotations

from dataclasses import dataclass

from generator.core.language import join_list, with_hint
from generator.core.language.translate import _, desk_term
from generator.core.values.item import DisclosureItem
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.source_account import read_document_source, source_blocks
from generator.desk.stores.table_location import document_items
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.app_context import AppContext
from generator.importer.dispositions.source_lines import LEFT_OUT, OPEN, TAKEN, SourceLine
from generator.importer.documents.fields.document_account import text_field_of
from generator.importer.documents.identify_document import identify_document, is_document_text
from generator.importer.documents.reading.text_source import Block, read_source
from generator.importer.recognise.table_identity import CountyIndex

# The file name of a pasted text in an upload.
PASTED = ".txt"


@dataclass(frozen=True, slots=True)
class SourceView:
    """The source text of a document, as it is shown beside the form."""

    name: str
    # Each line with the titles of the fields that it filled, "" for none.
    lines: tuple[tuple[str, str], ...]
    # These name the values that the text lacks and that were inferred, or say why a tally was not read.
    warnings: tuple[str, ...]
    # Each line with its disposition in words.
    line_dispositions: tuple[tuple[SourceLine, str], ...] = ()
    # The title of the field that takes unassigned lines.
    keeps_in: str = ""

    @property
    def unassigned_lines(self) -> list[SourceLine]:
        """Return the lines that the clerk has yet to place or leave out."""
        return [line for line, _words in self.line_dispositions if line.disposition == OPEN]


def blocks_of(context: AppContext, upload: Upload) -> tuple[str, tuple[Block, ...]]:
    """Return name and blocks of a document's source; ("", ()) where nothing can be read."""
    return source_blocks(context.uploads, upload)


def source_view(context: AppContext, upload: Upload, item: DisclosureItem) -> SourceView | None:
    """Return the text beside the form of ``item``; None without one."""
    village = context.snapshot().county.village_named(upload.hints.village)
    recognised = read_document_source(context.uploads, upload, item, village)
    if not recognised.lines:
        return None
    titles = {name: schema.title for name, schema in item.parts.items()}
    lines = []
    dispositions = []
    for line in recognised.lines:
        fields = join_list(desk_term(titles.get(field) or field) for field in line.fields)
        lines.append((line.text, fields))
        dispositions.append((line, _disposition_words(line, fields)))
    name = next(iter(upload.files))
    warnings = list(recognised.notes)
    if any(line.disposition == OPEN for line in recognised.lines):
        warnings += (with_hint(error.desk_message, error.desk_hint) for error in recognised.tally_errors)
    return SourceView(
        name=_("Pasted text") if name == PASTED else name,
        lines=tuple(lines),
        warnings=tuple(warnings),
        line_dispositions=tuple(dispositions),
        keeps_in=desk_term(text_field_of(item)),
    )


def _disposition_words(line: SourceLine, fields: str) -> str:
    if line.disposition == TAKEN:
        return _("Filled in: {fields}").format(fields=fields)
    if line.disposition == OPEN:
        return _("undecided")
    return _("not used: {why}").format(why=line.why) if line.disposition == LEFT_OUT else line.why


def index_of(snapshot: CountySnapshot) -> CountyIndex:
    """Return the county's items and villages."""
    return CountyIndex(snapshot.config.catalogue.versions, snapshot.county.villages)


def is_text(name: str, content: bytes, snapshot: CountySnapshot | None = None, item: str = "") -> bool:
    """Return whether an uploaded file is a text rather than a table; ``item`` is the clerk's choice."""
    return is_document_text(name, content, index_of(snapshot) if snapshot else CountyIndex({}, ()), item)


def identified(
    name: str, content: bytes, hints: TableHints, snapshot: CountySnapshot, sheet: str = ""
) -> TableHints:
    """Return a text's item and village, as given by the clerk or the text; raises SourceError."""
    item, village = identify_document(name, read_source(name, content, sheet), index_of(snapshot))
    chosen_item = hints.item if hints.item in {document.name for document in document_items(snapshot)} else ""
    stated_village = village.slug if village else ""
    return TableHints(hints.village or stated_village, chosen_item or item)
