"""Reads and extends words.csv, which maps a village's own terms, such as categories, to standard ones."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator.core.config.catalogue.chart import is_chart_category
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.values.english_names import choice_in_english, english_name
from generator.core.values.finding import Finding, Place
from generator.core.values.names import Names, names_in
from generator.core.values.resource import WordLine
from generator.read.formats.side_files import language_of_file, named_cells, side_file
from generator.read.grids.titles.title_answers import is_acceptance

# Item, column, the village's word, and the standard word that it counts as.
HEADER = ("项目", "列", "写法", "算作")


def read_words(content: bytes | None) -> tuple[WordLine, ...]:
    """Return the rows of a words.csv, in order."""
    rows = named_cells(content, HEADER) if content else None
    return tuple(WordLine(*cells) for _line, cells in rows or ())


def resolved_words(content: bytes | None, catalogue: Catalogue) -> tuple[WordLine, ...]:
    """Return the rows of a words.csv, with English names of columns and standard terms resolved."""
    return tuple(_resolved(line, catalogue) for line in read_words(content))


def _resolved(line: WordLine, catalogue: Catalogue) -> WordLine:
    for item in reversed(catalogue.versions.get(line.item, ())):
        for field in item.all_fields:
            is_named = line.column == field.name or line.column.lower() == english_name(field.name)
            if is_named and field.words:
                standard = choice_in_english(line.standard, field.words) or line.standard
                return line._replace(column=field.name, standard=standard)
    return line


def is_usable(line: WordLine, catalogue: Catalogue) -> bool:
    """Return whether a row maps a non-standard term to one of the standard terms of its column."""
    is_account = any(is_chart_category(line.standard, side) for side in ("income", "expense"))
    for item in catalogue.versions.get(line.item, ()):
        # No term may map to an opening balance. The table reader must be able to distinguish opening balances
        # from entries without words.csv.
        if line.standard in item.schema.rows.openings:
            continue
        for field in item.all_fields:
            if field.name != line.column or line.word in ("", field.default, *field.words):
                continue
            if line.standard in field.words or (field is item.schema.chart_field and is_account):
                return True
    return False


def word_findings(content: bytes, file: str, catalogue: Catalogue) -> Iterator[Finding]:
    """Yield a warning for each line that cannot be used, or one for the whole file."""
    rows = named_cells(content, HEADER)
    mappings = [
        (line, WordLine(*cells)) for line, cells in rows or () if not is_acceptance(cells[1], cells[3])
    ]
    wrong = [line for line, words in mappings if not is_usable(_resolved(words, catalogue), catalogue)]
    for line in [1] if rows is None else wrong:
        yield Finding.of("words-unread", Place(file, line), columns=",".join(HEADER))


def with_words(
    content: bytes | None,
    lines: Iterable[WordLine],
    county_language: str = "",
    catalogue: Catalogue | None = None,
) -> bytes:
    """Return words.csv with ``lines`` appended. Later rows override earlier ones.

    With a ``catalogue``, the lines' columns and standard terms are written in the language of the file.
    """
    language = language_of_file(content, HEADER[0], county_language)
    named = [_named(line, names_in(language), catalogue) if catalogue else line for line in lines]
    added = list(dict.fromkeys(reversed(named)))[::-1]
    kept = (line for line in read_words(content) if line not in added)
    return side_file(HEADER, [*kept, *added], language)


def _named(line: WordLine, names: Names, catalogue: Catalogue) -> WordLine:
    """Return a row with the names that read back as it. An account of the statutory chart has none."""
    named = line._replace(column=names.column(line.column))
    with_choice = named._replace(standard=names.choice(line.standard))
    if with_choice == line or is_acceptance(with_choice.column, with_choice.standard):
        return with_choice
    return next(
        (spelling for spelling in (with_choice, named) if _resolved(spelling, catalogue) == line), line
    )


def added_words(before: bytes | None, after: bytes | None) -> tuple[WordLine, ...]:
    """Return the rows that ``with_words`` appended between two versions of words.csv."""
    # Each test consumes the iterator, so the earlier rows are matched in order.
    earlier = iter(read_words(before))
    return tuple(line for line in read_words(after) if line not in earlier)
