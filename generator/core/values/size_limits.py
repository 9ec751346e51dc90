"""How large a table or a document may be; parsing a larger one would exhaust the machine."""

from __future__ import annotations

from typing import NamedTuple

from generator.core.values.finding import Finding, Place

FILE_LIMIT = 256 << 20
TABLE_LIMIT = 32 << 20
# Village rules of a thousand clauses take a tenth of this.
YAML_LIMIT = 2 << 20
_LIMITS = {"csv": TABLE_LIMIT, "tsv": TABLE_LIMIT, "yaml": YAML_LIMIT, "yml": YAML_LIMIT}


class ReadLimits(NamedTuple):
    """The most filled columns of a table, filled rows of a tally, and bytes of Markdown or plain text."""

    columns: int
    tally_rows: int
    prose_bytes: int
    # The most line breaks and signs of markup in such a text.
    prose_marks: int
    # The most characters of any cell, even of one that is not published.
    cell_characters: int


LIMITS = ReadLimits(
    columns=256, tally_rows=2_000, prose_bytes=YAML_LIMIT, prose_marks=50_000, cell_characters=100_000
)
# Earlier releases published files above ``LIMITS``. Those files stay online, so only their size bounds them.
PUBLISHED_LIMITS = ReadLimits(
    columns=TABLE_LIMIT,
    tally_rows=TABLE_LIMIT,
    prose_bytes=TABLE_LIMIT,
    prose_marks=TABLE_LIMIT,
    cell_characters=TABLE_LIMIT,
)
# The codes with which a reader refuses a file that exceeds a limit.
LIMIT_CODES = ("columns-too-many", "rows-too-many", "cell-too-long", "file-too-large", "markup-too-much")


def size_limit(name: str, most: int, limits: ReadLimits = LIMITS) -> int:
    """Return how many bytes the file ``name`` may have, where a file of any kind may have ``most``."""
    suffix = name.rpartition(".")[2].lower()
    return min(most, limits.prose_bytes if suffix in ("md", "txt") else _LIMITS.get(suffix, most))


def scan_limit(name: str) -> int:
    """Return the size above which the privacy scan never opens the file ``name``, so nothing may quote it."""
    return size_limit(name, FILE_LIMIT, PUBLISHED_LIMITS)


def oversized_finding(name: str, size: int) -> Finding | None:
    """Return the error of a file of ``size`` bytes that exceeds its ``scan_limit``; otherwise None."""
    limit = scan_limit(name)
    if size <= limit:
        return None
    return Finding.of("file-too-large", Place(name), **in_megabytes(size, limit))


def in_megabytes(size: int, limit: int) -> dict[str, str]:
    """Return the facts of ``file-too-large``; the size is rounded up, so that it exceeds the limit."""
    return {"size": str(-(-size >> 20)), "limit": str(limit >> 20)}
