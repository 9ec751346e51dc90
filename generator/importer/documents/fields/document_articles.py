"""Takes the articles of village rules into their list, and warns of unlawful clauses."""

from __future__ import annotations

import re

from generator.core.language import N_, _, translate_message
from generator.importer.dispositions.source_lines import UNDERSTOOD
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.read.documents.document_yaml import field_name
from generator.read.documents.prose.articles import RulesBody, WrittenArticle, article_rows, find_articles
from generator.read.documents.prose.rules_dates import latest_amendment
from generator.read.documents.prose.rules_text import dating_texts
from generator.read.formats.cells.article_numbers import (
    BARE,
    CHAPTER,
    UNNUMBERED,
)

# The clauses that a township's review most often removes. A match only produces a warning.
_QUESTIONABLE = (
    (
        re.compile("(?<![不得止])(?:罚款|没收)"),
        N_(
            "Article {number} sets a fine or confiscation, "
            "which only an administrative authority may do. Please check"
        ),
    ),
    (
        re.compile(
            "(?:外嫁|出嫁|离婚|丧偶|上门女婿|入赘)[^。；]{0,40}(?:不再享|不享|不得享|不参[加与]|取消|收回)"
        ),
        N_(
            "Article {number} limits rights by marital status "
            "and may infringe villagers' lawful rights. Please check"
        ),
    ),
)


def take_articles(reading: DocumentReading) -> None:
    """Take numbered articles into the numbered list; what appears before the first one is left unassigned."""
    parts = reading.item.parts.items()
    numbered_parts = ((name, part) for name, part in parts if part.name_of("number") and part.name_of("text"))
    articles_part = next(numbered_parts, None)
    if articles_part is None or articles_part[0] in reading.lengths:
        return
    list_name, schema = articles_part
    body = find_articles(list(reading.unassigned_lines()))
    _drop_superseded_dates(reading, body)
    preamble, articles, broken_at, _layouts, _was_numbered = body
    if broken_at is not None:
        reading.notes.append(
            _(
                "The program could not divide the text into numbered articles, "
                "so the page shows the paragraphs as written, without a count"
            )
        )
    if articles and (first := min(articles[0].headings | articles[0].texts)) in preamble:
        # The paragraph of the first article is taken whole, so the words before that article need a row.
        articles.insert(0, WrittenArticle(0, UNNUMBERED, {}, {first: preamble[first]}))
    if not schema.name_of("label"):
        # An older schema cannot mark a passage as unnumbered, so passages would displace the written numbers.
        numbered = [article for article in articles if article.label != UNNUMBERED]
        articles = numbered if numbered or broken_at is not None else articles
    for row, (article, cells) in enumerate(zip(articles, article_rows(articles, schema), strict=True)):
        reading.fields |= {field_name(list_name, row, name): cell for name, cell in cells.items()}
        number = cells[schema.name_of("number") or ""]
        title, text = article.titled
        reading.notes += [
            translate_message(note).format(number=number)
            for words, note in _QUESTIONABLE
            if words.search(text)
        ]
        for index, words in (article.headings | article.texts).items():
            if index in article.texts or schema.name_of("chapter"):
                reading.consumed_by.setdefault(index, []).append(list_name)
                follows_title = title and index == min(article.texts)
                reading.note(index, list_name, text.partition("\n")[0] if follows_title else words)
            elif CHAPTER.fullmatch(words) or BARE.fullmatch(words):
                reading.dispositions[index] = (
                    UNDERSTOOD,
                    _("A chapter heading, which can be kept only after the county upgrades cunwu"),
                )


def _drop_superseded_dates(reading: DocumentReading, body: RulesBody) -> None:
    """Clear the dates that belong to an earlier edition. The amendment's own date replaces the adoption."""
    head = reading.item.schema
    title = reading.fields.get(head.name_of("lead") or "", "")
    amendment = latest_amendment([title, *dating_texts(body)])
    if amendment is None:
        return
    amended = amendment.day.isoformat()
    for field in head.fields:
        if field.type == "date" and reading.fields.get(field.name, amended) < amended:
            del reading.fields[field.name]
            if field.role == "date" and amendment.is_exact:
                reading.fields[field.name] = amended
