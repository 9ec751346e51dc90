"""Runs all detectors of personal data on a text or on a row of cells.

A hit is a ``Match``. A heading is the column name or YAML key under which a text appears.

There are two families of detectors. Those of ``masking`` find text that can be masked, such as a name beside
an illness. Those in ``_all_hits`` find mainly numbers, such as ID, card and phone numbers. ``detect_row``
merges their hits, so that nothing is reported twice.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from itertools import accumulate, pairwise

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.privacy.detectors.bank_cards import claim_account, claim_card
from generator.privacy.detectors.check_digits import (
    is_domestic_card,
    is_mobile,
    is_old_citizen_id,
)
from generator.privacy.detectors.contact_details import office_key
from generator.privacy.detectors.digit_runs import CELL, FAR, WEAK, WIDE
from generator.privacy.detectors.false_positives import is_part_of_date_or_amount, without_codes
from generator.privacy.detectors.id_documents import paper_hits, plate_hits
from generator.privacy.detectors.identity_numbers import Numbers, claim_identity, identity_kind
from generator.privacy.detectors.masked_values import MaskStyles, mask_hits
from generator.privacy.detectors.masking import possible_hits
from generator.privacy.detectors.named_facts import Cells
from generator.privacy.detectors.normalise import normalise
from generator.privacy.detectors.number_labels import FREE_HEADING, NumberLabel, label_of_heading
from generator.privacy.detectors.person_names import is_person
from generator.privacy.detectors.personal_facts import people_hits
from generator.privacy.detectors.prefilter import may_match
from generator.privacy.detectors.telephones import claim_landline, claim_mobile
from generator.privacy.leaks import ACCOUNT, CONTACT, DETAIL_KINDS, NAMED_KINDS, Match, error

__all__ = ["MaskStyles", "Match", "detect", "detect_row", "has_error", "office_lines"]

# Each detector, with the fewest digits of its numbers and the widest gap between them.
_NUMBER_DETECTORS: tuple[tuple[Callable[[Numbers, int], bool], int, int], ...] = (
    (claim_identity, 14, WIDE),
    (claim_card, 16, WEAK),
    (claim_mobile, 11, WIDE),
    (claim_landline, 7, WEAK),
    (claim_account, 6, WEAK),
)
_PERSONAL_LABELS = frozenset(
    {NumberLabel.ID, NumberLabel.SOCIAL, NumberLabel.ACCOUNT, NumberLabel.PASSPORT, NumberLabel.PHONE}
)
# The kinds whose hit is the personal value itself, and not the name of its owner.
_VALUE_KINDS = (ACCOUNT, CONTACT, *DETAIL_KINDS)
# Four digits close together, or the asterisk of a masked number.
_DIGITS = re.compile(r"(?:\d\D{0,4}){3}[\dXx]|[*＊]")
# Headings for a person's age, class or school.
_SENSITIVE_HEADING = re.compile("年龄|岁数|班级|年级|就读|学校")
_ID_LENGTH = 18
_OLD_ID_LENGTH = 15
_MOBILE_LENGTH = 11
_OTHER_CARD_LENGTHS = (19, 17, 16)
# The lengths to try for a split number. An ID number is first, because its checks are the strictest.
_SPLIT_LENGTHS = (_ID_LENGTH, _MOBILE_LENGTH, *_OTHER_CARD_LENGTHS, _OLD_ID_LENGTH)
# A grouping is the lengths of the pieces in which people write a number.
_OLD_ID_GROUPINGS = ((6, 6, 3), (6, 9), (12, 3))
_MOBILE_GROUPINGS = ((3, 4, 4), (3, 8), (7, 4))
_CARD_GROUPINGS = frozenset(
    {
        (4, 4, 4, 4),
        (4, 4, 4, 4, 1),
        (4, 4, 4, 4, 2),
        (4, 4, 4, 4, 3),
        (6, 10),
        (6, 13),
        (8, 8),
        (8, 11),
        (4, 12),
        (4, 15),
        (10, 9),
        (6, 6, 4),
        (6, 6, 7),
    }
)
# Digits with spaces or a border of cells between them.
_SPLIT_DIGITS = re.compile(f"[0-9][ {CELL}]+[0-9Xx×]")
# Neighbouring cells may form a number of these kinds by chance. The label makes such a number credible.
_CONFIRMING_LABELS = {
    "mobile": NumberLabel.PHONE,
    "bank-card": NumberLabel.ACCOUNT,
    "citizen-id-15": NumberLabel.ID,
}


def office_lines(phones: Sequence[str]) -> frozenset[str]:
    """Return the offices' phone numbers and e-mail addresses in the form that ``offices`` arguments take."""
    return frozenset(filter(None, map(office_key, phones)))


def detect(
    text: str, heading: str = "", *, offices: frozenset[str] = frozenset(), beside: Cells = ()
) -> list[Match]:
    """Return what :func:`detect_row` finds in one text, whose column or key is ``heading``."""
    return list(_hits_of_text(text, heading, offices, tuple(beside)))


# The keys of documents, the words of a column's list and the names of files occur again and again.
@lru_cache(maxsize=1_024)
def _hits_of_text(
    text: str, heading: str, offices: frozenset[str], beside: tuple[tuple[str, str], ...]
) -> tuple[Match, ...]:
    hits = detect_row([(heading, text)], offices=offices, beside=beside)
    return tuple(hit for index, hit in hits if index == 0)


def detect_row(
    cells: Cells, *, offices: frozenset[str] = frozenset(), beside: Cells = ()
) -> list[tuple[int, Match]]:
    """Return what is personal in a row of (heading, text), each hit with the index of its cell.

    Every text gets its verdict here, whatever file it is in. ``offices`` are the public contacts, as
    :func:`office_lines` returns them. ``beside`` are titles, or the other fields of a record. They are
    searched only for text to mask, as if they were further cells: a title about an illness makes a name in
    the row personal. A number that is split over cells is a hit in each of those cells.
    """
    masking_hits = possible_hits([*cells, *beside], offices)
    # Where the masking detectors have found a person, the other detectors need not report that person again.
    named_cells = {index for index, hit in masking_hits if hit.kind not in _VALUE_KINDS}
    row_hits = [
        (index, hit)
        for index, hit in _other_hits(cells, offices)
        if index not in named_cells or hit.kind not in NAMED_KINDS
    ]
    if not row_hits:
        return masking_hits
    row_hits += _without_refused_values(masking_hits, row_hits)
    return sorted(row_hits, key=lambda pair: (pair[0], pair[1].start))


def has_error(cells: Cells) -> bool:
    """Return whether :func:`detect_row` finds an error in a row. Text that can be masked is never one."""
    return any(hit.is_error for _index, hit in _other_hits(cells, frozenset()))


def _other_hits(cells: Cells, offices: frozenset[str]) -> list[tuple[int, Match]]:
    """Return the hits in a row of all detectors but those of ``masking``."""
    row = CELL.join(text for _, text in cells)
    is_sensitive = any(_is_sensitive_by_heading(heading, text) for heading, text in cells)
    if not is_sensitive and not may_match(row):
        return []
    has_person = any(is_person_heading(heading) and is_person(text) for heading, text in cells)
    row_hits: list[tuple[int, Match]] = []
    for index, (heading, text) in enumerate(cells):
        if (has_person and text) or _needs_detectors(heading, text):
            hits = _detect(text, heading, offices, has_person=has_person or is_person_heading(heading))
            row_hits += [(index, hit) for hit in hits]
    cells_with_error = {index for index, hit in row_hits if hit.is_error}
    if len(cells) > 1:
        row_hits += [
            (index, hit) for index, hit in _split_hits(cells, offices) if index not in cells_with_error
        ]
    return row_hits


def _without_refused_values(
    masking_hits: Sequence[tuple[int, Match]], other_hits: Sequence[tuple[int, Match]]
) -> list[tuple[int, Match]]:
    """Return ``masking_hits`` except the values, such as numbers, that are errors in ``other_hits`` too."""
    refused_characters: set[tuple[int, int]] = set()
    for index, hit in other_hits:
        if hit.is_error:
            refused_characters.update((index, offset) for offset in range(hit.start, hit.end))
    kept = []
    for index, hit in masking_hits:
        characters = ((index, offset) for offset in range(hit.start, hit.end))
        if hit.kind not in _VALUE_KINDS or refused_characters.isdisjoint(characters):
            kept.append((index, hit))
    return kept


@lru_cache(maxsize=4096)
def _heading_sensitivity(heading: str) -> tuple[bool, bool]:
    """Return whether a heading makes the numbers below it personal, and whether it makes any text so."""
    return label_of_heading(heading) in _PERSONAL_LABELS, bool(_SENSITIVE_HEADING.search(heading))


def _is_sensitive_by_heading(heading: str, text: str) -> bool:
    """Return whether the column alone is reason enough to look at a text."""
    for_numbers, for_any_text = _heading_sensitivity(heading)
    if for_any_text and text:
        return True
    return for_numbers and bool(_DIGITS.search(text))


def _needs_detectors(heading: str, text: str) -> bool:
    """Return whether a cell needs the detectors; most are too short or ruled out by the prefilter."""
    if len(text) < 6 and text.isascii():
        return _is_sensitive_by_heading(heading, text)
    return _is_sensitive_by_heading(heading, text) or may_match(text)


def _detect(text: str, heading: str, offices: frozenset[str], *, has_person: bool) -> list[Match]:
    normalised = without_codes(normalise(text))
    label = label_of_heading(heading)
    return _without_overlaps(_all_hits(normalised, heading, label, offices, has_person=has_person))


def _all_hits(
    normalised: str, heading: str, label: NumberLabel, offices: frozenset[str], *, has_person: bool
) -> Iterator[Match]:
    numbers = Numbers.of(normalised, label, offices)
    for claim, fewest, widest in _NUMBER_DETECTORS:
        numbers.claim(claim, numbers.joined.starts_of(fewest, widest))
    yield from numbers.hits
    yield from paper_hits(normalised, label)  # passports and other identity documents
    yield from plate_hits(normalised)
    yield from mask_hits(normalised, heading, label)
    if has_person:
        yield from people_hits(normalised, heading)


def _without_overlaps(hits: Iterator[Match]) -> list[Match]:
    """Return hits in reading order, dropping those that overlap a more severe or an earlier hit."""
    disjoint: list[Match] = []
    end = -1
    for hit in sorted(hits, key=lambda hit: (hit.start, not hit.is_error, -hit.end)):
        if hit.start >= end:
            disjoint.append(hit)
            end = hit.end
        elif hit.is_error and not disjoint[-1].is_error:
            disjoint[-1] = hit
            end = hit.end
    return disjoint


def _split_hits(cells: Cells, offices: frozenset[str]) -> Iterator[tuple[int, Match]]:
    """Yield (cell index, hit) for each fragment of a number that is split over neighbouring cells.

    A ``position`` and a run's ``at`` count only the row's digits. A run's ``start`` and ``end`` are offsets
    in the row's text.
    """
    cell_starts = [0, *accumulate(len(text) + 1 for _, text in cells)]
    row = without_codes(normalise(CELL.join(text for _, text in cells)))
    if not _SPLIT_DIGITS.search(row):
        return
    numbers = Numbers.of(row, NumberLabel.NONE, offices)
    headings = [label_of_heading(heading) for heading, _ in cells]
    is_generic_column = [bool(FREE_HEADING.fullmatch(heading.strip().upper())) for heading, _ in cells]
    for position in numbers.joined.starts:
        split = _split_at(numbers, position)
        if split is None:
            continue
        kind, length = split
        runs = numbers.joined.runs_within(position, length)
        indexes = [bisect_right(cell_starts, run.start) - 1 for run in runs]
        if kind in _CONFIRMING_LABELS:
            labels = {numbers.near(position), *(headings[index] for index in indexes)}
            # An amount or a count has no leading zero, but a piece of a longer number may.
            has_leading_zero = any(numbers.joined.digits[run.at] == "0" for run in runs[1:])
            has_generic_headings = all(is_generic_column[index] for index in indexes)
            is_likely = kind != "citizen-id-15" and (has_leading_zero or has_generic_headings)
            if _CONFIRMING_LABELS[kind] not in labels and not is_likely:
                continue
        numbers.mark_taken(position, length)
        for index in dict.fromkeys(indexes):
            cell_runs = [run for run, other in zip(runs, indexes, strict=True) if other == index]
            yield (
                index,
                error(kind, cell_runs[0].start - cell_starts[index], cell_runs[-1].end - cell_starts[index]),
            )


def _split_at(numbers: Numbers, position: int) -> tuple[str, int] | None:
    """Return the kind and length of the number that begins at ``position`` and spans several cells."""
    if numbers.taken[position]:
        return None
    for length in _SPLIT_LENGTHS:
        # A WIDE gap between digits is a border of cells or a few words. A FAR gap is too long to join.
        if numbers.gap(position, length) != WIDE or not _is_split_only_by_cells(numbers, position, length):
            continue
        digits = numbers.digits_at(position, length)
        grouping = numbers.joined.shape(position, length)
        if kind := _kind_of_split_number(digits, grouping, numbers.offices):
            return kind, length
    return None


def _kind_of_split_number(digits: str, grouping: tuple[int, ...], offices: frozenset[str]) -> str:
    """Return the kind of ``digits``, or "" unless they are valid and grouped as people write that kind."""
    is_grouped_like_id = len(digits) == _ID_LENGTH and max(grouping) >= 6 and len(grouping) <= 5
    if is_grouped_like_id and (kind := identity_kind(digits)):
        return kind
    if grouping in _MOBILE_GROUPINGS and is_mobile(digits) and digits not in offices:
        return "mobile"
    if not digits.isdigit():
        return ""
    if grouping in _CARD_GROUPINGS and is_domestic_card(digits):
        return "bank-card"
    if grouping in _OLD_ID_GROUPINGS and is_old_citizen_id(digits):
        return "citizen-id-15"
    return ""


def _is_split_only_by_cells(numbers: Numbers, position: int, length: int) -> bool:
    """Return whether the only wide gaps are borders of cells, and no digit group is a date or an amount."""
    joined = numbers.joined
    text = numbers.text
    runs = joined.runs_within(position, length)
    for before, after in pairwise(runs):
        gap = joined.gaps[after.at]
        if gap == FAR or (gap == WIDE and CELL not in text[before.end : after.start]):
            return False
    return not is_part_of_date_or_amount(text, runs)
