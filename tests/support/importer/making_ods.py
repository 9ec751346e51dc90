"""Making OpenDocument workbooks as LibreOffice saves them, with what is shown beside what is kept."""

from __future__ import annotations

from collections.abc import Mapping
from xml.sax.saxutils import escape, quoteattr

from tests.support.importer.making import Rows, zipped

_SPACES = " ".join(
    f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{space}:1.0"'
    for name, space in {
        "office": "office",
        "table": "table",
        "text": "text",
        "style": "style",
        "fo": "xsl-fo-compatible",
    }.items()
)
_STYLES = """
<style:style style:name="struck" style:family="table-cell">
<style:text-properties style:text-line-through-style="solid"/></style:style>
<style:style style:name="white" style:family="table-cell">
<style:text-properties fo:color="#ffffff"/></style:style>
"""
MIME = b"application/vnd.oasis.opendocument.spreadsheet"


def ods_cell(value: object, style: str = "") -> str:
    """Return the element of a cell; a pair is a number and what its format shows of it."""
    name = f" table:style-name={quoteattr(style)}" if style else ""
    if value is None:
        return f"<table:table-cell{name}/>"
    kind = 'office:value-type="string"'
    shown = value
    if not isinstance(value, str):
        number, shown = value if isinstance(value, tuple) else (value, value)
        kind = f'office:value-type="float" office:value="{number}"'
    text = "" if shown is None else f"<text:p>{escape(str(shown))}</text:p>"
    return f"<table:table-cell{name} {kind}>{text}</table:table-cell>"


def ods_document(rows: Rows, *, marks: Mapping[int, str] | None = None, more: str = "") -> bytes:
    """Return content.xml; ``marks`` are the styles or attributes of rows, ``more`` stands behind the rows."""
    marks = marks or {}
    lines = []
    for number, row in enumerate(rows):
        mark = marks.get(number, "")
        style, attribute = ("", mark) if "=" in mark else (mark, "")
        cells = "".join(ods_cell(value, style) for value in row)
        lines.append(f"<table:table-row {attribute}>{cells}</table:table-row>")
    blank = '<table:table-row table:number-rows-repeated="1048000"><table:table-cell/></table:table-row>'
    return (
        f"<?xml version='1.0' encoding='UTF-8'?><office:document-content {_SPACES}>"
        f"<office:automatic-styles>{_STYLES}</office:automatic-styles><office:body><office:spreadsheet>"
        f'<table:table table:name="Sheet1">{"".join(lines)}{more}{blank}</table:table>'
        "</office:spreadsheet></office:body></office:document-content>"
    ).encode()


def ods(rows: Rows, *, marks: Mapping[int, str] | None = None, more: str = "") -> bytes:
    """Return an .ods workbook of one sheet."""
    return zipped({"mimetype": MIME, "content.xml": ods_document(rows, marks=marks, more=more)})
