"""Decides by counting which numerals at the start of lines are labels, and not quantities or references.

For example, "3. Sweep the road" begins with a label, and "3 metres from the ditch" does not.
``article_numbers.Label`` defines a label's ``style``, ``is_clear`` and ``is_set_apart``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.read.formats.cells.article_numbers import BARE, CHAPTER, NAMED, Label, read_label
from generator.read.formats.office.text_blocks import Paragraph

SENTENCE_ENDS = tuple("。！？；：.!?;:…")
# After 第三条 (Article 3), these words suggest a reference to that article. The sequence of numbers decides.
_REFERRING = ("规定", "規定", "所列", "所称", "的", "中", "第", "至")
# An unclear label, such as the 5 of "5 扫路", may be this far from the number next to it.
_LARGEST_STEP = 3

Labels = dict[int, Label]


def ends_sentence(text: str) -> bool:
    """Return whether ``text`` ends with a full stop, a colon or a similar sign."""
    return text.rstrip("”’」』\"')）").endswith(SENTENCE_ENDS)


def may_refer(label: Label) -> bool:
    """Return whether the words after a label suggest that it cites an article."""
    return label.style == NAMED and label.rest.startswith(_REFERRING)


def find_labels(lines: Sequence[Paragraph]) -> Labels:
    """Return the labels of ``lines``, keyed and ordered by position."""
    candidates = {position: label for position, line in enumerate(lines) if (label := _candidate(line))}
    _separate_figures(candidates, lines)
    candidates = {
        index: candidate
        for index, candidate in candidates.items()
        if not _is_wrapped_decimal(candidate, index, lines)
    }
    styles: dict[str, Labels] = {}
    for position, label in candidates.items():
        styles.setdefault(label.style, {})[position] = label
    named = styles.pop(NAMED, {})
    by_line = dict(pair for labels in styles.values() for pair in _without_quantities(labels))
    by_line |= dict(pair for labels in styles.values() for pair in _filling_gaps(labels, lines))
    articles = dict(_without_references(named, lines))
    # A single doubtful 第一条 in a text that is numbered 一、二、 refers to the article 一、.
    is_lone = len(articles) == 1 and by_line and min(by_line) < min(articles)
    if not is_lone or articles[min(articles)].is_set_apart:
        by_line |= articles
    return dict(sorted(by_line.items()))


def _candidate(line: Paragraph) -> Label | None:
    if line.cells:
        return None
    if line.is_numbered and (label := read_label(line.label)) and not label.rest:
        return label._replace(rest=line.text.removeprefix(line.label).strip())
    return read_label(line.text)


def _separate_figures(candidates: Labels, lines: Sequence[Paragraph]) -> None:
    """Read "4.70岁" as article 4 about 70-year-olds where the count expects a 4, and not as point 4.70."""
    positions = [
        index
        for index, candidate in candidates.items()
        if candidate.style in ("1", "1.1") and candidate.is_set_apart
    ]
    last = 0
    for order, position in enumerate(positions, 1):
        label = candidates[position]
        number = label.number[0]
        following = candidates[positions[order]].number if order < len(positions) else (0,)
        # A 1 opens a list if the last number was not 1, and the next label begins with 2 but is not point
        # 2.1.
        opens_list = number == 1 != last and following[0] == 2 and following != (2, 1)
        continues_list = number == last + 1 > 1 and following[0] != number
        if label.style == "1":
            last = number
        elif opens_list or continues_list:
            text = lines[position].text
            end = text.replace("．", ".").index(".") + 1
            candidates[position] = Label("1", (number,), text[:end], text[end:])
            last = number


def _is_wrapped_decimal(label: Label, position: int, lines: Sequence[Paragraph]) -> bool:
    """Return whether a line begins with a quantity such as 1.5米 in the middle of a sentence."""
    line = lines[position]
    if label.style != "1.1" or not line.follows_soft_break or line.text != label.written + label.rest:
        return False
    above = lines[position - 1].text
    return not ends_sentence(above) and not BARE.fullmatch(above) and label.number[-1] != 1


def _filling_gaps(labels: Labels, lines: Sequence[Paragraph]) -> Iterator[tuple[int, Label]]:
    """Yield each numeral without any sign that is just the number missing between two clear labels."""
    positions = list(labels)
    for before, position, after in zip(positions, positions[1:], positions[2:], strict=False):
        number = labels[position].number[0]
        neighbours = [labels[index].number for index in (before, after) if labels[index].is_clear]
        if neighbours == [(number - 1,), (number + 1,)] and lines[position - 1].text.endswith(("。", "；")):
            yield position, labels[position]


def _without_quantities(labels: Labels) -> Iterator[tuple[int, Label]]:
    """Yield the clear labels of one style, and the unclear ones that take part in a count."""
    positions = [position for position, label in labels.items() if label.is_set_apart]
    last: Label | None = None
    for order, position in enumerate(positions, 1):
        label = labels[position]
        following = labels[positions[order]] if order < len(positions) else None
        is_continued = following is not None and _follows(label, following)
        if last is None:
            is_counted = label.number[-1] == 1 and is_continued
        elif last.is_clear:
            # Among clear labels, one with a mistyped sign must be exactly the missing number.
            is_repeated = following is not None and following.number == label.number
            is_counted = label.number[0] == last.number[0] + 1 and not is_repeated
        else:
            is_counted = is_continued or _follows(last, label) or label.number[-1] == 1
        if label.is_clear or is_counted:
            last = label
            yield position, label


def _follows(before: Label, after: Label) -> bool:
    """Return whether ``after`` can come next, as 3 does after 2, and 2.1 after 1.4."""
    if before.number[:-1] == after.number[:-1]:
        return 0 < after.number[-1] - before.number[-1] <= _LARGEST_STEP
    return after.number > before.number and after.number[-1] == 1


def _without_references(labels: Labels, lines: Sequence[Paragraph]) -> Iterator[tuple[int, Label]]:
    """Yield the labels such as 第三条 that begin an article. A doubtful one must fit into the count."""
    positions = list(labels)
    uses_spaces = 2 * sum(label.is_set_apart for label in labels.values()) >= len(labels)
    last: tuple[int, ...] = (0,)
    for order, (position, label) in enumerate(labels.items(), 1):
        above = lines[position - 1].text if position else "。"
        is_at_start = ends_sentence(above) or CHAPTER.fullmatch(above)
        if label.is_set_apart:
            is_doubtful = may_refer(label) and not is_at_start
        else:
            is_doubtful = may_refer(label) or uses_spaces or not is_at_start
        number = label.number
        following = labels[positions[order]].number if order < len(positions) else ()
        is_next = number > last and number[0] <= last[0] + 1 and number != following
        is_below_heading = BARE.fullmatch(above) and position - 1 not in labels
        restarts = number == (1,) and is_below_heading and following in ((), (2,)) and not may_refer(label)
        if not is_doubtful or is_next or last < number < following or restarts:
            last = number
            yield position, label
