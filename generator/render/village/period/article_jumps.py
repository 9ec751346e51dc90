"""Articles and their table of contents as plain tuples, which counties' templates unpack."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.config.county_config import CountyConfig
from generator.core.values.table import Table
from generator.render.data.lookups.articles import FEW_ARTICLES, ShownArticle, is_rule_book, read_articles

__all__ = ["Article", "articles_of", "as_tuples", "is_rule_book", "jumps_to"]

# Heading (第三条), title and paragraphs.
Article = tuple[str, str, tuple[str, ...]]


def articles_of(table: Table) -> tuple[Article, ...]:
    """Return the articles of a rule book."""
    return as_tuples(read_articles(table))


def as_tuples(articles: Sequence[ShownArticle]) -> tuple[Article, ...]:
    """Return ``articles`` in the form that templates unpack."""
    return tuple((article.cited, article.title, article.texts) for article in articles)


def jumps_to(
    articles: Sequence[Article], config: CountyConfig | None = None
) -> tuple[tuple[int, str, str], ...]:
    """Return each article's number and title; () if they are few. Templates and callers unpack three."""
    jumps = ((number, title or heading, "") for number, (heading, title, _body) in enumerate(articles, 1))
    return tuple(jumps) if len(articles) > FEW_ARTICLES else ()
