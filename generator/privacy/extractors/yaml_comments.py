"""Finds the comments of a YAML file, and the line that each is about."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.text_piece import Piece

_QUOTED = lazy_regex(r"""(?<![^\s\[{,:-])(?:"(?:[^"\\]|\\.)*+"|'(?:[^']|'')*+')""")
_COMMENT = lazy_regex(r"(?:^|\s)#")


def comment_start(line: str) -> int:
    """Return where the comment of a line begins, or its length when it has none."""
    if "#" not in line:
        return len(line)
    # Quoted text keeps its length, so that offsets stay true.
    plain = _QUOTED.sub(lambda match: "x" * len(match[0]), line)
    match = _COMMENT.search(plain)
    return match.end() - 1 if match else len(line)


def comments_of(text: str) -> Iterator[Piece]:
    """Yield the comments, and the lines of a block of text that look like comments."""
    if "#" not in text:
        return
    for number, line in enumerate(text.split("\n"), start=1):
        start = comment_start(line)
        if start < len(line):
            yield Piece(line[start:], number, where="comment")


def comments_by_subject(text: str) -> dict[int, list[Piece]]:
    """Return the comments by the number of the line that they are about.

    A comment on a line of its own is about the next line, unless it is indented further than that line.
    """
    comments = {comment.line: comment for comment in comments_of(text)}
    if not comments:
        return {}
    lines = text.split("\n")
    by_subject: dict[int, list[Piece]] = {}
    waiting: list[Piece] = []
    previous = 0
    for number, line in enumerate(lines, start=1):
        comment = comments.get(number)
        if not line.removesuffix(comment.text if comment else "").strip():
            if comment:
                waiting.append(comment)
            continue
        for above in waiting:
            is_of_previous = previous and _indent(lines, above.line or number) > _indent(lines, number)
            by_subject.setdefault(previous if is_of_previous else number, []).append(above)
        waiting.clear()
        if comment:
            by_subject.setdefault(number, []).append(comment)
        previous = number
    by_subject.setdefault(previous, []).extend(waiting)
    return by_subject


def _indent(lines: Sequence[str], number: int) -> int:
    line = lines[number - 1]
    return len(line) - len(line.lstrip())
