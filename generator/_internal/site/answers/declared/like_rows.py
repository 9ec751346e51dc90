"""Names the rows that an answer leaves out, although they may mean the same."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import (
    AnswerRule,
    RowChoice,
    pieces_of,
)
from generator._internal.site.answers.declared.rule_figures import RuleFigures
from generator._internal.site.answers.figures import Rows, figure_of
from generator._internal.site.answers.post_names import (
    noted_rows,
    plain_name,
    shared_rows,
    tells_of_pay,
    under_other_names,
    without_brackets,
)
from generator._internal.site.answers.remarks.other_records import (
    some_of,
)
from generator._internal.site.answers.remarks.other_rows import with_their_rows
from generator._internal.site.answers.remarks.repeats import (
    like_labels,
)
from generator._internal.site.answers.time_spans import (
    year_span,
)


class LikeRows:
    """Finds the namesakes and the like labels of the value that an answer is about."""

    def __init__(self, figures: RuleFigures) -> None:
        self._figures = figures
        self._village, self._resource, self._rule = figures.village, figures.resource, figures.rule
        self._names: Counter[str] | None = None
        self._alike: dict[str, list[str]] | None = None

    def namesakes(self, rows: Rows) -> Iterator[str]:
        """Yield how many other numbered rows have the name by which this one is asked for."""
        lead, rule = rows.schema.name_of("lead"), self._rule
        is_asked_by_name = any(f"{{{lead}}}" in wording for wording in (rule.question, *rule.asked))
        if lead and is_asked_by_name and len(rows.rows) == 1 and rule.each in rows.schema.primary_key:
            if self._names is None:
                groups = self._figures.rows.groups(self._resource, rule.sentences[0].rows).values()
                self._names = Counter(name for own in groups for name in own.cells(lead) if name)
            if (count := self._names[rows.cells(lead)[0]] - 1) > 0:
                if (things := self._resource.item.things) is not None:
                    cited = translate_term(things.cited or things.key)
                    yield _("这里说的是{cited} {key}。").format(cited=cited, key=rows.cells(things.key)[0])
                yield _("表里另有同名的 {count} 条，没有算在里面。").format(count=count)

    def other_rates(self, rows: Rows) -> str:
        """Return a remark if the main figure is a post's rate, and rows of its name have another; else ""."""
        rule, key, choice = self._rule, self._figures.key, self._rule.sentences[0].rows
        column = rows.schema.name_of("standard")
        is_rate = column and rule.figure == f"{{{column}}}" and tells_of_pay(self._resource.item, rule)
        if not (column and is_rate and isinstance(key, str)):
            return ""
        name, same = plain_name(without_brackets(key)), list(rows.rows)
        for label, own in self._figures.rows.groups(self._resource, choice).items():
            if label and label != key and plain_name(without_brackets(label)) == name:
                same += own.chosen(choice, self._resource.period.end.year).rows
        rates = with_their_rows(Rows(rows.schema, same), column)
        return _("这一期名称相近的几行，标准不一样：{rates}。").format(rates=rates) if rates else ""

    def like_rows(self) -> Iterator[str]:
        """Yield what the rule's last sum is under other values of ``each`` that may mean the same."""
        rule, resource = self._rule, self._resource
        # An answer without a sum, as on a repaid debt, takes those of its question's other answers.
        same = (
            one for one in resource.item.answers if (one.question, one.each) == (rule.question, rule.each)
        )
        summed = _sums_of(rule) or [found for one in same for found in _sums_of(one)]
        if (
            not summed
            or not isinstance(self._figures.key, str)
            or rule.each in resource.item.schema.primary_key
        ):
            return
        choice, name = next((one for one in reversed(summed) if self._figures.can_say(one[0])), summed[0])
        groups = self._figures.rows.groups(resource, choice)
        if self._alike is None:
            self._alike = like_labels(filter(None, groups))
        labels, noted, shared = list(self._alike.get(self._figures.key, ())), {}, {}
        if tells_of_pay(resource.item, rule):
            labels += under_other_names(self._figures.key, filter(None, groups))
            noted = noted_rows(self._figures.key, groups, self._figures.rows.notes)
            shared = shared_rows(self._figures.key, groups)
        alike = self._sums({label: groups[label] for label in labels}, choice, name or "")
        others = self._sums({one: own for one, own in noted.items() if one not in labels}, choice, name or "")
        shared = {one: own for one, own in shared.items() if one not in labels and one not in noted}
        joint = self._sums(shared, choice, name or "")
        if alike or others or joint:
            span = (
                year_span(self._village, self._figures.rows.year(resource))
                if choice.is_over_year
                else self._figures.span
            )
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


def _sums_of(rule: AnswerRule) -> list[tuple[RowChoice, str | None]]:
    """Return the rows and the column of each sum in the sentences of ``rule``."""
    return [
        (one.rows, name) for one in rule.sentences for _w, name, form in pieces_of(one.say) if form == "sum"
    ]
