"""Finds the articles of village rules in running text, each with its headings and following lines."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.text_layout import NO_LAYOUT, Layout
from generator.read.documents.prose.frame import Lines
from generator.read.documents.prose.outline import read_outline
from generator.read.documents.prose.run_on_lines import split_run_on
from generator.read.formats.cells.article_numbers import BARE, UNNUMBERED, usual_label

_TITLED = lazy_regex(rf"(?s)(?:【([^】]{{1,30}})】|({BARE.pattern})\n)\s*(\S.*)")


class WrittenArticle(NamedTuple):
    """One article of a village's rules, with its printed number.

    ``headings`` are the headings directly above it and ``texts`` its own lines, both keyed by their position
    in the document.
    """

    number: int
    label: str
    headings: dict[int, str]
    texts: dict[int, str]

    @property
    def titled(self) -> tuple[str, str]:
        """Return the article's title and text. A title must be on its own line or in 【】 brackets."""
        text = "\n".join(filter(None, self.texts.values()))
        match = _TITLED.fullmatch(text) if self.label != UNNUMBERED else None
        return (match[1] or match[2], match[3]) if match else ("", text)


class RulesBody(NamedTuple):
    """The articles of a text, with the unnumbered passages among them, and the ``preamble`` above them.

    If the text's labels do not form a run, all paragraphs are passages, and ``broken_at`` is the position in
    the document at which the count fails.
    """

    preamble: dict[int, str]
    articles: list[WrittenArticle]
    broken_at: int | None
    # The layout of each paragraph: first those of the preamble, and then those of each article.
    layouts: list[list[Layout]]
    # Whether version 0.5 gave the passages numbers of its own.
    was_numbered: bool


def find_articles(lines: Lines) -> RulesBody:
    """Put each of ``lines`` into the preamble, a heading, an article or a passage."""
    lines = split_run_on(lines)
    outline = read_outline([line for _index, line in lines])
    preamble: dict[int, str] = {}
    articles: list[WrittenArticle] = []
    headings: dict[int, str] = {}
    layouts: list[list[Layout]] = [[]]
    for position, (index, line) in enumerate(lines):
        if label := outline.articles.get(position):
            articles.append(WrittenArticle(label.number[0], label.written, headings, {index: label.rest}))
            layouts.append([line.layout._replace(starts_item=False)])
            headings = {}
        elif position in outline.headings:
            _append(headings, index, line.text)
        elif headings or position in outline.passages:
            articles.append(WrittenArticle(0, UNNUMBERED, headings, {index: line.text}))
            layouts.append([line.layout])
            headings = {}
        else:
            _append(articles[-1].texts if articles else preamble, index, line.text)
            layouts[-1].append(line.layout)
    for index, text in headings.items():
        _append(articles[-1].texts if articles else preamble, index, text)
        layouts[-1] += [NO_LAYOUT] * len(text.splitlines())
    broken_at = None if outline.broken_at is None else lines[outline.broken_at][0]
    return RulesBody(preamble, articles, broken_at, layouts, outline.was_numbered)


def _append(texts: dict[int, str], index: int, text: str) -> None:
    """Add ``text`` at ``index``, which the pieces of a split line share."""
    texts[index] = f"{texts[index]}\n{text}" if index in texts else text


def article_rows(articles: Sequence[WrittenArticle], schema: TableSchema) -> Iterator[dict[str, str]]:
    """Yield the cells of each article.

    The "number" cell keeps counting when a chapter restarts at 1. The "label" cell preserves the numbering of
    the adopted text where that differs.
    """
    needs_title = any(field.role == "lead" and field.is_required for field in schema.fields)
    last = 0
    is_in_step = True
    for article in articles:
        # Gaps are kept only while the cell equals the printed number, because a warning quotes the cells.
        is_in_step = is_in_step and article.number > last
        last = article.number if is_in_step else last + 1
        label = article.label or usual_label(article.number)
        title, text = article.titled
        if needs_title and not title:
            title = usual_label(article.number or last)
        cells = {
            "number": str(last),
            "label": "" if label == usual_label(last) else label,
            "chapter": "\n".join(article.headings.values()),
            "lead": title,
            "text": text,
        }
        yield {name: cell for role, cell in cells.items() if (name := schema.name_of(role))}
