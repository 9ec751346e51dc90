"""Writes small Word files."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

_SPACES = (
    'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" '
    'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006" '
    'xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"'
)
ARTICLES = (
    '<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="1"/>'
    '<w:numFmt w:val="chineseCounting"/><w:lvlText w:val="第%1条"/></w:lvl><w:lvl w:ilvl="1">'
    '<w:start w:val="1"/><w:numFmt w:val="decimal"/><w:lvlText w:val="%2."/></w:lvl></w:abstractNum>'
    '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'
)
PICTURE = "<w:p><w:r><w:drawing><a:blip/></w:drawing></w:r></w:p>"


def run(text: str, looks: str = "") -> str:
    return f"<w:r><w:rPr>{looks}</w:rPr><w:t>{text}</w:t></w:r>"


def numbered(text: str, level: int = 0) -> str:
    number = f'<w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="1"/></w:numPr>'
    return f"<w:p><w:pPr>{number}</w:pPr>{run(text)}</w:p>"


def table(*rows: str) -> str:
    """Return a table of rows whose cells are parted by |; a cell ^ is merged with the one above."""

    def cell(text: str) -> str:
        merged = "<w:tcPr><w:vMerge/></w:tcPr><w:p/>"
        return f"<w:tc>{merged if text == '^' else f'<w:p>{run(text)}</w:p>'}</w:tc>"

    return (
        f"<w:tbl>{''.join('<w:tr>' + ''.join(map(cell, row.split('|'))) + '</w:tr>' for row in rows)}</w:tbl>"
    )


def word_file(*blocks: str, **parts: str) -> bytes:
    """Return a file of paragraphs, given as text or XML, with further ``parts`` such as its numbering."""
    body = "".join(block if block.startswith("<") else f"<w:p>{run(block)}</w:p>" for block in blocks)
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        for name, xml in {"document": f"<w:body>{body}</w:body>", **parts}.items():
            archive.writestr(f"word/{name}.xml", f"<w:{name} {_SPACES}>{xml}</w:{name}>")
    return buffer.getvalue()
