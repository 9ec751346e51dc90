"""Reads the words by which a sheet says which batch of payments it holds: 补发, 追回, 第二批.

These three mean a back payment, money that was recovered, and the second batch.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.batch_name import BatchKind

_NUMERALS = "一二三四五六七八九十"
_RECOVERED = "追[回缴]|(?i:recovered|clawback)"
RECOVERY = lazy_regex(_RECOVERED)
_ADDED_KIND = lazy_regex(f"(?:包括|[含及和与、])(?:{_RECOVERED}|补发)")
# 含补发 (including back payments) and 待追回 (to be recovered) do not describe all rows as paid or recovered.
# In 粮食直补发放, 补 ends the subsidy's name.
_BATCH = lazy_regex(
    rf"(?<![含括中无及和与、待应拟未需])已?(?:(?P<recovered>{_RECOVERED})"
    r"|(?P<supplementary>补发(?!放)|(?i:back ?pay(?:ments?)?|supplementary(?= ?payment|\W*$)))"
    rf"|第(?P<number>[{_NUMERALS}]|[0-9]{{1,2}})批次?|(?i:batch) ?(?P<digits>[0-9]{{1,2}})(?![0-9]))"
)


class BatchWords(NamedTuple):
    """The ``kind`` and ``number`` that a text states, and the ``rest`` of the text."""

    kind: BatchKind | None = None
    number: int | None = None
    rest: str = ""

    @property
    def label(self) -> str:
        """Return the batch's label in a slug. The first batch has none."""
        return str(self.number) if self.number and self.number > 1 else ""

    def over(self, other: BatchWords) -> BatchWords:
        """Return these words, completed by what only ``other`` states."""
        return BatchWords(self.kind or other.kind, self.number or other.number)


def batch_words(text: str) -> BatchWords:
    """Return what a text says about a batch. A text that names two kinds states nothing."""
    words = {
        name: word for match in _BATCH.finditer(text) for name, word in match.groupdict().items() if word
    }
    kinds = [kind for kind in BatchKind if kind in words]
    if not words or len(kinds) > 1:
        return BatchWords(rest=text)
    numeral = words.get("number") or words.get("digits")
    number = None
    if numeral:
        number = int(numeral) if numeral.isdecimal() else _NUMERALS.index(numeral) + 1
    rest = re.sub(r"[(（]\W*[)）]", "", _BATCH.sub("", text)).strip(" -,")
    return BatchWords(kinds[0] if kinds else None, number, rest)


def without_added_kinds(title: str) -> str:
    """Return a title without words such as 含追回 (including recoveries), which only some rows are."""
    return _ADDED_KIND.sub("", title)
