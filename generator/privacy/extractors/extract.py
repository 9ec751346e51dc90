"""Picks the extractor for a file by its content, whatever its name claims.

Extractors yield ``Piece`` (a text with its position), ``PieceRow`` and ``Notice``: see
``read/formats/text_piece.py``.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from functools import partial

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.values.site import AFTER
from generator.privacy.detectors.masking import may_need_mask
from generator.privacy.detectors.prefilter import is_suspicious, may_match
from generator.privacy.detectors.row_prefilter import may_mask_table
from generator.privacy.extractors.clean_text_cache import CleanTextCache
from generator.privacy.extractors.html_text import read_markup
from generator.privacy.extractors.json_text import read_json, unescaped, without_repeats
from generator.privacy.extractors.markdown_text import read_as_shown, read_markdown
from generator.privacy.extractors.titles import has_telling_name, name_title, with_titles
from generator.privacy.extractors.wrapped_text import read_wrapped, wrapped_paragraphs
from generator.privacy.extractors.yaml_text import (
    read_yaml_masks,
    read_yaml_rows,
    read_yaml_text,
    scanned_table,
)
from generator.read.formats.csv_text import read_csv_cells, read_masks
from generator.read.formats.decode_text import decode_or_none, possible_readings, searchable_texts
from generator.read.formats.raw_runs import raw_runs
from generator.read.formats.text_piece import (
    ENCODING,
    FORMAT,
    TOO_LARGE,
    Extracted,
    IsClean,
    Piece,
    ReadingLimits,
    lines_of,
    never_clean,
    unreadable,
    with_location,
)

_OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_ZIP = (b"PK\x03\x04", b"PK\x05\x06", b"PK\x07\x08")
_GZIP = b"\x1f\x8b"
_SQLITE = b"SQLite format 3\0"
# The bytes of SQLite's header that count the changes to the file.
_CHANGE_COUNTER = slice(24, 28)
_IMAGES = (b"\xff\xd8\xff", b"\x89PNG\r\n\x1a\n", b"GIF8", b"II*\0", b"MM\0*", b"BM")
_FILE_TYPE_BOX = b"ftyp"
_READABLE_BRANDS = (b"avif", b"avis")
# Fonts, which hold no personal data.
_FONTS = (b"wOF2", b"wOFF", b"OTTO", b"\0\1\0\0\0", b"true\0")
_PDF = b"%PDF-"
_PDF_WINDOW = 1_024
_MARKUP = ("html", "htm", "xhtml", "xml", "svg", "rss", "atom", "xsl", "xsd", "vml", "kml", "gpx", "j2")
_JSON = ("json", "geojson", "webmanifest", "jsonl", "ipynb", "map")
_MARKDOWN = ("md", "markdown")
# The SHA-256 of a list commitment or a salt, which the detectors blank out too. Four letters distinguish a
# digest from a run of digits.
_DIGEST = re.compile(r"^(?:root: )?(?=(?:[0-9]*[a-f]){4})[0-9a-f]{64}$", re.MULTILINE)
# A line of a lock file that has only such a digest. A county's lock has over a thousand of them.
_PINNED_HASH = re.compile(r"^ *--hash=sha256:(?=(?:[0-9]*[a-f]){4})[0-9a-f]{64}(?: \\)?\r?$", re.MULTILINE)
# Extracts a plain text, given its file's name.
_ReadText = Callable[[str, str], Iterator[Extracted]]


def read_file(
    name: str,
    content: bytes,
    limits: ReadingLimits | None = None,
    *,
    clean_texts: CleanTextCache | None = None,
    parse_yaml: Callable[[str], YamlText] = read_yaml,
) -> Iterator[Extracted]:
    """Yield the pieces of a file that may hold personal data, and notices of unreadable parts.

    Text that the cache ``clean_texts`` knows to be clean is skipped.
    """
    read_text = partial(_unscanned_text, clean_texts, parse_yaml)
    extracted = _FileExtractor(limits or ReadingLimits(), read_text).read(name, content, 0)
    # A built site has only the rows of records, and these were scanned with their titles.
    yield from with_titles(name, extracted) if clean_texts is None else extracted


def read_all_text(name: str, content: bytes, read_text: _ReadText) -> Iterator[Extracted]:
    """Yield the pieces of a file, with ``read_text`` as the extractor of every plain text in it."""
    return _FileExtractor(ReadingLimits(), read_text).read(name, content, 0)


def _unscanned_text(
    cache: CleanTextCache | None, parse_yaml: Callable[[str], YamlText], name: str, text: str
) -> Iterator[Extracted]:
    if cache is None:
        yield from extract_text(name, text, parse_yaml)
    elif _suffix(name) in _MARKUP:
        yield from extract_text(name, cache.unscanned(text), parse_yaml)
    elif cache.may_hold(text, _suffix(name)):
        if _suffix(name) in _JSON:
            text = cache.suspicious_objects(text)
        yield from extract_text(name, text, parse_yaml, cache.is_clean)


class _FileExtractor:
    """Extracts a file and the files nested inside it, to a limited depth."""

    def __init__(self, limits: ReadingLimits, read_text: _ReadText) -> None:
        self._limits = limits
        self._read_text = read_text

    def read(self, name: str, content: bytes, depth: int) -> Iterator[Extracted]:
        limits = self._limits
        if len(content) > limits.file_bytes or depth > limits.depth:
            yield unreadable(TOO_LARGE)
            yield from raw_runs(content[: limits.file_bytes])
            return

        def read_member(inner: str, inside: bytes) -> Iterator[Extracted]:
            return self.read(inner, inside, depth + 1)

        if content.startswith(_ZIP):
            from generator.privacy.extractors.own_wheel import without_program_files
            from generator.read.formats.office.office_zip import read_package

            yield from read_package(content, limits, read_member, without_program_files)
        elif content.startswith(_OLE):
            from generator.read.formats.office.ole_file import read_ole

            yield from read_ole(content, limits)
        elif _is_pdf(content):
            from generator.privacy.extractors.pdf_text import read_pdf

            yield from read_pdf(content, limits, read_member)
        elif is_image(content):
            from generator.privacy.extractors.image_metadata import read_image

            yield from read_image(content, limits)
        elif _is_unmodified_database(content):
            from generator.privacy.extractors.sqlite_text import read_database

            yield from read_database(content)
        elif content.startswith(_GZIP):
            yield from self._gunzip(name, content, depth)
        elif not content.startswith(_FONTS):
            yield from self._text(name, content)

    def _gunzip(self, name: str, content: bytes, depth: int) -> Iterator[Extracted]:
        from generator.read.formats.office.zip_reader import UnpackError, gunzipped

        try:
            inside = gunzipped(content, self._limits)
        except UnpackError as problem:
            yield unreadable(problem.reason)
            return
        yield from with_location("member", self.read(name.removesuffix(".gz"), inside, depth + 1))

    def _text(self, name: str, content: bytes) -> Iterator[Extracted]:
        possible = possible_readings(content)
        texts = searchable_texts(content, possible)
        if not texts:
            yield unreadable(FORMAT)
            yield from raw_runs(content)
        # No encoding decodes the whole file.
        elif not possible:
            yield unreadable(ENCODING)
            yield from _lines_of_damaged(texts)
        elif len(texts) == 1:
            yield from self._read_text(name, texts[0])
        else:
            # Several encodings fit equally well, so the text of each is scanned.
            yield from dict.fromkeys(piece for text in texts for piece in self._read_text(name, text))


def _lines_of_damaged(texts: Sequence[str]) -> Iterator[Piece]:
    """Yield the lines of a damaged file in every encoding; a value that several show is reported once."""
    first, *others = texts
    yield from lines_of(first)
    for text in others:
        for piece in lines_of(text):
            yield piece._replace(is_raw=True, is_prose=True)


def extract_text(
    name: str, text: str, parse_yaml: Callable[[str], YamlText] = read_yaml, is_clean: IsClean = never_clean
) -> Iterator[Extracted]:
    """Yield the pieces of a text that may hold personal data; the suffix of ``name`` picks the parser."""
    suffix = _suffix(name)
    if suffix in _JSON:
        if is_suspicious(unescaped(text)):
            yield from read_json(without_repeats(text, is_suspicious), is_clean)
        return
    if suffix == "txt":
        text = _PINNED_HASH.sub("", text)
    if suffix in (*_MARKDOWN, "txt"):
        yield from read_as_shown(text)
    # Tags, emphasis, escapes and line breaks can split any word, so markup and Markdown skip the prefilter.
    if is_markup(name, text):
        yield from read_markup(text)
    elif suffix in _MARKDOWN:
        yield from read_markdown(text)
    elif suffix in ("csv", "tsv"):
        if _may_hold_hits(name, text):
            yield from read_csv_cells(text, is_tsv=suffix == "tsv")
        elif "*" in text:
            yield from read_masks(text, is_tsv=suffix == "tsv")
    elif suffix in ("yaml", "yml") and (table := scanned_table(name, text)):
        rows = table.csv_text()
        if "#" in text or "*" in rows or table.other_keys or _may_hold_hits(name, rows):
            yield from read_yaml_rows(text, table)
    elif suffix in ("yaml", "yml"):
        plain = _without_digests(text)
        if "\\" in text or name_title(name) or may_match(plain) or may_need_mask(plain):
            yield from read_yaml_text(text, parse_yaml)
        elif "*" in text:
            yield from read_yaml_masks(text)
    elif is_suspicious(_without_digests(text)):
        yield from read_wrapped(text) if suffix == "txt" else lines_of(text)
    elif suffix == "txt":
        yield from wrapped_paragraphs(text)


def is_markup(name: str, text: str) -> bool:
    """Return whether a text is HTML or XML, by its file's name or by how it begins."""
    if _suffix(name) in _MARKUP:
        return True
    return text[:200].lstrip().lower().startswith(("<?xml", "<!doctype", "<html", "<svg"))


def _may_hold_hits(name: str, table: str) -> bool:
    """Return whether a detector may find something in the CSV text of a table."""
    return has_telling_name(name, table) or may_match(table) or may_mask_table(table)


def _without_digests(text: str) -> str:
    """Return ``text`` without the digest lines of salts and list commitments."""
    return _DIGEST.sub("\x1e", text)


def _is_unmodified_database(content: bytes) -> bool:
    """Return whether this is an SQLite file that was written once; in others deleted rows may linger."""
    return content.startswith(_SQLITE) and int.from_bytes(content[_CHANGE_COUNTER]) == 1


def _is_pdf(content: bytes) -> bool:
    """Return whether this is a PDF; other bytes may precede the signature, unless the file is text."""
    if content[: len(_PDF)] == _PDF:
        return True
    return _PDF in content[:_PDF_WINDOW] and decode_or_none(content) is None


def _suffix(name: str) -> str:
    return name.removesuffix(AFTER).rpartition(".")[2].lower() if "." in name else ""


def is_image(content: bytes) -> bool:
    """Return whether these are the bytes of a picture."""
    if content.startswith(_IMAGES) or (content.startswith(b"RIFF") and content[8:12] == b"WEBP"):
        # A text may begin with "BM" too. A bitmap has four reserved zero bytes after its size.
        return not content.startswith(b"BM") or content[6:10] == b"\0\0\0\0"
    return content[4:8] == _FILE_TYPE_BOX and content[8:12] in _READABLE_BRANDS
