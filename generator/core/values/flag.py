"""A flag: a question for the auditor about rows that pass every check.

A "red flag" is a rule, such as "an advance remains unsettled". A "flag" is one result of such a rule.

An auditor's answer is stored with the flag's id and digest. The id stays the same when the rows change. The
digest does not, so a changed row reopens the question. Two events change a digest although no row changed,
and ``Flag.digests`` keeps answers valid across both:

- A list of persons is sealed, which means that it gets a secret salt. Its rows' digests then include the
  salt, so that nobody can test guessed names against them.
- The program is upgraded from a release whose digests did not start with ``EDITION``.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple, TypeVar

from generator.core.language import join_texts

_Row = TypeVar("_Row")
# Replaces the digits of a hexadecimal digest with letters.
_LETTERS = str.maketrans("0123456789", "ghjkmnpqrs")
# The first letter of a flag's digest. No digest that an earlier release wrote has this letter.
EDITION = "v"


class FlaggedRow(NamedTuple):
    """A row that a flag is about."""

    village: str
    item: str
    # The name of the record's file without its suffix, such as 2026-07. Stems sort by period.
    stem: str
    file: str
    # The line is 0 if the whole table is meant.
    line: int
    # The row's reference on its page.
    key: str
    title: str
    # A digest of what was entered in the row. It does not cover the line, the numbering or a balance.
    digest: str
    # The filled cells by column, except those about persons.
    cells: tuple[tuple[str, str], ...] = ()
    # The digests of the row's receipts.
    receipts: tuple[str, ...] = ()
    # For a row of a sealed list, the ``digest`` that it had without the salt. Otherwise "".
    unsealed: str = ""
    # A digest of the private facts that are stored beside the row, such as its payee and its invoices.
    beside: str = ""
    # The column that describes the row, such as a ledger's summary.
    lead_column: str = ""
    # Whether the row is in its record's main table, unlike a deleted row, a bank's line or a document's part.
    is_in_table: bool = False

    @property
    def lead(self) -> str:
        """Return what the row is about, if that may be shown."""
        return dict(self.cells).get(self.lead_column, "")


class Flag(NamedTuple):
    """One question that a rule (a red flag) raises about some rows of a village."""

    # The name of the red flag, and the slug of the village.
    name: str
    village: str
    # Distinguishes this flag from the village's others of the same name, even after its rows change.
    # No private name goes into ``subject``, ``variant`` or ``reference``.
    subject: str
    # The date of the event if the flag ``is_dated``, or else the date up to which its records reach.
    day: date
    # The money concerned, in yuan. This is not a loss.
    amount: Decimal | None
    message: str
    # The first row is the one to look at.
    rows: tuple[FlaggedRow, ...]
    # Whether the flag is only probable. That is so if it links rows that do not cite each other (a payment
    # and a contract with similar names), uses an amount read from prose, or rests on records with gaps.
    is_likely: bool = False
    # Whether the amount also depends on other rows than the flag's own.
    is_estimate: bool = False
    # The amount by which a flag without an amount is ranked.
    stand_in: Decimal | None = None
    is_dated: bool = True
    # If several flags share a subject, ``variant`` distinguishes them, and each gets its own ``reference``.
    variant: str = ""
    reference: str = ""
    # The part of the message that names the gaps in the records.
    caveat: str = ""
    # The names of other red flags whose questions this flag asks too.
    joined: tuple[str, ...] = ()
    # Further sentences, which a list of flags collapses.
    details: tuple[str, ...] = ()
    # Whether the rule merely failed to find a related record, such as the repayment of an advance. This is
    # shown as a note, and becomes a flag only if an auditor asks about it.
    is_gap: bool = False
    # Whether answers stay valid whatever digest they have. This is set for a flag about a published
    # correction that earlier releases of the program calculated differently. Its digest may differ from the
    # stored one, although a published correction cannot change.
    is_settled: bool = False

    @property
    def text(self) -> str:
        """Return its message with its details."""
        return join_texts("", (self.message, *self.details))

    def covers(self, other: Flag) -> bool:
        """Return whether this flag has all rows of ``other`` and as much money, and so can replace it."""
        if (self.amount or 0) < (other.amount or 0):
            return False
        return set(self.rows).issuperset(other.rows)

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
        """Return a digest of all that the flag rests on; an answer is valid only while this is unchanged.

        A guessed name can be tested against the digest, so it stays with the auditors and in private content.
        """
        return _with_edition(self._digest(unsealed_from=None))

    @property
    def digests(self) -> list[str]:
        """Return every digest that an answer about these same rows may have been stored with.

        The rows may be in the lists of several periods. An answer may date from a time when the earlier lists
        were sealed and the later ones were not, so each sealed period is tried as that boundary.
        """
        sealed_stems = sorted({row.stem for row in self.rows if row.unsealed})
        digests = []
        for unsealed_from in (None, *sealed_stems):
            digest_without_edition = self._digest(unsealed_from)
            digests += [_with_edition(digest_without_edition), digest_without_edition]
        return digests

    def _digest(self, unsealed_from: str | None) -> str:
        """Return the digest from before the lists of the period ``unsealed_from`` and later were sealed."""
        amount = "" if self.amount is None or self.is_estimate else f"{self.amount:.2f}"
        row_digests = []
        for row in self.rows:
            was_unsealed = row.unsealed and unsealed_from and row.stem >= unsealed_from
            digest = row.unsealed if was_unsealed else row.digest
            row_digests.append(digest + row.beside)
        return short_digest(amount, *sorted(filter(None, row_digests)), *self.joined)


def _with_edition(digest: str) -> str:
    """Return ``digest`` with ``EDITION`` in place of its first letter."""
    return EDITION + digest[1:]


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
    """Yield ``flags`` in their order, except those that another covers. Of equal flags, the first stays."""
    all_flags = list(flags)
    kept = list[int]()
    by_row = dict[FlaggedRow, list[Flag]]()
    for index, flag in sorted(
        enumerate(all_flags),
        key=lambda numbered_flag: (-(numbered_flag[1].amount or 0), -len(numbered_flag[1].rows)),
    ):
        if not any(other.covers(flag) for other in by_row.get(flag.rows[0], ())):
            kept.append(index)
            for row in flag.rows:
                by_row.setdefault(row, []).append(flag)
    return (all_flags[index] for index in sorted(kept))


class NotCompared(NamedTuple):
    """Why a red flag could not examine some or all records of a village."""

    name: str
    village: str
    reason: str  # a sentence
    amount: Decimal | None = None  # the money of the particular rows concerned, if any
    gap: Flag | None = None  # a link that was not found, as the flag that an auditor may make of it
    lacks: str = ""  # the records that the village does not have


def short_digest(*texts: str) -> str:
    """Return ten letters that stand for ``texts``; a spreadsheet would take digits for a number."""
    return hashlib.sha256("\x1f".join(texts).encode()).hexdigest()[:10].translate(_LETTERS)
