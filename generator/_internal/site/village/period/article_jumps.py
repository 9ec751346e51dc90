"""The articles of the village rules, and their table of contents."""

from __future__ import annotations

from collections.abc import Sequence

from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import _
from generator._internal.model.table import Table
from generator._internal.site.parts.html_tables import paragraphs

# Heading (第 3 条), title and paragraphs.
Article = tuple[str, str, tuple[str, ...]]
# Up to this many articles need no links.
_MAX_WITHOUT_JUMPS = 8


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


def jumps_to(
    articles: Sequence[Article], config: CountyConfig | None = None
) -> tuple[tuple[int, str, str], ...]:
    """Return each article's number and title; () if they are few. Templates and callers unpack three."""
    jumps = ((number, title or heading, "") for number, (heading, title, _body) in enumerate(articles, 1))
    return tuple(jumps) if len(articles) > _MAX_WITHOUT_JUMPS else ()
