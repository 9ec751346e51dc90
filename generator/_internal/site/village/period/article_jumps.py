"""Links everyday keywords to the articles of the village rules that cover them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import _
from generator._internal.model.table import Table
from generator._internal.site.parts.html_tables import paragraphs

# Heading (第 3 条), title and paragraphs.
Article = tuple[str, str, tuple[str, ...]]
# Up to this many articles need no links.
_MAX_WITHOUT_JUMPS = 8
# The number of everyday words beside the title of an article.
_WORDS_PER_ARTICLE = 2


def is_rule_book(table: Table) -> bool:
    """Return whether the rows of ``table`` are numbered articles."""
    return None not in (table.schema.name_of("number"), table.schema.name_of("text"))


def articles_of(table: Table) -> tuple[Article, ...]:
    """Return the articles of a rule book."""
    number, text, title_column = (table.schema.name_of(role) or "" for role in ("number", "text", "lead"))
    return tuple(
        (
            _("第 {number} 条").format(number=record[number]) if record[number] is not None else "",
            str(record[title_column] or "") if title_column else "",
            paragraphs(record[text] or ""),
        )
        for record in table.records()
    )


def jumps_to(articles: Sequence[Article], config: CountyConfig) -> tuple[tuple[int, str, str], ...]:
    """Return the table of contents: each article's number, title and everyday keywords; () if short."""
    return tuple(_jumps(articles, config)) if len(articles) > _MAX_WITHOUT_JUMPS else ()


def _jumps(articles: Sequence[Article], config: CountyConfig) -> Iterator[tuple[int, str, str]]:
    texts = ["\n".join((title, *body)) for _heading, title, body in articles]
    # Most terms occur in no article: one search of the whole rule book rules them out.
    full_text = "\n".join(texts)
    terms = [
        (word, term)
        for word, synonyms in config.everyday_words.items()
        for term in (word, *synonyms)
        if term in full_text
    ]
    for number, ((heading, title, _body), text) in enumerate(zip(articles, texts, strict=True), start=1):
        # Of two everyday words for the same term only the first is shown.
        word_by_term: dict[str, str] = {}
        for word, term in terms:
            if term in text:
                word_by_term.setdefault(term, word)
        words = list(dict.fromkeys(word_by_term.values()))
        yield number, title or heading, _("、").join(words[:_WORDS_PER_ARTICLE])
