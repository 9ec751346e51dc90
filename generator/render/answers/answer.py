"""An answer to a villager's question: a fact with its scope, date and doubts.

``Answer`` is a named tuple for speed, because each village creates and copies hundreds of them.

The fact has several forms. ``in_short`` and ``without_names`` include the ``remarks``. Code that prints
any other form must print the remarks itself; the type cannot enforce this.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from functools import reduce
from typing import NamedTuple

from generator.core.values.answer_rule import Sentence
from generator.render.parts.number_text import join_sentences


class Omission(str):
    """A remark that names what a total leaves out. It is printed wherever the total is."""

    __slots__ = ()


class Doubt(str):
    """A remark that the fact may be false. It is printed wherever the fact is.

    ``post`` is the office of an election that it concerns; "" if it concerns the whole record.
    """

    post = ""

    def about(self, post: str) -> Doubt:
        """Return this doubt, limited to one office."""
        doubt = Doubt(self)
        doubt.post = post
        return doubt


def is_note(remark: str) -> bool:
    """Return whether a remark is a plain note, which is dropped if the answer already has one."""
    return not isinstance(remark, (Doubt, Omission))


def kept_remarks(remarks: Iterable[str], *, has_note: bool = False) -> tuple[str, ...]:
    """Return every doubt and omission among ``remarks``, and the first note unless one is printed already."""
    kept = []
    for remark in dict.fromkeys(filter(None, remarks)):
        if not is_note(remark):
            kept.append(remark)
        elif not has_note:
            kept.append(remark)
            has_note = True
    return tuple(kept)


class AnswerLine(NamedTuple):
    """One part of an answer, such as a creditor or a payment.

    ``figure`` is ``value`` as printed, with its unit. ``url`` is below the output folder, or "".
    """

    label: str
    figure: str = ""
    value: Decimal | None = None
    note: str = ""
    url: str = ""


class SentenceVariants(NamedTuple):
    """The sentence of an answer with a part left out."""

    # The sentence without the ``span`` that opens it; "" if it does not open with the span.
    undated: str = ""
    # The fact without the names that its sentence has; "" if the sentence names nobody.
    nameless: str = ""


class Answer(NamedTuple):
    """The records' answer to one question, in the language of the page.

    Only the fields up to ``url`` are required. For example, an answer about debts might have:

        asked     ("How much does the village owe?",)
        sentence  "At the end of June 2026, the village owed ¥80,000."
        span      "At the end of June 2026"
        value     Decimal(80000), which a card prints in large type below its ``heading``
        lines     one for each creditor
        details   ("Others owed the village ¥5,000.",)
    """

    # The name of the disclosure item whose records give the answer, such as "debts".
    item: str
    # Unique within the item.
    name: str
    # The ways in which people ask the question. The first one is fit to be printed.
    asked: tuple[str, ...]
    # Can be read alone, because it has its unit and its time. It never takes a name from a list of persons.
    sentence: str
    # The time from ``start`` to ``end``, in words; "" if the facts have different dates.
    span: str
    start: date
    end: date
    # The title and date of the table that the answer comes from.
    source: str
    # The page of that table, relative to the output folder.
    url: str
    # The main figure, if the answer has one.
    heading: str = ""
    value: Decimal | None = None
    unit: str = ""
    # The parts of the answer, such as the largest payments, and their title.
    lines_title: str = ""
    lines: tuple[AnswerLine, ...] = ()
    # The caveats: every ``Doubt`` and ``Omission``, and at most one plain note. The newest balance also has
    # notices about its ledger, such as that a month is missing (see ``balance_notices``).
    remarks: tuple[str, ...] = ()
    # If true, the lines stay out of pictures and shared texts.
    may_name_persons: bool = False
    # The lines are spending or debt, and are drawn in that colour.
    is_outgoing: bool = False
    # Further sentences with other figures.
    details: tuple[str, ...] = ()
    # A shorter text that a card prints instead of the sentence. If there is none, a card with a main figure
    # prints just the figure, and any other card prints the whole sentence.
    brief: str | None = None
    # Whether the page's table already shows the ``lines``. The page then hides them, but still uses them for
    # the message to share and for reading aloud.
    is_listed: bool = False
    # The ``details`` that were made from a sentence template in the item's schema, each with its template.
    # The template tells other code which rows the sentence is about.
    declared: tuple[tuple[str, Sentence], ...] = ()
    # Those of ``sentence`` and ``details`` that only repeat what the record's page shows anyway. The page
    # hides them, but still uses them for the message to share and for reading aloud.
    recited: tuple[str, ...] = ()
    # The one of the ``details`` that compares a year with the year before.
    compared: str = ""
    # The sentence has only the title and date of its record, which the head of that record's page shows.
    repeats_head: bool = False
    variants: SentenceVariants = SentenceVariants()
    # The short form for a home page: the fact in a few words, and a second line that dates it.
    headline: str = ""
    dateline: str = ""
    # The owners whose money a balance is, if it is not the village's. The ``span`` names them too.
    only_owners: tuple[str, ...] = ()
    # The owners whose books the figures cover; none if the records name no owner.
    owners: tuple[str, ...] = ()

    @property
    def rule(self) -> str:
        """Return the kind of answer. A ``name`` has the form rule/subject@period."""
        return self.name.partition("@")[0].partition("/")[0]

    @property
    def subject(self) -> str:
        """Return the category or owner in the answer's ``name``; "" if it has none."""
        return self.name.partition("/")[2].removesuffix(f"@{self.end.year}")

    def noting(self, remarks: Iterable[str]) -> Answer:
        """Return the answer with the doubts and omissions among ``remarks``, and a note unless it has one."""
        offered = tuple(filter(None, remarks))
        if not offered:
            return self
        added = kept_remarks(offered, has_note=any(map(is_note, self.remarks)))
        return self._replace(remarks=tuple(dict.fromkeys((*self.remarks, *added))))

    @property
    def is_in_doubt(self) -> bool:
        """Return whether the records give a reason to think that the fact is false."""
        return any(isinstance(remark, Doubt) for remark in self.remarks)

    @property
    def with_details(self) -> str:
        """Return the sentence with its further figures."""
        return reduce(join_sentences, self.details, self.sentence)

    @property
    def without_names(self) -> str:
        """Return ``in_short`` for feeds, which outlast a record. It has the same remarks, and no names."""
        return reduce(join_sentences, self.remarks, self.variants.nameless or self.with_details)

    @property
    def in_short(self) -> str:
        """Return the sentence, the details and the remarks as one text.

        This is the longest text form. It is short only compared with a card, which also lists the ``lines``.
        """
        return reduce(join_sentences, self.remarks, self.with_details)
