"""Computes the answers that an item declares, for one of its records."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from functools import reduce
from typing import Any

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import (
    COUNT,
    AnswerRule,
    RowChoice,
    pieces_of,
)
from generator._internal.model.resource import Resource
from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.declared.answer_lines import AnswerLines
from generator._internal.site.answers.declared.document_notes import note_remark
from generator._internal.site.answers.declared.like_rows import LikeRows
from generator._internal.site.answers.declared.rule_figures import ROW, RuleFigures, qualified
from generator._internal.site.answers.declared.rule_sentences import RuleSentences
from generator._internal.site.answers.figures import Figure, Rows, figure_of, number
from generator._internal.site.answers.longer_lists import shortness_remark
from generator._internal.site.answers.other_days import other_days_remarks
from generator._internal.site.answers.post_names import (
    plain_name,
)
from generator._internal.site.answers.remainders import (
    UNPAID,
)
from generator._internal.site.answers.remarks.caveats import (
    About,
    notes_remark,
    remarks_on,
    terms_remark,
)
from generator._internal.site.answers.remarks.earlier_tables import (
    earlier_namesakes,
    earlier_rows,
    newer_tables,
    tells_of_flows,
    with_earlier_names,
)
from generator._internal.site.answers.remarks.fewer_rows import unsaid_conditions, with_conditions
from generator._internal.site.answers.remarks.group_rates import as_average
from generator._internal.site.answers.remarks.in_force import shared_standing, standing_remarks
from generator._internal.site.answers.remarks.later_amendments import amendment_remarks, row_remarks
from generator._internal.site.answers.remarks.later_documents import later_remarks
from generator._internal.site.answers.remarks.later_notices import deadline_remarks, doubt_of
from generator._internal.site.answers.remarks.other_arrears import other_arrears, overpaid_rows
from generator._internal.site.answers.remarks.other_claims import other_claims, tells_of_claims
from generator._internal.site.answers.remarks.other_kinds import lent_rows, other_kinds
from generator._internal.site.answers.remarks.other_records import (
    other_lists,
    other_records,
)
from generator._internal.site.answers.remarks.other_rows import (
    earlier_others,
    is_of_each_row,
)
from generator._internal.site.answers.remarks.repeats import (
    is_general,
    restate_each_other,
)
from generator._internal.site.answers.time_spans import (
    events_of,
    other_events,
    other_files,
    source_of,
)
from generator._internal.site.parts.number_text import join_sentences
from generator._internal.site.village_data import VillageData


class DeclaredAnswer:
    """Fills in one rule from one record, whose table must be public, or from all ``files`` of its period."""

    def __init__(
        self, village_data: VillageData, resource: Resource, rule: AnswerRule, files: Sequence[Resource] = ()
    ) -> None:
        self._village, self._resource, self._rule, self._files = village_data, resource, rule, files
        self._figures = figures = RuleFigures(village_data, resource, rule, files)
        self._sentences, self._like, self._lines = (
            RuleSentences(figures),
            LikeRows(figures),
            AnswerLines(figures),
        )
        self._source = village_data.once(source_of, resource)
        self._other_files = tuple(other_files(village_data, resource)) if figures.is_part else ()
        self._is_by_name = rule.each == resource.item.schema.name_of("lead")
        self._tells_of_flows = bool(rule.sentences) and tells_of_flows(resource, rule)
        self._shares = ""

    def can_add_files(self) -> bool:
        """Return whether the ``files`` are public tables of one form that do not repeat each other."""
        item = self._resource.item
        if item.is_document or item.is_private or not all(map(self._figures.rows.is_comparable, self._files)):
            return False
        return not restate_each_other(self._files)

    def outdated_answers(self, later_posts: Container[str]) -> Iterator[Answer]:
        """Yield the ``answers`` of a table that is not the newest, but none on the ``later_posts``."""
        self._figures.is_outdated = True
        return self.answers(later_posts)

    def answers(self, told_posts: Container[str] = ()) -> Iterator[Answer]:
        """Yield the rule's answer, or one for each value of its column; none that the rows do not prove."""
        if not self._figures.can_say(self._rule.sentences[0].rows):
            return
        groups = self._figures.rows.groups(self._resource, self._rule.sentences[0].rows)
        for key in sorted(groups, key=lambda key: bool(self._ended(groups[key]))):
            if told_posts and isinstance(key, str) and plain_name(key) in told_posts:
                continue
            if key is not None and (answer := self._answer(key)) is not None:
                yield answer

    def _answer(self, key: Any) -> Answer | None:
        rule, resource, first = self._rule, self._resource, self._rule.sentences[0]
        about = About(rule.each, key, str(key) if self._is_by_name else "")
        known = remarks_on(self._village, self._figures.tables, about=about)
        self._figures.begin(key, about, [*self._other_files, *known])
        self._shares = self._sentences.back_pay = ""
        rows = self._figures.chosen(resource, first.rows)
        sentence = self._sentences.said(first, rows, is_first=True) if rows.rows or not rule.each else None
        if sentence is None:
            return None
        sentence = self._sentences.with_due_days(sentence, first, rows)
        of_year: list[Rows] = []
        aside = ""
        for further in rule.sentences[1:]:
            own = self._figures.chosen(resource, further.rows)
            if (text := self._sentences.said(further, own)) is not None:
                if 0 < len(own.rows) < len(rows.rows) and (columns := unsaid_conditions(first.rows, further)):
                    count = self._figures.figure(own, further.rows, COUNT, "") or number(
                        len(own.rows), _(ROW)
                    )
                    text = with_conditions(text, further.rows, columns, count.text)
                if further.rows.is_over_year and not first.rows.is_over_year:
                    latest = self._figures.chosen(
                        resource, replace(further.rows, is_over_year=False, number="")
                    )
                    text = with_earlier_names(text, own, latest, *of_year)
                is_other_money = not further.rows.where.items() >= first.rows.where.items()
                text = self._sentences.with_due_days(text, further, own, is_other_money=is_other_money)
                sentence = join_sentences(sentence, text)
                of_year += [own] if further.rows.is_over_year else []
        if any(tells_of_claims(resource, one) for one in rule.sentences):
            claims = other_claims(self._village, resource, rows if rule.each else None)
            self._figures.remarks += [claims] if claims else []
            aside = claims if rule.lines and rule.lines.is_outgoing else ""
        figure = self._main_figure(rows) if rule.figure and rows.rows else None
        if doubt := shortness_remark(self._village, resource) or self._like.other_rates(rows):
            figure, self._figures.remarks = None, [doubt, *self._figures.remarks]
        heading = self._figures.filled(translate_term(rule.heading), rows, first.rows) if figure else None
        if heading and rule.figure == f"{{{self._figures.average}}}":
            heading = as_average(heading)
        lines = tuple(self._lines.lines(rule.lines)) if rule.lines is not None else ()
        question = self._figures.filled(translate_term(rule.question), rows, first.rows)
        if question and self._sounds_general(rule.question, rows):
            question = _("只算表里这样写的：{question}").format(question=question)
        asked = (
            self._figures.filled(text, rows, first.rows) if "{" in text else text
            for text in rule.asked
            if not self._sounds_general(text, rows)
        )
        is_over_year = first.rows.is_over_year
        self._count_unpaid(first.rows)
        changes = tuple(self._changes(rows))
        own_note = note_remark(self._village, resource, " ".join((sentence, *changes)))
        if note := reduce(join_sentences, filter(None, (own_note, self._note(rows))), "").strip():
            self._figures.remarks.append(note)
        remarks = (*changes, *self._figures.remarks, *self._left_out(rows, sentence, of_year))
        # Without this, what is due, what is paid and what is open would not add up.
        sentence = reduce(join_sentences, overpaid_rows(resource, rule, rows), sentence)
        item_url, ended = self._village.item_url(resource.item.name), self._ended(rows)
        ways = (question or translate_term(resource.item.question), *filter(None, asked))
        start = (self._figures.standing(first.rows)[0] if is_over_year else resource).period.start
        return Answer(
            item=resource.item.name,
            name=f"{rule.name}/{key}" if rule.each else rule.name,
            # Search prefers a way of asking that needs no brackets left out, and so what has not ended.
            asked=tuple(qualified(way, ended) for way in ways) if ended else ways,
            sentence=sentence,
            span=self._figures.span_of(first.rows),
            start=start,
            end=resource.period.end,
            source=self._source,
            url=self._lines.url(rows, rule.each)
            or (item_url if self._files else self._village.resource_url(resource)),
            heading=qualified(heading, [*ended, *self._scope()]) if heading else "",
            value=figure.value if figure and heading else None,
            unit=figure.unit if figure and heading else "",
            lines_title=translate_term(rule.lines.title) if rule.lines is not None and lines else "",
            lines=lines,
            remarks=tuple(dict.fromkeys(remarks)),
            is_outgoing=rule.lines is not None and rule.lines.is_outgoing,
            may_name_persons=rule.lines is not None and self._lines.may_name_persons(rule.lines),
            shares=self._shares,
            note=note,
            aside=aside,
        )

    def _changes(self, rows: Rows) -> Iterator[str]:
        """Yield the remarks that come first: what may have changed the answer, or its meaning."""
        village, resource, rule = self._village, self._resource, self._rule
        if self._figures.is_outdated:
            yield from newer_tables(village, resource, self._figures.about.label)
        yield from deadline_remarks(village, resource)
        yield from row_remarks(village, resource, rule, rows)
        yield from amendment_remarks(village, resource, rows)
        yield from other_days_remarks(village, resource, rule)
        yield from lent_rows(resource, rows)

    def _left_out(self, rows: Rows, sentence: str, of_year: Sequence[Rows]) -> Iterator[str]:
        """Yield the remarks on the other rows and records that ``sentence`` does not count."""
        village, resource, rule, first = self._village, self._resource, self._rule, self._rule.sentences[0]
        if rule.each:
            yield from self._like.like_rows()
            yield from self._like.namesakes(rows)
        if not is_of_each_row(rule, first, rows):
            yield from earlier_others(first, rows)
        if first.rows.where and (
            table := self._figures.rows.groups(resource, first.rows).get(self._figures.key)
        ):
            yield from other_kinds(resource, rule, table, has_rows=bool(rows.rows))
        yield from self._sentences.earlier_rates(first, rows)
        if self._tells_of_flows:
            yield from earlier_rows(self._sentences.earlier(first.rows, rows), *of_year)
        yield from standing_remarks(village, resource, first, rows, sentence)
        yield from other_arrears(village, resource, rule, rows)
        yield from earlier_namesakes(village, resource, rule, rows)
        yield from other_events(village, resource)
        yield from other_records(village, resource, rule)
        yield from later_remarks(village, resource)
        if rule.remark:
            yield translate_term(rule.remark)

    def _ended(self, rows: Rows) -> list[str]:
        """Return the words which say that the rows of an answer do not hold today."""
        rule, part = self._rule, self._rule.sentences[0].rows.part
        standing = shared_standing(self._village, self._resource, part, rows) if rule.each else ()
        return list(dict.fromkeys((*self._figures.phrases(rule.ended, rows), *standing)))

    def _count_unpaid(self, choice: RowChoice) -> None:
        """Remember the rows that are left out as settled, although their notes speak of unpaid money."""
        if self._figures.due is not None and choice.having == self._figures.due.amount:
            for table, index in self._figures.chosen(self._resource, replace(choice, having="")).rows:
                if (note := self._figures.rows.notes[id(table)].get(index)) and UNPAID.search(note.text):
                    self._figures.counted[id(table), index] = note

    def _sounds_general(self, wording: str, rows: Rows) -> bool:
        """Return whether the cells in a way of asking for one value make it a question about more."""
        if not self._rule.each:
            return False
        names = {name for _words, name, _operation in pieces_of(wording)}
        fields = [field for field in rows.schema.fields if field.name in names]
        if not fields or any(field.role in ("entity", "group") for field in fields):
            return False
        village = self._village.village.name
        return all(is_general(str(cell), village) for field in fields for cell in rows.cells(field.name))

    def _note(self, rows: Rows) -> str:
        """Return the remark on the notes of all counted rows; ``rows`` are those of the first sentence."""
        notes = list(filter(None, self._figures.counted.values()))
        if len(notes) == 1 and (own := self._figures.own_note(rows)):
            return _("{note}。").format(note=own)
        return (terms_remark if self._figures.due else notes_remark)(notes, self._resource.period)

    def _scope(self) -> list[str]:
        """Return the words that keep a main figure from passing for the whole, the usual or the certain."""
        if self._sentences.back_pay:
            return [_("备注写着「{words}」").format(words=self._sentences.back_pay)]
        events, item = events_of(self._village, self._resource), self._resource.item
        is_rate = item.entitlement is not None and self._rule.figure == f"{{{item.entitlement.rate}}}"
        if is_rate and (doubt := doubt_of(self._village, self._resource)):
            return [doubt]
        if item.is_private and (events or other_lists(self._village, self._resource)):
            # Even the only list may add to one that was never published here.
            return [_("只算这份名单")]
        # The first answer gives way to the list of all events.
        return [_("只算这一次")] if len(events) > 1 and self._rule is not item.answers[0] else []

    def _main_figure(self, rows: Rows) -> Figure | None:
        """Return the main figure; a sum over several accounting entities gets a remark with its parts."""
        choice = self._rule.sentences[0].rows
        _words, name, operation = pieces_of(self._rule.figure)[0]
        figure = self._figures.figure(rows, choice, name or "", operation)
        entity = rows.schema.name_of("entity")
        if figure and operation == "sum" and entity and "enum" in rows.schema.field_named(entity).constraints:
            shares = {key: figure_of(own, name or "", operation) for key, own in rows.grouped(entity).items()}
            parts = [(key, share.text) for key, share in shares.items() if key and share and share.value]
            if len(parts) > 1:
                self._shares = entities_remark(figure.text, parts)
                self._figures.remarks.append(self._shares)
        return figure


def entities_remark(total: str, parts: Sequence[tuple[str, str]]) -> str:
    """Return what each accounting entity has of a sum; ``parts`` are its name and its figure."""
    shares = (f"{translate_term(entity)} {figure}" for entity, figure in parts)
    return _("{total}里，{parts}。").format(total=total, parts=_("，").join(shares))
