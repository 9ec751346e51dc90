"""Keeps the anchors of the rules that version 0.5 published.

That version showed tags, links and tables without outer pipes as text. A line such as ``<br>`` could
therefore be a passage with an anchor, which the passages below it must still skip.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Sequence
from itertools import count

from generator.read.documents.prose.articles import WrittenArticle
from generator.read.documents.prose.markdown_lines import without_comments
from generator.read.formats.markdown.tables import is_ruler


def with_markup_as_text(text: str) -> str:
    """Return ``text`` with the markup disabled that version 0.5 did not read. Line numbers stay the same."""
    escaped = without_comments(text).replace("<", "&lt;").replace("[", "&#91;")
    return "\n".join(line.replace("-", ":") if is_ruler(line) else line for line in escaped.split("\n"))


def released_positions(
    articles: Sequence[WrittenArticle], released: Sequence[WrittenArticle]
) -> tuple[int, ...]:
    """Return for each article the position, from 1, of the ``released`` one that began on the same line.

    Any other article gets a number that no released anchor has.
    """
    by_line: dict[int, deque[int]] = defaultdict(deque)
    for position, article in enumerate(released, 1):
        by_line[min(article.texts)].append(position)
    unused = count(len(released) + 1)
    positions = []
    for article in articles:
        same_line = by_line[min(article.texts)]
        positions.append(same_line.popleft() if same_line else next(unused))
    return tuple(positions)
