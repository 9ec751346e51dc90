"""Reads and extends words.csv, in which a village says which standard word each of its own counts as."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator._internal.config.catalogue.schemas import Catalogue
from generator._internal.formats.csv_text import format_csv, named_cells
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import WordLine

HEADER = ("项目", "列", "写法", "算作")


def read_words(content: bytes | None) -> tuple[WordLine, ...]:
    """Return the lines of a file, in its order."""
    rows = named_cells(content, HEADER) if content else None
    return tuple(WordLine(*cells) for _line, cells in rows or ())


def is_usable(line: WordLine, catalogue: Catalogue) -> bool:
    """Return whether a line gives an own word of an open list one of its standard words."""
    return any(
        line.word not in ("", field.default, *field.words)
        and line.standard in field.words
        # An opening is no entry, and the reader must tell it from the file alone.
        and line.standard not in item.schema.rows.openings
        for item in catalogue.versions.get(line.item, ())
        for field in item.all_fields
        if field.name == line.column
    )


def word_findings(content: bytes, file: str, catalogue: Catalogue) -> Iterator[Finding]:
    """Yield a reminder for each line that cannot be used, or one for the whole file."""
    rows = named_cells(content, HEADER)
    wrong = [line for line, cells in rows or () if not is_usable(WordLine(*cells), catalogue)]
    for line in [1] if rows is None else wrong:
        yield Finding.of("words-unread", Place(file, line), columns=",".join(HEADER))


def with_words(content: bytes | None, lines: Iterable[WordLine]) -> bytes:
    """Return a file with ``lines`` at its end, where they overrule the earlier ones."""
    added = list(dict.fromkeys(reversed(list(lines))))[::-1]
    kept = (line for line in read_words(content) if line not in added)
    return format_csv([HEADER, *kept, *added]).encode()


def added_words(before: bytes | None, after: bytes | None) -> tuple[WordLine, ...]:
    """Return the lines that ``with_words`` put at the end."""
    earlier = iter(read_words(before))
    return tuple(line for line in read_words(after) if line not in earlier)
