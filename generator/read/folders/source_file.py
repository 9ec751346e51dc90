"""A data file that is read once, then reused for hashing, the privacy scan and parsing."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Container, Sequence
from dataclasses import dataclass, field, replace
from io import FileIO
from pathlib import Path

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.git.filters import STOP_FILTERING, is_pointer
from generator.core.language import _, translate_message
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import FORMATS
from generator.core.values.size_limits import (
    LIMITS,
    PUBLISHED_LIMITS,
    TABLE_LIMIT,
    ReadLimits,
    in_megabytes,
    size_limit,
)
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import (
    COMMITMENT_SUFFIX,
    SALT_SUFFIX,
    format_of,
    record_stem,
)

SIZE_LIMIT = TABLE_LIMIT
# The errors of a file whose real content is unknown: it is too large to be read, or is only a pointer.
UNKNOWN_CONTENT = ("file-too-large", "file-link")


@dataclass(slots=True, unsafe_hash=True)
class SourceFile:
    """One content file, with its bytes cached once read. ``display_path`` is the path used in findings.

    A file above today's size limit is read only if ``published`` lists its bytes as published.
    """

    path: str
    display_path: str
    item: str
    name: str
    is_private: bool
    published: ShownFiles | None = field(default=None, compare=False, repr=False)
    # Set if the file's own name does not give its canonical name, as for a further book of a period.
    canonical_name: str = ""
    # The mappings that the village saved for the file's item.
    mappings: Sequence[ColumnMapping] = field(default=(), compare=False, repr=False)
    _content: bytes | None = field(default=None, init=False, compare=False, repr=False)
    _parsed: tuple[str, YamlText] | None = field(default=None, init=False, compare=False, repr=False)

    @property
    def stem(self) -> str:
        """Return the record's canonical name, such as 2026-10; "" if the file name has no period."""
        return record_stem(self.canonical_name or self.name)

    @property
    def is_commitment(self) -> bool:
        """Return whether this file is a list commitment or its salt."""
        return self.name.endswith((COMMITMENT_SUFFIX, SALT_SUFFIX))

    @property
    def is_record(self) -> bool:
        """Return whether the file has the suffix of a record, a commitment or a salt."""
        return format_of(self.name) in FORMATS or self.is_commitment

    @property
    def suffix(self) -> str:
        """Return "csv", "yaml" or whatever follows the last dot."""
        return self.name.rpartition(".")[2] if "." in self.name else ""

    def read(self) -> bytes | Finding:
        """Return the file's bytes, or the finding that it cannot be read.

        A record is opened once, so the bytes that passed the privacy scan are the bytes that get published.
        Other files, such as photographs in the wrong folder, do not stay in memory.
        """
        content = self._read_from_disk() if self._content is None else self._content
        if isinstance(content, bytes) and is_pointer(content):
            return pointer_finding(self.display_path)
        return content

    def _read_from_disk(self) -> bytes | Finding:
        content = read_bytes(self.path, self.display_path)
        if isinstance(content, Finding):
            content = self._published_bytes() or content
        if isinstance(content, bytes) and self.is_record:
            self._content = content
        return content

    def modified(self) -> int:
        """Return when the file was last saved, in nanoseconds; 0 if it is gone."""
        try:
            return Path(self.path).stat().st_mtime_ns
        except OSError:
            return 0

    def _published_bytes(self) -> bytes | None:
        """Return the file's bytes if exactly those were published, perhaps under an earlier size limit."""
        if self.published is None:
            return None
        content = read_bytes(self.path, self.display_path, PUBLISHED_LIMITS)
        if isinstance(content, Finding):
            return None
        return content if self.published.has(self.display_path, hashlib.sha256(content).hexdigest()) else None

    def holding(self, content: bytes) -> SourceFile:
        """Return a copy of this file whose ``read`` returns ``content`` instead of the bytes on disk."""
        file = replace(self)
        file._content = content
        return file

    def parse_yaml(self, text: str, keys: Container[str] | None = None) -> YamlText:
        """Return ``read_yaml(text, keys)`` for this file's text, parsing a valid document only once."""
        # ``keys`` only affects error messages, so a cached result without problems can be reused.
        if self._parsed is None or self._parsed[0] != text or self._parsed[1].problems:
            self._parsed = text, read_yaml(text, keys)
        return self._parsed[1]


def pointer_finding(display_path: str) -> Finding:
    """Return the error of a file that is only a filter's pointer."""
    message = _("This is only a pointer of Git LFS or a similar tool, not the file itself")
    return Finding(
        "file-link", Place(display_path), message, translate_message(STOP_FILTERING), Severity.ERROR
    )


def read_bytes(path: str, display_path: str, limits: ReadLimits = LIMITS) -> bytes | Finding:
    """Return the bytes of a content file, or the finding that it cannot be read."""
    try:
        # Use strings rather than Path objects for speed: a county has tens of thousands of files.
        with FileIO(path) as file:
            size = os.fstat(file.fileno()).st_size
            if size > (limit := size_limit(path, SIZE_LIMIT, limits)):
                return Finding.of("file-too-large", Place(display_path), **in_megabytes(size, limit))
            content = file.read(size)
            # A complete first read saves the system call that would find the end of the file.
            return content if len(content) == size else content + file.readall()
    except OSError:
        return Finding.of("file-unreadable", Place(display_path))
