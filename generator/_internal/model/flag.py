"""A flag: a question for the auditor about rows that pass every check."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

_LETTERS = str.maketrans("0123456789", "ghjkmnpqrs")


class FlaggedRow(NamedTuple):
    """A row that a flag is about: where it stands, and what it says.

    ``key`` is its reference on its page, and ``line`` is 0 where a whole table is meant. ``cells`` are its
    filled cells by column, less those about persons. ``digest`` covers what was entered in it, and so neither
    its line, its numbering nor a balance. ``receipts`` are digests.
    """

    village: str
    item: str
    stem: str
    file: str
    line: int
    key: str
    title: str
    digest: str
    cells: tuple[tuple[str, str], ...] = ()
    receipts: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Flag:
    """What the red flag ``name`` asks about ``rows`` of the ``village`` with that slug.

    The first row is the one to look at. ``subject`` tells this flag from the village's others of that name,
    and outlasts a change of its rows. ``amount`` is the money concerned in 元, if any, and not a loss.
    ``day`` is when it happened. One that ``is_likely`` rests on a link that no key declares.
    An amount that ``is_estimate`` moves with other rows than its own. ``stand_in`` ranks a flag without one.
    """

    name: str
    village: str
    subject: str
    day: date
    amount: Decimal | None
    message: str
    rows: tuple[FlaggedRow, ...]
    is_likely: bool = False
    is_estimate: bool = False
    stand_in: Decimal | None = None

    @property
    def id(self) -> str:
        """Return the reference under which the flag is answered."""
        return short_digest(self.name, self.village, self.subject)

    @property
    def digest(self) -> str:
        """Return a digest of its rows and amount; an answer holds only while this stays the same."""
        amount = "" if self.amount is None or self.is_estimate else f"{self.amount:.2f}"
        return short_digest(amount, *sorted(row.digest for row in self.rows))


class NotCompared(NamedTuple):
    """Why the red flag ``name`` could not look at some or all records of a ``village``, as a sentence.

    ``amount`` is the money of the particular rows that it is about, if any.
    """

    name: str
    village: str
    reason: str
    amount: Decimal | None = None


def short_digest(*texts: str) -> str:
    """Return ten letters that stand for ``texts``; a spreadsheet would take digits for a number."""
    return hashlib.sha256("\x1f".join(texts).encode()).hexdigest()[:10].translate(_LETTERS)
