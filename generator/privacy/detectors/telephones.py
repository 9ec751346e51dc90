"""Detects mobile and landline numbers, other than those of offices.

The ``claim_*`` functions are detectors that ``Numbers.claim`` runs. A ``position`` is an index into the
joined digits.

To "claim" digits is to report them, so that later detectors skip them. ``digit_runs`` explains runs, and
the gaps NEAR, WEAK, WIDE and FAR. A "grouping" is the lengths of a number's runs: (3, 4, 4) for a mobile
number that is written with two spaces.
"""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.check_digits import is_landline, is_mobile
from generator.privacy.detectors.digit_runs import FAR, NEAR, WEAK, WIDE
from generator.privacy.detectors.false_positives import (
    is_coordinate,
    is_dated_serial,
    is_in_hyphens,
    is_quantity,
)
from generator.privacy.detectors.identity_numbers import Numbers
from generator.privacy.detectors.number_labels import NumberLabel
from generator.privacy.leaks import warning

_MOBILE_GROUPINGS = frozenset(
    {
        (11,),
        (3, 4, 4),
        (3, 8),
        (7, 4),
        (4, 4, 3),
        (3, 3, 5),
        (4, 3, 4),
        (5, 6),
        (6, 5),
        (3, 5, 3),
        (2, 9),
        (1, 10),
    }
    | {(1,) * 11, (3, 2, 2, 2, 2), (3, 2, 3, 3), (3, 3, 2, 3), (3, 4, 2, 2), (1, 3, 3, 4), (4, 7)}
)
_USUAL_GROUPINGS = frozenset({(3, 4, 4), (3, 8), (7, 4), (3, 3, 5), (1, 10)})
# What may precede the eleven digits of a mobile number, and the length of both together.
_COUNTRY = (("0086", 15), ("86", 13), ("0", 12), ("", 11))
_CENTS = lazy_regex(r"\.[0-9]{2}(?![0-9])")
_LETTERS_BEFORE = lazy_regex("[A-Z]{0,9}$")
_LETTERS_AFTER = lazy_regex("[A-Z]{0,9}")
# Few letters beside eleven digits make a serial number, unless they say telephone; names are longer.
_TELEPHONE_LETTERS = ("", "TEL", "WX", "VX", "V", "QQ", "T", "M", "P", "MOB", "PH", "X")
_OFFICE = lazy_regex(
    "监督|举报|投诉|值班|值守|服务|办公|窗口|热线|中心|委员会|政府|派出所|农经站|[局办站所院科室]|公司|"
    "合作社|学校|村委|居委|咨询|报名|OFFICE|COMMITTEE|GOVERNMENT|HOTLINE|CENTRE|STATION|SCHOOL"
)
_HOME = lazy_regex("宅电|家庭|家中|家里|本人|个人|户主|家属|亲属|先生|女士|同志|HOME|FAMILY|PERSONAL")
_CONTEXT_LENGTH = 24
_OTHER_LABELS = (NumberLabel.ACCOUNT, NumberLabel.PASSPORT, NumberLabel.ID, NumberLabel.SOCIAL)
_NON_PHONE_LABELS = (NumberLabel.DOCUMENT, NumberLabel.CREDIT, NumberLabel.PLACE)


def claim_mobile(numbers: Numbers, position: int) -> bool:
    """Claim a mobile number that begins at ``position``, with or without the code of the country."""
    if numbers.joined.digits[position] not in "018":
        return False
    for code, length in _COUNTRY:
        subscriber = position + len(code)
        digits = numbers.digits_at(subscriber, 11)
        if (
            not is_mobile(digits)
            or not numbers.joined.digits.startswith(code, position)
            or (code and _is_decimal(numbers, position))
        ):
            continue
        gap = numbers.gap(position, length)
        if gap == FAR or not _is_mobile_in_context(numbers, position, subscriber, gap):
            continue
        if digits in numbers.offices:
            numbers.mark_taken(position, length)
            return False
        return numbers.take("mobile", position, length)
    return False


def _is_decimal(numbers: Numbers, position: int) -> bool:
    """Return whether the run at ``position`` is what appears before a decimal point."""
    end = numbers.joined.runs[numbers.joined.run_index(position)].end
    return numbers.text[end : end + 1] == "."


def _is_country_code(numbers: Numbers, position: int) -> bool:
    """Return whether the run at ``position`` is written as the code of a country."""
    start = numbers.joined.span(position, 1)[0]
    is_code = numbers.joined.digits[position] == "0" or numbers.text[max(0, start - 1) : start] == "+"
    return is_code and not _is_decimal(numbers, position)


def _is_mobile_in_context(numbers: Numbers, position: int, subscriber: int, gap: int) -> bool:
    joined = numbers.joined
    text = numbers.text
    start, end = joined.span(position, subscriber + 11 - position)
    label = numbers.label(position)
    if gap == WIDE:
        return label is NumberLabel.PHONE and min(joined.shape(subscriber, 11)) >= 3
    if gap == WEAK and not _is_mobile_grouping(numbers, position, subscriber, label):
        return False
    if (
        numbers.near(position) is NumberLabel.DOCUMENT
        or is_coordinate(text, start, end, label)
        or _CENTS.match(text, end, end + 4)
    ):
        return False
    if text[max(0, start - 3) : start].lstrip("-+ ,") == "0.":
        return False
    before = _LETTERS_BEFORE.search(text[max(0, start - 9) : start])
    after = _LETTERS_AFTER.match(text, end)
    return all(
        match is None or len(match[0]) > 3 or match[0] in _TELEPHONE_LETTERS for match in (before, after)
    )


def _is_mobile_grouping(numbers: Numbers, begin: int, position: int, label: NumberLabel) -> bool:
    joined = numbers.joined
    group_lengths = joined.shape(position, 11)
    if group_lengths not in _MOBILE_GROUPINGS:
        return False
    if len(group_lengths) == 11:
        return joined.gaps[position] >= WIDE and joined.gaps[position + 11] >= WIDE
    if label is NumberLabel.PHONE or len(group_lengths) == 1 or position - begin > 1:
        return True
    return (
        group_lengths in _USUAL_GROUPINGS
        and not is_in_hyphens(numbers.text, joined.span(position, 11)[0])
        and _is_apart(numbers, position)
    )


def _is_apart(numbers: Numbers, position: int) -> bool:
    """Return whether the digit groups of a mobile number are not part of a longer list of figures."""
    joined = numbers.joined
    text = numbers.text
    start, end = joined.span(position, 11)
    inner = text[joined.runs[joined.run_index(position)].end]
    is_first = joined.gaps[position] != WEAK or bool(numbers.taken[position - 1]) or text[start - 1] != inner
    after = position + 11
    is_last = joined.gaps[after] != WEAK or text[end] != inner or is_mobile(numbers.digits_at(after, 11))
    return is_first and is_last


def claim_landline(numbers: Numbers, position: int) -> bool:
    """Claim a landline with its area code, or without one where the words or the column say telephone."""
    if numbers.joined.digits[position] == "0":
        for length in (12, 11, 10):
            if not is_landline(numbers.digits_at(position, length)):
                continue
            gap = numbers.gap(position, length)
            if gap <= WEAK:
                is_area = gap == NEAR or numbers.joined.shape(position, length)[0] in (3, 4)
                return is_area and _claim_unless_office(numbers, position, length, gap)
    return _claim_with_country_code(numbers, position) or _claim_local(numbers, position)


def _claim_with_country_code(numbers: Numbers, position: int) -> bool:
    for code in ("0086", "86"):
        if not numbers.joined.digits.startswith(code, position) or not _is_country_code(numbers, position):
            continue
        for length in (len(code) + 11, len(code) + 10, len(code) + 9):
            line = "0" + numbers.digits_at(position + len(code), length - len(code))
            if numbers.gap(position, length) == WEAK and is_landline(line):
                return _claim_unless_office(numbers, position, length, WEAK, code)
    return False


def _claim_local(numbers: Numbers, position: int) -> bool:
    if numbers.label(position) is not NumberLabel.PHONE or numbers.joined.gaps[position] <= WEAK:
        return False
    for length in (8, 7):
        gap = numbers.gap(position, length)
        digits = numbers.digits_at(position, length)
        is_whole = gap == NEAR or (
            gap == WEAK
            and numbers.joined.shape(position, length) in ((4, 4), (3, 4))
            and not _is_decimal(numbers, position)
        )
        if not is_whole or digits[0] not in "2345678":
            continue
        is_day = is_dated_serial(digits) and numbers.heading is not NumberLabel.PHONE
        if not is_day and not is_quantity(numbers.text, *numbers.joined.span(position, length)):
            return _claim_unless_office(numbers, position, length, gap)
    return False


def _claim_unless_office(numbers: Numbers, position: int, length: int, gap: int, code: str = "") -> bool:
    digits = numbers.digits_at(position, length)
    if code:
        digits = "0" + digits.removeprefix(code)
    # A number without its area code is compared with the ends of the offices' numbers.
    is_local_office = length < 9 and any(line.endswith(digits) for line in numbers.offices)
    if digits in numbers.offices or is_local_office:
        numbers.mark_taken(position, length)
        return False
    text = numbers.text
    label = numbers.label(position)
    start, end = numbers.joined.span(position, length)
    before = text[max(0, start - 1) : start]
    follows_letter = before.isascii() and before.isalpha()
    if gap == NEAR and label in _NON_PHONE_LABELS:
        return False
    if follows_letter or is_coordinate(text, start, end, label):
        return False
    has_other_label = gap == NEAR and label in _OTHER_LABELS
    if label is not NumberLabel.PHONE and (has_other_label or is_in_hyphens(text, start)):
        return False
    numbers.take("landline", position, length)
    beside = text[max(0, start - _CONTEXT_LENGTH) : start]
    if _OFFICE.search(beside) and not _HOME.search(beside):
        # Probably an office missing from the contacts: a warning, so that nothing is held back.
        numbers.hits[-1] = warning("landline", start, end)
    return True
