"""Joins each project with its tenders and its builder."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from generator._internal.checks.books.newest_rows import NO_PARTY, newest_rows
from generator._internal.checks.books.phrases.tender_sides import BOUGHT, hints_at_letting, said_to_let
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.sameness import party_groups, same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_alike,
    are_apart,
    legal_person,
    party_of,
    share_named,
    subject_of,
)
from generator._internal.messages import _
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

# A crew is called after its leader: 赵三班组, 赵三等5人.
_AFTER_LEADER = lazy_regex(r"(?<=..)(?:(?:施工|劳务|[泥瓦木]工)?班组|等(?:[\d一二两三四五六七八九十]*人)?)$")


@dataclass(slots=True, eq=False)
class Project:
    """A project's newest row and its tenders, oldest first; ``is_likely`` if no key joins one.

    It ``is_by_day_alone`` if its tender was opened on its day, but under the name of another thing.
    """

    row: Row
    tenders: list[Row] = field(default_factory=list)
    is_likely: bool = False
    is_by_day_alone: bool = False

    @property
    def name(self) -> str:
        """Return what the project is called."""
        return self.row.text("项目")

    @property
    def builder(self) -> str:
        """Return who builds it, "" if nobody is named yet."""
        builder = self.row.text("施工单位")
        return "" if NO_PARTY.fullmatch(party_of(builder)) else builder

    @property
    def opened(self) -> date | None:
        """Return the day on which its offers were opened, or else the work began."""
        days = (row.day("开标日") for row in (self.row, *self.tenders))
        return next(filter(None, days), self.row.day("开工日"))

    @property
    def link_note(self) -> str:
        """Return the sentence that says so if the link to a tender is only likely."""
        return (
            _("招标记录是按项目名称、开标日或者单位和价款对上的，可能不是同一项工程。")
            if self.is_likely
            else ""
        )


def projects_of(books: Books) -> Sequence[Project]:
    """Return the projects. A tender belongs to one by 项目号, else by 开标日, else by name, else by price."""
    projects = [Project(row) for row in newest_rows(books, "projects")]
    known: dict[tuple[str, str], list[Project]] = {}
    for project in projects:
        for column in ("项目号", "开标日"):
            if project.row.text(column):
                known.setdefault((column, project.row.text(column)), []).append(project)
        known.setdefault(("项目", subject_of(project.name)), []).append(project)
    by_day_alone: list[tuple[Project, Row]] = []
    unjoined: list[Row] = []
    for tender in books.rows("tenders"):
        name, day = tender.text("项目"), tender.resource.period.end
        key = tender.text("项目号") or next((key for _word, key in books.citations(name)), "")
        found = known.get(("项目号", key)) or [
            project
            for project in known.get(("开标日", tender.text("开标日")), ())
            if not are_apart(name, project.name)
        ]
        declared = bool(found)
        if not declared:
            found = [
                project
                for project in known.get(("项目", subject_of(name)), ())
                if not are_apart(name, project.name)
                and abs(((project.row.day("开工日") or project.row.resource.period.end) - day).days) < 366
            ]
        if found:
            project = max(reversed(found), key=lambda one: share_named(one.name, name))
            if declared and ("项目号", key) not in known and not are_alike(project.name, name):
                by_day_alone.append((project, tender))
            else:
                project.tenders.append(tender)
                project.is_likely |= not declared
        elif not key:
            unjoined.append(tender)
    # Offers for several things may be opened on one day.
    for project, tender in [one for one in by_day_alone if not one[0].tenders]:
        project.tenders.append(tender)
        project.is_likely = project.is_by_day_alone = True
    _join_by_price(projects, unjoined)
    return projects


def _join_by_price(projects: Sequence[Project], tenders: Sequence[Row]) -> None:
    """Give each tender to the only project without one that has its winner, price and time."""
    by_price: dict[object, list[Project]] = {}
    for project in (one for one in projects if one.row.number("合同价")):
        by_price.setdefault(project.row.number("合同价"), []).append(project)
    for tender in tenders:
        found = [
            one
            for one in by_price.get(tender.number("中选价"), ())
            if not one.tenders
            and same_party(one.builder, tender.text("中选单位"))
            and not are_apart(one.name, tender.text("项目"))
            and abs(((one.opened or one.row.resource.period.end) - tender.resource.period.end).days) < 366
        ]
        if len(found) == 1:
            found[0].tenders.append(tender)
            found[0].is_likely = True


def firm_name(name: str) -> str:
    """Return a builder's or bidder's name as it is compared: without its branch and legal form."""
    return party_of(legal_person(name))


def firms_of(builders: Iterable[str]) -> dict[str, str]:
    """Return for each spelling of a builder the firm that it means, as that was first written."""
    parties = {builder: _AFTER_LEADER.sub("", firm_name(builder)) for builder in builders}
    firms = party_groups(parties.values())
    return {builder: firms[party] for builder, party in parties.items()}


def spelling_note(builders: Iterable[str]) -> str:
    """Return the sentence that says so if one firm's names differ in more than their legal form."""
    is_varied = len(set(map(party_of, builders))) > 1
    return _("施工单位的写法不全一样，可能是同一家，不能肯定。") if is_varied else ""


def offers_of(books: Books) -> dict[str, list[Row]]:
    """Return the offers of each tender, by its file."""
    offers: dict[str, list[Row]] = {}
    for offer in books.rows("tenders", "报价"):
        offers.setdefault(offer.resource.path, []).append(offer)
    return offers


class Side(NamedTuple):
    """Whether the village lets or sells by a tender, so that more is better, and if that ``is_guessed``."""

    is_let: bool
    is_guessed: bool = False

    @property
    def note(self) -> str:
        """Return the sentence that says so if it is guessed."""
        if not self.is_guessed:
            return ""
        if self.is_let:
            return _("记录没有写明价高还是价低者得，是按名称和价钱当作出租、出售的，可能不对。")
        return _("记录没有写明价高还是价低者得，是按名称和价钱当作村里付钱的，可能不对。")


def side_of(books: Books, tender: Row) -> Side:
    """Return the village's side by a tender's words, or else by whether 控制价 looks like a floor."""
    name, method = tender.text("项目"), tender.text("评选办法")
    if (said := said_to_let(name, method)) is not None:
        return Side(said)
    price, line = tender.number("中选价") or ZERO, tender.number("控制价") or ZERO
    offers = (one.number("报价") for one in books.once(offers_of).get(tender.resource.path, ()))
    prices = [price, *filter(None, offers)]
    if tender.text("方式") == "竞价" and price >= line:
        return Side(is_let=True, is_guessed=True)
    if tender.text("项目号") or BOUGHT.search(name):
        return Side(is_let=False)
    if hints_at_letting(name, method):
        return Side(max(prices) >= line, is_guessed=True)
    is_let = min(prices) > line > 0
    return Side(is_let, is_guessed=is_let)
