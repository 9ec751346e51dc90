"""Decides whether groups of digits that a layout has parted are one personal number."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from generator.privacy.check_digits import is_citizen_id, is_foreign_permit, is_mobile, is_own_card
from generator.privacy.detect_personal_data import detect
from generator.privacy.normalise import normalise
from generator.privacy.number_labels import NumberLabel, label_before
from generator.system.lazy_regex import lazy_regex

MOST_DIGITS = 24
# A group of digits that is no part of an amount, a date, a time or a code with letters.
GROUP = lazy_regex(
    r"(?<![0-9])(?<![0-9][.A-WYZ])(?<![¥￥])(?:[0-9]+X?|(?<![A-Z])X)"
    r"(?![0-9]|[A-Z][0-9A-Z]|[.:][0-9]|,[0-9]{3}(?![0-9])| ?[元万亩年月日%])"
)
# The word that the detectors take for each label.
LABEL_WORDS = {
    NumberLabel.ID: "身份证号",
    NumberLabel.SOCIAL: "社保卡号",
    NumberLabel.ACCOUNT: "账号",
    NumberLabel.PASSPORT: "护照号",
    NumberLabel.PHONE: "电话",
}
_SHORTEST_ACCOUNT = 12
_DAY = lazy_regex("20[2-4][0-9]-?[01][0-9]-?[0-3][0-9]")


def is_proven(digits: str) -> bool:
    """Return whether its check digit shows a number to be somebody's, whatever stands beside it."""
    if len(digits) == 18 and digits[:17].isdigit() and (is_citizen_id(digits) or is_foreign_permit(digits)):
        return True
    return digits.isdigit() and is_own_card(digits)


def joined_number(groups: Sequence[str], label: NumberLabel, *, is_running: bool) -> str:
    """Return ``groups`` as one labelled text for the detectors, or "" unless they are one personal number.

    Figures in neighbouring cells join to anything, so a check digit or a label must say so; where the groups
    run on as text does (``is_running``), the form of a mobile number is enough.
    """
    digits = "".join(groups)
    if "X" in digits[:-1] or len(digits) > MOST_DIGITS:
        return ""
    if is_proven(digits):
        return digits
    if len(groups) > 1 and any(is_proven(group) or is_mobile(group) for group in groups):
        return ""
    if is_mobile(digits) and (
        label is NumberLabel.PHONE or (is_running and label is not NumberLabel.DOCUMENT)
    ):
        return digits
    is_account = label in (NumberLabel.ACCOUNT, NumberLabel.SOCIAL)
    is_short = len(digits) < (_SHORTEST_ACCOUNT if is_account else 10)
    if label not in LABEL_WORDS or (len(groups) > 1 and (is_short or any(map(_DAY.fullmatch, groups)))):
        return ""
    text = f"{LABEL_WORDS[label]} {digits}"
    return text if any(hit.is_error and hit.end == len(text) for hit in detect(text)) else ""


def wrapped_numbers(text: str) -> Iterator[tuple[int, str]]:
    """Yield each personal number that runs over the end of a line of ``text``, with its first line."""
    lines = [
        (number, line.strip()) for number, line in enumerate(normalise(text).split("\n"), 1) if line.strip()
    ]
    reached = 0
    for index, (number, line) in enumerate(lines):
        if index < reached or not line[-1].isdigit():
            continue
        tail = line[len(line.rstrip("0123456789 -")) :]
        words = line.removesuffix(tail) or (lines[index - 1][1] if index else "")
        label = label_before(words, len(words))
        groups = [re.sub("[ -]", "", tail)]
        for further, (_number, following) in enumerate(lines[index + 1 : index + MOST_DIGITS], index + 1):
            packed = re.sub("(?<=[0-9])[ -]+(?=[0-9X])", "", following)
            head = GROUP.match(packed)
            if head is None:
                break
            groups.append(head[0])
            if found := joined_number(groups, label, is_running=tail != line):
                reached = further
                yield number, found
            if found or head.end() < len(packed):
                break
