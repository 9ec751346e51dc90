"""Works out which lines of village rules are headings, and which begin an article.

The ``prose`` package defines *label*, *style*, *count*, *point* and *passage*.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import dropwhile, pairwise
from typing import NamedTuple

from generator.core.values.text_layout import BULLET
from generator.read.documents.prose.days import is_signers
from generator.read.documents.prose.frame import is_annex, organisations
from generator.read.documents.prose.labels import Labels, ends_sentence, find_labels
from generator.read.documents.prose.rules_dates import is_date_line, mentions_adoption
from generator.read.documents.prose.sections import section_headings
from generator.read.formats.cells.article_numbers import (
    BARE,
    CHAPTER,
    NAMED,
    NUMBER,
    Label,
    article_number,
)
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.office.text_blocks import Paragraph

_COLONS = ("：", ":")
_LONGEST_HEADING = 40
_Lines = Sequence[Paragraph]


class Outline(NamedTuple):
    """The positions of a text's headings, of its articles' first lines, and of its unnumbered passages.

    If the labels do not form a run, there are no articles, and ``broken_at`` is where the count fails.
    """

    headings: set[int]
    articles: Labels
    passages: set[int]
    broken_at: int | None = None
    # Whether version 0.5 gave the passages numbers of its own.
    was_numbered: bool = False


class _BrokenCountError(Exception):
    """Raised with the position of a label that neither continues nor restarts the count."""


def read_outline(lines: _Lines) -> Outline:
    """Return the outline of a text without its title."""
    labels = _outside_bullets(find_labels(lines), lines)
    headings = {index for index, line in enumerate(lines) if index not in labels and _is_marked_heading(line)}
    style = _outermost_style(labels, lines)
    while chapters := _numbered_chapters(style, labels, lines):
        headings |= chapters
        labels = {index: label for index, label in labels.items() if index not in chapters}
        style = _outermost_style(labels, lines)
    of_style = {index: label for index, label in labels.items() if label.style == style}
    headings |= {
        index for index in labels if index not in of_style and lines[index].is_section and style == NAMED
    }
    headings |= _bare_headings(lines, labels, of_style, headings)
    headings |= section_headings(lines, labels, of_style)
    headings -= _table_of_contents(lines, headings, min(of_style, default=0))
    try:
        if not labels:
            _require_no_count(lines, headings)
            return _unnumbered(lines, headings)
        if style == NAMED:
            articles = _count_named(of_style, headings)
        else:
            articles = _count(lines, labels, min(of_style), headings)
        _require_texts(lines, articles, headings)
    except _BrokenCountError as error:
        position = error.args[0]
        passages = set(range(min(labels, default=position), len(lines))) - headings
        return Outline(headings, {}, passages, position)
    return Outline(headings, articles, _closing_passage(lines, labels, articles, headings))


def _require_texts(lines: _Lines, articles: Labels, headings: set[int]) -> None:
    """Raise if a label is a heading directly above another heading, and so has no text of its own."""
    for index, label in articles.items():
        if not label.rest and lines[index].is_section and index + 1 in headings and index + 2 < len(lines):
            raise _BrokenCountError(index)


def _closing_passage(lines: _Lines, labels: Labels, articles: Labels, headings: set[int]) -> set[int]:
    """Return where the dates and signatures below the main text's last sentence begin, if there are any."""
    first = min(articles, default=0)
    end = min(
        (index for index in headings if index > first and is_annex(lines[index].text)), default=len(lines)
    )
    start: set[int] = set()
    for index in range(end - 1, first, -1):
        if index in labels or lines[index].is_numbered or not _is_sign_off(lines[index].text):
            break
        if lines[index - 1].text.endswith("。"):
            start = {index}
    return start


def _outside_bullets(labels: Labels, lines: _Lines) -> Labels:
    """Return ``labels``, or none if they all number the points below bullets that are sentences."""
    if any(label.style == NAMED or not lines[index].level for index, label in labels.items()):
        return labels
    has_bullets = any(line.label == BULLET and not line.level and ends_sentence(line.text) for line in lines)
    return {} if has_bullets else labels


def _is_marked_heading(line: Paragraph) -> bool:
    if line.is_section or CHAPTER.fullmatch(line.text) or is_annex(line.text):
        return True
    return line.is_heading and bool(BARE.fullmatch(line.text)) and not _is_sign_off(line.text)


def _is_sign_off(text: str) -> bool:
    return is_date_line(text) or is_signers(text) or (not ends_sentence(text) and bool(organisations(text)))


def _outermost_style(labels: Labels, lines: _Lines) -> str:
    """Return the style of 第一条 if the text has it, or else the first style after the preamble."""
    firsts: dict[str, int] = {}
    for position, label in labels.items():
        firsts.setdefault(label.style, position)
    if NAMED in firsts:
        return NAMED
    style = next(iter(firsts), "")
    # A preamble may have a list of its own, which ends before 一、 begins.
    # The style "一" is that of labels in Chinese numerals.
    start = firsts.get("一", 0)
    has_ended = all(index < start for index, label in labels.items() if label.style == style)
    if start and has_ended and labels[start].number == (1,) and lines[start - 1].text.endswith("。"):
        return "一"
    return style


def _numbered_chapters(style: str, labels: Labels, lines: _Lines) -> set[int]:
    """Return the positions of the labels in ``style`` if they only head other labels, as 一、卫生 may."""
    positions = [index for index, label in labels.items() if label.style == style]
    if style == NAMED or not positions:
        return set()
    marked = [index for index in positions if lines[index].is_section]
    positions = marked or [index for index in positions if lines[index].level <= lines[positions[0]].level]
    sections = [range(start + 1, end) for start, end in pairwise([*positions, len(lines)])]
    with_labels = sum(any(index in labels for index in section) for section in sections)
    are_titles = all(_may_be_heading(labels[index].rest.rstrip("：:")) for index in positions)
    look_like_headings = marked or (are_titles and all(sections))
    if look_like_headings and 2 * with_labels >= len(positions):
        return set(positions)
    return set()


def _may_be_heading(text: str) -> bool:
    if len(text) > _LONGEST_HEADING or ends_sentence(text):
        return False
    return not any(sign in text for sign in "，,。")


def _bare_headings(lines: _Lines, labels: Labels, articles: Labels, marked: set[int]) -> set[int]:
    """Return the positions of the headings without markup: a few words between a sentence and an article."""
    headings = set()
    with_colon = set()
    first = min(articles, default=0)
    for index, (line, below) in enumerate(pairwise(lines)):
        text = labels[index].rest if index in labels else line.text
        if index in articles or line.cells or line.label == BULLET or not _may_be_heading(text.rstrip("：:")):
            continue
        # A short point at the end of an article is not a heading, unless its style began before the articles.
        if index in labels and (first - 1 not in labels or labels[first - 1].style != labels[index].style):
            continue
        if _leads_into_list(index, lines, labels):
            continue
        opens = index + 1 in articles
        if not articles:
            opens = below.label == BULLET or not BARE.fullmatch(below.text)
        if not opens or _is_sign_off(text) or (not articles and _is_sign_off(below.text)):
            continue
        restarts = index + 1 in articles and articles[index + 1].number == (1,)
        above = lines[index - 1].text if index else "。"
        follows_end = above.endswith(tuple("。.！!；;）)")) or index < first or is_date_line(above)
        if text.endswith(_COLONS):
            if restarts:
                with_colon.add(index)
        elif restarts and index > first:
            headings.add(index)
        elif BARE.fullmatch(text) and follows_end:
            has_digits = any(map(str.isdigit, text))
            if index - 1 not in marked and not has_digits:
                headings.add(index)
    # Words before a colon usually introduce points. They are headings if the first article follows some too.
    if first - 1 in with_colon and len(with_colon) > 1:
        return headings | with_colon
    return headings


def _leads_into_list(index: int, lines: _Lines, labels: Labels) -> bool:
    """Return whether the last line of a paragraph begins a sentence that the point below continues."""
    is_in_paragraph = lines[index].follows_soft_break and index - 1 not in labels
    return is_in_paragraph and index + 1 in labels and labels[index + 1].rest[:1].islower()


def _table_of_contents(lines: _Lines, headings: set[int], first_article: int) -> set[int]:
    """Return the headings above the first article that only list the chapters."""
    seen = set()
    for position in sorted(index for index in headings if index < first_article):
        text = normalise_label(lines[position].text).rstrip("0123456789.…·")
        if text in seen and not any(sign in text for sign in "节節"):
            return set(range(position))
        seen.add(text)
    return set()


def _count_named(labels: Labels, headings: set[int]) -> Labels:
    """Return ``labels`` if their numbers rise, or restart at 1 after a heading."""
    for before, position in pairwise(labels):
        number = labels[position].number
        restarts = number == (1,) and not headings.isdisjoint(range(before, position))
        if number <= labels[before].number and not restarts:
            raise _BrokenCountError(position)
    return labels


def _count(lines: _Lines, labels: Labels, first: int, headings: set[int]) -> Labels:
    """Return the labels that continue the count from the one at ``first``. The others are points."""
    # One label above several paragraphs is not a count. It may begin a sentence: 一、二组 (groups 1 and 2).
    sentences = sum(ends_sentence(line.text) for line in lines[first:])
    if len(labels) == 1 and (labels[first].number != (1,) or sentences > 2):
        raise _BrokenCountError(first)
    articles = {first: labels[first]}
    current = first
    style = labels[first].style
    # The last point of each style in the current article.
    points: dict[str, Label] = {}
    positions = [index for index in labels if index >= first]
    for order, (before, index) in enumerate(pairwise(positions), 2):
        label = labels[index]
        article = labels[current]
        following = labels[positions[order]] if order < len(positions) else None
        if not headings.isdisjoint(range(before, index)):
            if label.number[-1] != 1 and label.number <= article.number:
                raise _BrokenCountError(index)
            style = label.style
        elif lines[index].level > lines[current].level:
            continue
        elif label.style != style:
            # An author may change the style in the middle of a count: 一、 二、 3、.
            if label.style in points or label.number != (article.number[0] + 1,):
                points[label.style] = label
                continue
        elif _is_point(label, article, points.get(style), following, lines[index - 1].text):
            points[style] = label
            continue
        elif label.number <= article.number:
            raise _BrokenCountError(index)
        articles[index] = label
        current = index
        points = {}
    return articles


def _is_point(label: Label, article: Label, point: Label | None, following: Label | None, above: str) -> bool:
    """Return whether a label in the style of the articles begins or continues a list inside ``article``."""
    has_other_sign = label.written[-1] != article.written[-1]
    if point is None:
        return label.number == (1,) and (has_other_sign or above.endswith(_COLONS))
    if label.number != (point.number[0] + 1,):
        return False
    if point.written[-1] != article.written[-1]:
        return has_other_sign
    comes_again = (
        following is not None and following.style == label.style and following.number == label.number
    )
    return label.number != (article.number[0] + 1,) or comes_again or above.endswith(("；", ";"))


def _unnumbered(lines: _Lines, headings: set[int]) -> Outline:
    """Divide a text without labels into its outermost bullets, or else the paragraphs after its preamble.

    Each passage gets an anchor, so a different division would move published anchors.
    """
    if bullets := [index for index, line in enumerate(lines) if line.is_numbered]:
        top = min(lines[index].level for index in bullets)
        return Outline(
            headings, {}, {index for index in bullets if lines[index].level == top}, was_numbered=True
        )
    chapters = [index for index in headings if not is_annex(lines[index].text)]
    first = min(chapters, default=1 if _has_subtitle(lines) else 0)
    starts = [index for index in range(first, len(lines)) if index not in headings and not lines[index].cells]
    if not chapters:
        starts = list(dropwhile(lambda index: _is_opening(lines[index].text), starts))
    sign_off = set(_sign_off_lines(lines))
    paragraphs = [lines[index].text for index in starts if index not in sign_off]
    if _are_alike(paragraphs):
        return Outline(headings, {}, set(starts), was_numbered=bool(paragraphs))
    return Outline(headings, {}, set(range(starts[0], len(lines))) - headings)


def _are_alike(paragraphs: Sequence[str]) -> bool:
    """Return whether version 0.5 took each paragraph for a rule. Otherwise, every line was a passage."""
    sentences = sum(map(ends_sentence, paragraphs))
    if sentences:
        return 2 * sentences >= len(paragraphs)
    return all(BARE.fullmatch(text) or "，" in text or " " in text for text in paragraphs)


def _sign_off_lines(lines: _Lines) -> Iterator[int]:
    """Yield the positions of the date lines, and of a text's closing signatures and note of adoption."""
    yield from (index for index, line in enumerate(lines) if is_date_line(line.text))
    has_sentences = any(line.text.endswith("。") for line in lines)
    for index in reversed(range(len(lines))):
        text = lines[index].text
        is_closing = _is_sign_off(text) or mentions_adoption(text)
        if not is_closing and not (has_sentences and _may_be_heading(text)):
            return
        yield index


def _is_opening(text: str) -> bool:
    """Return whether a paragraph greets the reader, announces the rules or says when they were adopted."""
    return text.endswith(_COLONS) or mentions_adoption(text) or is_date_line(text)


def _has_subtitle(lines: _Lines) -> bool:
    """Return whether a few words are directly below the title, and set apart from a longer line below."""
    if len(lines) < 2:
        return False
    first, second = lines[:2]
    is_with_title = first.follows_soft_break and not second.follows_soft_break
    is_short = bool(BARE.fullmatch(first.text)) and 2 * len(first.text) < len(second.text)
    return is_with_title and is_short and not _is_sign_off(second.text)


def _require_no_count(lines: _Lines, headings: set[int]) -> None:
    """Raise if the lines count in their own words, as in 一要… 二要…, which are not labels."""
    # For each text that precedes a line's first numeral, the positions of the lines that count 1, 2, 3.
    counts: dict[str, list[int]] = {}
    for position, line in enumerate(lines):
        numeral = re.search(NUMBER, line.text[:_LONGEST_HEADING])
        if numeral is None or line.level or position in headings:
            continue
        counted = counts.setdefault(line.text[: numeral.start()], [])
        if article_number(numeral[0]) == str(len(counted) + 1):
            counted.append(position)
        if len(counted) == 3:
            raise _BrokenCountError(counted[0])
