"""Says a rule's sentences, each only as far as its rows prove it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from functools import reduce

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import (
    COUNT,
    SPAN,
    RowChoice,
    Sentence,
    pieces_of,
)
from generator._internal.model.period import Period
from generator._internal.site.answers.declared.blank_clauses import differing_columns, with_blanks_named
from generator._internal.site.answers.declared.rule_figures import RuleFigures, blank_remark
from generator._internal.site.answers.figures import Rows
from generator._internal.site.answers.other_units import like_money, not_in_money, split_by_unit, sums_by_unit
from generator._internal.site.answers.remainders import (
    due_sentence,
)
from generator._internal.site.answers.remarks.caveats import (
    BACK_PAY,
    entities_of,
    is_complete,
    with_earlier,
)
from generator._internal.site.answers.remarks.other_rows import (
    earlier_rates,
    is_of_each_row,
    of_one_row,
    rate_doubts,
    short_periods,
    too_few_months,
    unpaid_periods,
    without_year,
)
from generator._internal.site.answers.remarks.repeats import (
    own_debts_remark,
)
from generator._internal.site.answers.time_spans import (
    files_of,
    is_part,
    previous,
    series_of,
    year_gaps,
)
from generator._internal.site.parts.number_text import join_sentences

_MOST_TOLD = 6
_A_YEAR = timedelta(days=365)


class RuleSentences:
    """Says the sentences of one rule in turn. ``back_pay`` has a note's words on pay for an earlier time."""

    def __init__(self, figures: RuleFigures) -> None:
        self._figures = figures
        self._village, self._resource, self._rule = figures.village, figures.resource, figures.rule
        self._entities = entities_of(figures.tables)
        self._is_about_year = False
        self.back_pay = ""

    def said(self, sentence: Sentence, rows: Rows, *, is_first: bool = False) -> str | None:
        """Return a sentence, with its span of time unless the one before it has said that."""
        choice = sentence.rows
        if not is_first and not self._figures.can_say(choice):
            return None
        if choice.is_over_year and not is_first and self._repeats_period(choice):
            return None
        if (
            not is_first
            and len(rows.rows) == 1
            and ":smallest}" in sentence.say
            and ":largest}" in sentence.say
        ):
            return None  # one row has no range
        # That there is none cannot be said while a blank cell may hide one.
        if is_first and sentence.none and rows.unsure and not rows.rows:
            doubt = reduce(join_sentences, self._blank_cells(rows, choice), _("从表里还说不准。"))
            return self._with_span(doubt, choice)
        wording = translate_term(sentence.say if rows.rows else "" if rows.unsure else sentence.none)
        tables = self._figures.rows.year(self._resource) if choice.is_over_year else self._figures.tables
        if wording and not rows.rows and not is_complete(self._village, tables):
            wording = _("从表里还说不准。") if is_first else ""
        fill = (
            self._of_each_row
            if rows.rows and is_of_each_row(self._rule, sentence, rows)
            else self._figures.filled
        )
        doubts = self._rate_doubts(wording, rows, choice) if ":yearly}" in wording else []
        wording = without_year(wording) if doubts else wording
        if fill == self._figures.filled and sums_by_unit(translate_term(sentence.say), rows):
            rows = self._in_money(rows, choice)
        text = fill(wording, rows, choice) if wording else None
        if text is None and not is_first and fill == self._figures.filled:
            text = self._of_each_value(wording, rows, choice)
        if text is None and not is_first and fill == self._figures.filled:
            wording = with_blanks_named(wording, rows, self._rule.figure)
            text = fill(wording, rows, choice) if wording else None
        if text is None:
            return None
        if doubts:
            reason = _("{reasons}，不折算成一年。").format(reasons=_("；").join(doubts))
            text = reason if ":yearly}" in wording else join_sentences(text, reason)
        self._figures.count(rows)
        if own_debts := own_debts_remark(rows, wording, text, self._village.village.name, self._entities):
            self._figures.remarks.append(own_debts)
        if rows.unsure and any(name == COUNT or form for _words, name, form in pieces_of(wording)):
            for name, count in rows.unsure:
                if is_first:
                    self._figures.note_blank(name, count)
                elif blank_remark(name, count) not in self._figures.remarks:
                    # The other sentences count these rows, so a remark on the whole answer would be false.
                    blank = _("{text}（另有 {count} 行没有写「{column}」）。")
                    text = blank.format(text=text.rstrip("。."), count=count, column=translate_term(name))
        if choice.is_over_year:
            earlier = [
                one for one in self._figures.rows.year(self._resource) if one.period != self._resource.period
            ]
            remarks = [*self._figures.remarks, *self._year_remarks()]
            self._figures.remarks = with_earlier(self._village, remarks, earlier, self._figures.about)
        has_same_span, self._is_about_year = choice.is_over_year == self._is_about_year, choice.is_over_year
        if f"{{{SPAN}}}" in wording or (has_same_span and not is_first):
            return text
        return self._with_span(text, choice)

    def earlier_rates(self, sentence: Sentence, rows: Rows) -> Iterator[str]:
        """Yield the year's other rates, if ``sentence`` tells a rate that is not made into a year's."""
        resource, column = self._resource, rows.schema.name_of("standard")
        forms = {form for _words, name, form in pieces_of(sentence.say) if column and name == column}
        if column and forms and "yearly" not in forms and rows.rows and resource.item.period_kind is not None:
            yield from earlier_rates(rows, column, self.earlier(replace(sentence.rows, number=""), rows))

    def earlier(self, choice: RowChoice, rows: Rows) -> Iterator[tuple[Period, Rows]]:
        """Yield what ``choice`` finds in the year's earlier tables; a numbered row is found by its name."""
        resource, lead = self._resource, rows.schema.name_of("lead")
        periods = {
            one.period: one for one in self._figures.rows.year(resource) if one.period < resource.period
        }
        for period, one in periods.items():
            if not all(map(self._figures.rows.is_comparable, files_of(self._village, one))):
                continue
            if lead and self._rule.each in rows.schema.primary_key and self._rule.each != lead:
                names, groups = set(rows.cells(lead)), self._figures.rows.groups(one, choice).values()
                alike = (own for own in groups if names.intersection(own.cells(lead)))
                yield from ((period, own.chosen(choice, period.end.year)) for own in alike)
            else:
                yield period, self._figures.chosen(one, choice)

    def with_due_days(
        self, text: str, sentence: Sentence, rows: Rows, *, is_other_money: bool = False
    ) -> str:
        """Return ``text``; if it tells of money that is still to be paid, with when that is due."""
        due = self._figures.due
        if due is None or sentence.rows.part:
            return text
        if not any(name == due.amount and form in ("", "sum") for _w, name, form in pieces_of(sentence.say)):
            return text
        days = due_sentence(
            self._village, rows, due, self._resource.period.end, is_other_money=is_other_money
        )
        return join_sentences(text, days) if days else text

    def _in_money(self, rows: Rows, choice: RowChoice) -> Rows:
        """Return the rows of a sum; if some are money, only those, with a remark on the rest."""
        money, others = split_by_unit(rows)
        if (measure := rows.schema.name_of("measure")) in choice.where and not others.rows:
            where = {name: words for name, words in choice.where.items() if name != measure}
            others = like_money(self._figures.chosen(self._resource, replace(choice, where=where)))
        elif not money.rows and len(set(rows.cells(measure or ""))) < 2:
            return rows
        elif not money.rows:
            others = like_money(rows)
        self._figures.remarks += not_in_money(others)
        return money if money.rows else rows

    def _rate_doubts(self, wording: str, rows: Rows, choice: RowChoice) -> list[str]:
        """Return why twelve times the rate of ``rows`` may not be a year's pay."""
        resource = self._resource
        column = next(name or "" for _words, name, form in pieces_of(wording) if form == "yearly")
        notes = (self._figures.rows.notes[id(table)].get(index) for table, index in rows.rows)
        found = BACK_PAY.search(" ".join(note.text for note in notes if note))
        self.back_pay = found[0] if found else ""
        paid = {
            one.period: self._figures.chosen(one, replace(choice, number=""))
            for one in reversed(series_of(self._village, resource))
            if timedelta(0) < resource.period.end - one.period.end < _A_YEAR
            and all(map(self._figures.rows.is_comparable, files_of(self._village, one)))
        }
        # A rate may rise with the new year.
        last = {one.period for one in previous(self._village, resource)}
        recent = (
            pair for pair in paid.items() if pair[0] in last or pair[0].end.year == resource.period.end.year
        )
        tables = {resource.period: rows, **paid}
        doubts = [
            *rate_doubts(rows, column, self.back_pay, recent),
            *([_("这不是最新一期的表")] if self._figures.is_outdated else ()),
            *unpaid_periods(tables),
            *short_periods(tables),
        ]
        return doubts or list(too_few_months(tables))

    def _with_span(self, text: str, choice: RowChoice) -> str:
        is_record = self._rule.time == "record" and not choice.is_over_year
        opening = _("据 {span}的记录，{text}") if is_record else _("{span}，{text}")
        return opening.format(span=self._figures.span_of(choice), text=text)

    def _blank_cells(self, rows: Rows, choice: RowChoice) -> Iterator[str]:
        """Yield which rows could not be chosen; only things, such as contracts, are named."""
        table, lead = (
            self._figures.rows.groups(self._resource, choice)[self._figures.key],
            rows.schema.name_of("lead"),
        )
        for name, count in rows.unsure:
            pairs = zip(table.cells(lead or name), table.cells(name), strict=True)
            labels = [_("「{label}」").format(label=label) for label, cell in pairs if label and cell is None]
            if self._resource.item.things is not None and len(labels) == count <= _MOST_TOLD:
                yield _("{rows}没有写「{column}」。").format(
                    rows=_("、").join(labels), column=translate_term(name)
                )
            else:
                yield _("有 {count} 行没有写「{column}」。").format(count=count, column=translate_term(name))

    def _of_each_row(self, wording: str, rows: Rows, choice: RowChoice) -> str | None:
        """Return a sentence for each row; if not all can be told, only how many they are."""
        singles = [Rows(rows.schema, [row]) for row in rows.rows[:_MOST_TOLD]]
        known = self._resource.period.end if len(singles) == 1 else None
        texts = [
            of_one_row(text, one, known)
            for one in singles
            if (text := self._figures.filled(wording, one, choice))
        ]
        if not texts:
            return None
        if len(texts) < len(rows.rows):
            table = self._figures.about.label or translate_term(choice.part or self._resource.item.title)
            return _("「{table}」有 {count} 条，请逐条看原表。").format(table=table, count=len(rows.rows))
        return reduce(join_sentences, texts)

    def _of_each_value(self, wording: str, rows: Rows, choice: RowChoice) -> str | None:
        """Return a sentence for each value of a column in which the rows differ, or only that they do."""
        if not (columns := differing_columns(wording, rows)):
            return None
        column, lines, groups = translate_term(columns[0]), self._rule.lines, rows.grouped(columns[0])
        # Rows are called only what the answer's sentences call them anyway.
        label = lines.label if lines and any(lines.label in one.say for one in self._rule.sentences) else ""
        names = [
            [
                self._figures.filled(translate_term(label), Rows(rows.schema, [row]), choice)
                for row in own.rows
            ]
            for own in (groups.values() if label and len(rows.rows) <= _MOST_TOLD else ())
        ]
        if len(columns) > 1 or not names or not all(map(all, names)):
            return _("「{column}」各行写的不一样，请看原表。").format(column=column)
        blank = _("{note}。").format(note=_("「{column}」没有写").format(column=column))
        texts = (
            _("{span}，{text}").format(
                span=_("、").join(dict.fromkeys(filter(None, own_names))),
                text=self._figures.filled(wording, own, choice) or blank,
            )
            for own_names, own in zip(names, groups.values(), strict=True)
        )
        return reduce(join_sentences, texts)

    def _repeats_period(self, choice: RowChoice) -> bool:
        """Return whether a year's sum would be only this period's, although the year has others."""
        own, year = self._figures.standing(choice), self._figures.rows.year(self._resource)
        return not own or own[0].period == self._resource.period != year[0].period

    def _year_remarks(self) -> Iterator[str]:
        counted, all_tables = (
            self._figures.rows.year(self._resource),
            self._figures.rows.same_year(self._resource),
        )
        yield from year_gaps(counted, [one for one in all_tables if one.is_held_back])
        paths = {one.path for one in counted}
        for one in all_tables:
            if is_part(one) and not one.is_held_back and one.path not in paths:
                yield _("{title}的数不能相加，没有算在里面。").format(title=one.title)
