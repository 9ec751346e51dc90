"""The red flag on land and buildings that are registered as let but have no contract."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from generator.audit.flags.land.leases import leases_of, ranked_by_area
from generator.audit.flags.land.let_things import LetThing, cover, let_things
from generator.audit.flags.red_flag import RedFlag
from generator.check.calendar.obligations import nil_lines
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.period import read_stem


class LetWithoutContract(RedFlag):
    """Something is let, and no contract covers it, or only a part."""

    name = "let-without-contract"
    kind = N_("Off-the-books leasing")
    title = N_("A property is let but is not in the table of contracts")
    question = N_("Who is the tenant? Where is the contract, and where is the rent paid?")
    rule = N_(
        "The latest table of resources or assets lists a property as let, "
        "but there is no contract in force for that year, or {percent}% "
        "or more of the let area (and at least {least} mu) is not covered by a contract. Contracts of the "
        "same type are counted even if their names do not match. Machines and vehicles are excluded."
    )
    example = N_("20 mu of a pond are let, but the contract covers only 10 mu.")
    why = N_("The rent from an unregistered contract may never reach the ledger.")
    innocent = N_(
        "The contract uses a different name; the property is hired out as needed, without a contract."
    )
    look_at = N_("Ask on site who uses it, who gets the money, and whether there are receipts.")
    needs = ()
    also_reads = ("resources", "assets", "contracts")
    reads_parties = False

    percent: int = 20
    least: Decimal = Decimal(2)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each resource or asset that contracts do not cover."""
        if books.village.kind == "village" and not (
            books.resources("resources") or books.resources("assets")
        ):
            yield self.not_compared(books, _("There is no usable register of resources or fixed assets"))
        for things in filter(None, let_things(books)):
            start = things[0].row.resource.period.start
            if not _has_contracts(books, start):
                reason = _(
                    "Resources or assets are let, "
                    "but the tables of contracts since that year are missing or unusable"
                )
                yield self.not_compared(books, reason)
                continue
            cover(things, [lease for lease in books.once(leases_of) if lease.runs_on(start)])
            for thing in things:
                yield from self._ask(thing)

    def _ask(self, thing: LetThing) -> Iterator[Flag | NotCompared]:
        rows = [thing.row, *(lease.row for lease in thing.leases)]
        missing = thing.area - thing.covered
        if not thing.leases:
            sentence = _("It is registered as let, but it has no contract in the table of contracts.")
            yield ranked_by_area(self.flag(rows, None, sentence, is_likely=True), missing)
        elif missing >= self.least and missing * 100 >= thing.area * self.percent:
            sentence = _("{area} mu are let, but contracts cover only {covered}.")
            sentence = sentence.format(area=money(thing.area), covered=money(round(thing.covered, 2)))
            yield ranked_by_area(self.flag(rows, None, sentence, is_likely=True), missing)
        elif thing.is_pooled:
            yield self.gap(
                rows, None, _("It is registered as let, but the only contracts found have different names.")
            )


def _has_contracts(books: Books, since: date) -> bool:
    known = [resource.period for resource in books.resources("contracts")]
    known += [read_stem(line.stem)[0] for line in nil_lines(books.package, "contracts")]
    is_held_back = any(resource.period.end >= since for resource in books.unusable("contracts"))
    return not is_held_back and any(period.end >= since for period in known)
