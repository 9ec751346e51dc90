"""Computes the figures that a rule's wording names, from the rows that it chooses.

The package's docstring explains rules, wordings and ``each``. A "span" is the time that a figure covers, in
words.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from generator.core.language import _, ngettext, stored_word, translate_message, translate_term
from generator.core.values.answer_rule import (
    COUNT,
    SPAN,
    TITLE,
    YEAR,
    AnswerRule,
    RowChoice,
    Sentence,
)
from generator.core.values.list_commitment import COUNTED_UNITS
from generator.core.values.resource import Resource
from generator.core.values.table import known_sum
from generator.read.tables.row_doubts import has_no_reliable_sum
from generator.render.answers.answer_rows import ALL, AnswerRows
from generator.render.answers.declared.counted_nouns import pieces_with_nouns, with_noun
from generator.render.answers.declared.single_rows import told_apart, with_their_rows
from generator.render.answers.document_names import document_span
from generator.render.answers.documents import lapse_of
from generator.render.answers.figures import Figure, Rows, change, figure_of, number
from generator.render.answers.group_rates import as_average, averaged_column
from generator.render.answers.later_votes import record_name
from generator.render.answers.named_persons import lists_persons, names_somebody
from generator.render.answers.remainders import due_columns
from generator.render.answers.remarks.caveats import can_compare
from generator.render.answers.remarks.repeats import repeats_a_person, restate_each_other
from generator.render.answers.running_figures import is_running, stated_day, table_day
from generator.render.answers.time_spans import is_part, previous, year_span
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day, month_day, qualified

ROW = stored_word("条", "entries")
# The column "remarks".
_NOTE = "备注"


class RuleFigures:
    """The figures of one rule over one record, or over all ``files`` of its period.

    ``key`` is the value of ``each`` whose answer is being computed. ``remarks`` collects what that answer
    leaves out.
    """

    def __init__(
        self, village_data: VillageData, resource: Resource, rule: AnswerRule, files: Sequence[Resource]
    ) -> None:
        self.village = village_data
        self.resource = resource
        self.rule = rule
        self.is_part = is_part(resource) and not files
        self.tables = files or [resource]
        self.span = self._period_span()
        self.rows = AnswerRows(village_data, resource, self.tables, rule.each)
        self.average = averaged_column(resource)
        self.due = due_columns(resource.item.schema)
        self._has_no_reliable_sum = has_no_reliable_sum(resource)
        self.key: Any = ALL
        self.remarks: list[str] = []

    def begin(self, key: Any) -> None:
        """Start computing the answer for ``key``."""
        self.key = key
        self.remarks = []

    def can_say(self, choice: RowChoice) -> bool:
        """Return False for a year's sum that would cover only one file, or could count money twice."""
        if not choice.is_over_year:
            return True
        is_event = self.resource.item.period_kind is None
        return not (self.is_part or is_event or restate_each_other(self.rows.year(self.resource)))

    def own_note(self, rows: Rows) -> str:
        """Return the remark of a single row word for word, unless it may be about a person."""
        if len(rows.rows) != 1 or self.resource.item.is_private or lists_persons(rows.schema):
            return ""
        table, index = rows.rows[0]
        text = " ".join(table.texts[_NOTE][index].split()).rstrip("。") if _NOTE in table.texts else ""
        return _("Remark: {note}").format(note=text) if text and not names_somebody(text) else ""

    def standing(self, choice: RowChoice) -> list[Resource]:
        """Return the year's tables that have this answer's value; other tables may name it differently."""
        tables = self.rows.year(self.resource)
        each_column = self.rule.each
        return [
            table
            for table in tables
            if not each_column or self.key in self.rows.table(table, choice.part).values[each_column]
        ]

    def filled(self, wording: str, rows: Rows, choice: RowChoice) -> str | None:
        # The result is None if the rows do not give a figure for every placeholder.
        parts = []
        for words, name, operation, noun_forms in pieces_with_nouns(wording):
            parts.append(words)
            if name is None:
                continue
            figure = self.figure(rows, choice, name, operation)
            if figure is None:
                return None
            if operation == "list" and name == rows.schema.name_of("lead"):
                things = self.resource.item.things
                if things is not None and not choice.part and f"{{{things.key}" not in wording:
                    figure.text = told_apart(rows, name, things) or figure.text
            elif operation == "list":
                figure.text = with_their_rows(rows, name) or figure.text
            text = with_noun(figure, noun_forms)
            parts.append(as_average(text) if name == self.average else text)
            if figure.blank:
                parts.append(
                    ngettext(" ({count} row left blank)", " ({count} rows left blank)", figure.blank).format(
                        count=figure.blank
                    )
                )
        return "".join(parts)

    def figure(self, rows: Rows, choice: RowChoice, name: str, operation: str) -> Figure | None:
        resource = self.resource
        if name == SPAN:
            return Figure(self.span_of(choice))
        if name in (TITLE, YEAR):
            return Figure(resource.subject if name == TITLE else str(resource.period.end.year))
        if operation == "change":
            return self._change(rows, choice, name)
        if self._has_no_reliable_sum and (name == COUNT or operation) and len(rows.rows) > 1:
            return None
        is_of_persons = len(rows.rows) > 1 and self._counts_persons(rows, name, operation)
        if is_of_persons and repeats_a_person(resource, choice):
            counted = number(len(rows.rows), translate_message(ROW))
            counted.text = _("{count} (some have the same name)").format(count=counted.text)
            return counted if name == COUNT else None
        if name == COUNT:
            return number(len(rows.rows), self.rule.counts or translate_message(ROW))
        if operation in ("opening", "closing"):
            summary = self.village.summaries.get(resource.path)
            if summary is None or len(rows.rows) < len(resource.table):
                return None
            total = known_sum(getattr(account, operation) for account in summary.accounts)
            return None if total is None else number(total, summary.unit)
        return figure_of(rows, name, operation, self.rule.counts or translate_message(ROW))

    def phrases(self, sentences: Sequence[Sentence], rows: Rows) -> list[str]:
        """Return those of ``sentences`` that can be said of ``rows``."""
        year = self.resource.period.end.year
        chosen = ((sentence, rows.chosen(sentence.rows, year)) for sentence in sentences)
        texts = (
            self.filled(translate_term(sentence.say), chosen_rows, sentence.rows)
            for sentence, chosen_rows in chosen
            if chosen_rows.rows
        )
        return list(filter(None, texts))

    def chosen(self, resource: Resource, choice: RowChoice) -> Rows:
        return self.rows.chosen(resource, choice, self.key)

    def span_of(self, choice: RowChoice) -> str:
        tables = self.standing(choice) if choice.is_over_year else ()
        return year_span(self.village, tables) if tables else self.span

    def _counts_persons(self, rows: Rows, name: str, operation: str) -> bool:
        """Return whether a figure is true only if each row is another person or household."""
        if name == COUNT or operation == "tally":
            return self.rule.counts in COUNTED_UNITS
        field = rows.schema.field_named(name)
        return operation in ("sum", "range") and (field.unit in COUNTED_UNITS or field.role == "standard")

    def _change(self, rows: Rows, choice: RowChoice, name: str) -> Figure | None:
        before = previous(self.village, self.resource)
        if choice.is_over_year or not can_compare(self.village, self.tables, before):
            return None
        if not all(map(self.rows.is_comparable, before)) or restate_each_other(before):
            return None
        earlier = self.chosen(before[-1], choice)
        operation = "" if name == COUNT else "sum"
        if rows.unsure or earlier.unsure:
            return None
        return change(*(self.figure(period_rows, choice, name, operation) for period_rows in (rows, earlier)))

    def _period_span(self) -> str:
        resource = self.resource
        village = self.village
        time = self.rule.time
        period = resource.period
        is_recorded = time in ("record", "to_date")
        span = qualified(record_name(resource), lapse_of(village, resource))
        if is_recorded and resource.item.period_kind and is_running(resource.item, self.rule):
            last_day = max(village.once(table_day, table) for table in self.tables)
            if period.start <= last_day < period.end:
                span = span.replace(period.title, day(last_day), 1)
        # A batch is one complete payment, even before its month or year has ended.
        may_grow = not is_recorded and not resource.item.pays_in_batches
        # A table of balances may be drawn up on any day of its period, so the last day is never assumed.
        stated = {stated_day(village, table) for table in self.tables} if time == "end" else {None}
        if len(stated) == 1 and None not in stated:
            span = _("As of {day}").format(day=day(stated.pop()))
        elif may_grow and village.has_come(period.start) and not village.is_whole(resource):
            last = village.covered_until(resource) if "in_period" in resource.item.check_names else None
            is_dated = last is not None and period.start <= last and village.has_come(last)
            wording = _("{period} (as of {day})") if is_dated else _("{period} (so far)")
            if not is_dated and span == village.now("year").title:
                wording = _("So far this year")
            span = wording.format(period=span, day=month_day(last))
        return document_span(village, span, resource) if self.is_part or resource.item.is_document else span


def blank_remark(name: str, count: int) -> str:
    return ngettext(
        "{count} row without “{column}” is left out.", "{count} rows without “{column}” are left out.", count
    ).format(count=count, column=translate_term(name))
