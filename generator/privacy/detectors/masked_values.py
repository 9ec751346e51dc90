"""Detects partly masked values that reveal too much, alone or in combination.

For example, 138****0000 hides enough of a mobile number. If the same person's number appears elsewhere as
1380013****, the two together reveal all of it.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Hashable, Iterator
from typing import Generic, NamedTuple, TypeVar

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.check_digits import PROVINCES
from generator.privacy.detectors.normalise import MASK_MARKS, normalise
from generator.privacy.detectors.number_labels import NumberLabel, label_before, label_of_heading
from generator.privacy.leaks import Match, error

Where = TypeVar("Where", bound=Hashable)

# Digits mixed with mask characters, perhaps in groups.
_TOKEN = lazy_regex(r"(?<![0-9A-Z*×])[0-9X*×](?:[ -]?[0-9X*×]){5,35}(?![0-9A-Z])")
_VISIBLE_HAN = "[\u3400-\u4dbf\u4e00-\u9fff\U00020000-\U000323af]{0,2}"
# A partly masked name, such as 张*三: what is visible before the mask, the mask, and what follows it.
_NAME = lazy_regex(rf"\s*({_VISIBLE_HAN})(\*{{1,4}}|[×X]{{2,3}})({_VISIBLE_HAN})\s*")
_HIDDEN = lazy_regex(r"[*×X]{2}|\*")
_MASK_CHARS = frozenset("*＊×xX" + MASK_MARKS)
# Phrases such as 身份证后四位 ("last four digits of the ID card").
_TAIL_WORD = "(?:身份证|证件|身份)(?:号码?)?(?:的)?(?:后|末|最后|尾)(?:[四五六4-6])?(?:位数?|号|数)?"
_TAIL = lazy_regex(rf"{_TAIL_WORD}[^0-9,;。\n]{{0,3}}(?P<seen>[0-9]{{3,5}}[0-9X])(?![0-9])")
_TAIL_HEADING = lazy_regex(_TAIL_WORD)
# An identity number whose middle is replaced with dots, underscores, hashes, question marks or hyphens.
_BLANKED = lazy_regex(
    r"(?<![0-9])(?P<seen>(?:1[1-5]|2[1-3]|3[1-7]|4[1-6]|5[0-4]|6[1-5])[0-9]{4}(?:[0-9]{4}|"
    r"[0-9]{8})?([._#?-])\2{3,13}[0-9]{1,3}[0-9X])"
    r"(?![0-9])"
)
_MIN_HIDDEN_DIGITS = {"mobile": 4, "card": 6}


class MaskedValue(NamedTuple):
    """A partly masked number: ``family`` is id, mobile or card; ``seen`` has * for each hidden character."""

    family: str
    seen: str
    start: int
    end: int

    @property
    def style(self) -> str:
        """Return how many characters are visible before and after the mask."""
        before = len(self.seen) - len(self.seen.lstrip("0123456789"))
        return f"{before}*{len(self.seen) - len(self.seen.rstrip('0123456789X'))}"

    @property
    def hidden(self) -> int:
        """Return how many characters are hidden."""
        return self.seen.count("*")


def masked_values(text: str, heading: NumberLabel) -> Iterator[MaskedValue]:
    """Yield the half-masked numbers of a normalised text."""
    for match in _TOKEN.finditer(text):
        token = re.sub("[ -]", "", match[0])
        if not _HIDDEN.search(token) or sum(char.isdigit() for char in token) < 3:
            continue
        body = token[:-1]
        last = token[-1]
        # A single final X is the check digit of an identity number, and not a mask.
        if last == "×" or (last == "X" and body.endswith("X")):
            last = "*"
        pattern = re.sub("[×X]", "*", body) + last
        if "*" not in pattern or ("**" not in pattern and len(pattern) not in (11, 15, 16, 17, 18, 19)):
            continue
        label = label_before(text, match.start())
        family = _number_type(pattern, heading if label is NumberLabel.NONE else label)
        if family:
            yield MaskedValue(family, pattern, *match.span())


def _number_type(pattern: str, label: NumberLabel) -> str:
    if label is NumberLabel.ID:
        return "id"
    if label in (NumberLabel.ACCOUNT, NumberLabel.SOCIAL):
        return "card"
    if label is NumberLabel.PHONE:
        return "mobile"
    before = re.match("[0-9]*", pattern)
    prefix = before[0] if before else ""
    if len(pattern) == 11 and re.match("1[3-9*]", pattern):
        return "mobile"
    if label in (NumberLabel.DOCUMENT, NumberLabel.CREDIT, NumberLabel.PLACE):
        return ""
    if re.fullmatch(r"1[3-9][0-9]\*{3,8}[0-9]{2,4}", pattern):
        return "mobile"
    if len(pattern) in (15, 18) and (prefix[:2] in PROVINCES or len(prefix) < 2):
        return "id"
    if len(pattern) in (16, 17, 19) or (prefix.startswith("62") and len(prefix) <= 4):
        return "card"
    if len(prefix) in (6, 8, 10, 14) and prefix[:2] in PROVINCES:
        return "id"
    return ""


def _tail_hits(text: str, heading: str) -> Iterator[Match]:
    """Yield the last figures of an identity number, and numbers blanked out with anything but stars."""
    for pattern in (_TAIL, _BLANKED):
        for match in pattern.finditer(text):
            yield error("masked-id", *match.span("seen"))
    if _TAIL_HEADING.search(heading) and re.fullmatch(r"\s*[0-9]{3,5}[0-9X]\s*", text):
        yield error("masked-id", 0, len(text))


def mask_hits(text: str, column: str, heading: NumberLabel) -> Iterator[Match]:
    """Yield masks that are never allowed: of an identity number, or hiding too few digits."""
    for value in masked_values(text, heading):
        if value.family == "id":
            yield error("masked-id", value.start, value.end)
        elif value.hidden < _MIN_HIDDEN_DIGITS[value.family]:
            yield error("masked-thin", value.start, value.end)
    yield from _tail_hits(text, column)


class MaskStyles(Generic[Where]):
    """The half-masked names, telephones and cards of a whole scan, each with its position.

    ``where`` is the caller's own type of position; ``person`` is the full name beside the value, if any.
    """

    def __init__(self) -> None:
        self._styles: dict[str, dict[str, list[tuple[Where, int, int]]]] = {}
        self._people: dict[tuple[str, str], list[tuple[str, Where, int, int]]] = {}

    def __bool__(self) -> bool:
        """Return whether anything was collected."""
        return bool(self._styles)

    def collect(self, where: Where, text: str, *, heading: str = "", person: str = "") -> bool:
        """Remember the half-masked values of one text; return whether it holds any."""
        if _MASK_CHARS.isdisjoint(text):
            return False
        normalised = normalise(text)
        name = _NAME.fullmatch(normalised)
        if name and (name[1] or name[3]):
            self._remember(
                "name", f"{min(len(name[1]), 1)}*{len(name[3])}", (where, name.start(2), name.end(2))
            )
            return True
        is_whole = bool(person) and _MASK_CHARS.isdisjoint(person)
        values = [*masked_values(normalised, label_of_heading(heading))]
        for value in values:
            self._remember(value.family, value.style, (where, value.start, value.end))
            if is_whole:
                seen = (value.seen, where, value.start, value.end)
                self._people.setdefault((person, value.family), []).append(seen)
        return bool(values)

    def _remember(self, family: str, style: str, key: tuple[Where, int, int]) -> None:
        self._styles.setdefault(family, {}).setdefault(style, []).append(key)

    def hits(self) -> Iterator[tuple[Where, Match]]:
        """Yield masks that differ from their family's usual style, or that combine to reveal more digits."""
        for styles in self._styles.values():
            counts = Counter({style: len(positions) for style, positions in styles.items()})
            most = max(counts.values())
            usual = [style for style, count in counts.items() if count == most]
            for style, positions in styles.items():
                if usual != [style]:
                    for where, start, end in positions:
                        yield where, error("masked-mixed", start, end)
        for values in self._people.values():
            if _recombine([seen for seen, *_ in values]):
                for _, where, start, end in values:
                    yield where, error("masked-recombined", start, end)


def _recombine(values: list[str]) -> bool:
    """Return whether masks of one number show together what none of them shows alone."""
    for first in values:
        for second in values:
            if len(first) != len(second) or first == second:
                continue
            pairs = list(zip(first, second, strict=True))
            if all("*" in (left, right) or left == right for left, right in pairs):
                together = sum(left != "*" or right != "*" for left, right in pairs)
                if together > max(len(first) - first.count("*"), len(second) - second.count("*")):
                    return True
    return False
