"""The lines below a declared answer, and their links.

The rows are grouped by the column ``by``, and each group is one line, such as a creditor with the sum owed. A
line's "standing" says why its rows are not in force, for example because a contract has expired.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.language import _, join_clauses, translate_term
from generator.core.values.answer_rule import (
    COUNT,
    LinesRule,
    pieces_of,
)
from generator.core.values.spoken_references import row_references
from generator.core.values.table import ZERO
from generator.render.answers.answer import AnswerLine
from generator.render.answers.declared.rule_figures import RuleFigures
from generator.render.answers.figures import Figure, Rows
from generator.render.answers.remainders import due_phrases
from generator.render.answers.remarks.in_force import shared_standing
from generator.render.data.lookups.question_replies import row_anchor
from generator.render.parts.number_text import qualified

_MOST_LINES = 12


class AnswerLines:
    """The lines and addresses of one rule's answers."""

    def __init__(self, figures: RuleFigures) -> None:
        self._figures = figures
        self._village = figures.village
        self._resource = figures.resource
        self._row_keys: Sequence[str] = ()

    def lines(self, rule: LinesRule) -> Iterator[AnswerLine]:
        rows = self._figures.chosen(self._resource, rule.rows)
        _words, name, operation = pieces_of(rule.figure)[0] if rule.figure else ("", None, "")
        groups = [
            (group, self._figures.figure(group, rule.rows, name, operation) if name else None)
            for group in rows.grouped(rule.by).values()
        ]
        if name:
            groups.sort(key=_largest_first)
        things = self._resource.item.things
        most = len(groups) if things is not None and things.key == rule.by else _MOST_LINES
        # A single further line takes no more room than "1 others" would.
        shown = groups if len(groups) <= most + 1 else groups[:most]
        for group, figure in shown:
            notes = [*self._figures.phrases(rule.notes, group), self._figures.own_note(group)]
            label = self._figures.filled(translate_term(rule.label), group, rule.rows) or _("Not given")
            standing = shared_standing(self._village, self._resource, rule.rows.part, group)
            # A county's own copy of a schema may declare the same words.
            qualifiers = list(dict.fromkeys((*self._figures.phrases(rule.qualifiers, group), *standing)))
            if self._figures.due is not None and name == self._figures.due.amount and not rule.is_outgoing:
                qualifiers += due_phrases(self._village, self._figures.tables, group)
            yield AnswerLine(
                label=qualified(label, qualifiers),
                figure=figure.text if figure else "",
                value=figure.value if figure else None,
                note=join_clauses(filter(None, notes)),
                url=self.url(group, rule.by),
            )
        if rest := groups[len(shown) :]:
            together = Rows(rows.schema, [row for group, _figure in rest for row in group.rows])
            is_additive = name == COUNT or operation == "sum"
            figure = (
                self._figures.figure(together, rule.rows, name, operation) if name and is_additive else None
            )
            label = _("{count} others").format(count=len(rest))
            yield AnswerLine(label, figure.text, figure.value) if figure else AnswerLine(label)

    def may_name_persons(self, rule: LinesRule) -> bool:
        """Return whether the lines print free text other than what a row is about."""
        schema = self._figures.rows.table(self._resource, rule.rows.part).schema
        texts = (rule.label, *(note.say for note in (*rule.notes, *rule.qualifiers)))
        names = {name for text in texts for _words, name, _operation in pieces_of(text)}
        for field in schema.fields:
            is_free_text = field.name in names and field.type == "string" and "enum" not in field.constraints
            if is_free_text and (field.role not in ("lead", "group") or is_person_heading(field.name)):
                return True
        return False

    def url(self, rows: Rows, column: str) -> str:
        """Return the address of the thing, or of the only row, that a value of ``column`` identifies."""
        item = self._resource.item
        if not column or not rows.rows or item.is_document or item.is_private:
            return ""
        table, index = rows.rows[-1]
        if item.things is not None and item.things.key == column:
            thing = (item.name, table.texts[column][index])
            in_year = self._village.things.in_year(thing, self._resource.period.end.year)
            return self._village.thing_url(in_year.id) if in_year else ""
        if len(rows.rows) > 1 or table is not self._figures.rows.table(self._resource, ""):
            return ""
        self._row_keys = self._row_keys or row_references(table)
        return f"{self._village.resource_url(self._resource)}#{row_anchor(self._row_keys[index])}"


def _largest_first(group: tuple[Rows, Figure | None]) -> Decimal:
    _rows, figure = group
    return -figure.value if figure and figure.value else ZERO
