"""The red flag for one builder who gets several villages' works without a tender.

The columns used are 合同价 (contract price), 开标日 (date of opening bids) and 开工日 (start of work).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from generator.audit.flags.flagged_rows import flagged_row, row_without_officers
from generator.audit.flags.likeness import NEIGHBOURS
from generator.audit.flags.red_flag import CountyRedFlag
from generator.audit.flags.works.projects import firm_name, firms_of, projects_of
from generator.check.cross_checks.links import words_in
from generator.check.cross_checks.sameness import Sameness, sameness
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _
from generator.core.values.flag import Flag, FlaggedRow, short_digest


class UntenderedWork(NamedTuple):
    """A work that ``builder`` got without a tender."""

    township: str
    builder: str
    day: date
    price: Decimal
    row: FlaggedRow


class SharedPayee(CountyRedFlag[UntenderedWork]):
    """One builder with most of the untendered works of a township or the county."""

    name = "shared-payee"
    kind = N_("Split works")
    title = N_("Several villages awarded projects to one builder without a tender")
    question = N_("Why did several villages award their projects directly to this builder?")
    rule = N_(
        "In a single year, one builder is awarded projects without a tender in at least {villages} villages. "
        "The contracts total more than ¥{tender:,} and make up at least {percent}% of such projects "
        "in the township or county."
    )
    example = N_("Three villages each award a ¥45,000 road project directly to the same builder.")
    why = N_(
        "Each job is too small to need a tender, so nothing stands out in any one village. "
        "If several villages choose the same builder, someone may have used their influence."
    )
    innocent = N_(
        "No other local builder can do the work; "
        "the township held a single tender for all the villages, but they did not record it."
    )
    look_at = N_(
        "How each village found this builder, whether others were asked for a price, "
        "and whether it is connected with anybody in the township or village."
    )
    needs = ("projects",)
    also_reads = ("tenders",)

    villages: int = 3
    tender: Decimal = Decimal(100_000)
    percent: int = 50

    def facts(self, books: Books) -> Iterator[UntenderedWork]:
        """Yield each work that was given without a tender, as the latest table has it."""
        for project in books.once(projects_of):
            row = project.row
            builder = firm_name(project.builder)
            price = row.number("合同价")
            is_tendered = project.tenders or row.day("开标日")
            if price and builder and not is_tendered and not words_in(builder, "own_people"):
                day = row.day("开工日") or row.resource.period.end
                shown = row_without_officers(flagged_row(row), books)
                yield UntenderedWork(books.village.township, builder, day, price, shown)

    def compare(self, facts: Sequence[UntenderedWork], config: CountyConfig) -> Iterator[Flag]:
        """Yield a flag in each village that gave works to such a builder; the county's share goes first."""
        firms = firms_of(work.builder for work in sorted(facts, key=attrgetter("day")))
        areas: dict[tuple[str, int], dict[str, list[UntenderedWork]]] = {}
        for work in facts:
            for township in {"", work.township}:
                builders = areas.setdefault((township, work.day.year), {})
                builders.setdefault(firms[work.builder], []).append(work)
        flags: dict[str, Flag] = {}
        for (township, year), builders in sorted(areas.items()):
            whole = sum(map(_price, builders.values()))
            for builder, works in builders.items():
                total = _price(works)
                count = len({work.row.village for work in works})
                if count >= self.villages and total > self.tender and total * 100 >= whole * self.percent:
                    sentence = _(
                        "In {year}, one builder was awarded ¥{amount} of projects "
                        "in {count} villages without a tender, {percent}% of all such projects in {area}."
                    ).format(
                        year=year,
                        count=count,
                        amount=money(total),
                        area=_("the township") if township else _("Whole county"),
                        percent=int(total * 100 / whole),
                    )
                    for flag in self._by_village(works, f"{year}/{short_digest(builder)}", sentence):
                        flags.setdefault(flag.id, flag)
        return iter(flags.values())

    def _by_village(self, works: Sequence[UntenderedWork], subject: str, sentence: str) -> Iterator[Flag]:
        largest = sorted(works, key=lambda work: -work.price)[:NEIGHBOURS]
        is_likely = any(sameness(works[0].builder, work.builder) < Sameness.CERTAIN for work in works)
        for slug, grouped in groupby(works, lambda work: work.row.village):
            village_works = list(grouped)
            elsewhere = [work for work in largest if work.row.village != slug]
            rows = tuple(work.row for work in (*village_works, *elsewhere))
            is_dated = "开工日" in dict(rows[0].cells)
            yield Flag(
                name=self.name,
                village=slug,
                subject=subject,
                day=village_works[0].day,
                amount=_price(village_works),
                message=sentence,
                rows=rows,
                is_likely=is_likely,
                is_dated=is_dated,
            )


def _price(works: Sequence[UntenderedWork]) -> Decimal:
    return sum((work.price for work in works), Decimal(0))
