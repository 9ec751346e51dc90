"""The articles of village rules, as they were adopted."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from generator.core.language import _
from generator.core.values.item import TableSchema
from generator.core.values.table import Table
from generator.core.values.text_layout import NO_LAYOUT, Layout, Layouts, layout_key
from generator.read.formats.cells.article_numbers import UNNUMBERED, section_number, usual_label


class ArticleLine(NamedTuple):
    """A paragraph, a list item or a table's row, as plain text with its layout."""

    text: str
    layout: Layout = NO_LAYOUT


class Article(NamedTuple):
    """One article, or an unnumbered passage among the articles."""

    # The number in the article's published anchor. It is usually the place in the text, from 1.
    position: int
    number: int
    is_numbered: bool
    # The number as it was printed, such as （三）. It is empty if the usual form of ``number`` applies.
    written_label: str
    title: str
    lines: tuple[ArticleLine, ...]
    chapter: tuple[str, ...]
    # The headings directly above the article.
    opens: tuple[str, ...]
    # The article's numbers in the previous edition, as the clerk wrote them.
    former: str

    @property
    def label(self) -> str:
        """Return the number as pages show it in the current language; "" for an unnumbered passage."""
        if self.written_label or not self.is_numbered:
            return self.written_label
        # The slice takes the numeral out of the Chinese label: 三 from 第三条.
        return _("Article {number}").format(numeral=usual_label(self.number)[1:-1], number=self.number)

    @property
    def letters(self) -> str:
        """Return the article's text in the form in which wordings are compared."""
        return letters_of("".join(line.text for line in self.lines))

    def is_in_section(self, section: str) -> bool:
        """Return whether a heading above the article has the words ``section``, or the same number."""
        if number := section_number(section):
            return number in map(section_number, self.chapter)
        return any(letters_of(section) in letters_of(heading) for heading in self.chapter)


def letters_of(text: str) -> str:
    """Return a text in lower case, without spaces and punctuation."""
    return "".join(filter(str.isalnum, text.lower()))


def citations(articles: Sequence[Article]) -> list[str]:
    """Return how each article is cited: by its label, with its chapter if labels repeat or it has none."""
    labels = [article.label for article in articles]
    numbered = list(filter(None, labels))
    is_unique = len(set(numbered)) == len(numbered)
    cited = []
    for article, label in zip(articles, labels, strict=True):
        if is_unique and label:
            cited.append(label)
        else:
            cited.append(" ".join((*article.chapter, label)) or _("Text"))
    return cited


def articles_in_table(table: Table, layouts: Layouts) -> Iterator[Article]:
    """Yield the articles of a rule book, with their published positions and their layouts."""
    for index, article in enumerate(articles_in_records(table.schema, table.records())):
        text = "\n".join(line.text for line in article.lines)
        yield article._replace(
            position=table.positions[index] if table.positions else article.position,
            lines=lines_in(text, table.lines[index], layouts),
        )


def articles_in_records(schema: TableSchema, records: Iterable[Mapping[str, object]]) -> Iterator[Article]:
    """Yield an article in plain text for each row. A chapter continues until another is named."""
    roles = ("number", "label", "lead", "text", "chapter", "former")
    names = [schema.name_of(role) or "" for role in roles]
    chapter: tuple[str, ...] = ()
    for position, record in enumerate(records, 1):
        number, label, title, text, heading, former = (str(record.get(name) or "") for name in names)
        headings = _paragraphs(heading)
        opens = headings if headings != chapter else ()
        chapter = headings or chapter
        if not label and not number.isdecimal():
            label = number or UNNUMBERED
        yield Article(
            position=position,
            number=int(number) if number.isdecimal() else position,
            is_numbered=label != UNNUMBERED,
            written_label="" if label == UNNUMBERED else label,
            title=title,
            lines=tuple(map(ArticleLine, _paragraphs(text))),
            chapter=chapter,
            opens=opens,
            former=former,
        )


def lines_in(cell: str, row_line: int, layouts: Layouts) -> tuple[ArticleLine, ...]:
    """Return the paragraphs of a cell whose row begins at ``row_line`` of the file."""
    return tuple(
        ArticleLine(text, layouts.get(layout_key(row_line, index, text), NO_LAYOUT))
        for index, text in enumerate(_paragraphs(cell))
    )


def _paragraphs(text: str) -> tuple[str, ...]:
    return tuple(filter(None, map(str.strip, text.splitlines())))
