"""The red flag for one builder who gets several villages' works without a tender."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator._internal.audit.flags.flagged_rows import flagged_row, row_without_officers
from generator._internal.audit.flags.payments.likeness import NEIGHBOURS
from generator._internal.audit.flags.red_flag import CountyRedFlag
from generator._internal.audit.flags.works.projects import firm_name, firms_of, projects_of, spelling_note
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.figures import money
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, FlaggedRow, NotCompared, short_digest
from generator._internal.system.lazy_regex import lazy_regex

# In each village these are other people.
_OWN_PEOPLE = lazy_regex("本[村组]|自[建行]|村民|投工")


class UntenderedWork(NamedTuple):
    """A work that ``builder`` got without a tender on record.

    It ``is_claimed`` as tendered if it has an 开标日 and its village no records to hold that against.
    """

    township: str
    builder: str
    day: date
    price: Decimal
    row: FlaggedRow
    is_claimed: bool


class _Share(NamedTuple):
    """One builder's works of a year in a township or the county."""

    subject: str
    message: str
    works: Sequence[UntenderedWork]
    by_village: Mapping[str, Sequence[UntenderedWork]]


class SharedPayee(CountyRedFlag[UntenderedWork]):
    """One builder with most of the untendered works of a township or the county."""

    name = "shared-payee"
    kind = N_("拆分工程")
    title = N_("几个村不经比选的工程给了同一家")
    question = N_("为什么几个村的工程都直接给了这一家？")
    rule = N_(
        "同一年里，一家施工单位在至少 {villages} 个村承接了没有开标日的工程，合同价加起来超过 {tender} 元，"
        "并且占全乡镇或全县这类工程的 {percent}% 以上。"
        "村里有招标记录、却没有那一天的，写了开标日也算。"
        "村里没有招标记录的，写了开标日就不算；连同这些才过线的，列为没有比对。"
        "cunwu export 写出的 shared_payees.sql 列出全部承接了不止一项的单位。"
        "施工单位写着本村、村集体、自建、村民投工或待定的，只凭字面就不算。"
        "没有写合同价或施工单位的，比不了。金额是其中本村的合同价；比例舍去小数。"
        "单位名称只差开头的地名或公司、队这类字的，算同一家；分公司、项目部算作它的公司。"
        "「建司」算作建筑公司，姓名前后的「包工头」不算不同。"
        "姓名后面带「班组」「等」的，算作可能是同一家。"
    )
    why = N_("每一项都小到不用比选，在一个村里看不出什么；几个村都找同一家，可能是有人打了招呼。")
    innocent = N_("附近只有这一家能做；乡镇统一比选过，村里没有写。")
    look_at = N_("各村是怎么找到这一家的，有没有问过别家的价，它和乡镇、村里的人有没有关系。")
    needs = ("projects",)
    also_reads = ("tenders",)

    villages: int = 3
    tender: Decimal = Decimal(100_000)
    percent: int = 50

    def facts(self, books: Books) -> Iterator[UntenderedWork]:
        """Yield each work that was given without a tender, as the latest table has it."""
        days = {row.day("开标日") for row in books.rows("tenders")}
        for project in books.once(projects_of):
            row = project.row
            price, builder = row.number("合同价"), firm_name(project.builder)
            opened = row.day("开标日")
            is_tendered = project.tenders or (opened and opened in days)
            if price and builder and not is_tendered and not _OWN_PEOPLE.search(builder):
                day = row.day("开工日") or row.resource.period.end
                shown = row_without_officers(flagged_row(row), books)
                yield UntenderedWork(
                    books.village.township, builder, day, price, shown, bool(opened and not days)
                )

    def compare(self, facts: Sequence[UntenderedWork], config: CountyConfig) -> Iterator[Flag | NotCompared]:
        """Yield a flag in each village that gave works to such a builder; a note if it hangs on an 开标日."""
        firms = firms_of(work.builder for work in sorted(facts, key=lambda work: (work.is_claimed, work.day)))
        asked: set[tuple[str, str]] = set()
        for share in self._shares([work for work in facts if not work.is_claimed], firms):
            doubt = spelling_note(work.builder for work in share.works)
            largest = sorted(share.works, key=lambda work: -work.price)[:NEIGHBOURS]
            for village, own in share.by_village.items():
                if (village, share.subject) not in asked:
                    asked.add((village, share.subject))
                    others = (work for work in largest if work.row.village != village)
                    rows = tuple(work.row for work in (*own, *others))
                    yield Flag(
                        self.name,
                        village,
                        share.subject,
                        own[0].day,
                        _price(own),
                        share.message + doubt,
                        rows,
                        bool(doubt),
                        is_dated="开工日" in dict(rows[0].cells),
                    )
        for share in self._shares(facts, firms):
            if count := sum(work.is_claimed for work in share.works):
                doubt = spelling_note(work.builder for work in share.works)
                doubt += _("其中 {count} 项写了开标日，所在的村却没有可用的招标记录，无法核对。").format(
                    count=count
                )
                for village, own in share.by_village.items():
                    if (village, share.subject) not in asked:
                        asked.add((village, share.subject))
                        reason = share.message + doubt + _("见{rows}。").format(rows=_places(own))
                        yield NotCompared(self.name, village, reason, _price(own), names_rows=True)

    def _shares(self, facts: Sequence[UntenderedWork], firms: Mapping[str, str]) -> Iterator[_Share]:
        """Yield each builder's works of a year that are above the lines, the county's first."""
        areas: dict[tuple[int, str | None], dict[str, list[UntenderedWork]]] = {}
        for is_county in (True, False):
            for work in facts:
                area = areas.setdefault((work.day.year, None if is_county else work.township), {})
                area.setdefault(firms[work.builder], []).append(work)
        for (year, township), builders in areas.items():
            whole = sum(work.price for works in builders.values() for work in works)
            for builder, works in builders.items():
                total, by_village = _price(works), dict[str, list[UntenderedWork]]()
                for work in works:
                    by_village.setdefault(work.row.village, []).append(work)
                if (
                    len(by_village) < self.villages
                    or total <= self.tender
                    or total * 100 < whole * self.percent
                ):
                    continue
                message = _(
                    "{year} 年同一家施工单位在 {count} 个村承接了 {amount} 元的工程，都没有对得上的比选记录；"
                    "同类相比，占{area}的 {percent}%。"
                ).format(
                    year=year,
                    count=len(by_village),
                    amount=money(total),
                    area=_("全县") if township is None else _("全乡镇"),
                    percent=int(total * 100 / whole),
                )
                yield _Share(f"{year}/{short_digest(builder)}", message, works, by_village)


def _places(works: Sequence[UntenderedWork]) -> str:
    place = _("「{table}」第 {line} 行")
    return _("、").join(place.format(table=work.row.title, line=work.row.line) for work in works)


def _price(works: Sequence[UntenderedWork]) -> Decimal:
    return sum((work.price for work in works), Decimal(0))
