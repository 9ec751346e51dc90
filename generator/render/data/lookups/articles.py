"""The articles of village rules as pages and templates show them."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from generator.core.values.per_village import per_village_and_language
from generator.core.values.table import Table
from generator.read.formats.office.text_blocks import row_text
from generator.render.parts.formatted_text import Block, cell_texts, is_row, text_blocks
from generator.subjects.rules.article import Article, ArticleLine, articles_in_table, citations

# Up to this many articles need no table of contents.
FEW_ARTICLES = 8


class ShownArticle(NamedTuple):
    """One article of village rules."""

    number: int
    anchor: str
    # The article's number as printed.
    label: str
    # The label, with the chapter if other articles have the same label.
    cited: str
    title: str
    texts: tuple[str, ...]
    # The headings that precede the article.
    opens: tuple[str, ...]
    chapter: str
    # The article's numbers in the previous edition.
    former: str
    # What the page shows here. ``texts`` is the article as plain text, for search, quotations and posters.
    lines: tuple[ArticleLine, ...]

    @property
    def runs_on(self) -> bool:
        """Return whether no number, title or heading sets this passage apart from the one above."""
        return not (self.label or self.title or self.opens)

    @property
    def blocks(self) -> list[Block]:
        """Return the formatted paragraphs, lists and tables."""
        return text_blocks(self.lines)


def is_rule_book(table: Table) -> bool:
    """Return whether the rows of ``table`` are numbered articles."""
    return table.schema.is_rule_book


@per_village_and_language
def read_articles(table: Table) -> tuple[ShownArticle, ...]:
    """Return the articles of a rule book, labelled in the current language."""
    return shown_articles(articles_in_table(table, {}))


@per_village_and_language
def shown_articles(articles: Iterable[Article]) -> tuple[ShownArticle, ...]:
    """Return ``articles``, labelled in the current language."""
    listed = list(articles)
    return tuple(_with_whole_tables(list(map(_shown, listed, citations(listed)))))


def _with_whole_tables(articles: list[ShownArticle]) -> list[ShownArticle]:
    """Join the rows of a table that are passages of their own. The emptied passages keep their anchors."""
    if not any(article.runs_on for article in articles):
        return articles
    lines: list[list[ArticleLine]] = []
    above: list[ArticleLine] = []
    for article in articles:
        if article.runs_on and above and is_row(above[-1]) and all(map(is_row, article.lines)):
            above += article.lines
            lines.append([])
        else:
            above = list(article.lines)
            lines.append(above)
    return [
        article._replace(lines=tuple(article_lines))
        for article, article_lines in zip(articles, lines, strict=True)
    ]


def _shown(article: Article, cited: str) -> ShownArticle:
    label = article.label
    texts = tuple(row_text(cell_texts(line)) if is_row(line) else line.text for line in article.lines)
    return ShownArticle(
        number=article.number,
        anchor=f"a{article.position}",
        label=label,
        cited=cited,
        title="" if article.title == label else article.title,
        texts=texts,
        opens=article.opens,
        chapter="\n".join(article.chapter),
        former=article.former,
        lines=article.lines,
    )
