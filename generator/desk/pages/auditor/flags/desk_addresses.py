"""The addresses of the worklist's pages at the desk, and the buttons that lead to the next step.

The package's docstring defines "flag", "red flag", "step" and "gone".
"""

from __future__ import annotations

from flask import url_for

from generator.audit.flags.flag_log import FlagState, GoneFlag
from generator.audit.pages.worklist import Question
from generator.audit.pages.worklist_addresses import Addresses, Selection
from generator.audit.pages.worklist_views import PageLink
from generator.core.language import _, pgettext
from generator.core.values.flag import FlaggedRow
from generator.core.values.receipt import Stored


class DeskAddresses(Addresses):
    """The addresses for somebody who may ask, and who perhaps ``may_close``."""

    combines = True
    most_pages = None
    _file_route = "flags.file"

    def __init__(self, *, may_close: bool = False) -> None:
        self._may_close = may_close

    def listing(self, selection: Selection) -> str:
        """Return the address of one page of a list."""
        return url_for(
            "flags.show",
            state=selection.state or None,
            township=selection.township or None,
            rule=selection.rule or None,
            page=selection.page if selection.page > 1 else None,
        )

    def village(self, slug: str) -> str:
        """Return the address of a village's flags."""
        return url_for("flags.of_village", village=slug)

    def flag(self, question: Question) -> str:
        """Return the address of a flag's own page."""
        return url_for("flags.one", village=question.village.slug, flag=question.flag.id)

    def button(self, question: Question) -> PageLink | None:
        """Return the next step."""
        return self._next_step(question.state, self.flag(question), is_again=bool(question.status.reopening))

    def gone_button(self, slug: str, gone: GoneFlag) -> PageLink | None:
        """Return the next step about a flag that is gone."""
        if self._may_close and not gone.is_closed:
            title = _("Remind or close") if gone.state is FlagState.ASKED else _("Close or ask")
            return PageLink(title, f"{self.gone(slug, gone)}#step")
        return self._next_step(gone.state, self.gone(slug, gone), is_again=True)

    def _next_step(self, state: FlagState, url: str, *, is_again: bool) -> PageLink | None:
        titles = {
            FlagState.OPEN: _("Ask the village again") if is_again else pgettext("link", "Ask the village"),
            FlagState.ASKED: _("Remind or note"),
            FlagState.ANSWERED: _("Close or ask") if self._may_close else _("Ask again"),
        }
        return PageLink(titles[state], f"{url}#step") if state in titles else None

    def gone(self, slug: str, gone: GoneFlag) -> str:
        """Return the address of the own page of a flag that is gone."""
        return url_for("flags.one", village=slug, flag=gone.id)

    def row(self, row: FlaggedRow) -> str:
        """Return the address at which a row of a table is opened."""
        return url_for("records.row", village=row.village, item=row.item, stem=row.stem, row=row.key)

    def rule(self, name: str = "") -> str:
        """Return the address of a red flag's page, or of the list of all."""
        return url_for("flags.rules", rule=name or None)

    def coverage(self, page: int) -> str:
        """Return the address of a page on what could not be compared."""
        return url_for("flags.coverage", page=page if page > 1 else None)

    def visits(self, township: str) -> str:
        """Return the address of the visits in a township, or in all."""
        return url_for("flags.visits", township=township or None)

    def receipt(self, slug: str, stored: Stored) -> str:
        """Return the address of a receipt."""
        return url_for("receipts.file", sha256=stored.sha256, village=slug)

    def answer_file(self, slug: str, stored: Stored) -> str:
        """Return the address of a file that came with an answer."""
        return url_for(self._file_route, village=slug, sha256=stored.sha256)

    def asset(self, name: str) -> str:
        """Return the address of the style sheet or the script."""
        return url_for("flags.asset", file=name)


class VillageAddresses(DeskAddresses):
    """The addresses for a village's clerk, who has only her month board and each question's page."""

    _file_route = "flags.own_file"

    def listing(self, selection: Selection) -> str:
        """Return the address of the month board."""
        return url_for("home.show", _anchor="questions")

    def flag(self, question: Question) -> str:
        """Return the address at which a question is answered."""
        return url_for("flags.question", village=question.village.slug, flag=question.flag.id)

    def gone(self, slug: str, gone: GoneFlag) -> str:
        """Return the address at which a question is answered whose flag is gone."""
        return url_for("flags.question", village=slug, flag=gone.id)
