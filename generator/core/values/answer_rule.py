"""What an item declares under ``answers``: how people ask, and how each answer is computed."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from string import Formatter
from typing import NamedTuple

# Placeholders that are no columns: the number of rows, the span of time, the record's title and its year.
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
    """Which rows a sentence is about: those of a table, or of the list ``part`` of a document.

    They hold one of the words of ``where`` in each of its columns, a number above zero in ``having``,
    and a day or month of the record's year in ``this_year``. If ``is_over_year``, the year's earlier periods
    count too. With ``number`` ("one" or "several") none is chosen unless there are that many to choose from;
    with "each" the sentence is said of every row by itself. Only the largest or latest in ``top`` stay.
    """

    part: str = ""
    where: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    having: str = ""
    this_year: str = ""
    is_over_year: bool = False
    number: str = ""
    top: str = ""


class InForce(NamedTuple):
    """When a row of the table, or of the list ``part``, holds: from the day in ``first`` to that in ``last``.

    It does not with one of the words of ``ended`` in one of its columns.
    """

    part: str
    first: str
    last: str
    ended: Mapping[str, tuple[str, ...]]


class Sentence(NamedTuple):
    """A sentence with placeholders, and what is said instead (``none``) if provably no row is chosen."""

    rows: RowChoice
    say: str
    none: str = ""


class LinesRule(NamedTuple):
    """An answer's lines: one for each value of the column ``by``. ``figure`` is a single placeholder.

    ``notes`` stay on the page; ``qualifiers`` stand in the label, and so go wherever the line goes.
    """

    title: str
    rows: RowChoice
    by: str
    label: str
    figure: str
    notes: tuple[Sentence, ...]
    is_outgoing: bool = False
    qualifiers: tuple[Sentence, ...] = ()


class AnswerRule(NamedTuple):
    """One declared answer, or one for ``each`` value of a column.

    ``question`` is printed, ``asked`` only matched. There is no answer without the first of ``sentences``;
    the others are left out where they cannot be filled in. A ledger's own answer has none. ``counts`` is the
    word for one row, ``figure`` the placeholder of the main figure, and ``closed`` a remark on the totals
    that remain of a list of persons. ``remark`` says what the table cannot know. An answer of which one of
    ``ended`` can be said has that in its heading, and comes after the others.
    """

    name: str
    question: str
    asked: tuple[str, ...]
    sentences: tuple[Sentence, ...] = ()
    each: str = ""
    time: str = TIMES[0]
    counts: str = ""
    heading: str = ""
    figure: str = ""
    lines: LinesRule | None = None
    closed: str = ""
    remark: str = ""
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
