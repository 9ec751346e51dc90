"""The addresses of the worklist's pages on the audit site. The desk overrides them."""

from __future__ import annotations

from typing import NamedTuple

from generator.audit.flags.flag_log import GoneFlag
from generator.audit.pages.audit_site import RULES
from generator.audit.pages.worklist import Question
from generator.audit.pages.worklist_views import PageLink
from generator.core.values.flag import FlaggedRow
from generator.core.values.receipt import Stored

FOLDER = "flags/"


class Selection(NamedTuple):
    """Which flags a list shows; "" is every township or rule, and every state but closed."""

    state: str = ""
    township: str = ""
    rule: str = ""
    page: int = 1


class Addresses:
    """Each address names a file, so that links work where the audit site is opened from a disk."""

    # Whether a list can select by township and rule at once.
    combines = False
    # The most pages of a list that spans townships. The list of a single township is always complete.
    most_pages: int | None = 5

    def listing(self, selection: Selection) -> str:
        """Return the address of one page of a list."""
        if selection == Selection():
            return "index.html"
        if selection.rule:
            scope = f"rule-{selection.rule}"
        elif selection.township:
            scope = f"township-{selection.township}"
        else:
            scope = "county"
        return f"{FOLDER}{scope}.{selection.state or 'unclosed'}.{selection.page}.html"

    def village(self, slug: str) -> str:
        """Return the address of a village's flags."""
        return f"{FOLDER}village-{slug}.html"

    def flag(self, question: Question) -> str:
        """Return the address of the page that has a flag's rows."""
        return self.village(question.village.slug)

    def button(self, question: Question) -> PageLink | None:
        """Return what can be done about a flag; on the audit site nothing can."""
        return None

    def gone(self, slug: str, gone: GoneFlag) -> str:
        """Return the address of a flag that is gone."""
        return f"{self.village(slug)}#{gone.id}"

    def gone_button(self, slug: str, gone: GoneFlag) -> PageLink | None:
        """Return what can be done about a flag that is gone; on the audit site nothing can."""
        return None

    def row(self, row: FlaggedRow) -> str:
        """Return the address at which a row is opened; the audit site has none."""
        return ""

    def rule(self, name: str = "") -> str:
        """Return the address of a red flag's page, or of the list of all."""
        return f"{FOLDER}rule-{name}.html" if name else RULES

    def coverage(self, page: int) -> str:
        """Return the address of a page on what could not be compared."""
        return f"{FOLDER}coverage-{page}.html"

    def visits(self, township: str) -> str:
        """Return the address of the visits in a township, or in all."""
        return f"{FOLDER}visits-{township}.html" if township else f"{FOLDER}visits.html"

    def receipt(self, slug: str, stored: Stored) -> str:
        """Return the address of a receipt on the page of the village ``slug``."""
        return f"{FOLDER}receipts/{slug}/{stored.sha256}.{stored.kind}"

    def answer_file(self, slug: str, stored: Stored) -> str:
        """Return the address of a file that came with an answer."""
        return f"{FOLDER}answers/{slug}/{stored.sha256}.{stored.kind}"

    def asset(self, name: str) -> str:
        """Return the address of the style sheet or the script."""
        return f"{FOLDER}{name}"


class TranslatedAddresses(Addresses):
    """The addresses within a language's folder. Receipts and attachments exist once, above that folder."""

    def receipt(self, slug: str, stored: Stored) -> str:
        return "../" + super().receipt(slug, stored)

    def answer_file(self, slug: str, stored: Stored) -> str:
        return "../" + super().answer_file(slug, stored)
