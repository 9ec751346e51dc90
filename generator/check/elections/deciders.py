"""Checks that a matter was decided by a body that may decide it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from generator.check.check import Rule
from generator.check.check_context import CheckedRows, cited
from generator.check.elections.quorum import BODIES
from generator.check.options import Articles, Column, DateColumn
from generator.check.phrases.named_times import days_named
from generator.core.language import N_, join_list
from generator.core.values.finding import Finding


@dataclass(frozen=True)
class Deciders(Rule):
    """The decision was made by a body that a statute authorises; a part's rows are steps of one decision.

    Example: {part: 表决, column: 会议, date: 日期, articles: {village: [VC25-31]}}
    """

    name = "deciders"
    title = N_("Decided by a body with the authority to do so")
    mistake = N_("Only a preliminary meeting is recorded, not the one that took the final vote")

    column: Column
    articles: Articles
    date: DateColumn = ""

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a warning where none of the recognised bodies that made a decision is entitled to make it.

        The law in force on the decision's last date applies. That date comes from the column ``date`` or,
        without that option, from the text that names the body. It defaults to the end of the period.
        """
        known = rows.table.schema.field_named(self.column).constraints.get("enum") or BODIES
        cells = list(rows.filled(self.column))
        end = rows.resource.period.end
        for steps in [cells] if self.part else ([cell] for cell in cells):
            text = " ".join(str(cell) for _index, cell in steps)
            named = [str(body) for body in known if str(body) in text]
            if self.date:
                dates = [rows.table.column(self.date)[index] for index, _cell in steps]
            else:
                dates = list(days_named(text, end))
            day = max(filter(None, dates), default=end)
            if not named:
                continue
            for article in rows.articles(self.articles, day):
                in_force = rows.context.statutes.extended(article, day)
                allowed = [body for statute_article in in_force for body in statute_article.bodies]
                if allowed and set(allowed).isdisjoint(named):
                    place = rows.place(steps[-1][0], self.column)
                    basis = cited(article.citation)
                    yield Finding.of(
                        "decided-by", place, named=join_list(named), allowed=allowed[0], basis=basis
                    )
