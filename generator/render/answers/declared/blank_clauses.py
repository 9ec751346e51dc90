"""Takes a sentence by its clauses: one blank cell does not silence it, and a card repeats none."""

from __future__ import annotations

import re

from generator.core.language import _, as_sentence, translate_term
from generator.core.language.translate import cached_per_language
from generator.core.values.answer_rule import pieces_of
from generator.render.answers.figures import Rows
from generator.render.answers.remainders import due_columns

_BETWEEN_CLAUSES = re.compile(r"(，|, and |, | and (?=\{)|[.;] |[。.]$)")


def differing_columns(wording: str, rows: Rows) -> list[str]:
    """Return the columns of which ``wording`` tells one value, although ``rows`` have several."""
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
    """Return ``wording`` with each clause on a blank number saying so; "" unless another is written.

    That neither what is due nor what is paid is written is said too, and so is a blank ``main_figure``:
    these are what people ask of such a table.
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
    is_told = has_figure or is_main or (blanks > 1 and due_columns(rows.schema) is not None)
    return "".join(clauses) if blanks and is_told else ""
