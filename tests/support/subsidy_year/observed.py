"""Reads totals from a published site, and finds names in any file, without the code that is tested."""

from __future__ import annotations

import gzip
import html
import io
import posixpath
import re
import sqlite3
import zipfile
import zlib
from collections.abc import Iterator, Mapping
from contextlib import closing, suppress
from decimal import Decimal
from functools import lru_cache
from pathlib import Path

import brotli

from tests.support.subsidy_year.truth import NAMES

# JSON may escape Chinese characters.
_SPELLINGS = {name.encode(encoding): name for name in NAMES for encoding in ("utf-8", "unicode_escape")}
_NAME = re.compile(b"|".join(map(re.escape, _SPELLINGS)))


def files_in(folder: Path) -> dict[str, bytes]:
    paths = filter(Path.is_file, folder.rglob("*"))
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in paths}


def names_by_file(files: Mapping[str, bytes]) -> dict[str, set[str]]:
    return {path: names for path, content in files.items() if (names := names_in(content))}


@lru_cache(maxsize=2_000)
def names_in(content: bytes) -> set[str]:
    """Return the recipients named in a file, including in whatever it has compressed."""
    names = {_SPELLINGS[match] for match in _NAME.findall(content)}
    return names.union(*map(names_in, _parts(content)))


def _parts(content: bytes) -> Iterator[bytes]:
    if content.startswith(b"PK\x03\x04"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            yield from map(archive.read, archive.namelist())
    elif content.startswith(b"SQLite format"):
        yield from _blobs(content)
    elif content:
        for decompress in (gzip.decompress, zlib.decompress, brotli.decompress):
            with suppress(OSError, EOFError, zlib.error, brotli.error):
                yield decompress(content)


def _blobs(content: bytes) -> Iterator[bytes]:
    with closing(sqlite3.connect(":memory:")) as database:
        # These two bytes turn off the write-ahead log, which a database in memory cannot have.
        database.deserialize(content[:18] + b"\x01\x01" + content[20:])
        for (table,) in database.execute("select name from sqlite_master where type = 'table'").fetchall():
            for row in database.execute(f'select * from "{table}"'):
                yield from (cell for cell in row if isinstance(cell, bytes))


def _amounts(markup: str) -> list[Decimal]:
    text = re.sub(r"[\s\u2060]", "", html.unescape(re.sub("<[^>]*>", "", markup)))
    return [Decimal(number.replace(",", "")) for number in re.findall(r"([0-9][0-9,.]*)元", text)]


def batch_totals(site: Path) -> dict[str, Decimal]:
    """Return the total on each list's own page, by address."""
    totals = {}
    for page in site.glob("*/subsidy/2026*--*/index.html"):
        [figure] = re.findall('<p class="big">(.*?)</p>', page.read_text("utf-8"))
        [totals[page.parent.relative_to(site).as_posix()]] = _amounts(figure)
    return totals


class SchemePage:
    """The figures on the page of one village's scheme."""

    def __init__(self, site: Path, village: str, scheme: str) -> None:
        address = f"{village}/entitlement/{scheme}"
        page = (site / address / "index.html").read_text("utf-8")
        [(sums, lines)] = re.findall(
            r'<h2>[^<]*2026.*?</h2>(.*?)<div class="rows">(.*?)</section>', page, re.DOTALL
        )
        self.year = _amounts("".join(re.findall("data-heard>(.*?)</p>", sums)))
        self.quarters = list(map(_amounts, re.findall('<p class="sub">(.*?)</p>', sums)))
        self.batches = {
            posixpath.normpath(f"{address}/{link}"): _amounts(figure)[0]
            for link, figure in re.findall('<a class="row[^"]*" href="(.*?)">.*?(<b.*?</b>)', lines)
        }
