"""Computes the answers that an item declares, for one of its records.

The package's docstring explains rules, wordings and ``each``.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from generator.check.cross_checks.own_bodies import is_own_body
from generator.core.language import _, as_sentence, join_list, pgettext, translate_message, translate_term
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.answer_rule import (
    COUNT,
    AnswerRule,
    RowChoice,
    Sentence,
    pieces_of,
)
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer, AnswerLine, Doubt, SentenceVariants
from generator.render.answers.declared.answer_lines import AnswerLines
from generator.render.answers.declared.blank_clauses import beside_figure
from generator.render.answers.declared.rule_figures import ROW, RuleFigures
from generator.render.answers.declared.rule_sentences import RuleSentences
from generator.render.answers.declared.yearly_rates import as_far_as_paid
from generator.render.answers.documents import change_remarks
from generator.render.answers.figures import Figure, Rows, figure_of, number
from generator.render.answers.group_rates import as_average
from generator.render.answers.later_votes import later_votes
from generator.render.answers.remainders import due_phrases
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.answers.remarks.differing_totals import difference_doubts
from generator.render.answers.remarks.in_force import shared_standing, standing_remarks
from generator.render.answers.remarks.omitted_lists import omitted_lists_remark
from generator.render.answers.time_spans import events_of, other_events, other_files, source_of
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import join_phrases, labelled, qualified
from generator.render.parts.owner_scope import states_owners
from generator.subjects.subsidies.batch import TOTALS

# A body of the village without the village's name, such as 村委会 (the committee), 党支部 (the Party branch),
# 股份经济合作社 (the cooperative) or 第三村民小组 (the third villagers' group).
_BODY = lazy_regex(
    r"本?(?:村|社区)?(?:[村居]民?委员?会?|两委|(?:[村组]级?)?集体(?:经济(?:组织)?)?|党?总?支部"
    r"|(?:集体)?(?:股份)?(?:经济(?:合作|联合)社|经联社)|股份合作社"
    r"|(?:第?[\d一二三四五六七八九十]+(?:村民)?小?组|村民小组)(?:集体)?)$"
)
# The words that mean the whole village, or all things of one kind, such as 本村 ("this village"), 农户
# ("households") or 工程 ("works").
_GENERAL = lazy_regex(
    r"[本全我咱]?(?:村[里上]?|社区|大队)|我们|公家|别人|人家|外[面头边]|其[他它余]|村民|农户|群众|个人"
    r"|(?:村|村?集体)?(?:干部|工程|项目|资金|资产|土地|合同|补[贴助偿]|工资|[借贷欠]款|债务?|往来款)"
)
# "Of which". A sentence that begins so already says that it counts only some of the rows.
_AMONG_THEM = "其中"
_OF_ALL_ROWS = ("sum", "largest", "smallest")


class DeclaredAnswer:
    """Fills in one rule from one record, whose table must be public, or from all ``files`` of its period."""

    def __init__(
        self, village_data: VillageData, resource: Resource, rule: AnswerRule, files: Sequence[Resource] = ()
    ) -> None:
        self._village = village_data
        self._resource = resource
        self._rule = rule
        self._files = files
        self._figures = figures = RuleFigures(village_data, resource, rule, files)
        self._sentences = RuleSentences(figures)
        self._lines = AnswerLines(figures)
        self._source = village_data.once(source_of, resource)

    def answers(self) -> Iterator[Answer]:
        """Yield the rule's answer, or one for each value of its column; none that the rows do not prove."""
        if not self._figures.can_say(self._rule.sentences[0].rows):
            return
        groups = self._figures.rows.groups(self._resource, self._rule.sentences[0].rows)
        for key in sorted(groups, key=lambda key: bool(self._ended(groups[key]))):
            if key is not None and (answer := self._answer(key)) is not None:
                yield answer

    def _answer(self, key: Any) -> Answer | None:
        rule = self._rule
        resource = self._resource
        first = self._rule.sentences[0]
        self._figures.begin(key)
        rows = self._figures.chosen(resource, first.rows)
        sentence = self._sentences.worded(first, rows, is_first=True) if rows.rows or not rule.each else None
        if sentence is None:
            return None
        further = list(self._details(rows))
        undated = self._sentences.undated
        if undated and rule.figure not in first.say:
            undated, _wording, _details = self._with_further_sentences(undated, further)
        sentence, wording, details = self._with_further_sentences(sentence, further)
        figure = self._main_figure(rows) if rule.figure and rows.rows else None
        heading = self._heading(rows) if figure else None
        if not heading:
            figure = None
        brief = self._brief(wording, rows, figure)
        lines: tuple[AnswerLine, ...] = ()
        lines_title = ""
        is_outgoing = False
        may_name_persons = False
        if rule.lines is not None:
            lines = tuple(self._lines.lines(rule.lines))
            lines_title = translate_term(rule.lines.title) if lines else ""
            is_outgoing = rule.lines.is_outgoing
            may_name_persons = self._lines.may_name_persons(rule.lines)
        questions = self._questions(rows)
        ended = self._ended(rows)
        if ended:
            # Search prefers a question without a note in brackets, so what has ended ranks lower.
            questions = tuple(qualified(question, ended) for question in questions)
        earliest = self._figures.standing(first.rows)[0] if first.rows.is_over_year else resource
        url = self._lines.url(rows, rule.each)
        if not url:
            url = (
                self._village.item_url(resource.item.name)
                if self._files
                else self._village.resource_url(resource)
            )
        name = f"{rule.name}/{key}" if rule.each else rule.name
        declared_details = tuple((text, declared) for text, declared in further if declared)
        answer = Answer(
            item=resource.item.name,
            name=name,
            asked=questions,
            sentence=sentence,
            span=self._figures.span_of(first.rows),
            start=earliest.period.start,
            end=resource.period.end,
            source=self._source,
            url=url,
            heading=qualified(heading, [*ended, *self._scope()]) if heading else "",
            value=figure.value if figure else None,
            unit=figure.unit if figure else "",
            lines_title=lines_title,
            lines=lines,
            is_outgoing=is_outgoing,
            may_name_persons=may_name_persons,
            details=(*(self._shares(rows, heading) if heading else ()), *details),
            declared=declared_details,
            brief=sentence if brief is None else brief,
            variants=SentenceVariants(undated=undated),
            owners=self._owners(),
        )
        return answer.noting(self._remarks(rows, "".join((sentence, *details))))

    def _with_further_sentences(
        self, sentence: str, further: Sequence[tuple[str, Sentence | None]]
    ) -> tuple[str, str, list[str]]:
        """Return the answer's first sentence, its template, and the remaining sentences.

        A rule may put its main figure in a later sentence, so that a blank figure does not suppress the
        first. When the figure is known, that sentence is joined to the first.
        """
        first = self._rule.sentences[0]
        wording = translate_term(first.say)
        details = [text for text, _declared in further]
        if self._rule.figure in first.say:
            return sentence, wording, details
        for text, declared in further:
            if declared and self._rule.figure in declared.say and declared.rows == first.rows:
                details.remove(text)
                joined = pgettext("clauses", "{first}. {second}")
                sentence = joined.format(first=sentence.rstrip("。."), second=text)
                wording = joined.format(first=wording.rstrip("。."), second=translate_term(declared.say))
                break
        return sentence, wording, details

    def _heading(self, rows: Rows) -> str | None:
        """Return the label of the main figure, or None if the label cannot be filled in."""
        rule = self._rule
        heading = self._figures.filled(translate_term(rule.heading), rows, rule.sentences[0].rows)
        if heading and rule.figure == f"{{{self._figures.average}}}":
            return as_average(heading)
        return heading

    def _brief(self, wording: str, rows: Rows, figure: Figure | None) -> str | None:
        """Return the short form of the first sentence, or None if the whole sentence must be used."""
        rule = self._rule
        first = rule.sentences[0]
        # Only a plain number is taken out of its sentence. A figure that has a caveat stays in it.
        if figure and figure.value is not None and figure == number(figure.value, figure.unit):
            wording = as_far_as_paid(self._figures, wording, rows, first.rows)
            return self._figures.filled(beside_figure(wording, rule.figure, rule.heading), rows, first.rows)
        return self._sentences.brief if wording == translate_term(first.say) else None

    def _questions(self, rows: Rows) -> tuple[str, ...]:
        """Return the answer's question, followed by the other phrasings that search should match."""
        rule = self._rule
        choice = rule.sentences[0].rows
        question = self._figures.filled(translate_term(rule.question), rows, choice)
        if question and self._sounds_general(rule.question, rows):
            question = _("Counting only rows with this wording: {question}").format(question=question)
        phrasings = (
            self._figures.filled(text, rows, choice) if "{" in text else text
            for text in rule.asked
            if not self._sounds_general(text, rows)
        )
        return (question or translate_term(self._resource.item.question), *filter(None, phrasings))

    def _details(self, rows: Rows) -> Iterator[tuple[str, Sentence | None]]:
        """Yield the further sentences, each with its declaration if it has one."""
        rule, first = self._rule, self._rule.sentences[0]
        for further in rule.sentences[1:]:
            chosen_rows = self._figures.chosen(self._resource, further.rows)
            if self._repeats_period(further, chosen_rows, rows):
                continue
            if (text := self._sentences.worded(further, chosen_rows)) is None:
                continue
            if 0 < len(chosen_rows.rows) < len(rows.rows) and (
                columns := _unsaid_conditions(first.rows, further)
            ):
                count = self._figures.figure(chosen_rows, further.rows, COUNT, "") or number(
                    len(chosen_rows.rows), translate_message(ROW)
                )
                text = _with_conditions(text, further.rows, columns, count.text)
            yield text, further
        if rule.each:
            phrases = (*due_phrases(self._village, self._figures.tables, rows), self._figures.own_note(rows))
            yield from ((as_sentence(text), None) for text in phrases if text)
        if rule.remark:
            yield translate_term(rule.remark), None

    def _repeats_period(self, further: Sentence, chosen_rows: Rows, rows: Rows) -> bool:
        """Return whether a sentence on the year only repeats the first, as in a year's first table."""
        if not further.rows.is_over_year or len(chosen_rows.rows) != len(rows.rows):
            return False
        first = self._rule.sentences[0]
        has_one_period = all(
            resource.period == self._resource.period for resource in self._figures.standing(further.rows)
        )
        return has_one_period and _placeholders(further) <= _placeholders(first)

    def _remarks(self, rows: Rows, sentence: str) -> Iterator[str]:
        """Yield why the answer is replaced or incomplete, the most important reason first."""
        village, resource = self._village, self._resource
        for table in self._figures.tables:
            yield from change_remarks(village, table)
        yield from later_votes(village, resource)
        # Other rows cannot change what one numbered row says.
        if (self._rule.each,) != tuple(rows.schema.primary_key):
            yield from other_files(village, resource) if self._figures.is_part else ()
            yield from remarks_on(village, self._figures.tables)
        yield from self._differences()
        yield from self._figures.remarks
        yield from standing_remarks(village, resource, self._rule.sentences[0], rows, sentence)
        yield from other_events(village, resource)
        if self._adds_all_subsidies():
            yield omitted_lists_remark(village, self._figures.tables)

    def _differences(self) -> list[Doubt]:
        """Return where a table of subsidy totals differs from the lists, if the answer is about either."""
        item = self._resource.item
        if item.name != TOTALS and not item.pays_in_batches:
            return []
        tables = self._figures.tables
        return [doubt for table in tables for doubt in difference_doubts(self._village, table)]

    def _adds_all_subsidies(self) -> bool:
        """Return whether the answer is the sum of a table of subsidy totals."""
        return self._resource.item.name == TOTALS and bool(self._rule.figure) and not self._rule.each

    def _ended(self, rows: Rows) -> list[str]:
        """Return the qualifiers which say that an answer's rows are not in force today."""
        rule, part = self._rule, self._rule.sentences[0].rows.part
        standing = shared_standing(self._village, self._resource, part, rows) if rule.each else ()
        return list(dict.fromkeys((*self._figures.phrases(rule.ended, rows), *standing)))

    def _sounds_general(self, wording: str, rows: Rows) -> bool:
        """Return whether a question about one value would read as a question about the whole village."""
        if not self._rule.each:
            return False
        names = {name for _words, name, _operation in pieces_of(wording)}
        fields = [field for field in rows.schema.fields if field.name in names]
        if not fields or any(field.role in ("entity", "group") for field in fields):
            return False
        village = self._village.village.name
        return all(_is_general(str(cell), village) for field in fields for cell in rows.cells(field.name))

    def _scope(self) -> list[str]:
        """Return the qualifiers that keep a main figure from being taken for the grand total."""
        events = events_of(self._village, self._resource)
        item = self._resource.item
        tables = self._figures.tables
        if self._adds_all_subsidies() and (
            self._differences() or omitted_lists_remark(self._village, tables)
        ):
            return [_("this table only")]
        if item.is_private and events:
            # Even the only list may add to one that was never published here.
            return [_("this list only")]
        # The first answer needs no qualifier, because the list of all events replaces it.
        return [_("this occasion only")] if len(events) > 1 and self._rule is not item.answers[0] else []

    def _owners(self) -> tuple[str, ...]:
        """Return the owners in the answer's tables; none for an answer about one value, which names that."""
        if self._rule.each:
            return ()
        owners: list[str] = []
        for resource in filter(states_owners, self._figures.standing(self._rule.sentences[0].rows)):
            owners += resource.table.values.get(resource.table.schema.name_of("entity") or "", ())
        return tuple(dict.fromkeys(filter(None, owners)))

    def _main_figure(self, rows: Rows) -> Figure | None:
        _words, name, operation = pieces_of(self._rule.figure)[0]
        return self._figures.figure(rows, self._rule.sentences[0].rows, name or "", operation)

    def _shares(self, rows: Rows, heading: str) -> Iterator[str]:
        """Yield what each of several accounting entities has of the main figure."""
        _words, name, operation = pieces_of(self._rule.figure)[0]
        entity = rows.schema.name_of("entity")
        if operation == "sum" and entity and "enum" in rows.schema.field_named(entity).constraints:
            shares = {
                key: figure_of(entity_rows, name or "", operation)
                for key, entity_rows in rows.grouped(entity).items()
            }
            yield from shares_of(
                heading, {key: figure.text for key, figure in shares.items() if figure and figure.value}
            )


def shares_of(heading: str, parts: Mapping[str, str]) -> Iterator[str]:
    """Yield what each of several accounting entities has of the sum under ``heading``."""
    if len(shares := [labelled(entity, part) for entity, part in parts.items() if entity]) > 1:
        yield _("{heading}: {parts}.").format(heading=heading, parts=join_phrases(shares))


def _placeholders(sentence: Sentence) -> set[tuple[str, str]]:
    return {(name, operation) for _words, name, operation in pieces_of(sentence.say) if name}


def _unsaid_conditions(first: RowChoice, further: Sentence) -> list[str]:
    """Return the columns by which ``further`` narrows the rows of ``first`` without saying so."""
    choice = further.rows
    pieces = pieces_of(further.say)
    if (choice.part, choice.is_over_year) != (first.part, first.is_over_year):
        return []
    if further.say.startswith(_AMONG_THEM) or any(name == COUNT for _words, name, _form in pieces):
        return []
    if not any(form in _OF_ALL_ROWS for _words, _name, form in pieces):
        return []
    if not all(set(choice.where.get(name, ())).intersection(words) for name, words in first.where.items()):
        return []  # The sentence selects different rows, rather than a subset.
    columns = []
    for name, words in choice.where.items():
        if words == first.where.get(name):
            continue
        # One character, such as the 月 of 每月, does not tell a reader that rows were chosen by it.
        if not all(len(word) > 1 and word in further.say for word in words):
            columns.append(name)
    return columns


def _with_conditions(text: str, choice: RowChoice, columns: list[str], count: str) -> str:
    """Return the sentence ``text`` with which rows it counts, and how many."""
    conditions = (
        _("{column} is “{words}”").format(
            column=translate_term(name), words=join_list(map(translate_term, choice.where[name]))
        )
        for name in columns
    )
    return _("{text} (counting only the {count} where {conditions}).").format(
        text=text.rstrip("。."), conditions=join_list(conditions), count=count
    )


def _is_general(value: str, village: str) -> bool:
    """Return whether a cell names the village, one of its bodies or a whole kind, rather than one thing."""
    name = re.sub(r"\s|[(（].*", "", value)
    is_own = _BODY.match(name) or (_BODY.search(name) and is_own_body(name, village))
    return name == village or bool(is_own or _GENERAL.fullmatch(name))
