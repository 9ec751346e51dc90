"""A reading: what the program understood of one record, in one line that its author can check."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.core.language import N_, _, join_texts
from generator.core.values.finding import Finding

_MOST_WORDS = 10


class UnmappedWord(NamedTuple):
    """A category that maps to no standard one, and the line of words.csv that would map it."""

    word: str
    line: str


class Reading(NamedTuple):
    """The main figures of the record at ``path``, as its page shows them. Nobody on a list is named."""

    path: str
    # The village, the period and the subject.
    title: str
    figures: str
    # Whether a ledger's file states its closing balance. None if no money moved, and for any other record.
    is_closing_written: bool | None = None
    # The parts of a ledger's money in and out that are known to be income and expense.
    earnings: tuple[str, ...] = ()
    # The figures of each account of a ledger that has several, for comparison with the passbooks.
    accounts: tuple[str, ...] = ()
    unmapped_words: tuple[UnmappedWord, ...] = ()
    warnings: tuple[Finding, ...] = ()
    # Whether to remind the author that no part of the table will be masked or expire.
    stays_public: bool = False
    # A sentence on the file's encoding, if the author must check it.
    encoding_note: str = ""
    # A sentence on why a balance is unknown. It has its own full stop, so it is printed last.
    no_balance_note: str = ""

    @property
    def unmapped(self) -> str:
        """Return a sentence on the categories that map to no standard one; "" if there are none."""
        return unmapped_sentence([unmapped.word for unmapped in self.unmapped_words])

    @property
    def sentence(self) -> str:
        """Return the figures, and whether the file confirms the closing balance or why there is none."""
        if self.no_balance_note:
            return self.figures + _(". ") + self.no_balance_note
        if self.is_closing_written is None:
            return self.figures
        if self.is_closing_written:
            return _("{figures} (matches the closing balance in the file)").format(figures=self.figures)
        return _("{figures} (the closing balance is computed; compare it with the passbook)").format(
            figures=self.figures
        )


def unmapped_sentence(words: Sequence[str]) -> str:
    """Return a sentence that names the first few of the unmapped ``words``; "" if there are none."""
    if not words:
        return ""
    names = list(words[:_MOST_WORDS])
    if rest := words[_MOST_WORDS:]:
        names.append(_("and {count} more").format(count=len(rest)))
    return _(
        "These categories have not been mapped: {words}. "
        "The website shows their amounts only as money in and money out."
    ).format(words=join_texts(N_(", "), names))
