"""Detects a file's format from its content and reads its sheets, or reports why it cannot."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import replace
from pathlib import PurePath

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.language import N_, _, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, FindingError, Place
from generator.core.values.size_limits import LIMITS
from generator.importer.workbooks.picture_sheet import FORM, is_picture, read_picture_grids
from generator.importer.workbooks.sheets.stale_formulas import without_stale_results
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.damaged_text import CELL_LIMIT
from generator.read.formats.cells.grid import (
    BLANK,
    XML_LIMIT,
    Cell,
    Grid,
    Kind,
    Workbook,
    WorkbookTooLargeError,
    number_cell,
)
from generator.read.formats.cells.text_file import TextProblem, new_text, read_text_grid
from generator.read.formats.office.zip_reader import UnpackError, ZipMembers
from generator.read.formats.text_encodings import has_common_characters
from generator.read.formats.text_piece import DAMAGED, ENCRYPTED, TOO_LARGE, ReadingLimits
from generator.read.formats.yaml_table import YamlTable, as_csv, read_yaml_table, size_problem, yaml_table
from generator.read.grids.cell_findings import CellFinding

SIZE_LIMIT = 32 * 1024 * 1024
SHEET_LIMIT = 60
_SNIFFED_BYTES = 4096
# The first bytes of the container that the old Office formats (xls, doc, ppt) share.
_OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_ZIP = b"PK\x03\x04"
_FLAT_DOCUMENT = b'office:mimetype="application/vnd.oasis.opendocument.spreadsheet"'
# The finding for each reason why a file cannot be unpacked.
_UNPACK_FINDINGS: dict[str, tuple[str, dict[str, object]]] = {
    DAMAGED: ("sheet-damaged", {}),
    ENCRYPTED: ("sheet-password", {}),
    TOO_LARGE: ("sheet-bomb", {"limit": XML_LIMIT >> 20}),
}
_ENCODINGS = ("utf-8", "gb18030")
# The first bytes of files that are not workbooks.
_MAGIC_BYTES: tuple[tuple[bytes, str], ...] = (
    (b"%PDF", N_("PDF file")),
    (b"\x89PNG", N_("image")),
    (b"\xff\xd8\xff", N_("image")),
    (b"GIF8", N_("image")),
    (b"BM", N_("image")),
    (b"Rar!", N_("archive")),
    (b"7z\xbc\xaf", N_("archive")),
    (b"\x1f\x8b", N_("archive")),
    (b"{\\rtf", N_("Word document")),
    (b"\x09\x00\x04\x00", N_("a workbook from before Excel 97")),
    (b"\x09\x02\x06\x00", N_("a workbook from before Excel 97")),
    (b"\x09\x04\x06\x00", N_("a workbook from before Excel 97")),
    (b"\x09\x08\x08\x00", N_("a workbook from before Excel 97")),
    (b"L\0\0\0\x01\x14\x02\0", N_("a shortcut, not the file itself")),
    (b"\0\x05\x16\x07", N_("a companion file left by an Apple computer")),
)
# Markers near the start of text files that are not CSV, in lower case.
_TEXT_MARKERS: tuple[tuple[bytes, str], ...] = (
    (b"urn:schemas-microsoft-com:office:spreadsheet", N_("an Excel 2003 XML spreadsheet")),
    (b"multipart/related", N_("a single web page (MHTML)")),
    (b"<html", N_("web page (HTML)")),
    (b"<table", N_("web page (HTML)")),
    (b"<!doctype html", N_("web page (HTML)")),
)
# The members that identify the format of a zip file.
_ZIP_MARKERS: tuple[tuple[str, str], ...] = (
    ("word/document.xml", N_("Word document")),
    ("ppt/presentation.xml", N_("presentation")),
    ("xl/workbook.bin", N_("binary workbook (xlsb)")),
    ("content.xml", N_("an ODF document, not a spreadsheet")),
    ("OFD.xml", N_("an OFD document")),
    ("Index/Document.iwa", N_("an Apple Numbers spreadsheet")),
)
_HEAD_OF_TEXT = 2048
_PICTURE = lazy_regex(r"=?@?(?:_xlfn\.)?(?:DISPIMG|IMAGE)\(", re.IGNORECASE)
_FIRST_OR_TENTH = lazy_regex(r"[12][0-9]{3}\.10?")


def open_workbook(content: bytes, file: str) -> tuple[Workbook, list[CellFinding]]:
    """Return the sheets in ``content`` and the findings on the file; a refused file has no sheets."""
    workbook = Workbook(file, "")
    place = Place(file)
    if is_open_mark(file):
        return workbook, [CellFinding(Finding.of("sheet-open-mark", place))]
    if len(content) > SIZE_LIMIT:
        message_args: dict[str, object] = {"size": len(content) >> 20, "limit": SIZE_LIMIT >> 20}
        return workbook, [CellFinding(Finding.of("file-too-large", place, **message_args))]
    if not content.strip():
        return workbook, [CellFinding(Finding.of("sheet-empty", place))]
    try:
        if content.startswith(_OLE):
            workbook = _open_xls(content, file)
        elif content.startswith(_ZIP):
            workbook = _open_zip(content, file)
        elif is_picture(content):
            workbook = _require_sheets(Workbook(file, FORM, read_picture_grids(content, PurePath(file).stem)))
        else:
            workbook = _open_text(content, file)
    except FindingError as refused:
        return workbook, [CellFinding(Finding.of(refused.code, place, **refused.facts))]
    except UnpackError as problem:
        code, message_args = _UNPACK_FINDINGS[problem.reason]
        return workbook, [CellFinding(Finding.of(code, place, **message_args))]
    except WorkbookTooLargeError as error:
        message_args = {"sheet": error.sheet, "limit": error.limit}
        return workbook, [CellFinding(Finding.of("sheet-too-large", place, **message_args))]
    except TextProblem as problem:
        finding = Finding.of(problem.code, Place(file, problem.line), **problem.facts)
        return workbook, [CellFinding(finding, cell=str(problem.line or ""))]
    pictures = [_picture_cells(grid) for grid in workbook.grids]
    grids = (grid.with_cells(cells) for grid, cells in zip(workbook.grids, pictures, strict=True))
    workbook = workbook._replace(grids=tuple(grids))
    notes = []
    if workbook.has_pictures or any(pictures):
        notes.append(CellFinding(Finding.of("sheet-pictures", place)))
    repaired = unscrambled(workbook.grids)
    if repaired is None:
        return workbook, notes
    return workbook._replace(grids=repaired), [*notes, CellFinding(Finding.of("sheet-unscrambled", place))]


def _open_xls(content: bytes, file: str) -> Workbook:
    for stream, code, kind in (
        ("EncryptedPackage", "sheet-password", ""),
        ("WordDocument", "sheet-other", _("Word document")),
        ("PowerPoint Document", "sheet-other", _("presentation")),
    ):
        if stream.encode("utf-16-le") in content:
            raise FindingError(code, what=kind)
    names = ("Workbook", "Book", "WORKBOOK", "BOOK")
    if not any(name.encode("utf-16-le") in content for name in names):
        raise FindingError("sheet-damaged")
    from generator.importer.workbooks.sheets.xls_file import read_old_grids

    grids = without_stale_results(read_old_grids(content))
    has_macros = "_VBA_PROJECT".encode("utf-16-le") in content
    return _require_sheets(Workbook(file, "xls", grids, has_macros))


def _open_zip(content: bytes, file: str) -> Workbook:
    from generator.importer.workbooks.sheets.xlsx_details import read_structure
    from generator.importer.workbooks.sheets.xlsx_package import read_workbook_parts

    package = ZipMembers(content, ReadingLimits(unpacked_bytes=XML_LIMIT))
    names = package.names
    if _is_ods(package):
        if b"encryption-data" in (package.get("META-INF/manifest.xml") or b""):
            raise FindingError("sheet-password")
        return _open_ods(filter(None, map(package.get, ("styles.xml", "content.xml"))), file, names)
    if "word/document.xml" in package:
        from generator.importer.workbooks.word_document import read_word_workbook

        if workbook := read_word_workbook(package, file):
            return workbook
    parts = read_workbook_parts(package)
    if not parts:
        raise FindingError("sheet-other", what=translate_message(kind_of_zip(names)))
    structure = read_structure(parts)
    if len(structure.sheets) > SHEET_LIMIT:
        raise FindingError("sheets-too-many", count=len(structure.sheets), limit=SHEET_LIMIT)
    from generator.importer.workbooks.sheets.xlsx_file import read_grids

    has_macros = any(name.endswith("vbaProject.bin") for name in names)
    has_pictures = any("/media/" in name for name in names)
    return _require_sheets(Workbook(file, "xlsx", read_grids(parts, structure), has_macros, has_pictures))


def _is_ods(package: ZipMembers) -> bool:
    """Return whether a zip file declares itself an OpenDocument workbook."""
    declared = package.get("mimetype") or package.get("META-INF/manifest.xml") or b""
    return "content.xml" in package and b"opendocument.spreadsheet" in declared[:_SNIFFED_BYTES]


def _open_ods(parts: Iterable[bytes], file: str, names: Iterable[str] = ()) -> Workbook:
    from generator.importer.workbooks.sheets.ods_file import read_ods_grids

    grids = without_stale_results(read_ods_grids(parts))
    has_macros = any(name.startswith("Basic/") for name in names)
    has_pictures = any(name.startswith("Pictures/") for name in names)
    return _require_sheets(Workbook(file, "ods", grids, has_macros, has_pictures))


def _is_too_wide(grid: Grid) -> bool:
    """Return whether a sheet has too many columns. As in a CSV file, empty columns do not count."""
    if grid.width <= LIMITS.columns:
        return False
    filled = {column for row in grid.rows for column, cell in enumerate(row) if not cell.is_blank}
    return len(filled) > LIMITS.columns


def _has_huge_cell(grid: Grid) -> bool:
    lengths = [len(cell.text) for row in grid.rows for cell in row]
    return max(lengths, default=0) > LIMITS.cell_characters


def _require_sheets(workbook: Workbook) -> Workbook:
    if len(workbook.grids) > SHEET_LIMIT:
        raise FindingError("sheets-too-many", count=len(workbook.grids), limit=SHEET_LIMIT)
    if any(map(_is_too_wide, workbook.grids)):
        raise FindingError("columns-too-many", limit=LIMITS.columns)
    if any(map(_has_huge_cell, workbook.grids)):
        raise FindingError("cell-too-long", limit=CELL_LIMIT)
    if not any(map(holds_anything, workbook.grids)):
        raise FindingError("sheet-empty")
    return workbook


def holds_anything(grid: Grid) -> bool:
    """Return whether any cell of a sheet is filled in."""
    return any(not cell.is_blank for row in grid.rows for cell in row)


def _open_text(content: bytes, file: str) -> Workbook:
    if _FLAT_DOCUMENT in content[:_SNIFFED_BYTES]:
        return _open_ods((content,), file)
    kind = kind_of_text(content)
    if kind:
        raise FindingError("sheet-other", what=translate_message(kind))
    encoding, text = new_text(content)
    if problem := _yaml_problem(file, text):
        raise TextProblem(problem.code, problem.line, dict(problem.facts))
    grid = read_text_grid(as_csv(text), PurePath(file).stem)
    if table := yaml_table(text):
        grid = replace(grid, key_row=table.key_row)
    return _require_sheets(Workbook(file, encoding, (with_doubtful_months(grid),)))


def _yaml_problem(file: str, text: str) -> YamlProblem | None:
    """Return why a YAML table cannot be read. Text under any other name is read as CSV if it is not YAML."""
    if format_of(file) != "yaml":
        return size_problem(text)
    table = read_yaml_table(text)
    return None if isinstance(table, YamlTable) else table[0]


def unscrambled(grids: tuple[Grid, ...]) -> tuple[Grid, ...] | None:
    """Return the sheets with wrongly decoded texts repaired, or None where most texts need no repair."""
    texts = {cell.text for grid in grids for row in grid.rows for cell in row if cell.kind is Kind.TEXT}
    non_ascii = [text for text in texts if not text.isascii()]
    repaired = {text: repaired_text for text in non_ascii if (repaired_text := _repair_text(text))}
    if 2 * len(repaired) <= len(non_ascii):
        return None
    return tuple(_repair_grid(grid, repaired) for grid in grids)


def _repair_grid(grid: Grid, repaired: dict[str, str]) -> Grid:
    def repair(cell: Cell) -> Cell:
        return replace(cell, text=repaired[cell.text]) if cell.text in repaired else cell

    return replace(
        grid, name=_repair_text(grid.name) or grid.name, rows=[list(map(repair, row)) for row in grid.rows]
    )


def _repair_text(text: str) -> str:
    """Return the Chinese text whose bytes were read as Western letters, or ""."""
    # The Chinese characters and their punctuation begin at U+2E80.
    if text.isascii() or any(character >= "\u2e80" for character in text):
        return ""
    try:
        content = b"".join(map(_byte, text))
    except UnicodeEncodeError:
        return ""
    for encoding in _ENCODINGS:
        try:
            decoded = content.decode(encoding)
        except UnicodeDecodeError:
            continue
        if any("\u3400" <= character <= "\u9fff" for character in decoded) and has_common_characters(decoded):
            return decoded
    return ""


def _byte(character: str) -> bytes:
    """Return the byte that a Western program shows as ``character``; some it shows as control characters."""
    try:
        return character.encode("cp1252")
    except UnicodeEncodeError:
        return character.encode("latin-1")


def kind_of_text(content: bytes) -> str:
    """Return the format of a file that is neither zip nor OLE, or "" where it may be plain text."""
    kind = next((word for start, word in _MAGIC_BYTES if content.startswith(start)), "")
    if kind:
        return kind
    head = content[:_HEAD_OF_TEXT].replace(b"\0", b"").lower()
    kind = next((word for marker, word in _TEXT_MARKERS if marker in head), "")
    if kind:
        return kind
    return N_("XML file") if head.lstrip(b"\xef\xbb\xbf\xff\xfe \r\n\t").startswith(b"<?xml") else ""


def kind_of_zip(names: Collection[str]) -> str:
    """Return the format of a zip file whose members have these ``names``."""
    return next((word for part, word in _ZIP_MARKERS if part in names), N_("archive"))


def is_open_mark(file: str) -> bool:
    """Return whether ``file`` names the lock file that an office program keeps beside an open workbook."""
    return file.startswith(("~$", ".~lock."))


def _picture_cells(grid: Grid) -> dict[tuple[int, int], Cell]:
    """Return a blank cell for the position of each picture in a cell."""
    blanks = {}
    for row, cells in enumerate(grid.rows):
        for column, cell in enumerate(cells):
            may_be_picture = cell.kind in (Kind.ERROR, Kind.UNCOUNTED) or "(" in cell.text
            if may_be_picture and _PICTURE.match(grid.formulas.get((row, column)) or cell.text):
                blanks[row, column] = BLANK
    return blanks


def with_doubtful_months(grid: Grid) -> Grid:
    """Return ``grid`` with texts such as 2024.1 as numbers, so that the clerk is asked if 2024.10 is meant.

    A column that has a 2024.10 has not lost its zeros, and is left alone.
    """
    month_texts = {
        (row, column): cell.text
        for row, cells in enumerate(grid.rows)
        for column, cell in enumerate(cells)
        if ".1" in cell.text and _FIRST_OR_TENTH.fullmatch(cell.text)
    }
    intact_columns = {column for (_row, column), text in month_texts.items() if text.endswith("0")}
    doubtful = {
        position: number_cell(float(text))
        for position, text in month_texts.items()
        if position[1] not in intact_columns
    }
    return grid.with_cells(doubtful)
