"""Edits a sentence clause by clause, so that it survives a blank cell and a card repeats no figure.

A "wording" is a schema's sentence with its placeholders. A "card" shows an answer's main figure under a
heading, so the sentence beside that figure omits the clause that has it.
"""

from __future__ import annotations

import re

from generator.core.language import _, as_sentence, translate_term
from generator.core.language.translate import cached_per_language
from generator.core.values.answer_rule import pieces_of
from generator.render.answers.figures import Rows
from generator.render.answers.remainders import due_columns

_BETWEEN_CLAUSES = re.compile(r"(，|, and |, | and (?=\{)|[.;] |[。.]$)")


def differing_columns(wording: str, rows: Rows) -> list[str]:
    """Return the columns for which ``wording`` quotes one value, although ``rows`` have several."""
    if len(rows.rows) < 2:
        return []
    quoted_columns = {name for _words, name, form in pieces_of(wording) if not form}
    return [
        field.name
        for field in rows.schema.fields
        if field.name in quoted_columns and len(set(rows.cells(field.name))) > 1
    ]


@cached_per_language(1_024)
def beside_figure(wording: str, figure: str, heading: str) -> str:
    """Return ``wording`` without the clause on ``figure``, unless that names more than ``heading`` does."""
    headed = {None, *(name for _words, name, _form in pieces_of(heading + figure))}
    pieces = ["", *_BETWEEN_CLAUSES.split(wording)]
    joints: list[str] = []
    clauses: list[str] = []
    for joint, clause in zip(pieces[::2], pieces[1::2], strict=True):
        names = {name for _words, name, _form in pieces_of(clause)}
        if clause and (figure not in clause or names - headed):
            joints.append(joint if clauses else "")
            clauses.append(clause)
        elif joint.endswith(" and ") and joints[-1:] == [", "]:
            # "A, B and C" without C is "A and B".
            joints[-1] = joint
    text = "".join(joint + clause for joint, clause in zip(joints, clauses, strict=True))
    return as_sentence(text) if text else ""


def with_blanks_named(wording: str, rows: Rows, main_figure: str) -> str:
    """Return ``wording`` with "is blank" in place of each clause whose number is blank.

    The result is "" unless another number is filled in, or the blanks are what people ask about: the
    ``main_figure``, or both the amount due and the amount paid.
    """
    numbers = {field.name for field in rows.schema.fields if field.is_numeric}
    clauses = _BETWEEN_CLAUSES.split(wording)
    blanks = 0
    has_figure = False
    is_main = False
    for place, clause in enumerate(clauses):
        names = [name for _words, name, _form in pieces_of(clause) if name]
        if len(names) == 1 and names[0] in numbers and set(rows.cells(names[0])) == {None}:
            clauses[place] = _("“{column}” is blank").format(column=translate_term(names[0]))
            blanks += 1
            is_main = is_main or main_figure == f"{{{names[0]}}}"
        elif numbers.intersection(names):
            has_figure = True
    is_worth_saying = has_figure or is_main or (blanks > 1 and due_columns(rows.schema) is not None)
    return "".join(clauses) if blanks and is_worth_saying else ""
