"""Detects bank cards, accounts of 一卡通 and passbooks, and social-security cards.

The ``claim_*`` functions are detectors that ``Numbers.claim`` runs. A ``position`` is an index into the
joined digits.

一卡通 is the card to which subsidies are paid. To "claim" digits is to report them, so that later detectors
skip them. ``digit_runs`` explains runs, and the gaps NEAR, WEAK, WIDE and FAR.
"""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.check_digits import is_card, is_credit_code, is_domestic_card
from generator.privacy.detectors.digit_runs import NEAR, WEAK
from generator.privacy.detectors.false_positives import (
    is_coordinate,
    is_dated_serial,
    is_invoice_number,
    is_quantity,
)
from generator.privacy.detectors.identity_numbers import Numbers
from generator.privacy.detectors.number_labels import NumberLabel

_NON_CARD_LABELS = (NumberLabel.DOCUMENT, NumberLabel.CREDIT, NumberLabel.PLACE)
_KIND_BY_LABEL = {NumberLabel.ACCOUNT: "account", NumberLabel.SOCIAL: "social-card"}
_CARD_FIRST_DIGITS = frozenset("234569")
_UNLABELLED_LENGTHS = range(15, 22)
# Words for an account, a card, a passbook, or paying into one.
_ACCOUNT_WORD = lazy_regex("[账帐][号户]|卡|折|[转打汇]入|ACCOUNT|CARD")


def claim_card(numbers: Numbers, position: int) -> bool:
    """Claim a number whose issuer, length and check digit are those of a bank card."""
    if numbers.joined.digits[position] not in _CARD_FIRST_DIGITS:
        return False
    for length in (19, 18, 17, 16):
        digits = numbers.digits_at(position, length)
        if len(digits) < length or not digits.isdigit() or not _is_valid_card(numbers, position, digits):
            continue
        gap = numbers.gap(position, length)
        is_card_format = gap == NEAR or (
            gap == WEAK and _is_card_grouping(numbers.joined.shape(position, length))
        )
        if is_card_format and not _touches_letters(numbers, position, length):
            return numbers.take("bank-card", position, length)
    return False


def _is_valid_card(numbers: Numbers, position: int, digits: str) -> bool:
    if numbers.label(position) in _NON_CARD_LABELS:
        # One document number in a thousand passes as a card, so require the form that villagers' cards have.
        # 62 begins the number of a UnionPay card.
        return digits.startswith("62") and len(digits) in (16, 19) and is_domestic_card(digits)
    if is_domestic_card(digits):
        return True
    return is_card(digits) and not is_dated_serial(digits) and not is_credit_code(digits)


def _is_card_grouping(group_lengths: tuple[int, ...]) -> bool:
    if set(group_lengths) == {1}:
        return True
    # Two groups of seven or eight digits are two telephone numbers.
    return len(group_lengths) <= 6 and min(group_lengths[:-1]) >= 3 and max(group_lengths) != 8


def claim_account(numbers: Numbers, position: int) -> bool:
    """Claim a number that its label calls an account, or an unlabelled one that is as long as an account."""
    length = numbers.run_length(position)
    if length < 4:
        return False
    label = numbers.label(position)
    kind = _KIND_BY_LABEL.get(label)
    groups = _length_in_groups_of_four(numbers, position) if length == 4 else 0
    if is_invoice_number(numbers.digits_at(position, groups or length)) and not _is_called_account(
        numbers, position
    ):
        numbers.mark_taken(position, groups or length)
        return False
    if groups and label not in _NON_CARD_LABELS:
        return numbers.take(kind or "account", position, groups)
    if numbers.gap(position, length) != NEAR or _touches_letters(numbers, position, length):
        return False
    if kind is not None:
        return _is_labelled(numbers, position, length) and numbers.take(kind, position, length)
    if label in _NON_CARD_LABELS or not _is_unlabelled_account(numbers, position, length):
        return False
    return numbers.take("account", position, length)


def _is_called_account(numbers: Numbers, position: int) -> bool:
    """Return whether a number is called an account, and not only written after a payee or a bank."""
    start = numbers.joined.span(position, 1)[0]
    before = numbers.text[max(0, start - 24) : start]
    if numbers.near(position) is NumberLabel.NONE:
        return numbers.heading in _KIND_BY_LABEL
    return numbers.near(position) in _KIND_BY_LABEL and _ACCOUNT_WORD.search(before) is not None


def _is_labelled(numbers: Numbers, position: int, length: int) -> bool:
    start, end = numbers.joined.span(position, length)
    has_other_text = numbers.text[:start].strip() or numbers.text[end:].strip()
    # A number that fills its cell has its label from the column's heading.
    is_column = numbers.near(position) is NumberLabel.NONE and not has_other_text
    shortest = 6 if is_column else 8
    if not shortest <= length <= 30:
        return False
    is_timestamp = (
        not is_column and length in (8, 14) and is_dated_serial(numbers.digits_at(position, length))
    )
    return not is_timestamp and not is_quantity(numbers.text, start, end)


def _is_unlabelled_account(numbers: Numbers, position: int, length: int) -> bool:
    digits = numbers.digits_at(position, length)
    if length not in _UNLABELLED_LENGTHS or is_dated_serial(digits) or is_credit_code(digits):
        return False
    start, end = numbers.joined.span(position, length)
    if numbers.text.endswith(".", 0, start):
        return False
    return not is_coordinate(numbers.text, start, end, NumberLabel.NONE)


def _length_in_groups_of_four(numbers: Numbers, position: int) -> int:
    """Return how many digits appear in four or more groups of four, as on cards; years do not count."""
    joined = numbers.joined
    length = 0
    while (
        length < 20
        and numbers.gap(position + length, 4) == NEAR
        and (length == 0 or joined.gaps[position + length] == WEAK)
    ):
        if numbers.digits_at(position + length, 2) in ("19", "20"):
            return 0
        length += 4
    digits = numbers.digits_at(position, length)
    if length < 16 or not digits.isdigit():
        return 0
    if length > 16 or digits.startswith("62") or numbers.label(position) in _KIND_BY_LABEL:
        return length
    return 0


def _touches_letters(numbers: Numbers, position: int, length: int) -> bool:
    start, end = numbers.joined.span(position, length)
    before = numbers.text[max(0, start - 4) : start]
    after = numbers.text[end : end + 1]
    # These letters are labels, and not part of a code. ZH abbreviates 账号 (account number).
    is_after_letter = (
        before[-1:].isascii() and before[-1:].isalpha() and not before.endswith(("CARD", "NO", "ZH"))
    )
    return is_after_letter or (after.isascii() and after.isalpha())
