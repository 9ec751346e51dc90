"""Detects numbers with letters: passports, permits, social-security cards and licence plates.

A "paper" is an identity document. Most of these numbers count only after a label such as 护照 (passport).
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.check_digits import is_old_foreign_permit
from generator.privacy.detectors.number_labels import NumberLabel, label_before
from generator.privacy.leaks import Match, error

# The character for each province, with which a licence plate begins.
PLATE_PROVINCES = "京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼"
_LETTERED = lazy_regex(
    r"(?<![0-9A-Z])(?:(?P<permit>[A-Z]{3}[0-9]{12})|(?P<hong_kong>[A-Z]{1,2}[0-9]{6}\([0-9A]\))"
    r"|(?P<paper>[A-Z]{1,2}[ -]?[0-9]{7,10}|[0-9]{8}(?:[0-9]{2})?|"
    r"[157][0-9]{6}\([0-9]\)))(?![0-9A-Z])"
)
_PLATE = lazy_regex(
    rf"[{PLATE_PROVINCES}][A-HJ-NP-Z][·. -]{{0,2}}"
    r"(?:[0-9]{5}[A-HJK]|[A-HJK][A-HJ-NP-Z0-9][0-9]{4}|(?=[A-Z]{0,2}[0-9]|"
    r"[0-9]{1,3}[A-Z])[A-HJ-NP-Z0-9]{4}[A-HJ-NP-Z0-9挂学警港澳领])"
    r"(?![0-9A-Z])|WJ[·. -]?[0-9]{2}[·. -]?[0-9]{4}[0-9A-Z](?![0-9A-Z])|(?:使|领)[0-9]{6}(?![0-9])"
)
_DAY = re.compile("(?:19|20)[0-9]{2}(?:0[1-9]|1[0-2])")
_KIND_BY_LABEL = {
    NumberLabel.PASSPORT: "passport",
    NumberLabel.ID: "passport",
    NumberLabel.SOCIAL: "social-card",
}


def paper_hits(text: str, heading: NumberLabel) -> Iterator[Match]:
    """Yield the numbers that are labelled as identity documents, and old permits of foreigners."""
    previous = NumberLabel.NONE
    end = 0
    for match in _LETTERED.finditer(text):
        if match["permit"]:
            if is_old_foreign_permit(match["permit"]):
                yield error("residence-permit", *match.span())
            continue
        label = label_before(text, match.start())
        if label is NumberLabel.NONE and end and match.start() - end <= 3:
            label = previous
        previous = label
        end = match.end()
        label = heading if label is NumberLabel.NONE else label
        if label not in _KIND_BY_LABEL:
            continue
        # A number without letters counts only as a passport's, and only if it is not a date.
        if match[0].isdigit() and (label is not NumberLabel.PASSPORT or _DAY.match(match[0])):
            continue
        yield error(_KIND_BY_LABEL[label], *match.span())


def plate_hits(text: str) -> Iterator[Match]:
    """Yield the licence plates of a normalised text."""
    for match in _PLATE.finditer(text):
        if sum(character.isdigit() for character in match[0]) >= 2:
            yield error("plate", *match.span())
