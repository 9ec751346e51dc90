"""Detects identity numbers, and tracks which digits of a text a detector has claimed.

An identity number has 18 characters: region (6), date of birth (8), sequence (3) and check digit. An "old"
one has 15 digits, with a two-digit year and no check digit. ``digit_runs`` explains runs, and the gaps
NEAR, WEAK, WIDE and FAR.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from itertools import pairwise

from generator.privacy.detectors.check_digits import (
    has_organisation,
    is_citizen_id,
    is_credit_code,
    is_domestic_card,
    is_foreign_permit,
    is_mobile,
    is_old_citizen_id,
    is_permit_region,
)
from generator.privacy.detectors.digit_runs import FAR, NEAR, WEAK, WIDE, JoinedDigits, join_digits
from generator.privacy.detectors.false_positives import is_part_of_date_or_amount
from generator.privacy.detectors.number_labels import NumberLabel, label_before
from generator.privacy.leaks import Match, error

# A separator or "and" between two numbers, after which the second has the label of the first.
_LIST_MARKS = re.compile("[、,;/和及与]{1,2} ?")
_OLD_ID_GROUPINGS = ((6, 6, 3), (6, 9), (12, 3))
_NON_ID_LABELS = (NumberLabel.DOCUMENT, NumberLabel.CREDIT, NumberLabel.PLACE)


@dataclass(slots=True)
class Numbers:
    """The digits of one normalised text, their labels, and which digits are claimed.

    A detector claims digits so that later detectors skip them. A label is the word that says what a number
    is. A ``position`` is an index into the joined digits.
    """

    joined: JoinedDigits
    heading: NumberLabel  # the label of the column
    offices: frozenset[str]  # the public phone numbers
    taken: bytearray  # 1 for each claimed digit
    hits: list[Match] = field(default_factory=list)
    labels: dict[int, NumberLabel] = field(default_factory=dict)  # the labels found so far, by index of run

    @classmethod
    def of(cls, text: str, heading: NumberLabel, offices: frozenset[str]) -> Numbers:
        """Return the numbers of a normalised ``text``; no digit is claimed yet."""
        joined = join_digits(text)
        return cls(joined, heading, offices, bytearray(len(joined.digits) + 1))

    @property
    def text(self) -> str:
        """Return the normalised text."""
        return self.joined.text

    def digits_at(self, position: int, length: int) -> str:
        """Return ``length`` joined digits from ``position``."""
        return self.joined.digits[position : position + length]

    def gap(self, position: int, length: int) -> int:
        """Return the widest gap inside ``length`` digits; FAR unless they are unclaimed and end a run."""
        if self.taken.find(1, position, position + length) >= 0:
            return FAR
        gap = self.joined.gap_within(position, length)
        if gap == FAR or not self.joined.is_edge(position + length):
            return FAR
        return WIDE if gap == WEAK and not self._is_plausibly_grouped(position, length) else gap

    def _is_plausibly_grouped(self, position: int, length: int) -> bool:
        """Return whether all groups have the same separator, or else none is a date or an amount."""
        runs = self.joined.runs_within(position, length)
        between = {self.text[before.end : after.start] for before, after in pairwise(runs)} - {""}
        return len(between) == 1 or not is_part_of_date_or_amount(self.text, runs)

    def near(self, position: int) -> NumberLabel:
        """Return the label in the words before the run at ``position``, or before the list that it is in."""
        index = self.joined.run_index(position)
        label = NumberLabel.NONE
        for earlier in range(index, -1, -1):
            if earlier in self.labels:
                label = self.labels[earlier]
                break
            label = label_before(self.text, self.joined.runs[earlier].start)
            if label is not NumberLabel.NONE or not self._continues_list(earlier):
                break
        self.labels[index] = label
        return label

    def _continues_list(self, index: int) -> bool:
        runs = self.joined.runs
        return index > 0 and bool(_LIST_MARKS.fullmatch(self.text, runs[index - 1].end, runs[index].start))

    def label(self, position: int) -> NumberLabel:
        """Return the label before the run at ``position``, or else the label of its column."""
        preceding_label = self.near(position)
        return self.heading if preceding_label is NumberLabel.NONE else preceding_label

    def run_length(self, position: int) -> int:
        """Return the length of the run at ``position``."""
        run = self.joined.runs[self.joined.run_index(position)]
        return run.end - run.start

    def mark_taken(self, position: int, length: int) -> None:
        """Claim ``length`` digits from ``position`` without a hit, so that other detectors skip them."""
        self.taken[position : position + length] = b"\1" * length

    def take(self, kind: str, position: int, length: int) -> bool:
        """Claim ``length`` digits from ``position`` as a personal number of ``kind``."""
        self.mark_taken(position, length)
        self.hits.append(error(kind, *self.joined.span(position, length)))
        return True

    def claim(self, claim: Callable[[Numbers, int], bool], positions: Iterable[int]) -> None:
        """Call the detector ``claim`` on each run at ``positions`` that is still unclaimed."""
        digits = self.joined.digits
        for position in positions:
            if not self.taken[position] and digits[position] != "X":
                claim(self, position)


def claim_identity(numbers: Numbers, position: int) -> bool:
    """Claim a citizen's or a foreigner's identity number that begins at ``position``."""
    digits = numbers.digits_at(position, 18)
    kind = identity_kind(digits)
    if kind and not _is_credit_code(numbers, position, digits):
        gap = numbers.gap(position, 18)
        if gap < WIDE or (gap == WIDE and _is_one_number(numbers, position)):
            return numbers.take(kind, position, 18)
    length = numbers.run_length(position)
    if numbers.digits_at(position + length, 1) == "X" and numbers.joined.gaps[position + length] == NEAR:
        length += 1
    if length > 18 and _claim_inside(numbers, position, length):
        return True
    return _claim_old(numbers, position) or _claim_labelled(numbers, position)


def _is_credit_code(numbers: Numbers, position: int, digits: str) -> bool:
    return (
        numbers.label(position) is NumberLabel.CREDIT and is_credit_code(digits) and has_organisation(digits)
    )


def _claim_inside(numbers: Numbers, position: int, length: int) -> bool:
    """Claim an identity number that begins or ends a longer run, as where columns have run together."""
    digits = numbers.digits_at(position, length)
    if "citizen-id" in _concatenated_kinds(digits):
        return numbers.take("citizen-id", position, length)
    if numbers.label(position) in _NON_ID_LABELS or length > 60:
        return False
    for start in (0, length - 18):
        if is_citizen_id(digits[start : start + 18]):
            return numbers.take("citizen-id", position + start, 18)
    return False


def identity_kind(digits: str) -> str:
    """Return "citizen-id" or "residence-permit" for a valid number of 18 characters, and otherwise ""."""
    if len(digits) < 18 or not digits[:17].isdigit():
        return ""
    if is_citizen_id(digits):
        return "residence-permit" if is_permit_region(digits) else "citizen-id"
    return "residence-permit" if is_foreign_permit(digits) else ""


def _is_one_number(numbers: Numbers, position: int) -> bool:
    """Return whether 18 digits separated by words come in few and long enough groups to be one number."""
    joined = numbers.joined
    group_lengths = joined.shape(position, 18)
    if numbers.label(position) is NumberLabel.ID:
        return len(group_lengths) <= 8
    if len(group_lengths) > 4 or max(group_lengths) < 6:
        return False
    return not is_part_of_date_or_amount(joined.text, joined.runs_within(position, 18))


def _claim_old(numbers: Numbers, position: int) -> bool:
    digits = numbers.digits_at(position, 15)
    if len(digits) < 15 or not digits.isdigit() or not is_old_citizen_id(digits):
        return False
    gap = numbers.gap(position, 15)
    label = numbers.label(position)
    if gap == FAR or label in _NON_ID_LABELS:
        return False
    if label is not NumberLabel.ID and gap != NEAR:
        is_grouped_as_id = gap != WIDE and numbers.joined.shape(position, 15) in _OLD_ID_GROUPINGS
        if not is_grouped_as_id:
            return False
    start, _ = numbers.joined.span(position, 15)
    is_decimal = numbers.text[start + 6] == "."
    return not is_decimal and numbers.take("citizen-id-15", position, 15)


def _claim_labelled(numbers: Numbers, position: int) -> bool:
    """Claim what its label calls an identity number although its check digit or its day is wrong."""
    if numbers.joined.gap_within(position, 14) > WEAK or numbers.label(position) is not NumberLabel.ID:
        return False
    for size in (18, 15):
        if numbers.gap(position, size) <= WEAK and numbers.joined.shape(position, size)[0] >= 4:
            return numbers.take("citizen-id", position, size)
    size = numbers.run_length(position)
    return (
        14 <= size <= 20
        and numbers.gap(position, size) == NEAR
        and numbers.take("citizen-id", position, size)
    )


def _concatenated_kinds(digits: str) -> list[str]:
    """Return the kinds of the numbers that an overlong run concatenates; [] when it does not split."""
    if not digits:
        # The list must not be empty, because that would mean failure.
        return ["end"]
    if len(digits) > 60 or digits == "X":
        return []
    if len(digits) == 2:  # a 残疾人证 adds kind and grade to the citizen's number
        return ["grade"] if digits[0] in "1234567" and digits[1] in "1234" else []
    for length, kind, is_valid in _CONCATENABLE_NUMBERS:
        prefix = digits[:length]
        is_whole = len(prefix) == length and (prefix.isdigit() or kind == "citizen-id")
        if is_whole and is_valid(prefix) and (rest := _concatenated_kinds(digits[length:])):
            return [kind, *rest]
    return []


_CONCATENABLE_NUMBERS: tuple[tuple[int, str, Callable[[str], bool]], ...] = (
    (18, "citizen-id", is_citizen_id),
    (11, "mobile", is_mobile),
    (19, "bank-card", is_domestic_card),
    (16, "bank-card", is_domestic_card),
)
