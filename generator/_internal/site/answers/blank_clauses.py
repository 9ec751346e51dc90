"""Keeps one blank cell from silencing the other figures of its sentence."""

from __future__ import annotations

import re

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import pieces_of
from generator._internal.site.answers.figures import Rows

_BETWEEN_CLAUSES = re.compile(r"(，|, |[。.]$)")


def with_blanks_named(wording: str, rows: Rows) -> str:
    """Return ``wording`` with each clause on a blank number saying so; "" unless another is written."""
    numbers = {field.name for field in rows.schema.fields if field.is_numeric}
    clauses, has_blank, has_figure = _BETWEEN_CLAUSES.split(wording), False, False
    for place, clause in enumerate(clauses):
        names = [name for _words, name, _form in pieces_of(clause) if name]
        if len(names) == 1 and names[0] in numbers and set(rows.cells(names[0])) == {None}:
            clauses[place], has_blank = _("「{column}」没有写").format(column=translate_term(names[0])), True
        elif numbers.intersection(names):
            has_figure = True
    return "".join(clauses) if has_blank and has_figure else ""
