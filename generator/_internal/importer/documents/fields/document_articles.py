"""Extracts the numbered articles of village rules, each with its following lines."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import pairwise

from generator._internal.formats.cells.article_numbers import NUMBER, STYLES
from generator._internal.formats.cells.numerals import read_sum
from generator._internal.formats.office.text_blocks import Paragraph
from generator._internal.importer.documents.document_yaml import field_name
from generator._internal.importer.documents.fields.document_account import UNDERSTOOD
from generator._internal.importer.documents.fields.document_reading import DocumentReading
from generator._internal.messages import N_, _
from generator._internal.system.lazy_regex import lazy_regex

_CHAPTER = lazy_regex(rf"第\s*{NUMBER}\s*[章节][^，。；]{{0,20}}")
_HEADED = lazy_regex(r"(?:【([^】]{1,30})】|([^，。；：:！？\s]{1,12})[：:\s])\s*(\S.*)", re.DOTALL)
_HEADING_LENGTH = 15
_HALF_DAY = lazy_regex("[自于在从]?[0-9年月日]+$")
_CLAUSE = lazy_regex(r"[，。；,;()（）\n]")
# The clauses that a township's review most often removes. A match only produces a warning.
_QUESTIONABLE = (
    (
        re.compile("(?<![不得止])(?:罚款|没收)"),
        N_("第 {number} 条写了罚款或没收，这是行政机关才有的权力。请核对"),
    ),
    (
        re.compile(
            "(?:外嫁|出嫁|离婚|丧偶|上门女婿|入赘)[^。；]{0,40}(?:不再享|不享|不得享|不参[加与]|取消|收回)"
        ),
        N_("第 {number} 条按婚姻状况限制权益，可能侵犯村民的合法权利。请核对"),
    ),
)


def is_article(text: str) -> bool:
    """Return whether a line begins with a number, as an article does."""
    return any(style.match(text) for style in STYLES) or bool(_CHAPTER.fullmatch(text))


def take_articles(reading: DocumentReading) -> None:
    """Take numbered articles into the numbered list; what appears before the first one is left unassigned."""
    parts = reading.item.parts.items()
    found = next(((p, s) for p, s in parts if s.name_of("number") and s.name_of("text")), None)
    if found is None or found[0] in reading.lengths:
        return
    list_name, schema = found
    lines = list(reading.unassigned_lines())
    starts = _with_printed_numbers(_starts(lines), lines)
    articles: list[tuple[int, list[tuple[int, str]]]] = []
    for index, line in lines:
        if index in starts:
            articles.append((starts[index][0], [(index, starts[index][1])]))
        elif starts and _CHAPTER.fullmatch(line.text):
            reading.dispositions[index] = (UNDERSTOOD, _("章节的标题"))
        elif articles:
            articles[-1][1].append((index, line.text))
    for row, (number, texts) in enumerate(articles):
        title, text = _split_heading("\n".join(text for _index, text in texts if text))
        for role, cell in {"number": str(number), "lead": title, "text": text}.items():
            if name := schema.name_of(role):
                reading.fields[field_name(list_name, row, name)] = cell
        reading.notes += [
            _(note).format(number=number) for words, note in _QUESTIONABLE if words.search(text)
        ]
        for index, words in texts:
            reading.consumed_by.setdefault(index, []).append(list_name)
            reading.note(index, list_name, _split_heading(words)[1].rstrip("：:"))


def _with_printed_numbers(
    starts: dict[int, tuple[int, str]], lines: Sequence[tuple[int, Paragraph]]
) -> dict[int, tuple[int, str]]:
    """Return the articles under the numbers that the text shows, unless these begin anew in a chapter."""
    printed = {
        index: _parse_integer(match[1])
        for index, line in lines
        for style in STYLES
        if index in starts and (match := style.match(line.text))
    }
    if len(printed) < len(starts) or any(before >= after for before, after in pairwise(printed.values())):
        return starts
    return {index: (printed[index], text) for index, (_number, text) in starts.items()}


def _starts(lines: Sequence[tuple[int, Paragraph]]) -> dict[int, tuple[int, str]]:
    """Return number and first words of each article, by block index."""
    lines = [(position, line) for position, line in lines if not line.cells]
    style = next((s for s in STYLES if any(s.fullmatch(line.text) for _index, line in lines)), None)
    listed = [(position, line) for position, line in lines if line.is_numbered and line.label != "·"]
    top = min((line.level for _index, line in listed), default=0)
    listed = [(position, line) for position, line in listed if line.level == top]
    matches = [(position, m) for position, line in lines if style and (m := style.fullmatch(line.text))]
    starts: dict[int, tuple[int, str]] = {}
    if style is STYLES[0]:
        # Articles cite each other by these numbers, so they are never counted anew.
        last = 0
        for position, match in matches:
            if (
                not re.match("规定|所[列称]|[的中]|第.{1,3}[款项]", match[2])
                or _parse_integer(match[1]) == last + 1
            ):
                last = _parse_integer(match[1])
                starts[position] = (last, match[2])
        return starts
    if not matches or (listed and listed[0][0] <= matches[0][0]):
        listed = listed or [(position, line) for position, line in lines if line.is_numbered]
        typed = [(position, m[2]) for position, m in matches if listed and position > listed[-1][0]]
        numbers = [_parse_integer(m[1]) for position, m in matches if listed and position > listed[-1][0]]
        # The last articles may have hand-typed numbers that continue Word's automatic ones.
        continues = numbers == list(range(len(listed) + 1, len(listed) + len(typed) + 1))
        texts = [(position, line.text.removeprefix(line.label).strip()) for position, line in listed]
        return {position: (n, text) for n, (position, text) in enumerate(texts + typed * continues, 1)}
    chapters = [position for position, line in lines if _CHAPTER.fullmatch(line.text)]
    last, inner, before = 0, 0, -1
    for index, (position, match) in enumerate(matches):
        number = _parse_integer(match[1])
        is_new_chapter = any(before < chapter < position for chapter in chapters)
        comes_again = index + 1 < len(matches) and _parse_integer(matches[index + 1][1][1]) <= number
        is_inner = number == inner + 1 and (number != last + 1 or (inner > 0 and comes_again))
        if is_inner and starts and not is_new_chapter:
            inner = number
        else:
            starts[position] = (len(starts) + 1, match[2])
            last, inner = number, 0
        before = position
    return starts


def _parse_integer(text: str) -> int:
    return int(text) if text.isdecimal() else int(read_sum(f"{text}元") or 0)


def _split_heading(text: str) -> tuple[str, str]:
    """Return the heading and text of an article; its first words stand in for a missing heading."""
    match = _HEADED.fullmatch(text)
    if match:
        return match[1] or match[2], match[3]
    first, *rest = text.split("\n", 1)
    if rest and len(first) <= _HEADING_LENGTH and not re.search("[。；，]", first):
        return first, rest[0]
    first = _CLAUSE.split(text)[0][:_HEADING_LENGTH]
    # Drop a date that was cut in half: 本村规民约自2026年12月10日起施行.
    return (_HALF_DAY.sub("", first) if len(first) == _HEADING_LENGTH else first) or first, text
