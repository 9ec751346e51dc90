"""Reads the paragraphs and tables of a Word file, a text or a workbook, in their order."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from generator.importer.read.open_file import open_workbook
from generator.messages import _
from generator.privacy.extractors.decode_text import decode_or_none
from generator.privacy.extractors.text_piece import Limits
from generator.privacy.extractors.word_text import WordParagraph, parse_word_part
from generator.privacy.extractors.zip_reader import UnpackError, ZipMembers

_BODY = "word/document.xml"
_OLD_WORD = b"\xd0\xcf\x11\xe0"
_SHEETS = (".xlsx", ".xlsm", ".xls", ".et", ".ods", ".csv", ".tsv")


@dataclass(frozen=True, slots=True)
class Paragraph:
    """One paragraph; ``is_numbered`` when Word numbers it automatically, outside its text."""

    text: str
    is_numbered: bool = False


@dataclass(frozen=True, slots=True)
class DocumentTable:
    """A table among paragraphs: its cells, row by row."""

    rows: tuple[tuple[str, ...], ...]


Block = Paragraph | DocumentTable


class SourceError(Exception):
    """A file has no usable text; the message tells the clerk what to do."""


def read_source(name: str, content: bytes) -> tuple[Block, ...]:
    """Return the blocks of a file or a pasted text; raises SourceError."""
    suffix = name[name.rfind(".") :].lower()
    if suffix in _SHEETS:
        return tuple(_sheet_blocks(name, content))
    if content.startswith(b"PK"):
        return _word_blocks(name, content)
    if content.startswith(_OLD_WORD):
        raise SourceError(
            _("「{name}」是旧格式的 Word。请打开它，另存为 .docx 再放，或把文字复制了粘贴。").format(
                name=name
            )
        )
    text = decode_or_none(content)
    if text is None or content.startswith(b"%PDF"):
        raise SourceError(_("「{name}」里读不出文字。请把文字复制了粘贴，或一格一格填。").format(name=name))
    return tuple(_text_blocks(text))


def _text_blocks(text: str) -> Iterator[Block]:
    """Yield lines as paragraphs; lines with tabs that follow each other are a table copied from a sheet."""
    rows: list[tuple[str, ...]] = []
    for line in [*text.replace("\r\n", "\n").replace("\r", "\n").split("\n"), ""]:
        if "\t" in line.strip("\t "):
            rows.append(tuple(cell.strip() for cell in line.split("\t")))
            continue
        if rows:
            yield DocumentTable(tuple(rows))
            rows = []
        if line.strip():
            yield Paragraph(line.strip())


def _sheet_blocks(name: str, content: bytes) -> Iterator[Block]:
    book, remarks = open_workbook(content, name)
    if not book.grids:
        reasons = "；".join(remark.finding.message for remark in remarks)
        raise SourceError(_("「{name}」打不开：{said}").format(name=name, said=reasons))
    for grid in book.grids:
        rows = [tuple(_cell(cell.text, cell.day) for cell in row) for row in grid.rows]
        lead = next((number for number, row in enumerate(rows) if sum(map(bool, row)) > 1), len(rows))
        yield from (Paragraph(" ".join(filter(None, row))) for row in rows[:lead] if any(row))
        if any(map(any, rows[lead:])):
            yield DocumentTable(tuple(row for row in rows[lead:] if any(row)))


def _cell(text: str, day: object) -> str:
    return str(day) if day is not None else text.strip()


def _word_blocks(name: str, content: bytes) -> tuple[Block, ...]:
    try:
        package = ZipMembers(content, Limits())
        if _BODY not in package:
            raise SourceError(_("「{name}」不是 Word 文件。").format(name=name))
        return tuple(_body(package.read(_BODY)))
    except UnpackError:
        raise SourceError(_("「{name}」坏了，或加了密码。请另存一份再放。").format(name=name)) from None


def _body(content: bytes) -> Iterator[Block]:
    for block in parse_word_part(content, as_printed=True):
        if isinstance(block, WordParagraph):
            lines = map(str.strip, block.text.split("\n"))
            yield from (Paragraph(line, block.is_numbered) for line in lines if line)
        elif rows := tuple(tuple(row) for row in block.rows if any(row)):
            yield DocumentTable(rows)
