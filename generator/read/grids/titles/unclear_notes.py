"""Finds the notes that may overturn their record in words that no list has.

What a note can say is endless, but its grammar is not: to overturn a record, it denies something or points at
the record. Such a note is asked about, unless it is recognised as routine. A missing word then costs a
question, and not a false figure.

To *overturn* a record is to say that it is not what it seems, as "These payments were never made" does.
"""

from __future__ import annotations

from generator.core.values.record_text import RecordText, TextRole
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.meanings.matcher import MeaningWords, clauses_of
from generator.read.formats.money.stated_money import stated_money
from generator.read.grids.heading.row_kinds import says_nothing
from generator.read.grids.titles.text_clauses import has_figure

_ASSURANCE = MeaningWords("assurance")
_ELSEWHERE = MeaningWords("elsewhere")
_NEGATION = MeaningWords("negation")
_OWN_RECORD = MeaningWords("own_record")
_PREAMBLE = MeaningWords("preamble")
_ROUTINE = MeaningWords("routine")


def unclear_words(text: RecordText, *, is_of_rules: bool) -> str:
    """Return the words by which a title or note may overturn its record, or "" if it cannot or is routine."""
    if text.role in (TextRole.OWNER, TextRole.NAME):
        return ""
    written = text.text.replace("_", " ")
    if is_of_rules and _PREAMBLE.find(written):
        return ""
    if text.role is TextRole.TITLE and (words := _ELSEWHERE.find(written)):
        return words
    # Every title names its record, and so does the preamble of rules.
    is_remark = text.role is TextRole.NOTE and not is_of_rules
    if text.role is TextRole.TITLE:
        # The exceptions are removed first, because the full stop of "No. 1" would end a clause.
        written = _NEGATION.without_exceptions(written)
    for clause in clauses_of(written):
        if _is_understood(clause):
            continue
        if words := _NEGATION.find(clause):
            return words
        # A clause with a figure states a total or a rate, which the reader checks.
        if not is_remark or has_figure(clause) or _ASSURANCE.find(clause):
            continue
        if words := _OWN_RECORD.find(clause):
            return words
    return ""


def _is_understood(clause: str) -> bool:
    """Return whether a clause is routine, or states a unit or an empty period for another reader."""
    money = stated_money(clause)
    if money.factors or money.currency:
        return True
    return bool(_ROUTINE.find(clause)) or says_nothing([text_cell(clause)])


def may_overturn_rules(paragraph: str) -> bool:
    """Return whether a paragraph below the last article both denies something and points at the rules.

    A denial alone is not enough there, because that is how a rule is worded.
    """
    return bool(_OWN_RECORD.find(paragraph) and _NEGATION.find(paragraph))
