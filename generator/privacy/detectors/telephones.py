"""Detects mobile and landline numbers, other than those of offices.

The ``claim_*`` functions are detectors that ``Numbers.claim`` runs; ``at`` is an index in the joined digits.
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


def claim_mobile(numbers: Numbers, at: int) -> bool:
    """Claim a mobile number that begins at ``at``, with or without the code of the country."""
    if numbers.joined.digits[at] not in "018":
        return False
    for code, length in _COUNTRY:
        subscriber = at + len(code)
        digits = numbers.digits_at(subscriber, 11)
        if (
            not is_mobile(digits)
            or not numbers.joined.digits.startswith(code, at)
            or (code and _is_decimal(numbers, at))
        ):
            continue
        gap = numbers.gap(at, length)
        if gap == FAR or not _is_mobile_in_context(numbers, at, subscriber, gap):
            continue
        if digits in numbers.offices:
            numbers.mark_taken(at, length)
            return False
        return numbers.take("mobile", at, length)
    return False


def _is_decimal(numbers: Numbers, at: int) -> bool:
    """Return whether the run at ``at`` is what appears before a decimal point."""
    end = numbers.joined.runs[numbers.joined.run_index(at)].end
    return numbers.text[end : end + 1] == "."


def _is_country_code(numbers: Numbers, at: int) -> bool:
    """Return whether the run at ``at`` is written as the code of a country."""
    start = numbers.joined.span(at, 1)[0]
    is_code = numbers.joined.digits[at] == "0" or numbers.text[max(0, start - 1) : start] == "+"
    return is_code and not _is_decimal(numbers, at)


def _is_mobile_in_context(numbers: Numbers, at: int, subscriber: int, gap: int) -> bool:
    joined, text = numbers.joined, numbers.text
    start, end = joined.span(at, subscriber + 11 - at)
    label = numbers.label(at)
    if gap == WIDE:
        return label is NumberLabel.PHONE and min(joined.shape(subscriber, 11)) >= 3
    if gap == WEAK and not _is_mobile_grouping(numbers, at, subscriber, label):
        return False
    if (
        numbers.near(at) is NumberLabel.DOCUMENT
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


def _is_mobile_grouping(numbers: Numbers, begin: int, at: int, label: NumberLabel) -> bool:
    joined = numbers.joined
    group_lengths = joined.shape(at, 11)
    if group_lengths not in _MOBILE_GROUPINGS:
        return False
    if len(group_lengths) == 11:
        return joined.gaps[at] >= WIDE and joined.gaps[at + 11] >= WIDE
    if label is NumberLabel.PHONE or len(group_lengths) == 1 or at - begin > 1:
        return True
    return (
        group_lengths in _USUAL_GROUPINGS
        and not is_in_hyphens(numbers.text, joined.span(at, 11)[0])
        and _is_apart(numbers, at)
    )


def _is_apart(numbers: Numbers, at: int) -> bool:
    """Return whether the digit groups of a mobile number are not part of a longer list of figures."""
    joined, text = numbers.joined, numbers.text
    start, end = joined.span(at, 11)
    inner = text[joined.runs[joined.run_index(at)].end]
    is_first = joined.gaps[at] != WEAK or bool(numbers.taken[at - 1]) or text[start - 1] != inner
    after = at + 11
    is_last = joined.gaps[after] != WEAK or text[end] != inner or is_mobile(numbers.digits_at(after, 11))
    return is_first and is_last


def claim_landline(numbers: Numbers, at: int) -> bool:
    """Claim a landline with its area code, or without one where the words or the column say telephone."""
    if numbers.joined.digits[at] == "0":
        for length in (12, 11, 10):
            if not is_landline(numbers.digits_at(at, length)):
                continue
            gap = numbers.gap(at, length)
            if gap <= WEAK:
                is_area = gap == NEAR or numbers.joined.shape(at, length)[0] in (3, 4)
                return is_area and _claim_unless_office(numbers, at, length, gap)
    return _claim_with_country_code(numbers, at) or _claim_local(numbers, at)


def _claim_with_country_code(numbers: Numbers, at: int) -> bool:
    for code in ("0086", "86"):
        if not numbers.joined.digits.startswith(code, at) or not _is_country_code(numbers, at):
            continue
        for length in (len(code) + 11, len(code) + 10, len(code) + 9):
            line = "0" + numbers.digits_at(at + len(code), length - len(code))
            if numbers.gap(at, length) == WEAK and is_landline(line):
                return _claim_unless_office(numbers, at, length, WEAK, code)
    return False


def _claim_local(numbers: Numbers, at: int) -> bool:
    if numbers.label(at) is not NumberLabel.PHONE or numbers.joined.gaps[at] <= WEAK:
        return False
    for length in (8, 7):
        gap = numbers.gap(at, length)
        digits = numbers.digits_at(at, length)
        is_whole = gap == NEAR or (
            gap == WEAK
            and numbers.joined.shape(at, length) in ((4, 4), (3, 4))
            and not _is_decimal(numbers, at)
        )
        if not is_whole or digits[0] not in "2345678":
            continue
        is_day = is_dated_serial(digits) and numbers.heading is not NumberLabel.PHONE
        if not is_day and not is_quantity(numbers.text, *numbers.joined.span(at, length)):
            return _claim_unless_office(numbers, at, length, gap)
    return False


def _claim_unless_office(numbers: Numbers, at: int, length: int, gap: int, code: str = "") -> bool:
    digits = numbers.digits_at(at, length)
    if code:
        digits = "0" + digits.removeprefix(code)
    if digits in numbers.offices or (length < 9 and any(line.endswith(digits) for line in numbers.offices)):
        numbers.mark_taken(at, length)
        return False
    text = numbers.text
    label = numbers.label(at)
    start, end = numbers.joined.span(at, length)
    before = text[max(0, start - 1) : start]
    if (
        (gap == NEAR and label in _NON_PHONE_LABELS)
        or is_coordinate(text, start, end, label)
        or (before.isascii() and before.isalpha())
    ):
        return False
    if label is not NumberLabel.PHONE and (
        is_in_hyphens(text, start) or (gap == NEAR and label in _OTHER_LABELS)
    ):
        return False
    numbers.take("landline", at, length)
    beside = text[max(0, start - _CONTEXT_LENGTH) : start]
    if _OFFICE.search(beside) and not _HOME.search(beside):
        # Probably an office missing from the contacts: a warning, so that nothing is held back.
        numbers.hits[-1] = warning("landline", start, end)
    return True
