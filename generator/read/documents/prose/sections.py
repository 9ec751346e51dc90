"""Finds the headings of sections whose articles are each numbered from 1, whatever their punctuation."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise

from generator.read.documents.prose.days import CLAUSE
from generator.read.documents.prose.labels import Labels, ends_sentence
from generator.read.formats.cells.article_numbers import section_number
from generator.read.formats.office.text_blocks import Paragraph

_LONGEST_HEADING = 100
# In bytes of UTF-8, which allows for a few words in either script.
_LONGEST_TOPIC = 20


def section_headings(lines: Sequence[Paragraph], labels: Labels, articles: Labels) -> set[int]:
    """Return the position of the heading above each start of the count; none unless every start has one."""
    gaps = [
        range(before + 1, position)
        for before, position in pairwise([-1, *labels])
        if position in articles and articles[position].number == (1,)
    ]
    gaps = [gap for gap in gaps if gap]
    if len(gaps) < 2:
        return set()
    return _numbered_headings(lines, gaps) or _topic_headings(lines, gaps)


def _numbered_headings(lines: Sequence[Paragraph], gaps: Sequence[range]) -> set[int]:
    """Return a line from each of the ``gaps`` between articles, if those lines have rising numbers."""
    numbers: dict[int, int] = {}
    for gap in gaps:
        short = [index for index in gap if len(lines[index].text) <= _LONGEST_HEADING]
        numbered = [index for index in short if section_number(lines[index].text)]
        if not numbered:
            return set()
        numbers[numbered[-1]] = section_number(lines[numbered[-1]].text)
    is_rising = all(first < second for first, second in pairwise(numbers.values()))
    return set(numbers) if is_rising else set()


def _topic_headings(lines: Sequence[Paragraph], gaps: Sequence[range]) -> set[int]:
    """Return the last line of each of the ``gaps``, if all list topics, as "Noise, lights" does."""
    headings = [gap[-1] for gap in gaps]
    follow_articles = all(ends_sentence(lines[index - 1].text) for index in headings[1:])
    are_topics = all(_lists_topics(lines[index]) for index in headings)
    return set(headings) if follow_articles and are_topics else set()


def _lists_topics(line: Paragraph) -> bool:
    text = line.text.rstrip("：:")
    if line.cells or line.is_numbered or ends_sentence(text) or len(text) > _LONGEST_HEADING:
        return False
    return all(len(topic.encode()) <= _LONGEST_TOPIC for topic in CLAUSE.split(text))
