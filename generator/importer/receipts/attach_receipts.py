"""Cleans photographs and PDF files, scans them for leaks and stores them as receipts of a payment.

The *guard* is the scan for personal data. A *bar* is a black rectangle that covers a number in a picture.
An *excerpt* is a generated page that is published in place of an invoice.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list
from generator.core.language.findings.privacy_findings import is_in_picture
from generator.core.system.shown_names import mask_digits
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.item import DisclosureItem
from generator.core.values.receipt import (
    CAPTION_LIMIT,
    ROLE,
    Receipt,
    is_caption,
    receipts_in,
    receipts_text,
    stored_name,
)
from generator.core.values.resource import RegisterKind
from generator.core.values.village import Village
from generator.editing.edit_table import edited_table
from generator.editing.next_version import EditError, NextVersion
from generator.importer.receipts.clean_receipt import cleaned
from generator.importer.receipts.cover_numbers import proposed_bars
from generator.importer.receipts.read_invoices import UploadedFile, with_invoices
from generator.importer.staging.preview_checks import public_phone_numbers
from generator.ocr.reader import ocr_problem, use_models
from generator.privacy.allowlist import load_allowances
from generator.privacy.extractors.extract import read_file
from generator.privacy.leaks import Leak
from generator.privacy.redact.clean_image import KIND as PICTURE
from generator.privacy.redact.receipt_format import (
    FILE_LIMIT,
    Bar,
    ReceiptRejectedError,
)
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.privacy_gate import finding_of
from generator.privacy.scan.stored_names import always_new
from generator.read.folders.find_files import County, walk_county
from generator.read.folders.source_file import read_bytes
from generator.read.formats.cells.damaged_text import CELL_LIMIT, FORMULA, UNSEEN
from generator.read.formats.invoices.invoice import Invoice
from generator.read.formats.invoices.invoice_text import amount_in
from generator.read.formats.text_piece import NO_TEXT, UNCLEAR, Extracted, Notice, Piece
from generator.read.mapping_versions import (
    mappings_of,
)
from generator.read.record_path import parse_record_path
from generator.read.registers.invoice_file import Invoices
from generator.read.registers.receipt_store import (
    ReceiptStore,
    erased_receipts,
    erasure_reasons,
    store_of,
    stored_of,
)
from generator.read.stems.standing_files import stored_table
from generator.read.tables.canonical_rows import CanonicalRows, read_rows
from generator.read.tables.table_reader import TableReader

__all__ = [
    "FILE_LIMIT",
    "AttachResult",
    "FileGuard",
    "ReceiptTarget",
    "UploadedFile",
    "attach_files",
    "detach_receipt",
    "table_path",
]
_DIGEST_PREFIX = 8
_REGISTER = "publications.csv"


@dataclass(frozen=True, slots=True)
class ReceiptTarget:
    """The owner of receipts: the table row with ``key``, or the whole period when ``key`` is empty.

    A row names its receipts in its 票据 cell, a period in its line of the register. So no further kind of
    file is needed, and a document can have receipts too.
    """

    village: Village
    item: DisclosureItem
    stem: str
    key: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class AttachResult:
    """The outcome of attaching or detaching receipts. After an error, nothing is stored or changed."""

    path: Path  # the table that names the receipts
    display_path: str
    before: bytes
    content: bytes
    receipts: tuple[Receipt, ...] = ()  # all that the target names now
    added: tuple[Receipt, ...] = ()  # those just attached or detached
    findings: tuple[Finding, ...] = ()
    covered: int = 0  # how many numbers were blacked out
    invoices: Invoices = field(default_factory=dict)  # what was read, by digest
    is_coverable: bool = False  # an error is in a picture, where a person can black it out

    @property
    def has_errors(self) -> bool:
        """Return whether an error prevented the change."""
        return any(finding.is_error for finding in self.findings)


@dataclass(frozen=True, slots=True)
class _Cell:
    """The receipts cell of a target: its table and its row."""

    rows: CanonicalRows
    index: int

    @property
    def receipts(self) -> tuple[Receipt, ...]:
        return receipts_in(self.rows.cell(self.index, self.rows.column))


class CleanedFile(NamedTuple):
    """What the guard found in an upload, and its cleaned bytes, in which ``covered`` numbers are black."""

    findings: list[Finding]
    kind: str = ""
    content: bytes = b""
    sha256: str = ""
    covered: int = 0
    is_coverable: bool = False


class FileGuard:
    """Cleans pictures and PDF files, and scans them for personal data."""

    def __init__(self, config: CountyConfig, office_phones: frozenset[str], as_of: date) -> None:
        self._config = config
        self._phones = office_phones
        self._as_of = as_of
        self.scanner = LeakScanner(office_phones)
        self.allowlist = load_allowances(config.root)
        use_models(config.settings.ocr_models)

    def check(self, upload: UploadedFile, *, covers: bool) -> CleanedFile:
        """Return ``upload`` cleaned; ``covers`` blacks out the personal numbers found in it."""
        name = upload.shown_name
        covered = 0
        try:
            kind, content = _clean_upload(upload)
            if covers:
                content, covered = _black_out_numbers(upload, kind, content, self._phones)
        except ReceiptRejectedError as problem:
            return CleanedFile([Finding.of(problem.code, Place(name), **problem.facts)])
        text_leaks = self.scanner.scan(name, _extract_text(content), is_content=True)
        leaks = list(self.allowlist.keep(text_leaks, self._as_of))
        digest = hashlib.sha256(content).hexdigest()
        findings = [
            *(_in_receipt(leak, kind) for leak in leaks),
            *_erasure_findings({digest, hashlib.sha256(upload.content).hexdigest()}, name, self._config),
        ]
        is_coverable = any(
            leak.is_error and is_in_picture(leak.where) and not _needs_screenshot(leak, kind)
            for leak in leaks
        )
        return CleanedFile(findings, kind, content, digest, covered, is_coverable)


def table_path(location: ReceiptTarget, config: CountyConfig) -> Path:
    """Return the file that names the receipts of ``location``."""
    folder = config.settings.content / location.village.folder
    if location.key:
        return stored_table(folder, location.item.name, location.stem, config)
    return folder / _REGISTER


def attach_files(
    config: CountyConfig,
    location: ReceiptTarget,
    files: Sequence[UploadedFile],
    *,
    has_looked: bool,
    as_of: date,
    covers: bool = False,
    county: County | None = None,
    before: bytes | None = None,
    is_confirmed: bool = False,
) -> AttachResult:
    """Store ``files`` unless there is an error, and return the changed table without writing it.

    ``has_looked`` confirms that a person has looked at every picture; ``covers`` blacks out the
    personal numbers found in pictures. ``before`` replaces the table on disk. ``is_confirmed``
    accepts the excerpt of a private person's invoice. Raises SetupError when the county has no store.
    """
    store = store_of(config.settings)
    if store is None:
        problem = _(
            "No folder is set for receipt images; "
            "specify one outside the repository, such as receipts: ../receipts"
        )
        raise SetupError(problem, file="site_config/county.yaml", key="receipts")
    outcome, cell = _find_cell(config, location, before)
    if cell is None:
        return outcome
    place = Place(outcome.display_path, cell.rows.line_of(cell.index), cell.rows.column)
    findings: list[Finding] = [] if has_looked else [Finding.of("attach-unlooked", place)]
    county = walk_county(config) if county is None else county
    guard = FileGuard(config, public_phone_numbers(location.village, county.townships, config), as_of)
    covered = 0
    is_coverable = False
    cleaned_files: dict[Receipt, tuple[str, bytes]] = {}
    files, refusals = with_invoices(files)
    findings += refusals
    invoices: dict[str, tuple[Invoice, ...]] = {}
    for upload in files:
        findings += _invoice_findings(upload, cell)
        if upload.excerpt_of not in ("", "XML", "OFD"):
            code = "invoice-of-person" if upload.is_asked and not is_confirmed else "invoice-excerpt"
            findings.append(Finding.of(code, Place(upload.shown_name)))
        findings += _caption_findings(upload.caption, place)
        caption = [Piece(upload.caption, place.line, place.column)]
        leaks = guard.scanner.scan(outcome.display_path, caption, is_content=True, is_new=always_new)
        passed = guard.check(upload, covers=covers)
        findings += (*passed.findings, *map(finding_of, guard.allowlist.keep(leaks, as_of)))
        covered += passed.covered
        is_coverable |= passed.is_coverable
        if passed.content:
            cleaned_files[Receipt(upload.caption, passed.sha256)] = (passed.kind, passed.content)
            if upload.invoices:
                invoices[passed.sha256] = upload.invoices
    outcome = replace(
        outcome, findings=tuple(dict.fromkeys(findings)), covered=covered, is_coverable=is_coverable
    )
    if outcome.has_errors:
        return outcome
    attached = {receipt.sha256 for receipt in cell.receipts}
    added: list[Receipt] = []
    for receipt in cleaned_files:
        if receipt.sha256 not in attached:
            attached.add(receipt.sha256)
            added.append(receipt)
    if len(receipts_text((*cell.receipts, *added), config.settings.language)) > CELL_LIMIT:
        return replace(outcome, findings=(Finding.of("attach-too-many", place, count=len(attached)),))
    outcome = _with_receipts(
        config, replace(outcome, invoices=invoices), cell, (*cell.receipts, *added), added
    )
    if not outcome.has_errors:
        for receipt, (kind, content) in cleaned_files.items():
            _store_receipt(store, receipt.sha256, kind, content)
    return outcome


def detach_receipt(
    config: CountyConfig, location: ReceiptTarget, digest: str, before: bytes | None = None
) -> AttachResult:
    """Return the table of ``location`` without the receipt whose SHA-256 starts with ``digest``.

    The picture stays in the store: other rows and published versions may name it.
    """
    outcome, cell = _find_cell(config, location, before)
    if cell is None:
        return outcome
    removed = [receipt for receipt in cell.receipts if receipt.sha256.startswith(digest)]
    if len(removed) != 1 or len(digest) < _DIGEST_PREFIX:
        place = Place(outcome.display_path, cell.rows.line_of(cell.index), cell.rows.column)
        finding = Finding.of("attach-detached", place, digest=digest[:_DIGEST_PREFIX])
        return replace(outcome, findings=(finding,))
    remaining = tuple(receipt for receipt in cell.receipts if receipt not in removed)
    return _with_receipts(config, outcome, cell, remaining, removed)


def _find_cell(
    config: CountyConfig, location: ReceiptTarget, before: bytes | None
) -> tuple[AttachResult, _Cell | None]:
    """Return the unchanged result and the receipts cell; without a cell the result has a finding."""
    path = table_path(location, config)
    display_path = config.display_path(path)
    outcome = AttachResult(path, display_path, before or b"", before or b"")

    def refused(code: str, **message_args: object) -> tuple[AttachResult, None]:
        return replace(outcome, findings=(Finding.of(code, Place(display_path), **message_args),)), None

    schema = location.item.schema if location.key else config.catalogue.register.schema
    if location.item.is_private:
        return refused(
            "receipt-refused", why=_("this item lists people's names, and names in an image cannot be masked")
        )
    if schema.name_of(ROLE) is None or (location.key and location.item.is_document):
        return refused("attach-no-column", item=location.item.title)
    if before is None:
        if not path.is_file() or path.is_symlink():
            return refused("attach-broken-table" if location.key else "attach-unregistered")
        read = read_bytes(str(path), display_path)
        if isinstance(read, Finding):
            return replace(outcome, findings=(read,)), None
        outcome = replace(outcome, before=read, content=read)
    mappings = mappings_of(parse_record_path(display_path, config))
    rows = read_rows(outcome.before, schema, display_path, mappings)
    if rows is None:
        return refused("attach-broken-table")
    if not location.key:
        index = _register_row(rows, location, config)
        if index is None:
            return refused("attach-unregistered")
        if rows.cell(index, "类型") == RegisterKind.NOTHING_TO_REPORT:
            return refused("receipt-refused", why=_("this period is registered as “nothing this period”"))
        return outcome, _Cell(rows, index)
    index = rows.index_of(dict(zip(schema.primary_key, location.key, strict=False)))
    if index is None or len(location.key) != len(schema.primary_key):
        column = join_list(schema.primary_key)
        example = rows.cell(0, schema.primary_key[0]) if rows.rows and schema.primary_key else ""
        key = join_list(map(mask_digits, location.key))
        return refused("attach-row", column=column, key=key, example=example)
    return outcome, _Cell(rows, index)


def _register_row(rows: CanonicalRows, location: ReceiptTarget, config: CountyConfig) -> int | None:
    """Return the newest line of the register about a period, or None."""
    names = {
        location.item.name,
        *(version.title for version in config.catalogue.versions[location.item.name]),
    }
    matching = [
        index
        for index in range(len(rows.rows))
        if rows.cell(index, "项目") in names and rows.cell(index, "期间") == location.stem
    ]
    return matching[-1] if matching else None


def _caption_findings(caption: str, place: Place) -> Iterator[Finding]:
    if (
        not is_caption(caption)
        or not caption.isprintable()
        or FORMULA.match(caption)
        or UNSEEN.search(caption)
    ):
        yield Finding.of("attach-caption", place, limit=CAPTION_LIMIT)


def _invoice_findings(upload: UploadedFile, cell: _Cell) -> Iterator[Finding]:
    """Yield what is wrong with a file's invoices; a red one (a credit note) belongs only to a refund."""
    income, expense, summary = (
        cell.rows.cell(cell.index, cell.rows.schema.name_of(role) or "")
        for role in ("income", "expense", "lead")
    )
    for invoice in upload.invoices or ():
        received = amount_in(income)
        mentions_refund = any(word in summary for word in "退冲返")
        is_refund = received and (mentions_refund or invoice.is_for(-received))
        if invoice.is_red and not (is_refund or expense.startswith("-")):
            yield Finding.of("invoice-red", Place(upload.shown_name))
        elif invoice.doubts:
            yield Finding.of("invoice-in-doubt", Place(upload.shown_name), fields=invoice.doubted)


def _clean_upload(upload: UploadedFile) -> tuple[str, bytes]:
    if len(upload.content) > FILE_LIMIT:
        raise ReceiptRejectedError("attach-too-large", limit=FILE_LIMIT // 1_000_000)
    return cleaned(upload.content, upload.bars)


def _black_out_numbers(
    upload: UploadedFile, kind: str, content: bytes, office_phones: frozenset[str]
) -> tuple[bytes, int]:
    """Return the cleaned ``content`` of an upload with its personal numbers blacked out, and their count."""

    def bars_on(picture: bytes) -> list[Bar]:
        return [bar for _kind, bar in proposed_bars(picture, office_phones)]

    if kind != PICTURE:
        from generator.privacy.redact.clean_pdf import covered_pdf

        return covered_pdf(content, bars_on)
    bars = bars_on(content)
    return (_clean_upload(replace(upload, bars=(*upload.bars, *bars)))[1] if bars else content), len(bars)


def _erasure_findings(digests: set[str], name: str, config: CountyConfig) -> Iterator[Finding]:
    for digest in digests & erased_receipts(config.root):
        reason = erasure_reasons(config.root).get(digest) or _("Not given")
        yield Finding.of("attach-erased", Place(name), reason=reason)


def _needs_screenshot(leak: Leak, kind: str) -> bool:
    return kind == "pdf" and leak.kind in ("bank-card", "account")


def _in_receipt(leak: Leak, kind: str) -> Finding:
    finding = finding_of(leak)
    if _needs_screenshot(leak, kind):
        return replace(
            finding,
            hint=_(
                "Attach a screenshot with the number blacked out; "
                "attach an electronic invoice alone, as it was downloaded"
            ),
        )
    return finding


def _extract_text(content: bytes) -> Iterator[Extracted]:
    """Yield the text of a cleaned file. A page without text is accepted, because a person has checked it."""
    for extracted in read_file("", content):
        if not (isinstance(extracted, Notice) and extracted.where.endswith(NO_TEXT)):
            yield extracted
        elif not ocr_problem():
            # Its letters are drawn as shapes, which the clerk would otherwise believe to have been read.
            yield extracted._replace(where=extracted.where.removesuffix(NO_TEXT) + UNCLEAR)


def _store_receipt(store: ReceiptStore, digest: str, kind: str, content: bytes) -> None:
    """Put a receipt into the store, unless it is there; one whose bytes were changed is restored."""
    name = stored_name(digest, kind)
    stored = store.get(name)
    if stored is None or not stored_of(digest, kind, stored).is_sound:
        store.put(name, content)


def _with_receipts(
    config: CountyConfig,
    outcome: AttachResult,
    cell: _Cell,
    receipts: Sequence[Receipt],
    changed: Sequence[Receipt],
) -> AttachResult:
    if not changed:
        return replace(outcome, receipts=tuple(receipts))
    schema = cell.rows.schema
    rows = cell.rows.by_column()
    rows[cell.index][cell.rows.column] = receipts_text(receipts, config.settings.language)
    # The column of receipts is written only while some row names a receipt.
    header = [name for name in cell.rows.header if name != cell.rows.column]
    reader = TableReader(schema, mappings=mappings_of(parse_record_path(outcome.display_path, config)))
    try:
        content = edited_table(outcome.before, NextVersion(header, rows), outcome.display_path, reader)
    except EditError as error:
        return replace(outcome, findings=(*outcome.findings, error.finding))
    return replace(outcome, content=content, receipts=tuple(receipts), added=tuple(changed))
