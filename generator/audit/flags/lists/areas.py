"""Areas on lists of subsidies that the household may not farm."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import pairwise

from generator.audit.flags.lists.area_years import FEWEST, newest_years, rents
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.newest_rows import current_rows
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag

# The columns of a resource's areas: in total, let, used by the collective, and idle.
_AREAS = ("面积", "发包", "自用", "闲置")
# An area is unusual above ``_UNUSUAL`` times the 90th percentile. It then matches a plot within ``_NEAR``
# mu.
_NEAR = Decimal("0.05")
_UNUSUAL = Decimal("1.2")


class CollectiveFieldArea(RedFlag):
    """A household's area is that of a field of the collective."""

    name = "collective-field-area"
    kind = N_("Overstated area")
    title = N_("A household's area exactly matches a collective plot")
    question = N_("Has this household claimed the collective's land? Who got the subsidy?")
    rule = N_(
        "A household's area is larger than usual and exactly matches a plot in the table of resources. "
        "Unless the area is very large, it is compared only with farmland, and is flagged only if no other "
        "household has the same area. A household that has contracts for that much land is not flagged."
    )
    example = N_(
        "All other households have less than 7 mu, but one claims 36.40 mu, "
        "exactly the area of the collective's reserve land."
    )
    why = N_(
        "If collective land is claimed in an individual's name, the subsidy goes into that person's account."
    )
    innocent = N_("The household rents this plot, or it is a coincidence.")
    look_at = N_("Check the household's land certificate, and ask who farms the field.")
    needs = ("subsidy", "resources")
    also_reads = ("contracts",)
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such household."""
        land = (
            row
            for row in current_rows(books, "resources")
            if row.text("种类") not in ("水面", "集体建设用地")
        )
        ordered = sorted(land, key=lambda row: row.text("种类") == "耕地")
        plots = {area: row for row in ordered for area in map(row.number, _AREAS) if area}
        for year in books.once(newest_years):
            larger = [entry for entry in year.entries.values() if entry.quantity > year.usual]
            counts = Counter(entry.quantity for entry in larger)
            for entry in larger:
                area = entry.quantity
                is_unusual = entry.quantity > year.high * _UNUSUAL
                if is_unusual and area not in plots:
                    area = next((plot_area for plot_area in plots if abs(plot_area - area) <= _NEAR), area)
                if (plot := plots.get(area)) is None:
                    continue
                is_telling = is_unusual or (plot.text("种类") == "耕地" and counts[area] == 1)
                if is_telling and not rents(books, entry, area):
                    sentence = _(
                        "This household claims {area} mu; the collective's “{name}” has {own} mu."
                    ).format(area=money(entry.quantity), name=plot.text("名称"), own=money(area))
                    first = year.first_row(entry.household)
                    yield self.flag([entry.row, plot], entry.amount, sentence, known_by=first, is_likely=True)


class GrowingArea(RedFlag):
    """A household's area grows from year to year, and nobody's shrinks."""

    name = "growing-area"
    kind = N_("Overstated area")
    title = N_("A household's area grows year by year")
    question = N_("Where does the added land come from?")
    rule = N_(
        "A household's area grew by at least {least} mu, and either rose every year, by {percent}% overall, "
        "or is {jump_percent}% higher than in an earlier year. "
        "Growth that is common to the whole village is disregarded. The rule does not flag increases matched "
        "by other households' decreases, land held under a contract, cooperatives or farms."
    )
    example = N_(
        "A household claims 4, 5 and 6 mu in three successive years, "
        "and no other household's area falls to match."
    )
    why = N_("A small increase each year is easy to miss.")
    innocent = N_("The household farms other people's land.")
    look_at = N_("Check the transfer agreements, ask those who gave up the land, and measure the plots.")
    needs = ("subsidy",)
    also_reads = ("contracts",)
    names_persons = True

    percent: int = 20
    jump_percent: int = 50
    least: Decimal = Decimal(1)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such household, with the subsidy for what it added."""
        for year in books.once(newest_years):
            if not year.before:
                continue
            for household, entry in year.entries.items():
                years = year.years_of(household)
                areas = [
                    area_year.entries[household].quantity * year.scale / area_year.scale
                    for area_year in years
                ]
                back = self._years_back(areas)
                if back and not year.explains(books, entry, areas[0] - areas[back], years[back]):
                    run = [area_year.entries[household] for area_year in years[: back + 1]]
                    sentence = _(
                        "This household claimed {first} mu in {year} and now {area} mu, "
                        "with no matching decrease in other households' claims."
                    ).format(
                        year=run[-1].resource.period.start.year,
                        first=money(run[-1].quantity),
                        area=money(entry.quantity),
                    )
                    more = round(entry.amount * (1 - run[-1].quantity / entry.quantity), 2)
                    rows = [list_entry.row for list_entry in run]
                    yield self.flag(rows, more, sentence, known_by=year.first_row(household), is_likely=True)

    def _years_back(self, areas: Sequence[Decimal]) -> int:
        """Return how many years ago the growth of ``areas``, newest first, began; 0 if it is small."""
        if areas[0] - min(areas) < self.least:
            return 0
        rising = next(
            (index for index, (now, then) in enumerate(pairwise(areas)) if now <= then), len(areas) - 1
        )
        spans: list[int] = [rising, *range(1, len(areas))]
        for back in spans:
            # The lower threshold applies to a rise in each of at least two years.
            percent = self.percent if back == rising > 1 else self.jump_percent
            if areas[0] - areas[back] >= max(self.least, areas[back] * percent / 100):
                return back
        return 0


class LargeArea(RedFlag):
    """A household's area is far above the usual."""

    name = "large-area"
    kind = N_("Overstated area")
    title = N_("A household's area is much larger than those of other households")
    question = N_("Does this household really farm this much land?")
    rule = N_(
        "On a list of five or more households, one household's area is more than {times} times the median "
        "and more than {times_high} times the 90th percentile. The rule does not flag increases matched by "
        "other households' decreases, land held under a contract, cooperatives or farms."
    )
    example = N_("Eight households have three to seven mu each, and another claims 60 mu.")
    why = N_("Every extra mu claimed brings in more subsidy.")
    innocent = N_("The household farms other people's land.")
    look_at = N_(
        "Check the land certificate and transfer agreements, ask those who gave up the land, "
        "and measure the plots."
    )
    needs = ("subsidy",)
    also_reads = ("contracts",)
    names_persons = True

    times: Decimal = Decimal(3)
    times_high: Decimal = Decimal("1.8")

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each such household."""
        for year in books.once(newest_years):
            if len(year.entries) < FEWEST:
                continue
            line = max(year.usual * self.times, year.high * self.times_high)
            for household, entry in year.entries.items():
                more = entry.quantity - line
                if more > 0 and not year.explains(books, entry, more, year.years_of(household)[-1]):
                    sentence = _(
                        "This household claims {area} mu; a typical household has {usual} mu."
                    ).format(area=money(entry.quantity), usual=money(year.usual))
                    yield self.flag([entry.row], entry.amount, sentence, known_by=year.first_row(household))
