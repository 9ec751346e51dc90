"""A flag: a question for the auditor about rows that pass every check."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple, TypeVar

from generator.core.language import join_texts

_Row = TypeVar("_Row")
_LETTERS = str.maketrans("0123456789", "ghjkmnpqrs")
# Begins a flag's digest; none that an earlier release wrote has this letter.
EDITION = "v"


class FlaggedRow(NamedTuple):
    """A row that a flag is about: where it stands, and what it says.

    ``key`` is its reference on its page, and ``line`` is 0 where a whole table is meant. ``cells`` are its
    filled cells by column, less those about persons. ``digest`` covers what was entered in it, and so neither
    its line, its numbering nor a balance. A sealed list's is salted, and was ``unsealed`` before. ``beside``
    covers what the private content folder adds to it. ``receipts`` are digests.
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
    unsealed: str = ""
    beside: str = ""
    lead_column: str = ""
    # It stands in its record's main table: no deleted row, line of the bank, or part of a document.
    is_in_table: bool = False

    @property
    def lead(self) -> str:
        """Return what the row is about, if that may be shown."""
        return dict(self.cells).get(self.lead_column, "")


class Flag(NamedTuple):
    """What the red flag ``name`` asks about ``rows`` of the ``village`` with that slug.

    The first row is the one to look at. ``subject`` tells this flag from the village's others of that name,
    and outlasts a change of its rows; where several share it, ``variant`` does, and gives each a
    ``reference``. No private name goes into these. ``amount`` is the money concerned in 元, if any, and not a
    loss. ``day`` is when it happened if it ``is_dated``, else the day up to which its records reach.
    One that ``is_likely`` rests on a link that no key declares, on a sum read from words, or on records with
    gaps; the ``caveat``, which is part of its message, names those gaps.
    An amount that ``is_estimate`` moves with other rows than its own. ``stand_in`` ranks a flag without one.
    ``joined`` names the red flags whose questions it puts too, and ``details`` are what a list folds away.
    One that ``is_gap`` only lacks a link, and is no flag until an auditor asks about it.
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
    is_dated: bool = True
    variant: str = ""
    reference: str = ""
    caveat: str = ""
    joined: tuple[str, ...] = ()
    details: tuple[str, ...] = ()
    is_gap: bool = False
    # Set for a published change that earlier releases counted differently. Its answers hold, whatever digest
    # they have, because a published change cannot change again.
    is_settled: bool = False

    @property
    def text(self) -> str:
        """Return its message with its details."""
        return join_texts("", (self.message, *self.details))

    def covers(self, other: Flag) -> bool:
        """Return whether it has all rows of ``other`` and as much money, and so may stand for it."""
        return (self.amount or 0) >= (other.amount or 0) and set(self.rows).issuperset(other.rows)

    @property
    def names_others(self) -> bool:
        """Return whether one of its rows is another village's."""
        return any(row.village != self.village for row in self.rows)

    @property
    def subject_id(self) -> str:
        """Return the id that it has while no other shares its subject."""
        return id_of_subject(self.name, self.village, self.subject)

    @property
    def id(self) -> str:
        """Return the reference under which the flag is answered."""
        return self.reference or self.subject_id

    @property
    def digest(self) -> str:
        """Return a digest of all that it rests on; an answer holds only while this stays the same.

        A guessed name can be tried against it, so it stays with the auditors and the private content folder.
        """
        return EDITION + self._digest(None)[1:]

    @property
    def digests(self) -> list[str]:
        """Return each digest of the same rows: also before a list was sealed, and in earlier releases."""
        stems = (None, *sorted({row.stem for row in self.rows if row.unsealed}))
        return [form for digest in map(self._digest, stems) for form in (EDITION + digest[1:], digest)]

    def _digest(self, unsealed_from: str | None) -> str:
        amount = "" if self.amount is None or self.is_estimate else f"{self.amount:.2f}"
        rows = (
            (row.unsealed if row.unsealed and unsealed_from and row.stem >= unsealed_from else row.digest)
            + row.beside
            for row in self.rows
        )
        return short_digest(amount, *sorted(filter(None, rows)), *self.joined)


def in_file_order(rows: Sequence[_Row], place: Callable[[_Row], tuple[str, int]]) -> list[_Row]:
    """Return ``rows`` by their ``place``, a file and a line; the folders stay in the order they came in."""
    folders: dict[str, list[_Row]] = {}
    for row in rows:
        folders.setdefault(place(row)[0].rpartition("/")[0], []).append(row)
    return [row for folder_rows in folders.values() for row in sorted(folder_rows, key=place)]


def id_of_subject(name: str, village: str, subject: str) -> str:
    """Return the id of the red flag's only flag on ``subject``, whether it is raised or not."""
    return short_digest(name, village, subject)


def without_covered(flags: Iterable[Flag]) -> Iterator[Flag]:
    """Yield ``flags`` in their order, less each that another covers; of equal ones the first stays."""
    all_flags = list(flags)
    kept = list[int]()
    by_row = dict[FlaggedRow, list[Flag]]()
    for at, flag in sorted(
        enumerate(all_flags),
        key=lambda numbered_flag: (-(numbered_flag[1].amount or 0), -len(numbered_flag[1].rows)),
    ):
        if not any(other.covers(flag) for other in by_row.get(flag.rows[0], ())):
            kept.append(at)
            for row in flag.rows:
                by_row.setdefault(row, []).append(flag)
    return (all_flags[at] for at in sorted(kept))


class NotCompared(NamedTuple):
    """Why the red flag ``name`` could not look at some or all records of a ``village``, as a sentence.

    ``amount`` is the money of the particular rows that it is about, if any.
    A ``gap`` is a link that was not found, as the flag that an auditor may make of it.
    ``lacks`` names records that the village does not have.
    """

    name: str
    village: str
    reason: str
    amount: Decimal | None = None
    gap: Flag | None = None
    lacks: str = ""


def short_digest(*texts: str) -> str:
    """Return ten letters that stand for ``texts``; a spreadsheet would take digits for a number."""
    return hashlib.sha256("\x1f".join(texts).encode()).hexdigest()[:10].translate(_LETTERS)
