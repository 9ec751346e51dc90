"""What the slug of a list of payments says: its scheme, its kind, and which batch of its period it is.

For example, ``farmland-2`` is the second batch of a scheme, and ``recovered--farmland`` is money that was
taken back. These facts are in the path, so they remain public after the list has expired.
"""

from __future__ import annotations

import re
from collections.abc import Container
from enum import StrEnum
from typing import NamedTuple

from generator.core.language import _, pgettext, with_term

# Begins a scheme's name that is spelt in Punycode; see ``schemes``.
_ENCODED = "xn--"
# A scheme that ends in a number or in a single letter, as in farmland-2 and farmland-b.
_LABELLED = r"(?P<scheme>.*?)-?(?P<label>[0-9]+|(?<=-)[a-z])"
# A longer number is a year or a date, and does not count batches.
_MOST_DIGITS = 2


class BatchKind(StrEnum):
    """Whether a batch is an ordinary payment, a back payment (补发) or money taken back (追回)."""

    REGULAR = "regular"
    SUPPLEMENTARY = "supplementary"
    RECOVERED = "recovered"


class BatchName(NamedTuple):
    """The slug of a batch's ``scheme`` ("" if it names none), its ``kind``, and a ``label`` such as "2"."""

    scheme: str
    kind: BatchKind = BatchKind.REGULAR
    label: str = ""

    @classmethod
    def parse(cls, slug: str, listed: Container[str]) -> BatchName:
        """Return the parts of a slug. One of the ``listed`` schemes is never split."""
        kind = next((kind for kind in BatchKind if slug.startswith(f"{kind}--")), BatchKind.REGULAR)
        rest = slug.removeprefix(f"{kind}--")
        label, mark, encoded = rest.partition(_ENCODED)
        if mark:
            return cls(mark + encoded, kind, label.removesuffix("-"))
        if rest not in listed and (match := re.fullmatch(_LABELLED, rest)):
            return cls(match["scheme"], kind, match["label"])
        return cls(rest, kind)

    @property
    def slug(self) -> str:
        """Return the slug under which the batch is stored."""
        parts = [self.scheme, self.label]
        if self.scheme.startswith(_ENCODED):
            # An encoded name runs to the end of the slug.
            parts.reverse()
        rest = "-".join(filter(None, parts))
        return rest if self.kind is BatchKind.REGULAR else f"{self.kind}--{rest}"

    def qualify(self, text: str) -> str:
        """Return ``text``, followed by what distinguishes this batch from the first regular one."""
        if self.kind is BatchKind.REGULAR and not self.label:
            return text
        for note in filter(None, (self._kind_note(), self._label_note())):
            text = with_term(text, note)
        return text

    def _kind_note(self) -> str:
        if self.kind is BatchKind.SUPPLEMENTARY:
            return pgettext("a batch", "back payment")
        if self.kind is BatchKind.RECOVERED:
            return pgettext("a batch", "recovered")
        return ""

    def _label_note(self) -> str:
        if not self.label.isdecimal():
            # A word before an encoded name was never checked for what it reveals about the recipients.
            return self.label.upper() if len(self.label) == 1 else ""
        if not self.scheme:
            return _("no. {number}").format(number=int(self.label))
        if len(self.label) > _MOST_DIGITS:
            return self.label
        return _("batch {number}").format(number=int(self.label))
