"""The tables that may have receipts, their rows, and each receipt's state in the store.

A receipt is a photograph or PDF of an invoice, attached to a row and kept in a store outside git. A row's
``words`` are the cells by which a reader recognises it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_clauses, join_texts, translate_term
from generator.core.values.finding import SetupError
from generator.core.values.item import TableSchema
from generator.core.values.receipt import ROLE, Receipt, Stored, digests_in, receipts_in
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.table_location import TablePath, parse_table_path
from generator.desk.web.app_context import AppContext
from generator.importer.import_results import ImportedTable
from generator.importer.receipts.receipt_changes import key_of, row_words
from generator.importer.staging.table_csv import parse_table_rows
from generator.privacy.scan.private_folders import require_receipt_store
from generator.read.folders.stored_files import stored_files
from generator.read.registers.receipt_store import ReceiptStore, look_up, store_of

PAGE_ROWS = 60


@dataclass(frozen=True, slots=True)
class ReceiptView:
    """One receipt of a row, with its state in the store."""

    receipt: Receipt
    stored: Stored

    @property
    def size(self) -> str:
        """Return the receipt's type and size for display."""
        kind = "PDF" if self.stored.kind == "pdf" else _("picture")
        return _("{kind}, {size} kB").format(kind=kind, size=max(1, round(self.stored.size / 1000)))


@dataclass(frozen=True, slots=True)
class ReceiptRow:
    """One row of a table: its key (displayed as ``label``), its identifying cells and its receipts."""

    key: tuple[str, ...]
    label: str
    words: tuple[str, ...]
    receipts: tuple[ReceiptView, ...]

    @property
    def title(self) -> str:
        """Return the row in words."""
        return join_texts(" · ", filter(None, self.words)) or self.label


def _label(schema: TableSchema, key: Sequence[str]) -> str:
    """Return a key with its columns: rows may say the same and still be different payments."""
    return join_clauses(
        translate_term(name) + f" {value}" for name, value in zip(schema.primary_key, key, strict=True)
    )


@dataclass(frozen=True, slots=True)
class RowsPage:
    """One page out of ``total`` matching rows, starting at index ``first``."""

    rows: tuple[ReceiptRow, ...]
    first: int
    total: int

    @property
    def after(self) -> int | None:
        """Return where the next page begins, or None."""
        return self.first + PAGE_ROWS if self.first + PAGE_ROWS < self.total else None


def unavailable_reason(config: CountyConfig) -> str:
    """Return why this county cannot keep receipts and what to set, or ""."""
    if config.settings.receipts is None:
        return _(
            "The county has not said where receipt images are kept, so none can be attached yet. "
            "Ask the county's technical staff to add a line receipts: ../receipts to site_config/county.yaml "
            "(a folder outside the repository that is backed up), then come back and attach"
        )
    try:
        require_receipt_store(config, is_needed=True)
    except SetupError as error:
        return _("The receipt store is in the wrong place, so nothing can be attached: {problem}").format(
            problem=error
        )
    return ""


def may_have_receipts(imported: ImportedTable) -> bool:
    """Return whether rows of a table may have receipts."""
    item = imported.draft.item
    return not item.is_private and item.schema.name_of(ROLE) is not None


def tables_with(imported: ImportedUpload) -> list[ImportedTable]:
    """Return the tables of an upload whose rows may have receipts."""
    given_up = imported.upload.given_up
    return [
        table
        for table in imported.report.placed
        if may_have_receipts(table) and table.target.display_path not in given_up
    ]


def rows_page(imported: ImportedTable, words: str, first: int) -> RowsPage:
    """Return the rows that hold ``words`` (all for ""), from the ``first`` on; the store is not asked."""
    schema = imported.draft.item.schema
    matching = [
        row for row in _rows(schema, imported.target.content) if words in " ".join((*row[0], *row[1]))
    ]
    first = first if first < len(matching) else 0
    rows = tuple(
        ReceiptRow(
            key,
            _label(schema, key),
            cells,
            tuple(ReceiptView(receipt, Stored(receipt.sha256)) for receipt in receipts),
        )
        for key, cells, receipts in matching[first : first + PAGE_ROWS]
    )
    return RowsPage(rows, first, len(matching))


def row_of(imported: ImportedTable, store: ReceiptStore | None, key: Sequence[str]) -> ReceiptRow | None:
    """Return the row of a key, or None when there is none or several."""
    schema = imported.draft.item.schema
    matching = [row for row in _rows(schema, imported.target.content) if row[0] == tuple(key)]
    if len(matching) != 1:
        return None
    row_key, cells, receipts = matching[0]
    views = tuple(ReceiptView(receipt, look_up(store, receipt.sha256)) for receipt in receipts)
    return ReceiptRow(row_key, _label(schema, row_key), cells, views)


def _rows(
    schema: TableSchema, content: bytes
) -> Iterator[tuple[tuple[str, ...], tuple[str, ...], tuple[Receipt, ...]]]:
    """Yield key, words and receipts of each row of a table's bytes."""
    names = [field.name for field in schema.fields]
    for row in parse_table_rows(content, schema) or []:
        cells = dict(zip(names, row, strict=True))
        yield key_of(schema, cells), row_words(schema, cells), receipts_in(cells[schema.name_of(ROLE) or ""])


@dataclass(frozen=True, slots=True)
class ReceiptTable:
    """A public table whose rows may have receipts."""

    location: TablePath
    count: int


def published_tables(context: AppContext, folder: str) -> list[ReceiptTable]:
    """Return the public tables of a village that may have receipts, the newest first."""
    config = context.snapshot().config
    content = config.settings.content
    tables = []
    for path in stored_files(content / folder, pattern="*/*.*"):
        location = parse_table_path(config.display_path(path), context.snapshot())
        if location is None or location.item.is_private or location.item.schema.name_of(ROLE) is None:
            continue
        tables.append(ReceiptTable(location, len(digests_in(path.read_bytes()))))
    return sorted(
        tables, key=lambda table: (table.location.period.text, table.location.display_path), reverse=True
    )


def new_receipts(
    config: CountyConfig, location: TablePath, before: bytes | None, after: bytes
) -> list[ReceiptRow]:
    """Return the receipts that are in ``after`` and not in ``before``, row by row."""
    schema = location.item.schema
    store = store_of(config.settings)
    if location.item.is_private or schema.name_of(ROLE) is None:
        return []
    existing = {
        (key, receipt.sha256)
        for key, _words, receipts in _rows(schema, before or b"")
        for receipt in receipts
    }
    receipt_rows = []
    for key, words, receipts in _rows(schema, after):
        new = [receipt for receipt in receipts if (key, receipt.sha256) not in existing]
        if new:
            views = tuple(ReceiptView(receipt, look_up(store, receipt.sha256)) for receipt in new)
            receipt_rows.append(ReceiptRow(key, _label(schema, key), words, views))
    return receipt_rows
