"""Joins the lines of a paragraph that an editor has wrapped.

Many authors put no empty line after a title, a heading or a verse, so not every line break is a wrap.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise

from generator.core.values.text_layout import Style, without_spaces
from generator.read.documents.prose.frame import Lines, is_annex, read_masthead
from generator.read.documents.prose.labels import Labels, ends_sentence, find_labels
from generator.read.documents.prose.rules_dates import is_date_line
from generator.read.formats.cells.article_numbers import BARE, CHAPTER, Label
from generator.read.formats.office.text_blocks import Paragraph

# Nobody wraps a text at fewer characters than this.
_NARROWEST = 12


def join_wrapped(lines: Lines, *, is_markdown: bool) -> list[tuple[int, Paragraph]]:
    """Return the paragraphs of ``lines``, each with the number of its first line.

    In plain text, a line that ends a sentence also ends its paragraph. In Markdown it does so only if no
    sentence of that paragraph is wrapped.
    """
    paragraphs = [line for _number, line in lines]
    labels = find_labels(paragraphs)
    titled = _titled_styles(labels)
    masthead = read_masthead(lines[:3])
    title = {number for number, _line in masthead.title if masthead.is_sure}
    wrapped: set[int] = set()
    for block in _blocks(paragraphs, labels):
        ends = [index for index in block if ends_sentence(paragraphs[index].text)]
        if _ends_in_lead_in(block, paragraphs, labels):
            ends.append(block[-1])
        # The lines after the last sentence are headings, signatures or verses.
        inner = range(block.start, max(ends, default=0))
        broken = {
            index
            for index in inner
            if lines[index][0] not in title
            if _breaks_sentence(paragraphs[index].text, paragraphs[index + 1].text, labels.get(index), titled)
        }
        wrapped |= broken
        if is_markdown and broken:
            wrapped.update(
                index for index in ends[:-1] if index + 1 in broken or ends_sentence(lines[index + 1][1].text)
            )
    starts = [index for index in range(len(lines) + 1) if index - 1 not in wrapped]
    return [(lines[start][0], _joined(paragraphs[start:end])) for start, end in pairwise(starts)]


def _blocks(lines: Sequence[Paragraph], labels: Labels) -> Iterator[range]:
    """Yield the runs of lines that no empty line, label or heading interrupts."""
    start = 0
    for position, (above, line) in enumerate(pairwise(lines), 1):
        if position in labels or not line.follows_soft_break or _is_alone(above) or _is_alone(line):
            yield range(start, position)
            start = position
    yield range(start, len(lines))


def _ends_in_lead_in(block: range, lines: Sequence[Paragraph], labels: Labels) -> bool:
    """Return whether a block stops in the middle of a sentence, and a list follows."""
    if not block or block.stop == len(lines):
        return False
    last = lines[block[-1]].text
    is_above_list = block.stop in labels or lines[block.stop].is_numbered
    return is_above_list and last[:1].islower() and not ends_sentence(last)


def _is_alone(line: Paragraph) -> bool:
    text = line.text
    return bool(
        line.is_heading or line.cells or CHAPTER.fullmatch(text) or is_annex(text) or is_date_line(text)
    )


def _titled_styles(labels: Labels) -> set[str]:
    """Return the styles in which several labels have only a few words on their line, as titles do."""
    total = Counter(label.style for label in labels.values())
    short = Counter(label.style for label in labels.values() if BARE.fullmatch(label.rest))
    return {style for style in short if short[style] > 1 or total[style] == 1}


def _breaks_sentence(text: str, below: str, label: Label | None, titled: set[str]) -> bool:
    """Return whether the line ``text`` stops in the middle of a sentence that continues ``below``."""
    if ends_sentence(text):
        return False
    if below[0].islower() or any(sign in text for sign in "，,。；"):
        return True
    if label and not (label.style in titled and BARE.fullmatch(label.rest) and len(label.rest) < len(below)):
        return bool(label.rest)
    is_field = label is None and ("：" in text or ": " in text)
    return not is_field and len(text) >= max(_NARROWEST, 0.8 * len(below))


def _joined(lines: Sequence[Paragraph]) -> Paragraph:
    """Return the lines as one paragraph. Chinese needs no space where a line was broken, but English does."""
    if len(lines) == 1:
        return lines[0]
    pieces = [lines[0].text]
    for above, line in pairwise(lines):
        seam = above.text[-1] + line.text[0]
        needs_space = seam.isascii() and (above.text.isascii() or not seam.replace(".", "").isdecimal())
        pieces.append(f" {line.text}" if needs_space else line.text)
    styles: list[Style] = []
    for line in lines:
        if styles or line.layout.styles:
            styles += line.layout.last_styles(len(without_spaces(line.text)))
    return lines[0]._replace(text="".join(pieces), layout=lines[0].layout._replace(styles=tuple(styles)))
