"""Fills in a rule's sentences, each only as far as its rows prove it.

A sentence has the wording ``say``, and may have the wording ``none`` for when no row matches. ``rows.unsure``
counts the rows that a blank cell kept from being chosen. A "span" is the time that a sentence covers, in
words.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import reduce

from generator.core.language import _, in_quotes, join_list, ngettext, translate_term
from generator.core.values.answer_rule import (
    COUNT,
    SPAN,
    RowChoice,
    Sentence,
    pieces_of,
)
from generator.core.values.resource import only_held_back
from generator.render.answers.declared.blank_clauses import differing_columns, with_blanks_named
from generator.render.answers.declared.rule_figures import RuleFigures, blank_remark
from generator.render.answers.declared.single_rows import is_of_each_row, of_one_row
from generator.render.answers.declared.yearly_rates import as_far_as_paid
from generator.render.answers.figures import Rows
from generator.render.answers.other_units import not_in_money, split_by_unit, sums_by_unit
from generator.render.answers.remarks.caveats import is_complete, remarks_on
from generator.render.answers.time_spans import dated, is_part, year_gaps
from generator.render.parts.number_text import join_sentences

_MOST_NAMED = 6


class RuleSentences:
    """Fills in the sentences of one rule in turn. ``brief`` is the first sentence without its time."""

    def __init__(self, figures: RuleFigures) -> None:
        self._figures = figures
        self._village = figures.village
        self._resource = figures.resource
        self._rule = figures.rule
        self._is_about_year = False
        self.brief = ""
        # The first sentence without the span that opens it; "" if it does not open with the span.
        self.undated = ""

    def worded(self, sentence: Sentence, rows: Rows, *, is_first: bool = False) -> str | None:
        """Return ``sentence`` filled in from ``rows``, or None if the rows do not prove it.

        The text names its time span, unless the previous sentence has the same span.
        """
        choice = sentence.rows
        if is_first:
            self.undated = ""
        if not is_first and not self._is_worth_adding(sentence, rows):
            return None
        # Do not claim that no row matches while a row with a blank cell might.
        if is_first and sentence.none and rows.unsure and not rows.rows:
            doubt = _("the tables do not answer this.")
            self.brief = reduce(join_sentences, self._blank_cells(rows, choice), doubt)
            return self._with_span(self.brief, choice)

        wording = self._choose_wording(sentence, rows, is_first=is_first)
        if rows.rows and is_of_each_row(self._rule, sentence, rows):
            text = self._of_each_row(wording, rows, choice) if wording else None
        else:
            if sums_by_unit(translate_term(sentence.say), rows):
                rows = self._in_money(rows)
            text, wording = self._of_all_rows(wording, rows, choice, is_first=is_first)
        if text is None:
            return None

        if is_first:
            self.brief = text
        if rows.unsure and _aggregates_rows(wording):
            text = self._note_uncounted_rows(text, rows, is_first=is_first)
        if choice.is_over_year:
            self._figures.remarks += self._year_remarks(is_first=is_first)
        repeats_span = not is_first and choice.is_over_year == self._is_about_year
        self._is_about_year = choice.is_over_year
        if f"{{{SPAN}}}" in wording or repeats_span:
            return text
        if is_first and not self._is_dated_by_record(choice):
            self.undated = text
        return self._with_span(text, choice)

    def _is_worth_adding(self, sentence: Sentence, rows: Rows) -> bool:
        """Return whether a sentence after the first can be computed and would add information."""
        choice = sentence.rows
        if not self._figures.can_say(choice):
            return False
        if choice.is_over_year and self._repeats_period(choice):
            return False
        states_range = ":smallest}" in sentence.say and ":largest}" in sentence.say
        return not (states_range and len(rows.rows) == 1)

    def _choose_wording(self, sentence: Sentence, rows: Rows, *, is_first: bool) -> str:
        """Return the template for the matching rows, or the one for no match; "" omits the sentence."""
        choice = sentence.rows
        if rows.rows:
            wording = translate_term(sentence.say)
        else:
            wording = translate_term("" if rows.unsure else sentence.none)
        tables = self._figures.rows.year(self._resource) if choice.is_over_year else self._figures.tables
        if wording and not rows.rows and not is_complete(self._village, tables):
            wording = _("the tables do not answer this.") if is_first else ""
        return as_far_as_paid(self._figures, wording, rows, choice)

    def _of_all_rows(
        self, wording: str, rows: Rows, choice: RowChoice, *, is_first: bool
    ) -> tuple[str | None, str]:
        """Return the text for all ``rows`` together, and the template that was used.

        If a sentence after the first cannot be filled in, it reports which cells differ or are blank.
        """
        text = self._figures.filled(wording, rows, choice) if wording else None
        if text is not None or is_first:
            return text, wording
        text = self._of_each_value(wording, rows, choice)
        if text is None:
            wording = with_blanks_named(wording, rows, self._rule.figure)
            text = self._figures.filled(wording, rows, choice) if wording else None
        return text, wording

    def _note_uncounted_rows(self, text: str, rows: Rows, *, is_first: bool) -> str:
        """Report the rows that were not counted because of a blank cell, and return the sentence.

        For the first sentence, the note is a remark on the whole answer. A later sentence carries its own
        note, because the other sentences do count these rows.
        """
        for name, count in rows.unsure:
            if is_first:
                self._figures.remarks.append(blank_remark(name, count))
            elif blank_remark(name, count) not in self._figures.remarks:
                blank = ngettext(
                    "{text} ({count} row has no “{column}”).",
                    "{text} ({count} rows have no “{column}”).",
                    count,
                )
                text = blank.format(text=text.rstrip("。."), count=count, column=translate_term(name))
        return text

    def _in_money(self, rows: Rows) -> Rows:
        """Return the rows of a sum; if some are money, only those, with a remark on the rest."""
        money, others = split_by_unit(rows)
        if not money.rows:
            return rows
        self._figures.remarks += not_in_money(others)
        return money

    def _with_span(self, text: str, choice: RowChoice) -> str:
        span = self._figures.span_of(choice)
        period = self._resource.period
        if span in text and (period.kind == "day" or choice.top):
            return text
        return dated(text, span, is_recorded=self._is_dated_by_record(choice))

    def _is_dated_by_record(self, choice: RowChoice) -> bool:
        """Return whether a sentence's span is the time of its record, and not that of its events."""
        if choice.is_over_year:
            return False
        period = self._resource.period
        # The day of a record need not be that of its events, or the last that its figures cover.
        is_dated = period.kind == "day" or self._figures.span_of(choice) != period.title
        return self._rule.time == "to_date" or (self._rule.time == "record" and is_dated)

    def _blank_cells(self, rows: Rows, choice: RowChoice) -> Iterator[str]:
        """Yield which rows could not be chosen; only things, such as contracts, are named."""
        table = self._figures.rows.groups(self._resource, choice)[self._figures.key]
        lead = rows.schema.name_of("lead")
        for name, count in rows.unsure:
            pairs = zip(table.cells(lead or name), table.cells(name), strict=True)
            labels = [in_quotes(label) for label, cell in pairs if label and cell is None]
            if self._resource.item.things is not None and len(labels) == count <= _MOST_NAMED:
                yield _("“{column}” is blank for {rows}.").format(
                    rows=join_list(labels), column=translate_term(name)
                )
            else:
                yield ngettext(
                    "“{column}” is blank in {count} row.", "“{column}” is blank in {count} rows.", count
                ).format(count=count, column=translate_term(name))

    def _of_each_row(self, wording: str, rows: Rows, choice: RowChoice) -> str | None:
        """Return a sentence for each row, or only the number of rows if some cannot be worded."""
        singles = [Rows(rows.schema, [row]) for row in rows.rows[:_MOST_NAMED]]
        known = self._resource.period.end if len(singles) == 1 else None
        texts = [
            of_one_row(text, single_row, known)
            for single_row in singles
            if (text := self._figures.filled(wording, single_row, choice))
        ]
        if not texts:
            return None
        if len(texts) < len(rows.rows):
            is_named = self._rule.each == rows.schema.name_of("lead")
            table = (
                self._figures.key if is_named else translate_term(choice.part or self._resource.item.title)
            )
            return ngettext(
                "“{table}” has {count} row; see the table for details.",
                "“{table}” has {count} rows; see the table for details.",
                len(rows.rows),
            ).format(table=table, count=len(rows.rows))
        return reduce(join_sentences, texts)

    def _of_each_value(self, wording: str, rows: Rows, choice: RowChoice) -> str | None:
        """Return a sentence for each value of a column in which the rows differ, or only that they do."""
        if not (columns := differing_columns(wording, rows)):
            return None
        column = translate_term(columns[0])
        lines = self._rule.lines
        groups = rows.grouped(columns[0])
        # Name the rows only by a label that the answer's sentences print anyway.
        label = ""
        if lines and any(lines.label in sentence.say for sentence in self._rule.sentences):
            label = lines.label
        names = []
        if label and len(rows.rows) <= _MOST_NAMED:
            names = [
                [
                    self._figures.filled(translate_term(label), Rows(rows.schema, [row]), choice)
                    for row in group.rows
                ]
                for group in groups.values()
            ]
        if len(columns) > 1 or not names or not all(map(all, names)):
            return _("The rows have different values for “{column}”; see the table.").format(column=column)
        blank = _("{note}.").format(note=_("“{column}” is blank").format(column=column))
        texts = (
            dated(
                self._figures.filled(wording, group, choice) or blank,
                join_list(dict.fromkeys(filter(None, own_names))),
            )
            for own_names, group in zip(names, groups.values(), strict=True)
        )
        return reduce(join_sentences, texts)

    def _repeats_period(self, choice: RowChoice) -> bool:
        """Return whether a year's sum would be only this period's, although the year has others."""
        standing_tables = self._figures.standing(choice)
        year = self._figures.rows.year(self._resource)
        return not standing_tables or standing_tables[0].period == self._resource.period != year[0].period

    def _year_remarks(self, *, is_first: bool) -> Iterator[str]:
        counted = self._figures.rows.year(self._resource)
        all_tables = self._figures.rows.same_year(self._resource)
        # A further sentence has its months in its span; a note on them would seem to concern the first.
        if is_first:
            yield from year_gaps(self._village, counted, only_held_back(all_tables))
        if not self._rule.each:
            yield from remarks_on(self._village, counted, is_year=True)
        paths = {resource.path for resource in counted}
        for table in all_tables:
            if is_part(table) and not table.is_held_back and table.path not in paths:
                yield _("The figures in {title} cannot be added up and are not counted.").format(
                    title=table.title
                )


def _aggregates_rows(wording: str) -> bool:
    """Return whether a template counts rows, or applies an operation such as ``sum`` to a column."""
    return any(name == COUNT or operation for _words, name, operation in pieces_of(wording))
