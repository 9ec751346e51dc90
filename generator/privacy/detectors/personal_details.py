"""Decides which street addresses and dates of birth in a row are those of a person.

Such a "detail" is a person's if it is labelled so ("home address"), or if its cell or its row names somebody.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.analyse_text import analyse_text, every_name
from generator.privacy.detectors.birth_dates import birth_dates, may_hold_birth_date
from generator.privacy.detectors.named_facts import (
    TITLE,
    Cells,
    are_one_statement,
    is_official_column,
    with_chinese_headings,
)
from generator.privacy.detectors.person_names import is_person
from generator.privacy.detectors.street_addresses import (
    address_spans,
    may_hold_address,
    says_home,
    says_premises,
)
from generator.privacy.detectors.text_analysis import Span
from generator.privacy.leaks import ADDRESS, BIRTH_DATE, Match, warning

# Distances are in bytes of UTF-8, in which a Chinese sentence is about as long as its English translation.
# A name within this distance of a detail is taken to be of the same person.
_NAME_DISTANCE = 120
# The words within these distances of an address say what is there.
_WORDS_BEFORE = 50
_WORDS_AFTER = 15
# An address at most this many characters after the name of an official or a worker is their own.
_ADJACENT = 4
_SENTENCE_END = lazy_regex(r"[;；。\n]|(?<![A-Z].)\. ")
_PHRASE_END = lazy_regex(r"[,，.;；。\n]")
_LINE = lazy_regex(".+")
# What is between two bars, without the spaces around it.
_TABLE_CELL = lazy_regex(r"[^|\s](?:[^|]*[^|\s])?|(?<=\|)\s*+(?=\|)")
# Columns that say where a meeting is held or where the village's property is.
_PLACE_HEADING = lazy_regex("(?i)(?:地点|会场|坐落|位置|站点|供餐点|place|venue|location|site)$")


def may_hold_detail(text: str) -> bool:
    """Return whether a text, even a whole file, may hold what ``detail_hits`` finds."""
    return may_hold_birth_date(text) or may_hold_address(text)


def detail_hits(cells: Cells) -> Iterator[tuple[int, Match]]:
    """Yield the home addresses and dates of birth in a row of (heading, text), with their cells' indexes."""
    if not may_hold_detail("\x1e".join([f"{heading}\x1e{text}" for heading, text in cells])):
        return
    for index, (heading, text) in enumerate(cells):
        if heading == TITLE:
            continue
        others = [*cells[:index], *cells[index + 1 :]]
        for span, is_labelled in birth_dates(text, heading):
            if is_labelled or _is_born_person_named(text, span, others):
                yield index, warning(BIRTH_DATE, *span)
        for span in address_spans(text):
            if _is_home(heading, text, span, others):
                yield index, warning(ADDRESS, *span)
        if "|" in text and "\n" in text:
            yield from ((index, hit) for hit in _table_hits(text))


def _table_hits(text: str) -> Iterator[Match]:
    """Yield the details in the tables of a document's text, which are judged by row as in its file."""
    headings: list[str] = []
    for line in _LINE.finditer(text):
        cells = list(_TABLE_CELL.finditer(text, *line.span())) if "|" in line[0] else []
        texts = [cell[0] for cell in cells]
        if not headings or not cells:
            headings = texts
            continue
        for index, hit in detail_hits(list(zip(headings, texts, strict=False))):
            offset = cells[index].start()
            yield warning(hit.kind, offset + hit.start, offset + hit.end)


def _is_born_person_named(text: str, span: Span, others: Cells) -> bool:
    """Return whether anybody is named with a date of birth, which is private for an official too."""
    if _has_name_nearby(text, span, every_name):
        return True
    for heading, other in with_chinese_headings(others):
        if _is_name_cell(heading, other) or (are_one_statement(text, other) and every_name(other)):
            return True
    return False


def _is_home(heading: str, text: str, span: Span, others: Cells) -> bool:
    before, _after = _surroundings(text, span, _WORDS_BEFORE)
    _before, after = _surroundings(text, span, _WORDS_AFTER)
    before = _SENTENCE_END.split(before)[-1]
    after = _PHRASE_END.split(after)[0]
    if says_home(heading) or says_home(before):
        return True
    # In "the office sent coal to Tom Lee at 3 Mill Lane", the address is not that of the office.
    last_name_end = max((end for _start, end in every_name(before)), default=0)
    if says_premises(f"{before[last_name_end:]} {after}"):
        return False
    follows_name = last_name_end > 0 and len(before) - last_name_end <= _ADJACENT
    if follows_name or _has_name_nearby(text, span, _private_names):
        return True
    others = with_chinese_headings(others)
    if any(_is_name_cell(*other) for other in others):
        return True
    if _PLACE_HEADING.search(heading):
        return False
    return any(
        not is_official_column(other_heading) and are_one_statement(text, other) and _private_names(other)
        for other_heading, other in others
    )


def _is_name_cell(heading: str, text: str) -> bool:
    """Return whether a cell is the person that its row is about. An address reveals a masked name too."""
    return is_person_heading(heading) and (is_person(text) or bool(every_name(text)))


def _private_names(text: str) -> Sequence[Span]:
    analysis = analyse_text(text)
    return [span for span, _kind in analysis.names if span not in analysis.doubtful]


def _has_name_nearby(text: str, span: Span, find_names: Callable[[str], Sequence[Span]]) -> bool:
    """Return whether somebody is named near a detail. A name within a street's name does not count."""
    before, after = _surroundings(text, span, _NAME_DISTANCE)
    detail = text[slice(*span)]
    names = find_names(before + detail + after)
    return any(end <= len(before) or start >= len(before) + len(detail) for start, end in names)


def _surroundings(text: str, span: Span, size: int) -> tuple[str, str]:
    """Return ``size`` bytes of the text before ``span``, and as many after it."""
    start, end = span
    before = text[max(0, start - size) : start].encode(errors="replace")[-size:]
    after = text[end : end + size].encode(errors="replace")[:size]
    return before.decode(errors="ignore"), after.decode(errors="ignore")
