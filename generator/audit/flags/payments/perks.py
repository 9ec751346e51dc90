"""The red flag for hospitality at the village's expense.

Names such as "treat" (guests, tobacco and drink), "meal" and "caterer" are those of lists of keywords.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.audit.flags.evidence.shown_payees import shown_payees
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.links import says, words_in, words_said
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.subjects.finance.rows import LedgerEntry


class Hospitality(RedFlag):
    """A payment for guests, meals, tobacco or drink."""

    name = "hospitality"
    kind = N_("Dining at public expense")
    title = N_("Hospitality, meals, tobacco and alcohol")
    question = N_("Who was entertained, and why did the village pay?")
    rule = N_(
        "The description, category or payee of a payment of at least ¥{least:,} mentions hospitality, "
        "tobacco, alcohol, meals or a restaurant. Meals for emergency workers, labourers, "
        "elderly people or pupils are noted but not flagged if they cost no more than ¥{most:,}."
    )
    example = N_("¥860 is booked for entertaining inspectors; the flag quotes the word that it found.")
    why = N_(
        "Many areas ban all spending on hospitality by villages, so meals are often booked as office, "
        "meeting or other expenses."
    )
    innocent = N_("Meals for flood workers.")
    look_at = N_("The menu or till slip, who ate, and what happened in the village that day.")
    needs = (LEDGER,)
    parties_ahead = 0

    least: Decimal = Decimal(50)
    most: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment; the invoice's seller and the bank's party count as payees."""
        shown = books.once(shown_payees)
        for entry in books.ledger.payments:
            if entry.amount < self.least:
                continue
            payees = "/".join(
                (parties_of(books, entry).payee, *(shown_payee.name for shown_payee in shown.get(entry, ())))
            )
            treats = words_said(entry, "treat")
            if not treats and (booked := _booked_as_treat(entry)):
                sentence = _("¥{amount} was paid on {day}, and the category contains “{word}”.")
                sentence = sentence.format(day=entry.day, amount=money(entry.amount), word=booked[0])
                yield self.flag([entry.row], entry.amount, sentence)
            elif (
                words := treats
                or words_said(entry, "meal")
                or words_said(entry, "caterer")
                or words_in(payees, "caterer")
            ):
                sentence = _("On {day}, ¥{amount} was paid; the description or payee contains “{word}”.")
                sentence = sentence.format(day=entry.day, amount=money(entry.amount), word=words[0])
                is_due = not treats and entry.amount <= self.most and says(entry, "meal_is_due")
                yield (self.gap if is_due else self.flag)([entry.row], entry.amount, sentence)


def _booked_as_treat(entry: LedgerEntry) -> Sequence[str]:
    """Return the words for hospitality in the category as the village wrote it."""
    table = entry.row.table
    if account := table.written_accounts.get(entry.row.index):
        return words_in(account.text, "treat")
    cells = table.texts.get(table.schema.name_of("category") or "")
    return words_in(cells[entry.row.index], "treat") if cells else ()


def is_hospitality(books: Books, entry: LedgerEntry) -> bool:
    """Return whether an entry has a word for guests, meals, tobacco or drink."""
    if any(says(entry, word_list) for word_list in ("treat", "meal", "caterer")):
        return True
    return is_caterer(parties_of(books, entry).payee)


def is_caterer(payee: str) -> bool:
    """Return whether a name is that of a restaurant, or of a tobacco or liquor shop."""
    return bool(words_in(payee, "caterer"))
