"""Splits a line that holds several articles, as text copied from a web page often does.

The ``prose`` package defines *label*, *style* and *count*.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice, pairwise
from typing import NamedTuple

from generator.core.values.text_layout import without_spaces
from generator.read.documents.prose.frame import Lines, ends_title
from generator.read.documents.prose.labels import SENTENCE_ENDS, ends_sentence, find_labels, may_refer
from generator.read.formats.cells.article_numbers import BARE, CHAPTER, LABEL, NAMED, Label, read_label
from generator.read.formats.office.text_blocks import Paragraph

# Only this many characters on each side of a label are examined, so that a long line takes linear time.
_CONTEXT = 50
_SHORT_HEADING = 4


class _Candidate(NamedTuple):
    """A label at ``offset`` in the line at ``position``, and the words of its sentence ``before`` it."""

    position: int
    offset: int
    label: Label
    before: str = ""


def split_run_on(lines: Lines) -> list[tuple[int, Paragraph]]:
    """Return ``lines``, split before each label that continues the count. Pieces keep their line's number."""
    cuts: dict[int, set[int]] = {}
    for candidates in _candidates_by_style(lines).values():
        for candidate in _counted(candidates):
            offsets = cuts.setdefault(candidate.position, set())
            offsets.add(candidate.offset)
            if _is_heading(candidate.before):
                offsets.add(candidate.offset - len(candidate.before))
    pieces = []
    for position, (number, line) in enumerate(lines):
        if position not in cuts:
            pieces.append((number, line))
            continue
        bounds = sorted({0, *cuts[position], len(line.text)})
        styles = iter(line.layout.last_styles(len(without_spaces(line.text))))
        for start, end in pairwise(bounds):
            text = line.text[start:end].strip()
            layout = line.layout._replace(styles=tuple(islice(styles, len(without_spaces(text)))))
            if not start:
                pieces.append((number, line._replace(text=text, layout=layout)))
            elif text:
                pieces.append((number, Paragraph(text, level=line.level, layout=layout)))
    return pieces


def _candidates_by_style(lines: Lines) -> dict[str, list[_Candidate]]:
    """Return the labels in the styles that articles may have. Points inside a sentence are left alone."""
    labels = find_labels([line for _number, line in lines])
    by_style: dict[str, list[_Candidate]] = {}
    for position, (_number, line) in enumerate(lines):
        of_line = [_Candidate(position, 0, labels[position])] if position in labels else []
        if not line.cells:
            of_line += _inside(position, line.text)
        for candidate in of_line:
            by_style.setdefault(candidate.label.style, []).append(candidate)
    styles = {label.style for label in labels.values()}
    if NAMED in styles:
        return {NAMED: by_style[NAMED]}
    if not styles and sum(ends_sentence(line.text) for _number, line in lines) == 1:
        return by_style
    return {style: by_style[style] for style in by_style if style == NAMED or style in styles}


def _inside(position: int, text: str) -> Iterator[_Candidate]:
    for match in LABEL.finditer(text):
        offset = match.start()
        if not offset or match[0] == match["numeral"]:
            continue
        label = read_label(text[offset : offset + _CONTEXT])
        if label is None or not label.is_clear or not label.rest:
            continue
        context = text[max(0, offset - _CONTEXT) : offset]
        before = "" if ends_sentence(context) else context[max(map(context.rfind, SENTENCE_ENDS)) + 1 :]
        if position == 0 and label.number == (1,):
            before = _without_title(before)
        is_reference = may_refer(label) and not label.is_set_apart
        if not is_reference:
            yield _Candidate(position, offset, label, before)


def _without_title(text: str) -> str:
    """Return only the chapter's heading if the document's title runs into that heading."""
    chapter = CHAPTER.search(text)
    title = text[: chapter.start()] if chapter else ""
    return text.removeprefix(title) if title.strip().isalnum() and ends_title(title.strip()) else text


def _counted(candidates: list[_Candidate]) -> Iterator[_Candidate]:
    """Yield the labels inside lines that continue the count of their style."""
    candidates = [
        candidate for candidate in candidates if _is_at_break(candidate) or _may_fill_gap(candidate)
    ]
    last: tuple[int, ...] = (0,)
    for order, candidate in enumerate(candidates, 1):
        number = candidate.label.number
        following = candidates[order].label.number if order < len(candidates) else ()
        is_next = number > last and number[0] <= last[0] + 1 and number != following
        if not candidate.offset or CHAPTER.fullmatch(candidate.before.strip()):
            is_counted = True
        elif not _is_at_break(candidate) or last == (0,):
            # The last article has no successor to confirm it, so only a very short heading may precede it.
            is_last = not following and last != (0,) and len(candidate.before) <= _SHORT_HEADING
            is_counted = is_next and (is_last or following == (number[0] + 1,))
        else:
            is_last_article = (
                not following and candidate.label.style == NAMED and candidate.label.is_set_apart
            )
            skips = last < number and (number < following or is_last_article) and not candidate.before.strip()
            is_counted = is_next or skips
        if is_counted:
            last = number
            if candidate.offset:
                yield candidate


def _is_at_break(candidate: _Candidate) -> bool:
    return not candidate.before[-1:].strip() or bool(CHAPTER.fullmatch(candidate.before.strip()))


def _may_fill_gap(candidate: _Candidate) -> bool:
    """Return whether a label follows a comma or a heading, and so counts if just its number is missing."""
    if candidate.label.style == NAMED:
        return _is_heading(candidate.before)
    return candidate.before.endswith(("，", ","))


def _is_heading(text: str) -> bool:
    words = text.strip()
    return bool(
        CHAPTER.fullmatch(words) or (words.isalpha() and BARE.fullmatch(text) and not read_label(words))
    )
