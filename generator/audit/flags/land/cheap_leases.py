"""The red flag on very long leases for little or no rent.

See ``leases`` for the columns of a contract.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.audit.flags.land.leases import (
    ENDLESS,
    Lease,
    is_decided,
    names_unseen_meeting,
    ranked_by_area,
    running_leases,
)
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO


class LongCheapLease(RedFlag):
    """Something is let for decades, for a tiny rent or none, and no meeting decided it."""

    name = "long-cheap-lease"
    kind = N_("Very long lease at a low rent")
    title = N_("A long lease for little or no rent")
    question = N_("Who approved such a long term and such a low rent?")
    rule = N_(
        "A contract runs for {years} years or more at no more than ¥{per_mu:,} per mu per year (¥{yearly:,}"
        " per year if it is not priced by the mu), and no meeting approved it. "
        "If the rent is at most ¥{token_per_mu:,} per mu (¥{large_per_mu:,} for areas of {large_area} mu "
        "or more), a term of {token_years} years or more is flagged. Consecutive terms "
        "for the same property, signed with the same tenant on the same day, are added together."
    )
    example = N_(
        "200 mu of woodland are let for 30 years at ¥2,000.00 a year, and no meeting on record approved it."
    )
    why = N_(
        "A low rent keeps a contract under the threshold that requires a meeting, "
        "while the collective loses the land for decades."
    )
    innocent = N_("Barren land is worth little, or profits are shared in addition to the rent.")
    look_at = N_("Check the contract and that year's minutes, and what the land is used for now.")
    needs = ("contracts",)
    also_reads = ("meeting",)
    reads_parties = False

    years: int = 20
    per_mu: Decimal = Decimal(50)
    yearly: Decimal = Decimal(1200)
    large_area: int = 500
    large_per_mu: Decimal = Decimal(20)
    token_years: int = 10
    token_per_mu: Decimal = Decimal(5)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such contract that is still running."""
        chains: dict[object, list[Lease]] = {}
        for lease in running_leases(books):
            chains.setdefault((lease.name, lease.row.text("承包方"), lease.day), []).append(lease)
        for chain in chains.values():
            lease = chain[0]
            rows = [link.row for link in chain]
            years = sum({link.row.day("开始日"): link.years or ZERO for link in chain}.values(), ZERO)
            if not self._is_cheap_for(lease, years) or is_decided(books, lease):
                continue
            if names_unseen_meeting(books, lease):
                sentence = _(
                    "The contract has a long term and a low rent, "
                    "and the minutes of the meeting that it cites are not available."
                )
                yield self.gap(rows, None, sentence)
                continue
            term = _("is indefinite") if years == ENDLESS else _("is {years} years")
            rent = _("no rent is stated") if lease.rent is None else _("the yearly rent is ¥{rent}")
            sentence = _("The term {term}, {rent}, and no meeting on record approved it.").format(
                term=term.format(years=f"{years.normalize():f}"),
                rent=rent.format(rent=money(round(lease.rent or ZERO, 2))),
            )
            yield ranked_by_area(self.flag(rows, None, sentence), lease.area)

    def _is_cheap_for(self, lease: Lease, years: Decimal) -> bool:
        area = lease.area or ZERO
        if years >= self.years:
            floor = ZERO if area and lease.row.text("计量单位") == "亩" else self.yearly
            return (lease.rent or ZERO) <= max(self.per_mu * area, floor)
        rate = self.large_per_mu if area >= self.large_area else self.token_per_mu
        return years >= self.token_years and area > 0 and lease.rent is not None and lease.rent <= rate * area
