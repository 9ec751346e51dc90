"""The red flag on one job that is split into several projects, each too small to need a tender.

See ``projects`` for the columns of a project.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import chain
from math import ceil

# How many earlier jobs and projects a project is compared with, so that the time stays linear.
from generator.audit.flags.red_flag import RedFlag
from generator.audit.flags.works.projects import Project, firms_of, projects_of
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.check.phrases.wording import names_matter, places_of
from generator.core.language import N_, _
from generator.core.values.flag import Flag
from generator.core.values.table import ZERO

_REACH = 30


class SplitWorks(RedFlag):
    """Projects of one builder or name, place and time, each under the tender line and together above it."""

    name = "split-works"
    kind = N_("Split works")
    title = N_("Small projects that together exceed the tender threshold")
    question = N_("Are these projects parts of a single job? Why were they not tendered together?")
    rule = N_(
        "One builder's projects name the same group or place, are at most {days} days apart, "
        "and had no tender. Each is within the tender threshold, and together they exceed it. "
        "If the county sets no threshold, ¥{tender:,} or a multiple of that amount is used."
    )
    example = N_(
        "A road is split into two halves of ¥60,000 each, "
        "and one firm starts both on the same day without a tender. The tender threshold is ¥100,000."
    )
    why = N_(
        "Splitting a project into smaller ones avoids a tender, "
        "so the work can go directly to a favoured builder."
    )
    innocent = N_("They are two separate jobs, funded by two separate grants.")
    look_at = N_("Check on site whether they are a single job, then check each contract and grant.")
    needs = ("projects",)
    also_reads = ("tenders",)

    tender: Decimal = Decimal(100_000)
    days: int = 120

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each set of projects that looks like one job."""
        county_line = books.config.settings.thresholds.get("tender")
        lacks_tenders = not books.resources("tenders") or books.unusable("tenders")
        small = []
        for project in books.once(projects_of):
            price = _price(project)
            if not project.builder or not price:
                continue
            may_be_tendered = project.tenders or (lacks_tenders and project.row.day("开标日"))
            if not may_be_tendered and (county_line is None or price <= county_line):
                small.append(project)
        for job in self._jobs(small):
            prices = [_price(project) for project in job]
            line = county_line or self.tender * ceil(max(prices) / self.tender)
            if (total := sum(prices, ZERO)) > line:
                sentence = _(
                    "{count} projects by the same builder, including “{name}”, total ¥{total}, "
                    "which exceeds the tender threshold of ¥{line}."
                ).format(name=job[0].name, count=len(job), total=money(total), line=money(line))
                rows = [project.row for project in job]
                day = job[-1].row.day("开工日")
                yield self.flag(rows, total, sentence, day=day, is_likely=True, is_dated=bool(day))

    def _jobs(self, projects: Sequence[Project]) -> Iterator[list[Project]]:
        """Yield the sets of one firm's projects in which each follows another."""
        firms = firms_of(project.builder for project in projects)
        jobs: dict[str, list[list[Project]]] = defaultdict(list)
        for project in sorted(projects, key=_start):
            firm_jobs = jobs[firms[project.builder]]
            for job in reversed(firm_jobs[-_REACH:]):
                if any(self._follows(earlier_project, project) for earlier_project in job[-_REACH:]):
                    job.append(project)
                    break
            else:
                firm_jobs.append([project])
        return chain.from_iterable(jobs.values())

    def _follows(self, first: Project, second: Project) -> bool:
        is_near = (_start(second) - (first.row.day("完工日") or _start(first))).days <= self.days
        is_one_place = (
            places_of(first.name) & places_of(second.name)
            or names_matter(first.name, second.name)
            or names_matter(second.name, first.name)
        )
        return is_near and bool(is_one_place)


def _price(project: Project) -> Decimal:
    number = project.row.number
    return number("合同价") or number("结算价") or number("预算") or ZERO


def _start(project: Project) -> date:
    day = project.row.day
    return day("开工日") or day("完工日") or day("验收日") or project.row.resource.period.start
