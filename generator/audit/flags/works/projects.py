"""Joins each project with its tenders and its builder.

The modules of this folder use these columns: 项目 and 项目号 (a project's name and number), 施工单位
(builder), 中选单位 (winner), 中选价 (winning bid), 控制价 (price ceiling), 合同价 (contract price), 结算价
(final price), 已付 (paid), 预算 (budget), 开标日 (bids opened), 合同签订日 (contract signed), and 开工日,
完工日 and 验收日 (work started, finished and accepted). A tender lists its bids under 报价.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta

from generator.check.cross_checks.newest_rows import NO_PARTY, newest_rows
from generator.check.cross_checks.sameness import party_groups, same_party
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.household_names import head_of
from generator.check.phrases.tender_sides import hints_at_letting, said_to_let
from generator.check.phrases.wording import (
    are_alike,
    are_apart,
    legal_person,
    party_of,
    subject_of,
)
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import Row

_YEAR = timedelta(366)


@dataclass(slots=True, eq=False)
class Project:
    """A project's newest row and its tenders, oldest first; ``is_likely`` if one is joined by a guess."""

    row: Row
    tenders: list[Row] = field(default_factory=list)
    is_likely: bool = False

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
    def lots(self) -> list[Row]:
        """Return its tenders, less those that were held again under the same name."""
        return list({plain(tender.text("项目")): tender for tender in self.tenders}.values())


def projects_of(books: Books) -> Sequence[Project]:
    """Return the projects, each tender with the only one that fits it best; ask through ``books.once``."""
    projects = [Project(row) for row in newest_rows(books, "projects")]
    for tender in books.rows("tenders"):
        if is_letting(tender):
            continue
        signs = [_signs(project, tender) for project in projects]
        best = max(signs, default=())
        if any(best) and signs.count(best) == 1:
            project = projects[signs.index(best)]
            project.tenders.append(tender)
            # Neither the project's number nor the date of opening bids confirms the match.
            project.is_likely |= not any(best[:2])
    return projects


def _signs(project: Project, tender: Row) -> tuple[bool, ...]:
    """Return the signs that a tender belongs to a project, the strongest first."""
    row = project.row
    name = tender.text("项目")
    key = tender.text("项目号")
    day = row.day("开标日") or row.day("开工日") or row.resource.period.end
    is_near = abs(day - tender.resource.period.end) < _YEAR and not are_apart(name, project.name)
    has_same_key = bool(key) and key == row.text("项目号")
    if not is_near:
        return has_same_key, False, False, False
    has_same_day = day == tender.day("开标日") and are_alike(name, project.name)
    has_same_name = subject_of(name) == subject_of(project.name)
    has_same_price = row.number("合同价") == tender.number("中选价")
    has_same_deal = has_same_price and same_party(project.builder, tender.text("中选单位"))
    return has_same_key, has_same_day, has_same_name, has_same_deal


def firm_name(name: str) -> str:
    """Return a builder's or bidder's name as it is compared: without its branch and legal form."""
    return party_of(legal_person(name))


def firms_of(builders: Iterable[str]) -> dict[str, str]:
    """Map each spelling of a builder to its firm, under the firm's first spelling."""
    parties = {builder: head_of(firm_name(builder)).removesuffix("班组") for builder in builders}
    firms = party_groups(parties.values())
    return {builder: firms[party] for builder, party in parties.items()}


def offers_of(tender: Row) -> list[Row]:
    """Return the offers that a tender lists."""
    table = tender.resource.parts.get("报价")
    return [Row(tender.resource, table, index, "报价") for index in range(len(table))] if table else []


def is_letting(tender: Row) -> bool:
    """Return whether the village lets or sells by this tender, so that its 控制价 is a minimum price."""
    if tender.text("项目号"):
        return False
    name = tender.text("项目")
    method = tender.text("评选办法")
    if (is_let := said_to_let(name, method)) is not None:
        return is_let
    is_above = (tender.number("中选价") or ZERO) >= (tender.number("控制价") or ZERO)
    return is_above and (tender.text("方式") == "竞价" or hints_at_letting(name, method))
