"""A computed answer to a villager's question; a tuple, since a village makes and copies hundreds."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from functools import reduce
from typing import NamedTuple

from generator._internal.messages import _
from generator._internal.site.parts.number_text import join_sentences

_NOTE_LETTERS = 60


class AnswerLine(NamedTuple):
    """One part of an answer, such as a creditor or a payment.

    ``figure`` is ``value`` as printed, with its unit. ``url`` is below the output folder, or "".
    """

    label: str
    figure: str = ""
    value: Decimal | None = None
    note: str = ""
    url: str = ""


class Answer(NamedTuple):
    """What the records say to one question, in the language of the page.

    ``name`` is unique within the item. ``asked`` are the ways people ask, the first fit to be printed.
    ``sentence`` stands alone: it has its unit and its span of time. ``span`` names that time, which runs from
    ``start`` to ``end``. ``source`` names the table and its day; ``url`` is its page below the output folder.
    An answer with one main figure has ``heading``, ``value`` and ``unit``. ``lines`` are its parts, under
    ``lines_title``; ``remarks`` say what it leaves out. If it ``may_name_persons``, its lines stay out of
    pictures and shared texts; a sentence never takes a name from a list of persons.
    """

    item: str
    name: str
    asked: tuple[str, ...]
    sentence: str
    span: str
    start: date
    end: date
    source: str
    url: str
    heading: str = ""
    value: Decimal | None = None
    unit: str = ""
    lines_title: str = ""
    lines: tuple[AnswerLine, ...] = ()
    remarks: tuple[str, ...] = ()
    may_name_persons: bool = False
    # Its lines are spending or debt, and are drawn in that colour.
    is_outgoing: bool = False
    # The one of ``remarks`` that leaves nothing out: it splits the main figure by accounting entity.
    shares: str = ""
    # The one of ``remarks`` that passes on the notes of its rows, and of its document.
    note: str = ""
    # The one of ``remarks`` that says why a year is not compared with the one before.
    uncompared: str = ""
    # The one of ``remarks`` that concerns a further sentence and not the main figure.
    aside: str = ""

    @property
    def omissions(self) -> tuple[str, ...]:
        """Return the remarks without which the answer would mislead."""
        return tuple(remark for remark in self.remarks if remark != self.shares)

    @property
    def long_note(self) -> str:
        """Return ``note`` if it is too long for a link or a picture, which point to it instead."""
        return self.note if len(self.note) > _NOTE_LETTERS else ""

    @property
    def beside_figure(self) -> tuple[str, ...]:
        """Return the omissions for a link that has the main figure and no sentence: without long notes."""
        brief = _("有的行另有备注，请看原表。")
        return tuple(brief if one == self.long_note else one for one in self.omissions if one != self.aside)

    @property
    def in_short(self) -> str:
        """Return the sentence with its omissions, for every place that has no room for ``remarks``."""
        return reduce(join_sentences, self.omissions, self.sentence)
