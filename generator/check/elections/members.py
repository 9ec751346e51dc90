"""Checks the size and composition of a body, and the share of its members that agreed."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from generator.check.check import Rule
from generator.check.check_context import CheckedRows, cited
from generator.check.options import Articles, Column, NumberColumn, Share, Text, Texts
from generator.core.language import N_, _, join_list
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource


@dataclass(frozen=True)
class Shares(Rule):
    """Votes reach or exceed the share that a statute or the item's own rules (``basis``) require.

    Example: {votes: 赞成, of: 应到, at_least: 2/3, basis: 议事会章程}
    """

    name = "shares"
    title = N_("Those in favour reach the required share")
    mistake = N_("Those in favour do not reach the required share: check votes and head counts")
    needs = ("at_least|more_than|articles",)

    votes: NumberColumn
    of: NumberColumn
    articles: Articles = field(default_factory=dict)
    at_least: Share = ""
    more_than: Share = ""
    basis: Text = ""

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where the votes do not reach the required share.

        The comparison uses integers: ``at_least`` p/q holds when q × votes ≥ p × of, and ``more_than`` when
        the left side is greater. The share comes from the rule's statute articles, or from the rule itself,
        in which case ``basis`` names its source, such as the body's charter.
        """
        required_shares = [
            (article.share, bool(article.number("strict")), article.citation)
            for article in rows.articles(self.articles)
        ]
        for share, is_strict, basis in (
            *required_shares,
            (self.at_least, False, self.basis),
            (self.more_than, True, self.basis),
        ):
            if not share:
                continue
            numerator, denominator = map(int, share.split("/"))
            for index, votes, members in rows.filled(self.votes, self.of):
                margin = denominator * votes - numerator * members
                if margin < 0 or (margin == 0 and is_strict):
                    message_args = {
                        "votes_name": self.votes,
                        "votes": votes,
                        "of_name": self.of,
                        "of": members,
                    }
                    code = "share-exceeded" if is_strict else "share-reached"
                    yield Finding.of(
                        code, rows.place(index, self.votes), share=share, basis=cited(basis), **message_args
                    )


def _is_runoff(resource: Resource) -> bool:
    """Return whether a record has rounds of voting, but not the first, which is the default."""
    for part in resource.parts.values():
        column = part.schema.name_of("round") or ""
        if len(part) and column in part.schema.short.defaults:
            return part.schema.short.defaults[column] not in part.column(column)
    return False


@dataclass(frozen=True)
class Sizes(Rule):
    """A body has as many members as a statute allows, and an odd number if that is required.

    Example: {part: 成员, articles: {village: [VC25-8-size]}}
    """

    name = "sizes"
    title = N_("The number of people is within the limits")
    mistake = N_("The number of people is outside the limits")
    needs = ("part|number|where",)

    articles: Articles
    number: NumberColumn = ""
    unit: Text | None = None

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where a body has fewer or more members than the article in force requires.

        The size is the number of selected rows, or the value in the column ``number``. ``unit`` replaces the
        word 人 ("persons") in the message. A rule that selects no row is skipped.
        """
        if _is_runoff(rows.resource):
            # The seats of a run-off are only those that were left open.
            return
        unit = _("people") if self.unit is None else self.unit
        name = self.number or self.rows_title(rows.resource.item.title)
        for size, place in self._sizes(rows):
            for article in rows.articles(self.articles):
                least = article.number("least")
                most = article.number("most")
                message_args = {"part": name, "size": size, "basis": cited(article.citation), "unit": unit}
                if size < least or (most and size > most):
                    cited_place = place
                    if not self.number and size >= least:
                        # In a list that is too long, point at the first surplus row.
                        cited_place = replace(place, line=rows.table.lines[rows.indexes[most]])
                    asked = asked_number(least, most, unit)
                    yield Finding.of("members-number", cited_place, asked=asked, **message_args)
                if article.number("odd") and size % 2 == 0:
                    yield Finding.of("members-odd", place, **message_args)

    def _sizes(self, rows: CheckedRows) -> list[tuple[int, Place]]:
        if self.number:
            return [(size, rows.place(index, self.number)) for index, size in rows.filled(self.number)]
        if not rows.indexes:
            return []
        first_line = rows.table.lines[rows.indexes[0]]
        return [(len(rows.indexes), Place(rows.resource.path, first_line))]


def asked_number(least: int, most: int, unit: str) -> str:
    """Return a required range in words, such as 3 至 5 人 ("3 to 5 persons"). A bound of 0 means no bound."""
    if not most:
        return _("at least {least} {unit}").format(least=least, unit=unit)
    if not least:
        return _("at most {most} {unit}").format(most=most, unit=unit)
    if least == most:
        return _("{least} {unit}").format(least=least, unit=unit)
    return _("{least} to {most} {unit}").format(least=least, most=most, unit=unit)


@dataclass(frozen=True)
class Includes(Rule):
    """Enough rows have one of the given values in a column.

    Example: {part: 名单, column: 性别, words: [女], articles: {village: [VC25-8-women]}}
    """

    name = "includes"
    title = N_("All required members are included")
    mistake = N_("Someone who must be among the members is missing; usually this column was left empty")

    column: Column
    words: Texts
    articles: Articles

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where too few members have a required value, such as 女 ("female").

        The article sets the share, by default at least one row. The rule is skipped when any cell is empty.
        """
        cells = [rows.table.column(self.column)[index] for index in rows.indexes]
        if not cells or None in cells:
            return
        matching = sum(cell in self.words for cell in cells)
        for article in rows.articles(self.articles):
            numerator, denominator = map(int, (article.share or f"1/{len(cells)}").split("/"))
            if denominator * matching < numerator * len(cells):
                message_args = {
                    "part": self.rows_title(rows.resource.item.title),
                    "size": len(cells),
                    "held": matching,
                }
                message_args |= {"words": join_list(self.words), "basis": cited(article.citation)}
                least = (
                    _("at least {share}").format(share=article.share) if article.share else _("at least 1")
                )
                yield Finding.of(
                    "members-include", rows.place(rows.indexes[0], self.column), asked=least, **message_args
                )
