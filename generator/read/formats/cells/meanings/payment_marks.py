"""Decides whether a cell's text says that its row is void or was not paid."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

from generator.read.formats.cells.meanings.matcher import MeaningWords, clauses_of

VOID = MeaningWords("void")
UNPAID = MeaningWords("unpaid")
NOT_GRANTED = MeaningWords("not_granted")
_ACCRUED = MeaningWords("accrued")
_MONEY_BACK = MeaningWords("money_back")
_OTHER_MONEY = MeaningWords("other_money")
_PAID_SINCE = MeaningWords("paid_since")


class PaymentMark(NamedTuple):
    """The words by which a cell doubts its row's amount.

    A mark that ``is_explicit`` contradicts even a total that includes the row. Any other only suggests that
    no money moved, so a total or a balance outweighs it.
    """

    words: str
    is_explicit: bool


class MarkReader(NamedTuple):
    """Finds the marks in one kind of column.

    The words of ``meanings`` count among other words too, and those of ``clause_meanings`` only in a clause
    of their own. If the column ``is_description``, most of its words name the purpose of the money.
    """

    meanings: tuple[MeaningWords, ...] = ()
    clause_meanings: tuple[MeaningWords, ...] = ()
    is_description: bool = False

    def candidates(self, texts: Collection[str]) -> set[str]:
        """Return those of a column's ``texts`` that may have a mark."""
        meanings = [*self.meanings, *self.clause_meanings]
        if self.is_description:
            meanings.append(_ACCRUED)
        return {text for meaning in meanings for text in meaning.candidates(texts)}

    def mark_in(self, text: str, description: str = "") -> PaymentMark | None:
        """Return the mark in ``text``, if it has one. ``description`` is that of the same ledger row."""
        # Compiling the patterns is slow, and most texts that get here only resemble an accrual.
        if any(meaning.candidates([text]) for meaning in (*self.meanings, *self.clause_meanings)):
            mark = self._void_or_unpaid(text, description)
            if mark is not None:
                return mark
        words = _ACCRUED.find_at_start(text) if self.is_description else ""
        if words and not _OTHER_MONEY.find(text):
            return PaymentMark(words, is_explicit=False)
        return None

    def explicit_words(self, text: str) -> str:
        """Return the words of an explicit mark in ``text``, or ""."""
        mark = self.mark_in(text)
        return mark.words if mark is not None and mark.is_explicit else ""

    def _void_or_unpaid(self, text: str, description: str) -> PaymentMark | None:
        gives_back = bool(_MONEY_BACK.find(text) or _MONEY_BACK.find(description))
        for meaning in (*self.meanings, *self.clause_meanings):
            words = _own_clause(text, meaning)
            if words and not (gives_back and _MONEY_BACK.is_all_of(words)):
                return PaymentMark(words, is_explicit=True)
        if gives_back or _OTHER_MONEY.find(text):
            return None
        return self._among_other_words(text)

    def _among_other_words(self, text: str) -> PaymentMark | None:
        for meaning in self.meanings:
            clauses = [clause for clause in clauses_of(text) if not _is_of_part(clause, meaning)]
            words = next(filter(None, map(meaning.find_at_edge, clauses)), "")
            is_explicit = bool(words) and (meaning is VOID or not self.is_description)
            if not words and not self.is_description:
                words = next(filter(None, map(meaning.find, clauses)), "")
            if words and not _is_paid_since(text, words, meaning):
                return PaymentMark(words, is_explicit)
        return None


DESCRIPTIONS = MarkReader((VOID, UNPAID), is_description=True)
LEDGER_REMARKS = MarkReader((VOID, UNPAID))
LEDGER_LABELS = MarkReader(clause_meanings=(VOID,))
HOUSEHOLD_REMARKS = MarkReader((VOID, UNPAID, NOT_GRANTED))
HOUSEHOLD_NAMES = MarkReader(clause_meanings=(VOID, UNPAID, NOT_GRANTED))
# For a column that is not published, and so may hold statuses, in any table but a list of households.
STATUSES = MarkReader((VOID, UNPAID), clause_meanings=(NOT_GRANTED,))


def _own_clause(text: str, meaning: MeaningWords) -> str:
    """Return the words of a clause that says only this, about the row's whole amount."""
    for clause in clauses_of(text):
        words = meaning.find_clause(clause)
        if words and not _is_of_part(clause, meaning) and not _is_paid_since(text, words, meaning):
            return words
    return ""


def _is_of_part(clause: str, meaning: MeaningWords) -> bool:
    """Return whether a clause states how much is unpaid, as in "2000 outstanding" or "unpaid 2000"."""
    if meaning is not UNPAID:
        return False
    rest = clause.replace(UNPAID.find_clause(clause), "", 1).strip()
    return clause.strip()[:1].isdigit() or rest.removesuffix("元").isdigit()


def _is_paid_since(text: str, words: str, meaning: MeaningWords) -> bool:
    """Return whether the text goes on to say that the money was paid. A void entry stays void."""
    after = ",".join(clauses_of(text)).partition(words)[2]
    return meaning is not VOID and bool(_PAID_SINCE.find(after))
