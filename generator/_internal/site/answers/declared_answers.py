"""Computes the answers that an item declares, for one of its records."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import reduce
from typing import Any

from generator._internal.messages import N_, _, translate_term
from generator._internal.model.answer_rule import (
    COUNT,
    SPAN,
    TITLE,
    YEAR,
    AnswerRule,
    LinesRule,
    RowChoice,
    Sentence,
    pieces_of,
)
from generator._internal.model.list_commitment import COUNTED_UNITS
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.model.spoken_references import row_keys
from generator._internal.model.table import ZERO
from generator._internal.privacy.detectors.person_names import is_person_heading
from generator._internal.site.answers.answer import Answer, AnswerLine
from generator._internal.site.answers.answer_rows import ALL, AnswerRows, has_doubtful_total
from generator._internal.site.answers.blank_clauses import differing_columns, with_blanks_named
from generator._internal.site.answers.figures import Figure, Rows, change, figure_of, number
from generator._internal.site.answers.longer_lists import shortness_remark
from generator._internal.site.answers.named_persons import lists_persons
from generator._internal.site.answers.other_days import other_days_remarks
from generator._internal.site.answers.other_units import like_money, not_in_money, split_by_unit, sums_by_unit
from generator._internal.site.answers.post_names import (
    noted_rows,
    plain_name,
    shared_rows,
    tells_of_pay,
    under_other_names,
)
from generator._internal.site.answers.remainders import (
    UNPAID,
    due_columns,
    due_phrases,
    due_sentence,
)
from generator._internal.site.answers.remarks.caveats import (
    BACK_PAY,
    About,
    RowNote,
    can_compare,
    entities_of,
    is_complete,
    notes_remark,
    quoted_note,
    remarks_on,
    terms_remark,
    with_earlier,
)
from generator._internal.site.answers.remarks.earlier_tables import (
    earlier_namesakes,
    earlier_rows,
    newer_tables,
    tells_of_flows,
)
from generator._internal.site.answers.remarks.fewer_rows import unsaid_conditions, with_conditions
from generator._internal.site.answers.remarks.group_rates import as_average, averaged_column
from generator._internal.site.answers.remarks.in_force import shared_standing, standing_remarks
from generator._internal.site.answers.remarks.later_amendments import amendment_remarks, row_remarks
from generator._internal.site.answers.remarks.later_documents import later_remarks
from generator._internal.site.answers.remarks.later_notices import deadline_remarks, doubt_of
from generator._internal.site.answers.remarks.notices import lapse_of
from generator._internal.site.answers.remarks.other_arrears import other_arrears, overpaid_rows
from generator._internal.site.answers.remarks.other_claims import other_claims, tells_of_claims
from generator._internal.site.answers.remarks.other_kinds import lent_rows, other_kinds
from generator._internal.site.answers.remarks.other_records import (
    other_lists,
    other_records,
    record_name,
    some_of,
)
from generator._internal.site.answers.remarks.other_rows import (
    earlier_others,
    earlier_rates,
    is_of_each_row,
    of_one_row,
    rate_doubts,
    short_periods,
    told_apart,
    unpaid_periods,
    with_their_rows,
    without_year,
)
from generator._internal.site.answers.remarks.repeats import (
    is_general,
    like_labels,
    own_debts_remark,
    repeats_a_person,
    restate_each_other,
)
from generator._internal.site.answers.running_figures import is_running, table_day
from generator._internal.site.answers.time_spans import (
    events_of,
    files_of,
    is_part,
    other_events,
    other_files,
    previous,
    source_of,
    year_gaps,
    year_span,
)
from generator._internal.site.parts.number_text import day, join_sentences
from generator._internal.site.village.period.question_replies import row_anchor
from generator._internal.site.village_data import VillageData

ROW = N_("条")
_MOST_LINES, _MOST_TOLD = 12, 6


class DeclaredAnswer:
    """Fills in one rule from one record, whose table must be public, or from all ``files`` of its period."""

    def __init__(
        self, village_data: VillageData, resource: Resource, rule: AnswerRule, files: Sequence[Resource] = ()
    ) -> None:
        self._village, self._resource, self._rule, self._files = village_data, resource, rule, files
        self._is_part = is_part(resource) and not files
        self._row_keys: Sequence[str] = ()
        self._source = village_data.once(source_of, resource)
        self._tables = files or [resource]
        self._entities = entities_of(self._tables)
        self._other_files = tuple(other_files(village_data, resource)) if self._is_part else ()
        self._is_by_name = rule.each == resource.item.schema.name_of("lead")
        self._span = self._period_span()
        self._rows = AnswerRows(village_data, resource, self._tables, rule.each)
        self._has_doubtful_total = has_doubtful_total(resource)
        # Of the answer that is being computed: its value of ``each``, what it leaves out, and its last span.
        self._key: Any = ALL
        self._remarks: list[str] = []
        self._is_about_year = False
        self._shares = self._back_pay = ""
        self._about = About()
        self._counted: dict[tuple[int, int], RowNote | None] = {}
        self._average = averaged_column(resource)
        self._due = due_columns(resource.item.schema)
        self._tells_of_flows = bool(rule.sentences) and tells_of_flows(resource, rule)
        self._names: Counter[str] | None = None
        self._alike: dict[str, list[str]] | None = None
        self._is_outdated = False

    def can_add_files(self) -> bool:
        """Return whether the ``files`` are public tables of one form that do not repeat each other."""
        item = self._resource.item
        if item.is_document or item.is_private or not all(map(self._rows.is_comparable, self._files)):
            return False
        return not restate_each_other(self._files)

    def outdated_answers(self, later_posts: Container[str]) -> Iterator[Answer]:
        """Yield the ``answers`` of a table that is not the newest, but none on the ``later_posts``."""
        self._is_outdated = True
        return self.answers(later_posts)

    def answers(self, told_posts: Container[str] = ()) -> Iterator[Answer]:
        """Yield the rule's answer, or one for each value of its column; none that the rows do not prove."""
        if not self._can_say(self._rule.sentences[0].rows):
            return
        groups = self._rows.groups(self._resource, self._rule.sentences[0].rows)
        for key in sorted(groups, key=lambda key: bool(self._ended(groups[key]))):
            if told_posts and isinstance(key, str) and plain_name(key) in told_posts:
                continue
            if key is not None and (answer := self._answer(key)) is not None:
                yield answer

    def _can_say(self, choice: RowChoice) -> bool:
        """Return False for a year's sum that would be a part's, or could count money twice."""
        if not choice.is_over_year:
            return True
        is_event = self._resource.item.period_kind is None
        return not (self._is_part or is_event or restate_each_other(self._rows.year(self._resource)))

    def _answer(self, key: Any) -> Answer | None:
        rule, resource, first = self._rule, self._resource, self._rule.sentences[0]
        self._key, self._about = key, About(rule.each, key, str(key) if self._is_by_name else "")
        self._remarks = [*self._other_files, *remarks_on(self._village, self._tables, about=self._about)]
        self._shares, self._back_pay, self._counted = "", "", {}
        rows = self._chosen(resource, first.rows)
        sentence = self._said(first, rows, is_first=True) if rows.rows or not rule.each else None
        if sentence is None:
            return None
        sentence = self._with_due_days(sentence, first, rows)
        of_year, aside = [], ""
        for further in rule.sentences[1:]:
            own = self._chosen(resource, further.rows)
            if (text := self._said(further, own)) is not None:
                if 0 < len(own.rows) < len(rows.rows) and (columns := unsaid_conditions(first.rows, further)):
                    count = self._figure(own, further.rows, COUNT, "") or number(len(own.rows), _(ROW))
                    text = with_conditions(text, further.rows, columns, count.text)
                is_other_money = not further.rows.where.items() >= first.rows.where.items()
                text = self._with_due_days(text, further, own, is_other_money=is_other_money)
                sentence = join_sentences(sentence, text)
                of_year += [own] if further.rows.is_over_year else []
        if any(tells_of_claims(resource, one) for one in rule.sentences):
            claims = other_claims(self._village, resource, rows if rule.each else None)
            self._remarks += [claims] if claims else []
            aside = claims if rule.lines and rule.lines.is_outgoing else ""
        figure = self._main_figure(rows) if rule.figure and rows.rows else None
        if short := shortness_remark(self._village, resource):
            figure, self._remarks = None, [short, *self._remarks]
        heading = self._filled(translate_term(rule.heading), rows, first.rows) if figure else None
        if heading and rule.figure == f"{{{self._average}}}":
            heading = as_average(heading)
        lines = tuple(self._lines(rule.lines)) if rule.lines is not None else ()
        question = self._filled(translate_term(rule.question), rows, first.rows)
        if question and self._sounds_general(rule.question, rows):
            question = _("只算表里这样写的：{question}").format(question=question)
        asked = (
            self._filled(text, rows, first.rows) if "{" in text else text
            for text in rule.asked
            if not self._sounds_general(text, rows)
        )
        is_over_year = first.rows.is_over_year
        self._count_unpaid(first.rows)
        if note := self._note(rows):
            self._remarks.append(note)
        self._remarks += (*self._like_rows(), *self._namesakes(rows)) if rule.each else ()
        self._remarks += earlier_others(first, rows) if not is_of_each_row(rule, first, rows) else ()
        if first.rows.where and (table := self._rows.groups(resource, first.rows).get(key)):
            self._remarks += other_kinds(resource, rule, table, has_rows=bool(rows.rows))
        self._remarks[:0] = lent_rows(resource, rows)
        self._remarks += self._earlier_rates(first, rows)
        if self._tells_of_flows:
            self._remarks += earlier_rows(self._earlier(first.rows, rows), *of_year)
        self._remarks += standing_remarks(self._village, resource, first, rows, sentence)
        self._remarks += other_arrears(self._village, resource, rule, rows)
        self._remarks += earlier_namesakes(self._village, resource, rule, rows)
        # Without this, what is due, what is paid and what is open would not add up.
        sentence = reduce(join_sentences, overpaid_rows(resource, rule, rows), sentence)
        self._remarks += other_events(self._village, resource)
        self._remarks += other_records(self._village, resource, rule)
        self._remarks[:0] = other_days_remarks(self._village, resource, rule)
        self._remarks[:0] = amendment_remarks(self._village, resource, rows)
        self._remarks[:0] = row_remarks(self._village, resource, rule, rows)
        self._remarks[:0] = deadline_remarks(self._village, resource)
        if self._is_outdated:
            self._remarks[:0] = newer_tables(self._village, resource, self._about.label)
        self._remarks += later_remarks(self._village, resource)
        if rule.remark:
            self._remarks.append(translate_term(rule.remark))
        item_url, ended = self._village.item_url(resource.item.name), self._ended(rows)
        ways = (question or translate_term(resource.item.question), *filter(None, asked))
        start = (self._standing(first.rows)[0] if is_over_year else resource).period.start
        return Answer(
            item=resource.item.name,
            name=f"{rule.name}/{key}" if rule.each else rule.name,
            # Search prefers a way of asking that needs no brackets left out, and so what has not ended.
            asked=tuple(_qualified(way, ended) for way in ways) if ended else ways,
            sentence=sentence,
            span=self._span_of(first.rows),
            start=start,
            end=resource.period.end,
            source=self._source,
            url=self._url(rows, rule.each)
            or (item_url if self._files else self._village.resource_url(resource)),
            heading=_qualified(heading, [*ended, *self._scope()]) if heading else "",
            value=figure.value if figure and heading else None,
            unit=figure.unit if figure and heading else "",
            lines_title=translate_term(rule.lines.title) if rule.lines is not None and lines else "",
            lines=lines,
            remarks=tuple(dict.fromkeys(self._remarks)),
            is_outgoing=rule.lines is not None and rule.lines.is_outgoing,
            may_name_persons=rule.lines is not None and self._may_name_persons(rule.lines),
            shares=self._shares,
            note=note,
            aside=aside,
        )

    def _ended(self, rows: Rows) -> list[str]:
        """Return the words which say that the rows of an answer do not hold today."""
        rule, part = self._rule, self._rule.sentences[0].rows.part
        standing = shared_standing(self._village, self._resource, part, rows) if rule.each else ()
        return list(dict.fromkeys((*self._phrases(rule.ended, rows), *standing)))

    def _with_due_days(
        self, text: str, sentence: Sentence, rows: Rows, *, is_other_money: bool = False
    ) -> str:
        """Return ``text``; if it tells of money that is still to be paid, with when that is due."""
        due = self._due
        if due is None or sentence.rows.part:
            return text
        if not any(name == due.amount and form in ("", "sum") for _w, name, form in pieces_of(sentence.say)):
            return text
        days = due_sentence(
            self._village, rows, due, self._resource.period.end, is_other_money=is_other_money
        )
        return join_sentences(text, days) if days else text

    def _count_unpaid(self, choice: RowChoice) -> None:
        """Remember the rows that are left out as settled, although their notes speak of unpaid money."""
        if self._due is not None and choice.having == self._due.amount:
            for table, index in self._chosen(self._resource, replace(choice, having="")).rows:
                if (note := self._rows.notes[id(table)].get(index)) and UNPAID.search(note.text):
                    self._counted[id(table), index] = note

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

    def _count(self, rows: Rows) -> None:
        """Remember the rows of which something is said, for the sake of their notes."""
        for table, index in rows.rows if any(self._rows.notes.values()) else ():
            self._counted[id(table), index] = self._rows.notes[id(table)].get(index)

    def _note(self, rows: Rows) -> str:
        """Return the remark on the notes of all counted rows; ``rows`` are those of the first sentence."""
        notes = list(filter(None, self._counted.values()))
        if len(notes) == 1 and (own := self._own_note(rows)):
            return _("{note}。").format(note=own)
        return (terms_remark if self._due else notes_remark)(notes, self._resource.period)

    def _own_note(self, rows: Rows) -> str:
        """Return the note of a single row that is not in a list of persons."""
        if len(rows.rows) != 1 or self._resource.item.is_private or lists_persons(rows.schema):
            return ""
        table, index = rows.rows[0]
        note = self._rows.notes[id(table)].get(index)
        return quoted_note(note) if note else ""

    def _namesakes(self, rows: Rows) -> Iterator[str]:
        """Yield how many other numbered rows have the name by which this one is asked for."""
        lead, rule = rows.schema.name_of("lead"), self._rule
        is_asked_by_name = any(f"{{{lead}}}" in wording for wording in (rule.question, *rule.asked))
        if lead and is_asked_by_name and len(rows.rows) == 1 and rule.each in rows.schema.primary_key:
            if self._names is None:
                groups = self._rows.groups(self._resource, rule.sentences[0].rows).values()
                self._names = Counter(name for own in groups for name in own.cells(lead) if name)
            if (count := self._names[rows.cells(lead)[0]] - 1) > 0:
                if (things := self._resource.item.things) is not None:
                    cited = translate_term(things.cited or things.key)
                    yield _("这里说的是{cited} {key}。").format(cited=cited, key=rows.cells(things.key)[0])
                yield _("表里另有同名的 {count} 条，没有算在里面。").format(count=count)

    def _like_rows(self) -> Iterator[str]:
        """Yield what the rule's last sum is under other values of ``each`` that may mean the same."""
        rule, resource = self._rule, self._resource
        # An answer without a sum, as on a repaid debt, takes those of its question's other answers.
        same = (
            one for one in resource.item.answers if (one.question, one.each) == (rule.question, rule.each)
        )
        summed = _sums_of(rule) or [found for one in same for found in _sums_of(one)]
        if not summed or not isinstance(self._key, str) or rule.each in resource.item.schema.primary_key:
            return
        choice, name = next((one for one in reversed(summed) if self._can_say(one[0])), summed[0])
        groups = self._rows.groups(resource, choice)
        if self._alike is None:
            self._alike = like_labels(filter(None, groups))
        labels, noted, shared = list(self._alike.get(self._key, ())), {}, {}
        if tells_of_pay(resource.item, rule):
            labels += under_other_names(self._key, filter(None, groups))
            noted = noted_rows(self._key, groups, self._rows.notes)
            shared = shared_rows(self._key, groups)
        alike = self._sums({label: groups[label] for label in labels}, choice, name or "")
        others = self._sums({one: own for one, own in noted.items() if one not in labels}, choice, name or "")
        shared = {one: own for one, own in shared.items() if one not in labels and one not in noted}
        joint = self._sums(shared, choice, name or "")
        if alike or others or joint:
            span = year_span(self._village, self._rows.year(resource)) if choice.is_over_year else self._span
            if alike:
                yield _("{span}，另有名称相近的{rows}，没有算在里面。").format(span=span, rows=alike)
            if others:
                wording = _(
                    "{span}，另有{rows}，备注里像是说到这个岗位；没有算在里面，也不一定都是这个岗位领的。"
                )
                yield wording.format(span=span, rows=others)
            if joint:
                wording = _("{span}，另有几个人合领的{rows}，看不出这个岗位有没有份，没有算在里面。")
                yield wording.format(span=span, rows=joint)

    def _sums(self, groups: Mapping[str, Rows], choice: RowChoice, name: str) -> str:
        """Return each label with its sum of the column ``name``."""
        sums = []
        for label, own in groups.items():
            rows = own.chosen(choice, self._resource.period.end.year)
            if rows.rows and (figure := figure_of(rows, name, "sum")):
                sums.append(_("「{label}」{amount}").format(label=label, amount=figure.text))
        return some_of(sums)

    def _scope(self) -> list[str]:
        """Return the words that keep a main figure from passing for the whole, the usual or the certain."""
        if self._back_pay:
            return [_("备注写着「{words}」").format(words=self._back_pay)]
        events, item = events_of(self._village, self._resource), self._resource.item
        is_rate = item.entitlement is not None and self._rule.figure == f"{{{item.entitlement.rate}}}"
        if is_rate and (doubt := doubt_of(self._village, self._resource)):
            return [doubt]
        if item.is_private and (events or other_lists(self._village, self._resource)):
            # Even the only list may add to one that was never published here.
            return [_("只算这份名单")]
        # The first answer gives way to the list of all events.
        return [_("只算这一次")] if len(events) > 1 and self._rule is not item.answers[0] else []

    def _said(self, sentence: Sentence, rows: Rows, *, is_first: bool = False) -> str | None:
        """Return a sentence, with its span of time unless the one before it has said that."""
        choice = sentence.rows
        if not is_first and not self._can_say(choice):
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
        tables = self._rows.year(self._resource) if choice.is_over_year else self._tables
        if wording and not rows.rows and not is_complete(self._village, tables):
            wording = _("从表里还说不准。") if is_first else ""
        fill = self._of_each_row if rows.rows and is_of_each_row(self._rule, sentence, rows) else self._filled
        doubts = self._rate_doubts(wording, rows, choice) if ":yearly}" in wording else []
        wording = without_year(wording) if doubts else wording
        if fill == self._filled and sums_by_unit(translate_term(sentence.say), rows):
            rows = self._in_money(rows, choice)
        text = fill(wording, rows, choice) if wording else None
        if text is None and not is_first and fill == self._filled:
            text = self._of_each_value(wording, rows, choice)
        if text is None and not is_first and fill == self._filled:
            wording = with_blanks_named(wording, rows)
            text = fill(wording, rows, choice) if wording else None
        if text is None:
            return None
        if doubts:
            reason = _("{reasons}，不折算成一年。").format(reasons=_("；").join(doubts))
            text = reason if ":yearly}" in wording else join_sentences(text, reason)
        self._count(rows)
        if own_debts := own_debts_remark(rows, wording, text, self._village.village.name, self._entities):
            self._remarks.append(own_debts)
        if rows.unsure and any(name == COUNT or form for _words, name, form in pieces_of(wording)):
            for name, count in rows.unsure:
                if is_first:
                    self._note_blank(name, count)
                elif _blank_remark(name, count) not in self._remarks:
                    # The other sentences count these rows, so a remark on the whole answer would be false.
                    blank = _("{text}（另有 {count} 行没有写「{column}」）。")
                    text = blank.format(text=text.rstrip("。."), count=count, column=translate_term(name))
        if choice.is_over_year:
            earlier = [one for one in self._rows.year(self._resource) if one.period != self._resource.period]
            remarks = [*self._remarks, *self._year_remarks()]
            self._remarks = with_earlier(self._village, remarks, earlier, self._about)
        has_same_span, self._is_about_year = choice.is_over_year == self._is_about_year, choice.is_over_year
        if f"{{{SPAN}}}" in wording or (has_same_span and not is_first):
            return text
        return self._with_span(text, choice)

    def _in_money(self, rows: Rows, choice: RowChoice) -> Rows:
        """Return the rows of a sum; if some are money, only those, with a remark on the rest."""
        money, others = split_by_unit(rows)
        if (measure := rows.schema.name_of("measure")) in choice.where and not others.rows:
            where = {name: words for name, words in choice.where.items() if name != measure}
            others = like_money(self._chosen(self._resource, replace(choice, where=where)))
        elif not money.rows and len(set(rows.cells(measure or ""))) < 2:
            return rows
        elif not money.rows:
            others = like_money(rows)
        self._remarks += not_in_money(others)
        return money if money.rows else rows

    def _rate_doubts(self, wording: str, rows: Rows, choice: RowChoice) -> list[str]:
        """Return why twelve times the rate of ``rows`` may not be a year's pay."""
        resource = self._resource
        column = next(name or "" for _words, name, form in pieces_of(wording) if form == "yearly")
        notes = (self._rows.notes[id(table)].get(index) for table, index in rows.rows)
        found = BACK_PAY.search(" ".join(note.text for note in notes if note))
        self._back_pay = found[0] if found else ""
        earlier = [
            (one.period, self._chosen(one, replace(choice, number="")))
            for one in (*previous(self._village, resource), *reversed(self._rows.year(resource)))
            if one.period < resource.period
            and all(map(self._rows.is_comparable, files_of(self._village, one)))
        ]
        doubts = rate_doubts(rows, column, self._back_pay, earlier)
        year = resource.period.end.year
        return [
            *doubts,
            *([_("这不是最新一期的表")] if self._is_outdated else ()),
            *unpaid_periods(earlier, year),
            *short_periods([(resource.period, rows), *earlier], year),
        ]

    def _earlier_rates(self, sentence: Sentence, rows: Rows) -> Iterator[str]:
        """Yield the year's other rates, if ``sentence`` tells a rate that is not made into a year's."""
        resource, column = self._resource, rows.schema.name_of("standard")
        forms = {form for _words, name, form in pieces_of(sentence.say) if column and name == column}
        if column and forms and "yearly" not in forms and rows.rows and resource.item.period_kind is not None:
            yield from earlier_rates(rows, column, self._earlier(replace(sentence.rows, number=""), rows))

    def _earlier(self, choice: RowChoice, rows: Rows) -> Iterator[tuple[Period, Rows]]:
        """Yield what ``choice`` finds in the year's earlier tables; a numbered row is found by its name."""
        resource, lead = self._resource, rows.schema.name_of("lead")
        periods = {one.period: one for one in self._rows.year(resource) if one.period < resource.period}
        for period, one in periods.items():
            if not all(map(self._rows.is_comparable, files_of(self._village, one))):
                continue
            if lead and self._rule.each in rows.schema.primary_key and self._rule.each != lead:
                names, groups = set(rows.cells(lead)), self._rows.groups(one, choice).values()
                alike = (own for own in groups if names.intersection(own.cells(lead)))
                yield from ((period, own.chosen(choice, period.end.year)) for own in alike)
            else:
                yield period, self._chosen(one, choice)

    def _with_span(self, text: str, choice: RowChoice) -> str:
        is_record = self._rule.time == "record" and not choice.is_over_year
        opening = _("据 {span}的记录，{text}") if is_record else _("{span}，{text}")
        return opening.format(span=self._span_of(choice), text=text)

    def _blank_cells(self, rows: Rows, choice: RowChoice) -> Iterator[str]:
        """Yield which rows could not be chosen; only things, such as contracts, are named."""
        table, lead = self._rows.groups(self._resource, choice)[self._key], rows.schema.name_of("lead")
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
            of_one_row(text, one, known) for one in singles if (text := self._filled(wording, one, choice))
        ]
        if not texts:
            return None
        if len(texts) < len(rows.rows):
            table = self._about.label or translate_term(choice.part or self._resource.item.title)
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
            [self._filled(translate_term(label), Rows(rows.schema, [row]), choice) for row in own.rows]
            for own in (groups.values() if label and len(rows.rows) <= _MOST_TOLD else ())
        ]
        if len(columns) > 1 or not names or not all(map(all, names)):
            return _("「{column}」各行写的不一样，请看原表。").format(column=column)
        blank = _("{note}。").format(note=_("「{column}」没有写").format(column=column))
        texts = (
            _("{span}，{text}").format(
                span=_("、").join(dict.fromkeys(filter(None, own_names))),
                text=self._filled(wording, own, choice) or blank,
            )
            for own_names, own in zip(names, groups.values(), strict=True)
        )
        return reduce(join_sentences, texts)

    def _standing(self, choice: RowChoice) -> list[Resource]:
        """Return the year's tables in which the value of ``each`` stands; others may call it otherwise."""
        tables, each = self._rows.year(self._resource), self._rule.each
        return [
            one for one in tables if not each or self._key in self._rows.table(one, choice.part).values[each]
        ]

    def _repeats_period(self, choice: RowChoice) -> bool:
        """Return whether a year's sum would be only this period's, although the year has others."""
        own, year = self._standing(choice), self._rows.year(self._resource)
        return not own or own[0].period == self._resource.period != year[0].period

    def _year_remarks(self) -> Iterator[str]:
        counted, all_tables = self._rows.year(self._resource), self._rows.same_year(self._resource)
        yield from year_gaps(counted, [one for one in all_tables if one.is_held_back])
        paths = {one.path for one in counted}
        for one in all_tables:
            if is_part(one) and not one.is_held_back and one.path not in paths:
                yield _("{title}的数不能相加，没有算在里面。").format(title=one.title)

    def _filled(self, wording: str, rows: Rows, choice: RowChoice) -> str | None:
        parts, blanks = [], []
        for words, name, operation in pieces_of(wording):
            parts.append(words)
            if name is None:
                continue
            figure = self._figure(rows, choice, name, operation)
            if figure is None:
                return None
            if operation == "list" and name == rows.schema.name_of("lead"):
                things = self._resource.item.things
                if things is not None and not choice.part and f"{{{things.key}" not in wording:
                    figure.text = told_apart(rows, name, things) or figure.text
            elif operation == "list":
                figure.text = with_their_rows(rows, name) or figure.text
            parts.append(as_average(figure.text) if name == self._average else figure.text)
            if figure.blank:
                parts.append(_("（另有 {count} 行没有写）").format(count=figure.blank))
                blanks.append((name, figure.blank))
        for column, count in blanks:
            self._note_blank(column, count)
        return "".join(parts)

    def _note_blank(self, name: str, count: int) -> None:
        self._remarks.append(_blank_remark(name, count))

    def _figure(self, rows: Rows, choice: RowChoice, name: str, operation: str) -> Figure | None:
        resource = self._resource
        if name == SPAN:
            return Figure(self._span_of(choice))
        if name in (TITLE, YEAR):
            return Figure(resource.subject if name == TITLE else str(resource.period.end.year))
        if operation == "change":
            return self._change(rows, choice, name)
        if self._has_doubtful_total and (name == COUNT or operation) and len(rows.rows) > 1:
            return None
        is_of_persons = len(rows.rows) > 1 and self._counts_persons(rows, name, operation)
        if is_of_persons and repeats_a_person(resource, choice):
            counted = number(len(rows.rows), _(ROW))
            counted.text = _("{count}（有同名的）").format(count=counted.text)
            return counted if name == COUNT else None
        if name == COUNT:
            return number(len(rows.rows), self._rule.counts or _(ROW))
        if operation in ("opening", "closing"):
            summary = self._village.summaries.get(resource.path)
            if summary is None or len(rows.rows) < len(resource.table):
                return None
            return number(
                sum((getattr(account, operation) for account in summary.accounts), ZERO), summary.unit
            )
        return figure_of(rows, name, operation)

    def _counts_persons(self, rows: Rows, name: str, operation: str) -> bool:
        """Return whether a figure is true only if each row is another person or household."""
        if name == COUNT:
            return self._rule.counts in COUNTED_UNITS
        field = rows.schema.field_named(name)
        return operation in ("sum", "range") and (field.unit in COUNTED_UNITS or field.role == "standard")

    def _change(self, rows: Rows, choice: RowChoice, name: str) -> Figure | None:
        before = previous(self._village, self._resource)
        if choice.is_over_year or not can_compare(self._village, self._tables, before):
            return None
        if not all(map(self._rows.is_comparable, before)) or restate_each_other(before):
            return None
        earlier, operation = self._chosen(before[-1], choice), "" if name == COUNT else "sum"
        if rows.unsure or earlier.unsure:
            return None
        return change(*(self._figure(one, choice, name, operation) for one in (rows, earlier)))

    def _main_figure(self, rows: Rows) -> Figure | None:
        """Return the main figure; a sum over several accounting entities gets a remark with its parts."""
        choice = self._rule.sentences[0].rows
        _words, name, operation = pieces_of(self._rule.figure)[0]
        figure = self._figure(rows, choice, name or "", operation)
        entity = rows.schema.name_of("entity")
        if figure and operation == "sum" and entity and "enum" in rows.schema.field_named(entity).constraints:
            shares = {key: figure_of(own, name or "", operation) for key, own in rows.grouped(entity).items()}
            parts = [(key, share.text) for key, share in shares.items() if key and share and share.value]
            if len(parts) > 1:
                self._shares = entities_remark(figure.text, parts)
                self._remarks.append(self._shares)
        return figure

    def _lines(self, rule: LinesRule) -> Iterator[AnswerLine]:
        rows = self._chosen(self._resource, rule.rows)
        if rule.figure:
            self._count(rows)
        _words, name, operation = pieces_of(rule.figure)[0] if rule.figure else ("", None, "")
        groups = [
            (own, self._figure(own, rule.rows, name, operation) if name else None)
            for own in rows.grouped(rule.by).values()
        ]
        if name:
            groups.sort(key=lambda group: -(group[1].value or ZERO) if group[1] else ZERO)
        things = self._resource.item.things
        most = len(groups) if things is not None and things.key == rule.by else _MOST_LINES
        shown = groups if len(groups) <= most + 1 else groups[:most]
        for own, figure in shown:
            notes = [*self._phrases(rule.notes, own), self._own_note(own)]
            label = self._filled(translate_term(rule.label), own, rule.rows) or _("没有写")
            standing = shared_standing(self._village, self._resource, rule.rows.part, own)
            # A county's own copy of a schema may declare the same words.
            qualifiers = list(dict.fromkeys((*self._phrases(rule.qualifiers, own), *standing)))
            if self._due is not None and name == self._due.amount and not rule.is_outgoing:
                qualifiers += due_phrases(self._village, own, self._due, self._resource.period.end)
            yield AnswerLine(
                label=_qualified(label, qualifiers),
                figure=figure.text if figure else "",
                value=figure.value if figure else None,
                note=_("，").join(filter(None, notes)),
                url=self._url(own, rule.by),
            )
        if rest := groups[len(shown) :]:
            together = Rows(rows.schema, [row for own, _figure in rest for row in own.rows])
            is_additive = name == COUNT or operation == "sum"
            figure = self._figure(together, rule.rows, name, operation) if name and is_additive else None
            label = _("其余 {count} 项").format(count=len(rest))
            yield AnswerLine(label, figure.text, figure.value) if figure else AnswerLine(label)

    def _phrases(self, sentences: Sequence[Sentence], rows: Rows) -> list[str]:
        """Return those of ``sentences`` that can be said of ``rows``."""
        year = self._resource.period.end.year
        chosen = ((one, rows.chosen(one.rows, year)) for one in sentences)
        texts = (self._filled(translate_term(one.say), own, one.rows) for one, own in chosen if own.rows)
        return list(filter(None, texts))

    def _may_name_persons(self, rule: LinesRule) -> bool:
        """Return whether the lines print free text other than what a row is about."""
        schema = self._rows.table(self._resource, rule.rows.part).schema
        texts = (rule.label, *(note.say for note in (*rule.notes, *rule.qualifiers)))
        names = {name for text in texts for _words, name, _operation in pieces_of(text)}
        return any(
            field.role not in ("lead", "group") or is_person_heading(field.name)
            for field in schema.fields
            if field.name in names and field.type == "string" and "enum" not in field.constraints
        )

    def _url(self, rows: Rows, column: str) -> str:
        """Return the address of the thing, or of the only row, that a value of ``column`` stands for."""
        item = self._resource.item
        if not column or not rows.rows or item.is_document or item.is_private:
            return ""
        table, index = rows.rows[-1]
        if item.things is not None and item.things.key == column:
            thing = (item.name, table.texts[column][index])
            found = self._village.things.in_year(thing, self._resource.period.end.year)
            return self._village.thing_url(found.id) if found else ""
        if len(rows.rows) > 1 or table is not self._rows.table(self._resource, ""):
            return ""
        self._row_keys = self._row_keys or row_keys(table, table.schema)
        return f"{self._village.resource_url(self._resource)}#{row_anchor(self._row_keys[index])}"

    def _chosen(self, resource: Resource, choice: RowChoice) -> Rows:
        return self._rows.chosen(resource, choice, self._key)

    def _span_of(self, choice: RowChoice) -> str:
        tables = self._standing(choice) if choice.is_over_year else ()
        return year_span(self._village, tables) if tables else self._span

    def _period_span(self) -> str:
        resource, village, time = self._resource, self._village, self._rule.time
        period = resource.period
        span = _qualified(record_name(resource), lapse_of(village, resource))
        if (
            time in ("record", "to_date")
            and resource.item.period_kind
            and is_running(resource.item, self._rule)
        ):
            last_day = max(max(filter(None, village.once(table_day, one))) for one in self._tables)
            if period.start <= last_day < period.end:
                span = span.replace(period.title, day(last_day), 1)
        if time == "end" and village.is_past(period.end):
            span = _("到 {day}").format(day=day(period.end))
        elif time == "to_date":
            # A row's figures run from its start, but a table need not list all that there ever was.
            span = (_("截至 {span}的记录") if self._rule.each else _("{span}的表里")).format(span=span)
        elif time != "record" and village.has_come(period.start) and not village.is_past(period.end):
            last = village.covered_until(resource) if "in_period" in resource.item.check_names else None
            is_dated = last is not None and period.start <= last and village.has_come(last)
            wording = _("{period}（记到 {day}）") if is_dated else _("{period}（还没有过完）")
            span = wording.format(period=span, day=day(last))
        return resource.as_part(span) if self._is_part else span


def _blank_remark(name: str, count: int) -> str:
    return _("有 {count} 行没有写「{column}」，没有算在里面。").format(
        count=count, column=translate_term(name)
    )


def _qualified(text: str, phrases: Sequence[str]) -> str:
    return (
        _("{text}（{qualifiers}）").format(text=text, qualifiers=_("，").join(phrases)) if phrases else text
    )


def entities_remark(total: str, parts: Sequence[tuple[str, str]]) -> str:
    """Return what each accounting entity has of a sum; ``parts`` are its name and its figure."""
    shares = (f"{translate_term(entity)} {figure}" for entity, figure in parts)
    return _("{total}里，{parts}。").format(total=total, parts=_("，").join(shares))


def _sums_of(rule: AnswerRule) -> list[tuple[RowChoice, str | None]]:
    """Return the rows and the column of each sum in the sentences of ``rule``."""
    return [
        (one.rows, name) for one in rule.sentences for _w, name, form in pieces_of(one.say) if form == "sum"
    ]
