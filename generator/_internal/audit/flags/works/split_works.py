"""One job entered as several, each too small for a tender."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from math import ceil

from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.audit.flags.works.projects import Project, firms_of, projects_of, spelling_note
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_alike,
    are_apart,
    names_matter,
    places_of,
    plain,
    subject_of,
)
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_GRANT = affirmed(r"补助|奖补|专项|资金|拨款|财政|捐")
_OWN = lazy_regex(r"集体|自筹|自有|村级|本村")
_ANY_GRANT = lazy_regex(r"补助|奖补|拨款|财政|上级|中央|[省市县乡镇]级?|[局里]")
_SECTION = lazy_regex(r"第?[一二三四五六七八九十\da-z东南西北中上下]+(?:标段?|[组社]?段|期)")
_ANY_WORK = lazy_regex(r"新建|改建|扩建|修建|维修|修缮|改造|整治|提升|安装|加固|硬化")


class SplitWorks(RedFlag):
    """Projects of one builder or name, place and time, each under the tender line and together above it."""

    name = "split-works"
    kind = N_("拆分工程")
    title = N_("几项小工程合起来超过招标线")
    question = N_("这几项是不是同一项工程？为什么没有合在一起招标？")
    rule = N_(
        "同一施工单位在同一地点做的几项工程，前后相隔不超过 {days} 天，都没有招标，每项不超过招标线，"
        "合起来超过。招标线用县里定的；县里没有定，用 {tender} 元或它的整数倍。地点从项目名称里看。"
        "单独一项超过招标线又没有开标日的，由 cunwu check 提醒；县里没有定线时，列为没有比对。"
        "只写了开标日、没有招标记录的，不算招过标；村里一份可用的招标记录也没有的，和那天的招标叫别的名称的，列为没有比对。"
        "施工单位写着自建、村集体或待定的，只凭字面就不查。价款依次看合同价、结算价、预算；"
        "没有写价款或施工单位的不查。没有写开工日的，同一年就算相近。"
        "每一项只和这家单位此前最近的 30 组工程比，每组看最后 10 项。"
        "单位名称只差镇、乡、县或公司、队这类字的，算同一家；分公司、项目部算作它的公司。"
        "项目名称里有相同的组别或字眼、又没有写着不同组别的，就当作可能在同一地点。"
        "名称只差一标段、东段、二期这类字的，施工单位不同也问；"
        "施工单位看不出是同一家、组别相同、名称有一半以上相同的（某条路的路基和路面），列为没有比对；"
        "名称也不像的，看不出是同一项。"
        "同一单位做的，名称不像、又没有写着不同组别的，和名称只差组别的，列为没有比对。"
    )
    why = N_("把一项工程拆成几项，就可以不招标，直接交给选好的人。")
    innocent = N_(
        "两笔补助，两件事。「资金来源」写的是不同的上级补助、专项资金表里也有的，不提出；表里没有的，列为没有比对。"
    )
    look_at = N_("到现场看几项是否连成一体，再看各自的合同和补助文件。")
    needs = ("projects",)
    also_reads = ("tenders", "special_funds")

    tender: Decimal = Decimal(100_000)
    days: int = 120

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each set of projects that looks like one job."""
        county_line = books.config.settings.thresholds.get("tender")
        if county_line is None:
            yield from self._large_untendered(books)
        builders: dict[str, list[Project]] = {}
        sections: dict[object, list[Project]] = {}
        places: dict[object, list[Project]] = {}
        firms = firms_of(project.builder for project in books.once(projects_of))
        for project in books.once(projects_of):
            is_small = _price(project) and (county_line is None or _price(project) <= county_line)
            if is_small and project.builder and (project.is_by_day_alone or not project.tenders):
                builders.setdefault(firms[project.builder], []).append(project)
                places.setdefault(places_of(project.name), []).append(project)
                if (work := _SECTION.sub("", plain(project.name))) != plain(project.name):
                    sections.setdefault((subject_of(work), places_of(work)), []).append(project)
        shared = (own for own in sections.values() if len({firms[one.builder] for one in own}) > 1)
        seen: set[Project] = set()
        for whole in (
            job
            for own in (*builders.values(), *shared)
            if len(own) > 1
            for job in self._jobs(own, _are_in_one_place)
        ):
            if self._line(whole, county_line) is None or seen.issuperset(whole):
                continue
            seen.update(whole)
            has_tenders = books.resources("tenders") and not books.unusable("tenders")
            untendered = [
                one for one in whole if not one.tenders and (has_tenders or not one.row.day("开标日"))
            ]
            jobs = [
                (job, line)
                for job in self._jobs(untendered, _are_in_one_place, by_grant=True)
                if (line := self._line(job, county_line))
            ]
            if not jobs and (untendered != whole or not all(_is_granted(books, one) for one in whole)):
                reason = _("几项工程合起来超过招标线；表里写的开标日或各自的补助，没有别的记录可以印证。")
                yield from self.unproved(books, reason, [(one.row, _price(one)) for one in whole])
            for job, line in jobs:
                prices = [_price(project) for project in job]
                total = sum(prices, ZERO)
                is_one_firm = len({firms[project.builder] for project in job}) == 1
                message = (
                    _(
                        "「{name}」等 {count} 项工程由同一单位施工，时间相近，"
                        "名称里有相同的组别或字眼（是不是同一地点，不能肯定），"
                        "都没有对得上的招标记录。"
                    )
                    if is_one_firm
                    else _(
                        "「{name}」等 {count} 项工程的施工单位不全相同，但按名称像是同一项工程的几段，"
                        "时间相近，都没有对得上的招标记录。"
                    )
                ) + _("最大的一项 {largest} 元，合计 {total} 元，超过招标线 {line} 元（{whose}）。")
                message = message.format(
                    name=job[0].name,
                    count=len(job),
                    largest=money(max(prices)),
                    total=money(total),
                    line=money(line),
                    whose=_("程序的默认值") if county_line is None else _("县里定的"),
                )
                message += spelling_note(project.builder for project in job if is_one_firm)
                if any(project.row.day("开标日") for project in job):
                    message += _("表里写了开标日，但没有那一天的招标记录对得上。")
                rows = [project.row for project in job]
                day = job[-1].row.day("开工日")
                yield self.flag(rows, total, message, day=day, is_likely=True, is_dated=bool(day))
        reason = _(
            "几项工程按名称像是同一项工程的几部分，合起来超过招标线；"
            "施工单位看不出是同一家，不知道是不是拆开的。"
        )
        for job in (job for own in places.values() for job in self._jobs(own, _are_one_work)):
            is_shared = len({firms[one.builder] for one in job}) > 1
            if is_shared and self._line(job, county_line) and not seen.issuperset(job):
                yield from self.unproved(books, reason, [(one.row, _price(one)) for one in job])
        reason = _("同一单位时间相近的几项工程合起来超过招标线；名称不像或组别不同，看不出是不是连在一起。")
        for job in (job for own in builders.values() for job in self._jobs(own, _may_be_in_one_place)):
            if self._line(job, county_line) and not seen.issuperset(job):
                yield from self.unproved(books, reason, [(one.row, _price(one)) for one in job])

    def _large_untendered(self, books: Books) -> Iterator[NotCompared]:
        """Yield a note on the projects that pass the default line alone, which no check then sees."""
        large = [one for one in books.once(projects_of) if _price(one) > self.tender and not one.tenders]
        reason = _("超过 {line} 元的工程没有对得上的招标记录；县里没有定招标线，不知道该不该招标。")
        rows = [(one.row, _price(one)) for one in large]
        yield from self.unproved(books, reason.format(line=money(self.tender)), rows)

    def _line(self, job: Sequence[Project], county_line: Decimal | None) -> Decimal | None:
        """Return the tender line that the projects pass together, if they do."""
        prices = [_price(project) for project in job]
        line = self.tender * ceil(max(prices) / self.tender) if county_line is None else county_line
        return line if sum(prices, ZERO) > line else None

    def _jobs(
        self, projects: Sequence[Project], fit: Callable[[str, str], bool], *, by_grant: bool = False
    ) -> Iterator[list[Project]]:
        """Yield the sets of projects in which each follows another, and their names ``fit``."""
        jobs: list[list[Project]] = []
        for project in sorted(projects, key=_start):
            recent = (
                job
                for job in reversed(jobs[-30:])
                if any(self._follows(p, project, by_grant) and fit(p.name, project.name) for p in job[-10:])
            )
            if job := next(recent, None):
                job.append(project)
            else:
                jobs.append([project])
        return (job for job in jobs if len(job) > 1)

    def _follows(self, first: Project, second: Project, by_grant: bool) -> bool:
        end = first.row.day("完工日") or _start(first)
        is_undated = not (first.row.day("开工日") and second.row.day("开工日"))
        is_near = (_start(second) - end).days <= self.days or (
            is_undated and _start(first).year == _start(second).year
        )
        grants = _grants(first), _grants(second)
        return is_near and not (by_grant and all(grants) and not are_alike(*grants))


def _price(project: Project) -> Decimal:
    number = project.row.number
    return number("合同价") or number("结算价") or number("预算") or ZERO


def _start(project: Project) -> date:
    day = project.row.day
    return day("开工日") or day("完工日") or day("验收日") or project.row.resource.period.start


def _grants(project: Project) -> str:
    """Return the words that tell the project's grants from others: 水利 of 县水利补助 30000 元."""
    sources = re.split(r"[,、;+和及加]|其余", plain(project.row.text("资金来源")))
    return _ANY_GRANT.sub("", "".join(s for s in sources if _GRANT.search(s) and not _OWN.search(s)))


def _is_granted(books: Books, project: Project) -> bool:
    """Return whether the table of special funds has the project's grant."""
    grant = _grants(project)
    return any(names_matter(row.role("lead"), grant) for row in books.rows("special_funds"))


def _are_in_one_place(first: str, second: str) -> bool:
    if _SECTION.sub("", plain(first)) == _SECTION.sub("", plain(second)):
        return True
    if are_apart(first, second):
        return False
    if places_of(first) & places_of(second) or subject_of(first) == subject_of(second):
        return True
    return are_alike(_ANY_WORK.sub("", first), _ANY_WORK.sub("", second))


def _may_be_in_one_place(first: str, second: str) -> bool:
    return not are_apart(first, second) or subject_of(first) == subject_of(second)


def _are_one_work(first: str, second: str) -> bool:
    """Return whether each name has at least half of the other's matter: 产业路路基 and 产业路路面."""
    ours, theirs = _ANY_WORK.sub("", first), _ANY_WORK.sub("", second)
    return names_matter(ours, theirs) and names_matter(theirs, ours)
