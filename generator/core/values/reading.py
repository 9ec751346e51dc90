"""A reading: what the program understood of one record, in one line that its author can check."""

from __future__ import annotations

from dataclasses import dataclass

from generator.core.language import _
from generator.core.values.finding import Finding


@dataclass(frozen=True, slots=True)
class Reading:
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
    # A sentence on the categories that map to no standard one, and the lines of words.csv that map them.
    unmapped: str = ""
    word_lines: tuple[str, ...] = ()
    warnings: tuple[Finding, ...] = ()
    # Whether to remind the author that no part of the table will be masked or expire.
    stays_public: bool = False
    # A sentence on the file's encoding, if the author must check it.
    encoding_note: str = ""

    @property
    def sentence(self) -> str:
        """Return the figures, and whether the file confirms the closing balance."""
        if self.is_closing_written is None:
            return self.figures
        if self.is_closing_written:
            return _("{figures} (matches the closing balance in the file)").format(figures=self.figures)
        return _("{figures} (the closing balance is computed; compare it with the passbook)").format(
            figures=self.figures
        )
