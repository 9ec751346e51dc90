"""Checks terms that must end together, notice before an election, and households per representative."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import accumulate

from generator.check.arithmetic.cross_table import nearest
from generator.check.check import CrossRule, Rule
from generator.check.check_context import CheckedRows, cited
from generator.check.options import Articles, DateColumn, NumberColumn, OtherDateColumn
from generator.core.language import N_
from generator.core.values.finding import Finding

# Representatives, group heads and supervisors may be chosen some weeks before the committee itself.
_EARLY_START = timedelta(days=62)
_FIRST = date.min + _EARLY_START
_YEAR = 366
# The first day, the last day, and the title of the item that records the term.
Term = tuple[date, date, str]


@dataclass(frozen=True)
class SameTerm(CrossRule):
    """A term of office ends together with the term recorded in another item.

    Example: {from: 任期起, to: 任期止, item: election, other_from: 任期起, other_to: 任期止, articles:
    {village: [VC25-37-term]}}
    """

    name = "same_term"
    title = N_("The term ends together with the current term")
    mistake = N_("The term of a by-election runs past the end of the current term")

    from_: DateColumn
    to: DateColumn
    other_from: OtherDateColumn
    other_to: OtherDateColumn
    articles: Articles

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where a term of office does not end together with the other item's current term."""
        terms: list[Term] = sorted(
            (start, end, other.resource.item.title)
            for other in self.others(rows)
            for _index, start, end in other.filled(self.other_from, self.other_to)
        )
        # A date belongs to the term that began most recently. If that term has already ended, it belongs to
        # the earlier term that ends last, which ``longest`` gives for each position.
        longest = list(accumulate(terms, _longer))
        for index, start, end in rows.filled(self.from_, self.to):
            containing_term = _term_of(start, terms, longest)
            if containing_term is None or containing_term[1] == end:
                continue
            for article in rows.articles(self.articles, start):
                message_args = {
                    "column": self.to,
                    "end": end,
                    "item": containing_term[2],
                    "other_end": containing_term[1],
                }
                yield Finding.of(
                    "term-differs", rows.place(index, self.to), basis=cited(article.citation), **message_args
                )


def _longer(first: Term, second: Term) -> Term:
    return second if second[1] >= first[1] else first


def _term_of(day: date, terms: Sequence[Term], longest: Sequence[Term]) -> Term | None:
    """Return the term of office that contains ``day``, counting the two months before its start too."""
    begun = bisect_right(terms, day, key=lambda term: max(term[0], _FIRST) - _EARLY_START)
    if not begun:
        return None
    containing_term = terms[begun - 1] if terms[begun - 1][1] >= day else longest[begun - 1]
    return containing_term if containing_term[1] >= day else None


@dataclass(frozen=True)
class Ahead(CrossRule):
    """A date precedes another item's by the days that a statute requires, unless ``until`` has come.

    Example: {column: 公布日, item: election, other: 选举委员会产生日, until: 选举日, articles: {village:
    [CQ13-37]}}
    """

    name = "ahead"
    title = N_("Enough days before that date, as the law requires")
    mistake = N_("Not enough days in advance")

    column: DateColumn
    other: OtherDateColumn
    articles: Articles
    until: OtherDateColumn = ""

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where a date is not far enough ahead of a date in another item.

        The nearest such date within a year is used. Dates on or after the other row's ``until`` date are left
        to another check.
        """
        ends = self._other_days(rows)
        days = sorted(ends)
        for index, step_day in rows.filled(self.column):
            other = nearest(days, step_day)
            if other is None or step_day >= ends[other]:
                continue
            for article in rows.articles(self.articles, step_day):
                least = article.number("days")
                between = (other - step_day).days
                if between >= least or abs(between) > _YEAR:
                    continue
                place = rows.place(index, self.column)
                if between >= 0:
                    message_args = {"first": self.column, "second": self.other, "least": least}
                    yield Finding.of("gap-short", place, days=between, basis=article.citation, **message_args)
                else:
                    message_args = {"column": self.column, "date": step_day, "other": self.other}
                    message_args |= {"item": self.other_title(rows), "other_date": other}
                    yield Finding.of("too-late", place, basis=cited(article.citation), **message_args)

    def _other_days(self, rows: CheckedRows) -> dict[date, date]:
        """Map each date in the other item's column to the date from which this rule stops applying to it."""
        ends: dict[date, date] = {}
        for other in self.others(rows):
            for index, day in other.filled(self.other):
                until = other.table.column(self.until)[index] if self.until else None
                ends[day] = max(ends.get(day, date.min), until or date.max)
        return ends


@dataclass(frozen=True)
class EachFor(Rule):
    """The number of households per representative is within the range that a statute sets.

    Example: {number: 代表, base: 户数, articles: {village: [VC25-29-households]}}
    """

    name = "each_for"
    title = N_("The number of households per representative is within the limits")
    mistake = N_("The number of representatives is out of proportion to the number of households")

    number: NumberColumn
    base: NumberColumn
    articles: Articles

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where one representative stands for too few or too many households."""
        for index, number, base in rows.filled(self.number, self.base):
            if number:
                for article in rows.articles(self.articles):
                    least = article.number("least")
                    most = article.number("most")
                    if base < least * number or base > most * number:
                        message_args = {
                            "number_name": self.number,
                            "number": number,
                            "base_name": self.base,
                            "base": base,
                        }
                        message_args |= {"least": least, "most": most, "basis": cited(article.citation)}
                        yield Finding.of("each-for", rows.place(index, self.number), **message_args)
