"""Reads the articles of village rules as they were adopted."""

from __future__ import annotations

from datetime import date
from itertools import groupby
from typing import NamedTuple

from generator._internal.formats.cells.article_numbers import UNNUMBERED, usual_label
from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table
from generator._internal.records.edition_titles import says_draft
from generator._internal.site.parts.html_tables import paragraphs

# Up to this many articles need no table of contents.
FEW_ARTICLES = 8


class Passage(NamedTuple):
    """A part of an article: either the ``text`` of a paragraph, or the ``rows`` of a table."""

    text: str = ""
    rows: tuple[tuple[str, ...], ...] = ()


class Article(NamedTuple):
    """One article. ``label`` is its number as printed; ``cited`` adds the chapter if others share that.

    ``opens`` are the headings that stand before it, ``former`` its numbers in the edition before.
    """

    number: int
    anchor: str
    label: str
    cited: str
    title: str
    texts: tuple[str, ...]
    opens: tuple[str, ...]
    chapter: str
    former: str

    @property
    def passages(self) -> list[Passage]:
        """Return the paragraphs. Consecutive lines like ``| a | b |`` form a table if their widths agree."""
        passages = []
        for is_piped, group in groupby(self.texts, key=lambda text: text.startswith("|")):
            lines = list(group)
            rows = tuple(map(_cells, lines)) if is_piped else ()
            if len(rows) > 1 and len(set(map(len, rows))) == 1:
                passages.append(Passage(rows=rows))
            else:
                passages += map(Passage, lines)
        return passages


def _cells(line: str) -> tuple[str, ...]:
    return tuple(cell.strip() for cell in line.removeprefix("|").removesuffix("|").split("|"))


def is_rule_book(table: Table) -> bool:
    """Return whether the rows of ``table`` are numbered articles."""
    return table.schema.is_rule_book


def article_table(resource: Resource) -> Table | None:
    """Return the articles of a public edition of rules; None for any other record."""
    if resource.item.cadence != "standing" or resource.is_held_back or resource.item.is_private:
        return None
    tables = list(filter(is_rule_book, resource.parts.values()))
    return tables[0] if len(tables) == 1 else None


def stated_start(resource: Resource) -> date | None:
    """Return the day on which an edition says that it takes effect; None for any other record."""
    if article_table(resource) is None:
        return None
    # The schemas of earlier releases have the field, but no ``in_force``.
    name = resource.item.in_force.first if resource.item.in_force else "施行日期"
    return next(iter(resource.table.values.get(name, ())), None)


def earliest_start(resource: Resource) -> date:
    """Return the first date on which a record can apply. Rules never apply before their adoption."""
    start = stated_start(resource) or resource.period.start
    if article_table(resource) is None:
        return start
    adoptions = resource.table.values.get(resource.table.schema.name_of("date") or "", ())
    adoption: date = next(filter(None, adoptions), start)
    return max(start, adoption)


def is_draft(resource: Resource) -> bool:
    """Return whether a record is an edition of rules that is titled as a draft and has no adoption date."""
    if article_table(resource) is None:
        return False
    head = resource.table
    title = "".join(head.texts.get(head.schema.name_of("lead") or "", ()))
    is_adopted = any(head.values.get(head.schema.name_of("date") or "", ()))
    return not is_adopted and says_draft(title)


def read_articles(table: Table) -> tuple[Article, ...]:
    """Return the articles of a rule book; a chapter runs on until another is named."""
    roles = ("number", "label", "lead", "text", "chapter", "former")
    names = [table.schema.name_of(role) or "" for role in roles]
    articles = []
    chapter = ""
    for position, record in enumerate(table.records(), 1):
        number, label, title, text, heading, former = (str(record.get(name) or "") for name in names)
        count = int(number) if number.isdecimal() else position
        usual = _("Article {number}").format(numeral=usual_label(count)[1:-1], number=count)
        label = "" if label == UNNUMBERED else label or (usual if number.isdecimal() else number)
        opens = paragraphs(heading) if heading != chapter else ()
        chapter = heading or chapter
        cited = " ".join((*paragraphs(chapter), label)) or _("Text")
        title = "" if title == label else title
        articles.append(
            Article(count, f"a{position}", label, cited, title, paragraphs(text), opens, chapter, former)
        )
    labels = [one.label for one in articles if one.label]
    is_unique = len(set(labels)) == len(labels)
    return tuple(one._replace(cited=one.label) if is_unique and one.label else one for one in articles)
