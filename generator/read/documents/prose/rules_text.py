"""Reads village rules that are written as Markdown or plain text."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby, pairwise
from typing import Any, NamedTuple

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlProblem, YamlText
from generator.core.values.conflict_markers import marker_line
from generator.core.values.item import TableSchema
from generator.core.values.text_layout import PREAMBLE, Layout, keyed_layouts
from generator.read.documents.document_keys import field_for, leaves, main_list
from generator.read.documents.prose.articles import RulesBody, WrittenArticle, article_rows, find_articles
from generator.read.documents.prose.days import day_in
from generator.read.documents.prose.frame import ISSUER, Lines, is_annex, read_masthead, read_sign_off
from generator.read.documents.prose.labelled_values import (
    LABELLED,
    add_dates,
    add_vote,
    opening_values,
    vote_counts,
    written_dates,
)
from generator.read.documents.prose.legacy_anchors import released_positions, with_markup_as_text
from generator.read.documents.prose.markdown_lines import markdown_lines, without_comments
from generator.read.documents.prose.rules_dates import (
    is_date_line,
    latest_amendment,
    newly_read_dates,
    stated_dates,
    take_dates_before,
)
from generator.read.documents.prose.wrapped_lines import join_wrapped
from generator.read.formats.cells.article_numbers import BARE, CHAPTER, UNNUMBERED, is_article, style_of
from generator.read.formats.cells.damaged_text import without_unseen
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.formats.office.text_blocks import Paragraph

_FRONT_MATTER = re.compile(r"(?s)(---\n.*?\n)---(?:\n|$)")
# Dates are looked for in this many characters. No valid preamble and last article are longer together.
_MOST_DATING = 10_000
_MOST_CLOSING_PASSAGES = 4
# A single tab usually follows a label or indents a line.
_FEWEST_COLUMNS = 3
# Short rows are padded, so an unlimited width would multiply the size of the text.
_MOST_COLUMNS = 20


def rules_document(
    text: str, head: TableSchema, parts: Mapping[str, TableSchema], *, is_markdown: bool
) -> YamlText:
    """Convert village rules from prose to a document. Every line ends up in a field or in an article."""
    text = "\n".join(without_unseen(line.expandtabs(4)) for line in _with_piped_tables(text.splitlines()))
    if marker := _conflict_line(text):
        return YamlText(None, {}, (YamlProblem("row-unmerged", marker),))
    document, text = _split_front_matter(text)
    lines = join_wrapped(markdown_lines(text.split("\n")), is_markdown=is_markdown)
    name = main_list(parts)
    if not lines and document.value:
        return document
    front_matter = replace(document, value=dict(document.value), lines={})
    body, newly_read = _read_into(document, lines, head, parts)
    articles = body.articles
    if not articles:
        return YamlText(None, {}, ())
    document.value[name] = list(article_rows(articles, parts[name]))
    for index, article in enumerate(articles):
        document.lines[name, index] = min(article.texts)
    doubts = [*document.doubts, *_unclosed_comments(text)]
    if body.broken_at is not None:
        doubts.append(YamlProblem("numbering-unclear", body.broken_at))
    keyed = keyed_layouts(PREAMBLE, document.value.get(head.name_of("text"), ""), body.layouts[0])
    for article, layout in zip(articles, body.layouts[1:], strict=True):
        keyed |= keyed_layouts(min(article.texts), article.titled[1], layout)
    if head.has_exact_keys and (escaped := with_markup_as_text(text)) != text:
        lines = join_wrapped(markdown_lines(escaped.split("\n")), is_markdown=is_markdown)
        released, _newly_read = _read_into(front_matter, lines, head, parts)
        document = replace(document, positions=released_positions(articles, released.articles))
    return replace(document, doubts=tuple(doubts), layouts=keyed, newly_read=newly_read)


class RunningText(NamedTuple):
    """The articles of a text without a title or a sign-off."""

    rows: list[tuple[int, dict[str, str]]]  # the line and the cells of each article
    positions: tuple[int, ...]  # the positions of the published anchors, if they may differ from the rows'
    broken_at: int | None  # the line at which the numbering fails
    was_numbered: bool  # whether version 0.5 gave the passages numbers of its own
    layouts: list[list[Layout]]  # the layouts of each article's paragraphs


def articles_in(value: str | Sequence[str], schema: TableSchema) -> RunningText:
    """Read a text, or a list of paragraphs, that has no title or sign-off."""
    body = _bare_body(value)
    rows = [
        (min(article.texts), {name: cell for name, cell in cells.items() if cell})
        for article, cells in zip(body.articles, article_rows(body.articles, schema), strict=True)
    ]
    layouts = body.layouts if body.preamble else body.layouts[1:]
    if isinstance(value, str) and (escaped := with_markup_as_text(value)) != value:
        released = _bare_body(escaped)
        positions = released_positions(body.articles, released.articles)
        return RunningText(rows, positions, body.broken_at, released.was_numbered, layouts)
    return RunningText(rows, (), body.broken_at, body.was_numbered, layouts)


def _bare_body(value: str | Sequence[str]) -> RulesBody:
    """Return the body of a text whose preamble counts as its first passage."""
    if isinstance(value, str):
        lines = join_wrapped(markdown_lines(value.splitlines()), is_markdown=False)
    else:
        lines = markdown_lines(value)
    body = find_articles(lines)
    if body.preamble:
        body.articles.insert(0, WrittenArticle(0, UNNUMBERED, {}, body.preamble))
    return body


def _conflict_line(text: str) -> int | None:
    """Return the number of the first line that is one of git's conflict markers, or None."""
    lines = text.split("\n")
    # Git's divider is also how Markdown underlines a heading.
    without_underlines = []
    for number, (above, line) in enumerate(pairwise(["", *lines])):
        is_underline = line.startswith("=") and _may_be_underlined(above.strip(), number)
        without_underlines.append("" if is_underline else line)
    return marker_line("\n".join(without_underlines))


def _unclosed_comments(text: str) -> Iterator[YamlProblem]:
    before, opening, _rest = without_comments(text).partition("<!--")
    if opening:
        yield YamlProblem("comment-unclosed", before.count("\n") + 1)


def _may_be_underlined(line: str, number: int) -> bool:
    if style_of(line) or line.startswith(("#", "- ")):
        return False
    is_first_word = number == 1 and line.isalnum()
    return bool(BARE.fullmatch(line) or CHAPTER.fullmatch(line) or is_first_word)


def _split_front_matter(text: str) -> tuple[YamlText, str]:
    """Return the YAML at the top of ``text``, and the text with empty lines in its place."""
    if front := _FRONT_MATTER.match(text):
        stated = read_yaml(front[1])
        if isinstance(stated.value, dict):
            return stated, "\n" * front[0].count("\n") + text[front.end() :]
    return YamlText({}, {}, ()), text


def _read_into(
    document: YamlText, lines: Lines, head: TableSchema, parts: Mapping[str, TableSchema]
) -> tuple[RulesBody, tuple[str, ...]]:
    """Add the fields that ``lines`` state to the front matter ``document``.

    Returns the text's body, and the names of the fields that version 0.6 did not read from it.
    """
    record = document.value
    keys = {head_field.name: key for key in record if (head_field := field_for(key, head))}
    head_values, rest = _frame(lines, head, {field: record[key] for field, key in keys.items()})
    body = find_articles(rest)
    dating = dating_texts(body)
    title = head_values.get(head.name_of("lead") or "", "")
    other_keys = list(leaves({key: value for key, value in record.items() if key not in keys.values()}))
    amendment = latest_amendment([title, *other_keys, *dating])
    superseded: list[str] = []
    if amendment:
        superseded += take_dates_before(amendment.day, record, head)
        superseded += take_dates_before(amendment.day, head_values, head)
    opening = head.name_of("text") or ""
    earlier = leaves([head_values.get(opening, []), record.pop(keys.pop(opening, ""), [])])
    head_values[opening] = "\n".join((*earlier, *superseded, *body.preamble.values()))
    _name, title_notes = without_brackets(title)
    texts = [*title_notes, *other_keys, *dating]
    stated = stated_dates(texts, head, amendment)
    new_dates = newly_read_dates(texts, stated, amendment)
    newly_read = tuple(name for name in new_dates if name not in head_values and keys.get(name) not in record)
    head_values = stated | head_values
    record |= {key: cell for key, cell in head_values.items() if cell and keys.get(key) not in record}
    # Version 0.5 read no further values. They could change or hold back a text that it published.
    if not head.has_exact_keys:
        dates = list(written_dates(lines, set(dating), head))
        values = list(opening_values(rest, body.preamble, head, parts))
        add_dates(document, dates, values, head)
        # An amended text does not say which of its votes the counts belong to.
        if not amendment:
            add_vote(document, vote_counts(values), head, parts)
    return body, newly_read


def dating_texts(body: RulesBody) -> list[str]:
    """Return the paragraphs in which rules give their own dates: the preamble, and the end of the main text.

    Dates in other articles, or in an annex, refer to other matters.
    """
    main = body.articles[:1]
    for article in body.articles[1:]:
        if any(map(is_annex, article.headings.values())):
            break
        main.append(article)
    texts = list(body.preamble.values())
    for article in main:
        if article.label != UNNUMBERED or not article.headings:
            break
        texts += filter(is_date_line, (article.headings | article.texts).values())
    for article in reversed(main[-_MOST_CLOSING_PASSAGES:]):
        texts += article.texts.values()
        if article.label != UNNUMBERED or article.headings:
            break
    texts += _amendment_notes(main)
    return "\n".join(texts)[:_MOST_DATING].split("\n")


def _amendment_notes(articles: Sequence[WrittenArticle]) -> Iterator[str]:
    """Yield the notes such as （2026年6月8日修订） (amended on that date) at the end of articles."""
    for article in articles:
        for text in article.texts.values():
            note = text.rpartition("。")[2].strip()
            if is_date_line(note) and latest_amendment([note]):
                yield note


def _frame(lines: Lines, head: TableSchema, written: Mapping[str, Any]) -> tuple[dict[str, str], Lines]:
    """Split ``lines`` into field values (the title, "label: value" lines and the sign-off) and the body."""
    masthead = read_masthead(lines[:3])
    head_values: dict[str, str] = {}
    body: list[tuple[int, Paragraph]] = []
    for number, line in lines:
        pair = LABELLED.fullmatch(line.text)
        field = field_for(pair[1], head) if pair and pair[2] else None
        is_free = field and field.name not in (*head_values, *written) and field.role != "text"
        if pair and field and is_free:
            if field.type == "date" and (day := day_in(pair[2], None)):
                head_values[field.name] = day.isoformat()
                continue
            if field.type == "string" and not body:
                head_values[field.name] = pair[2]
                continue
        if (number, line) not in masthead.title:
            body.append((number, line))
    lead = head.name_of("lead") or ""
    if masthead.text not in str(written.get(lead) or head_values.setdefault(lead, masthead.text)):
        head_values[head.name_of("text") or ""] = masthead.text
    signed = read_sign_off(body)
    if signed and body[-1][0] in signed.signers and ISSUER not in (*head_values, *written):
        head_values[ISSUER] = " ".join(line.text for number, line in body if number in signed.signers)
        body = [numbered_line for numbered_line in body if numbered_line[0] not in signed.signers]
    return head_values, body


def _with_piped_tables(lines: Sequence[str]) -> Iterator[str]:
    """Yield ``lines``, with the rows of pasted tables in the form ``| a | b |``.

    A table that was pasted from Word has tabs between its cells.

    Lines above the first numbered article are unchanged, because the rules themselves may be in a table.
    """
    start = next((index for index, line in enumerate(lines) if is_article(line.strip())), len(lines))
    yield from lines[:start]
    for has_cells, group in groupby(lines[start:], key=_may_be_row):
        run = list(group)
        rows = [line.rstrip().split("\t") for line in run]
        if not has_cells or not _is_table(rows):
            yield from run
            continue
        for row in rows:
            padding = [""] * (len(rows[0]) - len(row))
            yield f"| {' | '.join(row + padding)} |"


def _may_be_row(line: str) -> bool:
    has_cells = "\t" in line.lstrip() and "|" not in line
    return has_cells and not is_article(line.strip())


def _is_table(rows: Sequence[Sequence[str]]) -> bool:
    """Return whether the first row is a complete header that is wide enough for the rows below it."""
    header, *body = rows
    is_header = _FEWEST_COLUMNS <= len(header) <= _MOST_COLUMNS and all(header)
    return is_header and bool(body) and all(len(row) <= len(header) for row in body)
