"""What an item declares under ``answers``: how people ask, and how each answer is computed.

An answer is a sentence computed from a record, such as "{count} contracts bring {年租金:sum} a year". Each
placeholder names a column, and may add an operation after a colon.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from string import Formatter
from typing import NamedTuple

# The placeholders that are not columns: the number of rows, the span of time, the record's title and year.
COUNT = "count"
SPAN = "span"
TITLE = "title"
YEAR = "year"
EACH_ROW = "each"
# A ledger's answers follow from its balance check. Its schema only adds ways of asking, under these names.
LEDGER_ANSWERS = (
    *("balance", "month", "largest", "year", "income", "spending"),
    *("year_largest", "large", "income_of", "spending_on"),
    *("entity_income", "entity_spending", "entity_balance", "account_balance", "part_of_year"),
)
# A statement's built-in answers, with the sides that each reports. The first side is the main figure.
STATEMENT_ANSWERS = {"summary": ("expense", "income"), "income": ("income",)}
# How an answer relates to its period: within it, at its end, as its record has it, or from the start
# up to that record.
TIMES = ("during", "end", "record", "to_date")


@dataclass(frozen=True, slots=True)
class RowChoice:
    """Selects the rows that a sentence is about."""

    # The document's list that has the rows; "" for a table.
    part: str = ""
    # For each column, the words of which a row must have one.
    where: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    # A column in which a row must have a number above zero.
    having: str = ""
    # A column in which a row must have a date or month of the record's year.
    this_year: str = ""
    # Whether the rows of the year's earlier periods count too.
    is_over_year: bool = False
    # With "one" or "several", no row is selected unless that many match. With "each", the sentence is
    # repeated for every row.
    number: str = ""
    # A column by which only the largest or latest rows are kept.
    top: str = ""


class InForce(NamedTuple):
    """The columns that say when a row is in force."""

    part: str  # the document's list that has the rows; "" for a table
    first: str  # the column of the first day
    last: str  # the column of the last day
    ended: Mapping[str, tuple[str, ...]]  # by column, the words which mean that a row is no longer in force


class Sentence(NamedTuple):
    """A sentence with placeholders, and what is said instead (``none``) if provably no row is chosen."""

    rows: RowChoice
    say: str
    none: str = ""


class LinesRule(NamedTuple):
    """An answer's lines: one for each value of the column ``by``."""

    title: str
    rows: RowChoice
    by: str
    label: str
    figure: str  # a single placeholder
    notes: tuple[Sentence, ...]  # shown only on the page
    is_outgoing: bool = False
    qualifiers: tuple[Sentence, ...] = ()  # part of the label, and so shown wherever the line is


class AnswerRule(NamedTuple):
    """One answer that a schema declares."""

    name: str
    # The question that is printed.
    question: str
    # Other ways of asking, which are only matched.
    asked: tuple[str, ...]
    # There is no answer without the first sentence. The others are left out if they cannot be filled in.
    # A ledger's built-in answer has none.
    sentences: tuple[Sentence, ...] = ()
    # If this names a column, there is one answer for each of its values.
    each: str = ""
    time: str = TIMES[0]
    # The word for one row.
    counts: str = ""
    heading: str = ""
    # The placeholder of the main figure.
    figure: str = ""
    lines: LinesRule | None = None
    # A remark on the totals that remain of a list of persons.
    closed: str = ""
    # A remark on what the table does not show.
    remark: str = ""
    # If one of these sentences applies, it goes into the heading, and the answer comes after the others.
    ended: tuple[Sentence, ...] = ()

    @property
    def terms(self) -> tuple[str, ...]:
        """Return the texts that are printed, and so translated."""
        texts = [self.question, self.counts, self.heading, self.closed, self.remark]
        sentences = self.sentences + self.ended
        if self.lines is not None:
            texts += [self.lines.title, self.lines.label]
            sentences += self.lines.notes + self.lines.qualifiers
        texts += [text for sentence in sentences for text in (sentence.say, sentence.none)]
        return tuple(text for text in texts if any(words for words, _name, _operation in pieces_of(text)))


@lru_cache(maxsize=8_192)
def pieces_of(text: str) -> tuple[tuple[str, str | None, str], ...]:
    """Return ``text`` as (words, placeholder or None, operation); raises ValueError for unpaired braces."""
    return tuple((words, name, form or "") for words, name, form, _conversion in Formatter().parse(text))
