"""Finds the Chinese that a person or a program would read in a file."""

from __future__ import annotations

import html
import io
import re
import sqlite3
import struct
import zipfile
from contextlib import closing

_CHINESE = re.compile(
    "[\u2e80-\u2fdf\u3000-\u303f\u3400-\u9fff\uf900-\ufaff\ufe30-\ufe4f\uff01-\uff60\uffe0-\uffe6]+"
)
# Pictures, fonts and PDF files have no text that can be read without drawing them.
UNREAD_SUFFIXES = (".png", ".jpg", ".jpeg", ".webp", ".ico", ".woff", ".woff2", ".pdf")
PAGE_SUFFIXES = (".html", ".html.after")
# The link to a bilingual site's Chinese edition has the name of that language.
_LANGUAGE_LINK = re.compile(r'<a\b[^>]*\blang="?zh[^>]*>(?:中文|简体|繁體)</a>')
# Scripts and styles serve both languages. Structured data is content.
_PROGRAM_CODE = re.compile(r"<(script|style)\b(?![^>]*ld\+json).*?</\1>", re.DOTALL)
_JSON_ESCAPE = re.compile(r"\\u([0-9a-fA-F]{4})")
# A workbook's styles and theme name fonts, which nobody reads.
_FONT_PARTS = ("xl/styles", "xl/theme")


def chinese_words(text: str) -> list[str]:
    """Return each different run of Chinese characters and punctuation."""
    return list(dict.fromkeys(_CHINESE.findall(text)))


def readable_text(name: str, content: bytes) -> str:
    """Return the text of the file ``name``, with archives unpacked and escapes decoded."""
    if content.startswith(b"PK\3\4"):
        return _archive_text(content)
    if content.startswith(b"SQLite format 3"):
        return _database_text(content)
    if content.startswith(b"PAR1"):
        return _parquet_text(content)
    text = content.decode("utf-8-sig", "replace")
    if name.endswith(PAGE_SUFFIXES):
        text = _LANGUAGE_LINK.sub("", text)
        text = _PROGRAM_CODE.sub("", text)
    text = _JSON_ESCAPE.sub(lambda escape: chr(int(escape[1], 16)), text)
    return html.unescape(text)


def _archive_text(content: bytes) -> str:
    texts = []
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        for member in archive.namelist():
            if not member.startswith(_FONT_PARTS) and not member.endswith(UNREAD_SUFFIXES):
                texts += [member, readable_text(member, archive.read(member))]
    return "\n".join(texts)


def _database_text(content: bytes) -> str:
    with closing(sqlite3.connect(":memory:")) as database:
        database.deserialize(content)
        return "\n".join(database.iterdump())


def _parquet_text(content: bytes) -> str:
    """Return the Chinese in the footer, which names the columns and is the only uncompressed part."""
    (length,) = struct.unpack("<I", content[-8:-4])
    footer = content[-8 - length :].decode(errors="replace")
    # Binary numbers can spell a single character by accident.
    return " ".join(word for word in chinese_words(footer) if len(word) > 1)
