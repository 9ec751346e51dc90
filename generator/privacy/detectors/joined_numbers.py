"""Decides whether digit groups split by the layout form one personal number.

For example, a card number may be wrapped over two lines of a narrow cell, or written with one digit in each
box of a form. A number is "proven" if its check digit is valid.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.check_digits import (
    is_citizen_id,
    is_domestic_card,
    is_foreign_permit,
    is_mobile,
)
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.normalise import normalise
from generator.privacy.detectors.number_labels import NumberLabel, label_before, label_of_heading

MOST_DIGITS = 24
# A group of digits that is not part of an amount, a date, a time or a code with letters.
GROUP = lazy_regex(
    r"(?<![0-9])(?<![0-9][.A-WYZ])(?<![¥￥])(?:[0-9]+X?|(?<![A-Z])X)"
    r"(?![0-9]|[A-Z][0-9A-Z]|[.:][0-9]|,[0-9]{3}(?![0-9])| ?[元万亩年月日%])"
)
# The word that the detectors take for each label.
_LABEL_WORDS = {
    NumberLabel.ID: "身份证号",
    NumberLabel.SOCIAL: "社保卡号",
    NumberLabel.ACCOUNT: "账号",
    NumberLabel.PASSPORT: "护照号",
    NumberLabel.PHONE: "电话",
}
NOT_PERSONAL = (NumberLabel.DOCUMENT, NumberLabel.CREDIT)
_MIN_DIGITS_PER_CELL = 6
_SHORTEST_ACCOUNT = 12
_LONGEST_LABEL = 14
_LABEL_END = lazy_regex(r"(?:[号码证卡折]|电话|手机|方式|[账帐]户|TEL|NO)[\s:.)为是]*$")
_DAY = lazy_regex("20[2-4][0-9]-?[01][0-9]-?[0-3][0-9]")


def is_proven(digits: str) -> bool:
    """Return whether digits are an identity number or a domestic card with a valid check digit."""
    return _is_identity(digits) or (digits.isdigit() and is_domestic_card(digits))


def _is_identity(digits: str) -> bool:
    return (
        len(digits) == 18 and digits[:17].isdigit() and (is_citizen_id(digits) or is_foreign_permit(digits))
    )


def joined_number(
    groups: Sequence[str], label: NumberLabel, *, is_running: bool, is_column: bool = False
) -> str:
    """Return ``groups`` as one labelled text for the detectors, or "" unless they are one personal number.

    Figures in neighbouring cells can join to any number by chance, so a check digit or a label is required.
    If the groups continue as running text does (``is_running``), the form of a mobile number is enough.
    ``is_column`` means that more figures of their length appear above or below them.
    """
    digits = "".join(groups)
    if "X" in digits[:-1] or len(digits) > MOST_DIGITS:
        return ""
    # One in ten random numbers has a valid card check digit, so a card must also be written like one.
    is_card = (
        digits.startswith("62")
        and len(digits) in (16, 19)
        and _is_laid_out_as_one(groups, is_running=is_running, is_column=is_column)
    )
    if _is_identity(digits):
        return digits
    if is_proven(digits) and (is_card or label in _LABEL_WORDS):
        return digits
    if len(groups) > 1:
        # A group that is a whole number by itself is not part of a longer one.
        for group in groups:
            if is_proven(group) or is_mobile(group):
                return ""
    may_be_phone = label is NumberLabel.PHONE or (is_running and label is not NumberLabel.DOCUMENT)
    if may_be_phone and is_mobile(digits):
        return digits
    return _labelled_number(groups, label)


def _is_laid_out_as_one(groups: Sequence[str], *, is_running: bool, is_column: bool) -> bool:
    """Return whether digit groups look like one number: running on, one to a box, or wrapped in a cell."""
    if len(groups) == 1 or is_running or set(map(len, groups)) == {1}:
        return True
    return not is_column and all(len(group) >= _MIN_DIGITS_PER_CELL for group in groups[:-1])


def _labelled_number(groups: Sequence[str], label: NumberLabel) -> str:
    """Return the label and the joined digits if the detectors report them as personal data, else ""."""
    digits = "".join(groups)
    is_account = label in (NumberLabel.ACCOUNT, NumberLabel.SOCIAL)
    is_short = len(digits) < (_SHORTEST_ACCOUNT if is_account else 10)
    if label not in _LABEL_WORDS:
        return ""
    if len(groups) > 1 and (is_short or any(map(_DAY.fullmatch, groups))):
        return ""
    text = f"{_LABEL_WORDS[label]} {digits}"
    is_reported = any(hit.is_error and hit.end == len(text) for hit in detect(text))
    return text if is_reported else ""


def is_serial(text: str, label: NumberLabel) -> bool:
    """Return whether a text is nothing but the number that ``label`` calls a document's."""
    digits = re.sub("[ :：-]", "", text)
    is_number = digits.isascii() and digits.isdigit()
    return label in NOT_PERSONAL and is_number and not is_proven(digits) and not is_mobile(digits)


def label_alone(text: str) -> NumberLabel:
    """Return the label that a text ends with, if it can head a number: 收款人 and 开户行 head names."""
    words = normalise(text).replace(" ", "")[-_LONGEST_LABEL:]
    return label_before(words, len(words)) if _LABEL_END.search(words) else NumberLabel.NONE


def rejoined_lines(text: str) -> Iterator[tuple[int, str]]:
    """Yield the numbered lines of a page's text, and the personal numbers that line breaks have split."""
    lines = [(number, line) for number, line in enumerate(text.split("\n"), 1) if line.strip()]
    texts = [normalise(line).strip() for _number, line in lines]
    last_joined = -1
    has_phones = False
    for index, (number, line) in enumerate(lines):
        # Vertical text has a line for each character.
        above = label_alone("".join(texts[max(0, index - _LONGEST_LABEL) : index]))
        if not is_serial(line, above):
            yield number, line
        has_phones = has_phones or label_of_heading(line) is NumberLabel.PHONE
        if index > last_joined and texts[index][-1:].isdigit():
            wrapped_number, count = _wrapped(texts, index, above, has_phones=has_phones)
            if not wrapped_number:
                continue
            # A number on a single line is yielded only if the detectors miss it in that line.
            if count > 1 or not any(hit.is_error for hit in detect(line)):
                last_joined = index + count - 2
                yield number, wrapped_number


def _wrapped(lines: Sequence[str], index: int, above: NumberLabel, *, has_phones: bool) -> tuple[str, int]:
    """Return the personal number that begins at the end of line ``index``, and how many lines it takes."""
    prefix = lines[index].rstrip("0123456789 -")
    label = label_alone(prefix) if prefix else above
    digit_groups = lines[index][len(prefix) :].replace("-", " ").split()
    follows_figure = index > 0 and lines[index - 1].isdigit()
    # The figures of the cells before it may appear on the same line.
    for tail in dict.fromkeys(("".join(digit_groups), digit_groups[-1])):
        groups = [tail]
        for end, line in enumerate(lines[index + 1 : index + MOST_DIGITS], index + 2):
            packed = re.sub("(?<=[0-9])[ -]+(?=[0-9X]{1,4}(?![0-9.]))", "", line)
            head = GROUP.match(packed)
            if head is None:
                break
            groups.append(head[0])
            around = (*lines[max(0, index - 1) : index], *lines[end : end + 1])
            is_column = any(other.isdigit() and len(other) == len(tail) for other in around)
            is_cell = has_phones and not follows_figure and _is_phone_in_cell(groups)
            is_prose = bool(prefix) and bool(packed[head.end() :].strip())
            if number := joined_number(groups, label, is_running=is_cell or is_prose, is_column=is_column):
                return number, len(groups)
            if head.end() < len(packed):
                break
    if prefix:
        return "", 1
    return joined_number(["".join(digit_groups)], label, is_running=False), 1


def _is_phone_in_cell(groups: Sequence[str]) -> bool:
    """Return whether lines are a mobile number of which all but the last fill a narrow cell."""
    is_full = set(map(len, groups[:-1])) == {len(groups[0])} and len(groups[-1]) <= len(groups[0])
    return is_full and len(groups[0]) >= 4 and is_mobile("".join(groups))
